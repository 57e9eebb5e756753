/**
 * What the API server must know about a kind. The code for requests contains no names of kinds. It gets a row of the
 * registry (labs/02-apiserver/given/kinds/registry.ts). To add a kind, add a row.
 *
 * Every row says how the kind is served (`ServedKind`) and where its objects are stored (`StoredKind`). The other parts
 * are optional.
 *
 * Source: kubernetes `pkg/registry` (a strategy and a storage per kind); apiserver `pkg/registry/rest`.
 */
import type { ApiObject, Stored } from '../api/objects.ts'
import type { Resource } from '../api/resources.ts'
import type { FieldError, UserInfo } from './apiserver.ts'

/** Everything that is special about one kind. `T` is the type of its objects. */
export interface KindRow<T = ApiObject>
  extends ServedKind,
    StoredKind,
    SelectableKind<T>,
    DefaultingRules<T>,
    ValidationRules<T>,
    UpdateRules,
    DeletionRules<T> {}

/** How clients reach the kind. */
export interface ServedKind {
  readonly resource: Resource
  readonly verbs: readonly Verb[]
  readonly subresources: readonly SubresourceRow[]
  /** Objects of this kind are never stored. Example: an access review is only answered. */
  readonly virtual?: true
}

export type Verb = 'create' | 'delete' | 'deletecollection' | 'get' | 'list' | 'patch' | 'update' | 'watch'

export interface SubresourceRow {
  /** "status", "scale", "log", … */
  readonly name: string
  readonly verbs: readonly Verb[]
  /** The kind of the objects that it reads and writes. For "scale" it is `Scale` of `autoscaling/v1`. */
  readonly kind: { readonly group: string; readonly version: string; readonly kind: string }
}

/** Where the objects are stored in etcd. */
export interface StoredKind {
  /** The part of the key after "/registry/". The same as in Kubernetes: "pods", "minions" (nodes), "services/specs". */
  readonly storagePrefix: string
  /** The warning that each request for this kind gets. */
  readonly deprecation?: string
  /** An etcd lease deletes the object after this many seconds. Example: events. */
  readonly ttlSeconds?: number
  /** Two versions of a kind can share the same stored objects. These functions convert between them. */
  readonly conversion?: {
    toStorage(object: ApiObject): ApiObject
    fromStorage(object: ApiObject): ApiObject
  }
}

/** The fields that a field selector can use. */
export interface SelectableKind<T = ApiObject> {
  /** In addition to `metadata.name` and `metadata.namespace`. For pods: `spec.nodeName`, `status.phase`, … */
  selectableFields?(object: T): Readonly<Record<string, string>>
  /** Only if the fields are those of another version than the stored one: converts the objects before they are selected. */
  prepareSelection?(objects: readonly ApiObject[]): Promise<void>
}

/** What the server adds or removes before validation. These functions change the draft that they get. */
export interface DefaultingRules<T = ApiObject> {
  /** Fills in the fields that the user left out. */
  applyDefaults?(draft: T): void
  /**
   * Called when an object is created. Removes fields that users may not set, such as the status, and sets fields that
   * only the server may set. `by` is the user; undefined if the server itself creates the object.
   */
  prepareForCreate?(draft: T, by?: UserInfo): void
  /**
   * Called when an object is updated, but not for its subresources. Keeps the old status, and other fields that this
   * request may not change.
   */
  prepareForUpdate?(draft: T, old: Stored<T>): void
}

/** The checks of a kind. `validateMetadata` checks the metadata of all kinds. */
export interface ValidationRules<T = ApiObject> {
  /** The rule for names. Without it, a name must be a DNS subdomain. */
  readonly nameFormat?: NameFormat
  /** Returns all errors, not only the first one. */
  validate?(object: T): readonly FieldError[]
  /** More checks for new objects. Old objects may still break these rules. */
  validateCreate?(object: T): readonly FieldError[]
  /** Fields of the object that this cluster does not implement, such as "spec.loadBalancerIP". Their writers get a warning. */
  fieldsWithoutEffect?(object: T): readonly string[]
  /** More checks for updates: the fields that must not change. */
  validateUpdate?(object: T, old: Stored<T>): readonly FieldError[]
}

/** "web.example.com", "web-1", "web-1" that does not begin with a digit, or anything that fits between two slashes. */
export type NameFormat = 'dns-subdomain' | 'dns-label' | 'dns-1035-label' | 'path-segment'

/** How updates of a kind work. */
export interface UpdateRules {
  /** Objects of this kind have a `metadata.generation`. */
  readonly hasGeneration?: boolean
  /** A changed status increases the generation, too. Only for custom kinds without the subresource `/status`. */
  readonly statusRaisesGeneration?: boolean
  /** Changed annotations increase the generation, too. Only for Deployments. */
  readonly annotationsRaiseGeneration?: boolean
  /** An update creates the object if it does not exist. Example: leases. */
  readonly allowCreateOnUpdate?: boolean
  /** An update without a `resourceVersion` is accepted and overwrites every version. Allowed unless this is `false`. */
  readonly allowUnconditionalUpdate?: boolean
}

/** How objects of a kind are deleted. */
export interface DeletionRules<T = ApiObject> {
  /** Objects of this kind have a grace period. Only pods. */
  readonly gracefulDeletion?: boolean
  /** Finalizers that are not in the metadata. Only namespaces have them, in `spec.finalizers`. */
  otherFinalizers?(object: T): readonly string[]
  /** Called when `deletionTimestamp` is set. A namespace then gets the phase Terminating. Changes the draft that it gets. */
  markDeleting?(draft: T): void
  /** The propagation policy if the request names none. Without this rule: Background. Unsupported: objects of this kind own no others. */
  readonly defaultPropagation?: 'Background' | 'Orphan' | 'Unsupported'
  /** The response to a DELETE is the deleted object, not a Status. Examples: pods, services. */
  readonly returnsDeletedObject?: boolean
}
