/**
 * The input of an admission plugin: the write, and the current cluster. The plugins are in plugins/, and chain.ts has
 * their order.
 */
import type { ApiObject, Stored, ValidatingWebhook } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import type { UserInfo } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { PolicyView } from '../auth/policy-view.ts'

/** The address of a webhook. */
export type WebhookClientConfig = ValidatingWebhook['clientConfig']

/** Checks every write. Fills in fields, or throws a StatusError. */
export interface AdmissionPlugin {
  /** Upstream's name, as `--disable-admission-plugins` takes it. */
  readonly name: string
  admit(review: AdmissionReview, cluster: ClusterView): void | Promise<void>
}

/** Admission as configured by users. It follows the plugins of the core. */
export interface AdmissionExtension {
  /**
   * Changes the draft. Returns whether it has.
   *
   * @param runPlugins runs the core's plugins once more, because they have to see the changed object
   */
  mutate(review: AdmissionReview, cluster: ClusterView, runPlugins: () => Promise<void>): Promise<boolean>
  /** These come when the object is complete and valid. */
  readonly validating: readonly AdmissionPlugin[]
}

/** One write, as admission sees it. */
export interface AdmissionReview {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
  readonly row: KindRow
  /** "" for the main resource. */
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  /** For a creation, the name that was authorized. A POST has its name only in the body, so this is "". */
  readonly nameInPath?: string
  /** The user. Missing if the server itself writes. */
  readonly user?: UserInfo | undefined
  /** The current object, for an update. */
  readonly old?: Stored<ApiObject>
  /** The object that will be stored. Plugins may change it. Missing for a deletion. */
  readonly draft?: ApiObject
  /** For an update, the client's object, including the changes that a subresource ignores. */
  readonly sent?: ApiObject
  readonly dryRun?: boolean | undefined
  /** The options of the request, as a webhook gets them. */
  readonly options?: Readonly<Record<string, unknown>> | undefined
  /** Sends a warning to the client. */
  warn?: ((warning: string) => void) | undefined
  /** Adds an annotation to the audit event. */
  annotate?: ((key: string, value: string, level?: 'Request') => void) | undefined
}

type StoredUnder = Pick<Resource, 'plural'>

/** The objects that plugins may look up. */
export interface ClusterView {
  /** The namespace as it is stored. */
  namespace(name: string): Promise<Stored<ApiObject> | undefined>
  /** An object of a kind that is stored under its plural. */
  find<T = ApiObject>(resource: StoredUnder, name: string, namespace?: string): Promise<Stored<T> | undefined>
  /** All objects of such a kind, in the order of their names. The same array until one changes. */
  all<T = ApiObject>(resource: StoredUnder): readonly Stored<T>[]
  readonly policy: Pick<PolicyView, 'now'>
  /** All that are served. */
  kinds(): readonly KindRow[]
  kindNamed(apiVersion: string, kind: string): KindRow | undefined
  /** The rows that serve the same objects in other versions. */
  otherVersions(row: KindRow): readonly KindRow[]
  /** Sends JSON to a webhook, and returns its answer. Throws if it does not answer in time. */
  askWebhook(client: WebhookClientConfig, question: object, timeoutSeconds: number): Promise<unknown>
  readonly quotas: QuotaKeeper
  readonly extensions: readonly AdmissionExtension[]
  /** Names of plugins that are left out (`--disable-admission-plugins`). */
  readonly disabledPlugins: readonly string[]
  /** Five random characters. */
  newSuffix(): string
  /** Milliseconds since the Unix epoch. */
  now(): number
  pause(ms: number): Promise<void>
  /** For `import()`, so that a simulated cluster waits for it. */
  whenLoaded<T>(module: Promise<T>): Promise<T>
}

export interface QuotaKeeper {
  /** Throws Forbidden if the write would exceed a quota. With `dryRun`, it only checks. */
  charge(review: AdmissionReview, dryRun: boolean): Promise<void>
}

/** The new object, if the write creates an object of this kind. */
export function createdObject<T>(
  kind: string,
  { operation, subresource, row, draft }: AdmissionReview,
  group = '',
): T | undefined {
  const isOne = row.resource.kind === kind && row.resource.group === group
  return operation === 'CREATE' && subresource === '' && isOne ? (draft as T | undefined) : undefined
}
