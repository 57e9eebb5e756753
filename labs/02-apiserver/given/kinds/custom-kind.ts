/**
 * The schema, field types and columns of a custom kind. For built-in kinds, the server has tables by name: of schemas,
 * of field types, of printers. A custom kind carries its own, in the `resource` of its row.
 */
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource } from '#kit/api/resources.ts'
import type { KindFields } from '#kit/contracts/field-types.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { ClusterView } from '../admission/plugin.ts'
import type { Printer } from '../tables/columns.ts'

export interface CustomKind {
  /** "WidgetList" */
  readonly listKind: string
  readonly printer: Printer
  /** For OpenAPI documents. */
  readonly schema: object
  /** For server-side apply. */
  readonly fields: KindFields
  /** If the kind has the subresource `scale`. */
  readonly scale?: CustomScale | undefined
  /** The rows of all versions, also of those that are not served. */
  readonly versions: readonly KindRow[]
  /** If a webhook converts the versions of the kind. */
  readonly conversion?: Conversion | undefined
  decode(object: ApiObject): DecodedObject
  /** A stored object, pruned and defaulted by the schema that its version has today. The argument is not changed. */
  readonly defaulted: <T extends ApiObject>(object: T) => T
  /** An error for each value of a wrong type: `.spec.color: expected string, got 1`. */
  mistyped(object: ApiObject): readonly string[]
}

/** The conversion between the versions of a kind by a webhook. */
export interface Conversion {
  /** The version that is stored. It may not be served. */
  readonly storage: KindRow
  /** Objects that have the version already are returned as they are. */
  convert(ask: ClusterView['askWebhook'], objects: readonly ApiObject[], apiVersion: string): Promise<ApiObject[]>
}

/** Access to the replicas of a custom kind. */
export interface CustomScale {
  /** An object with the replicas where `scaleOf` looks for them. */
  view(object: Stored<ApiObject>): Stored<ApiObject>
  /** The selector, as text. */
  selectorOf(object: ApiObject): string | undefined
  /** A copy of the object with other replicas. */
  withReplicas(object: ApiObject, replicas: number | undefined): ApiObject
}

export interface CustomResource extends Resource {
  readonly custom: CustomKind
}

/** Undefined for a built-in kind. */
export function customKindOf(resource: object): CustomKind | undefined {
  return (resource as Partial<CustomResource>).custom
}

/** The result of decoding an object that a client sent, or that a patch resulted in. */
export interface DecodedObject {
  /** Without fields that the kind does not have, and without nulls; of the shape that the kind's type promises. */
  readonly object: ApiObject
  /** The paths of removed fields. `fieldValidation` says whether they are an error, a warning or ignored. */
  readonly unknownFields: readonly string[]
  /** `json: cannot unmarshal string into Go struct field …`: a 400, whatever `fieldValidation` says. */
  readonly typeProblem: string | undefined
}

/**
 * Objects of a kind in one of its versions. The server converts built-in kinds itself, and may ask a webhook for others.
 *
 * @param objects in the stored version. If a webhook converts them, in any version
 */
export async function inVersion(
  row: KindRow,
  objects: readonly ApiObject[],
  ask: ClusterView['askWebhook'],
): Promise<ApiObject[]> {
  const conversion = customKindOf(row.resource)?.conversion
  if (conversion) return conversion.convert(ask, objects, apiVersionOf(row.resource))
  return objects.map((object) => row.conversion?.fromStorage(object) ?? object)
}
