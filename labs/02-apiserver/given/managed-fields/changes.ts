/**
 * Finds the fields that a write has changed, in each API version that occurs in the entries.
 *
 * Source: apimachinery `pkg/util/managedfields/internal/{structuredmerge,versionconverter}.go`; kubernetes
 * `pkg/registry/…/strategy.go` (GetResetFields).
 */
import { compareFields, type FieldChanges } from '#apiserver/managed-fields/compare.ts'
import { difference, type FieldSet, intersection, union } from '#apiserver/managed-fields/field-set.ts'
import { fieldsOf, withStructs } from '#apiserver/managed-fields/fields-of.ts'
import { withoutFields } from '#apiserver/managed-fields/merge.ts'
import type { ChangesIn } from '#apiserver/managed-fields/update.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import type { FieldsOfKind, FieldType } from '#kit/contracts/field-types.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { ClusterView } from '../admission/plugin.ts'
import { customKindOf, inVersion } from '../kinds/custom-kind.ts'
import { NAME, withName } from './apply-inputs.ts'
import type { FieldsEntry } from './entries.ts'

/** Facts about kinds. */
export interface KindKnowledge {
  readonly kinds: readonly KindRow[]
  readonly fieldsOf: FieldsOfKind
  /** For custom kinds whose versions are converted by a webhook. */
  readonly askWebhook: ClusterView['askWebhook']
}

export interface Change {
  readonly row: KindRow
  /** "" for the main resource. */
  readonly subresource: string
  /** In the stored version, or in that of the row if a webhook converts the object; undefined for a creation. */
  readonly live: ApiObject | undefined
  /** In the same version. */
  readonly draft: ApiObject
}

/** @param entries the owners before the write */
export async function changesOf(
  change: Change,
  entries: readonly FieldsEntry[],
  knowledge: KindKnowledge,
): Promise<ChangesIn> {
  const known = new Map<string, FieldChanges | undefined>()
  for (const apiVersion of [apiVersionOf(change.row.resource), ...entries.map((entry) => entry.apiVersion)]) {
    if (!known.has(apiVersion)) known.set(apiVersion, await compareIn(apiVersion, change, knowledge))
  }
  return (apiVersion) => known.get(apiVersion)
}

async function compareIn(
  apiVersion: string,
  { row: written, subresource, live, draft }: Change,
  knowledge: KindKnowledge,
): Promise<FieldChanges | undefined> {
  const row = rowIn(apiVersion, written, knowledge)
  const fields = row && knowledge.fieldsOf(row.resource)
  if (!fields) return undefined
  const [after, before = fields.empty] = await inVersion(row, live ? [draft, live] : [draft], knowledge.askWebhook)
  const changes = compareFields(fields.type, before, after)
  return {
    written: withoutUnwritable(changes.written, row, subresource),
    removed: withoutUnwritable(changes.removed, row, subresource),
  }
}

/** The same stored objects in another version: events and autoscalers have two. Undefined if there is no such version. */
function rowIn(apiVersion: string, row: KindRow, { kinds }: Pick<KindKnowledge, 'kinds'>): KindRow | undefined {
  if (apiVersionOf(row.resource) === apiVersion) return row
  const versions = customKindOf(row.resource)?.versions ?? kinds
  return versions.find(
    ({ storagePrefix, resource }) => storagePrefix === row.storagePrefix && apiVersionOf(resource) === apiVersion,
  )
}

/** The status is written through its subresource only, and nothing else is written there. */
export function withoutUnwritable(set: FieldSet, row: KindRow, subresource: string): FieldSet {
  const hasStatusDoor = row.subresources.some(({ name }) => name === 'status')
  const element = subresource === 'status' ? 'f:spec' : 'f:status'
  if (!hasStatusDoor || !(element in set)) return set
  const { [element]: _, ...rest } = set
  return rest
}

type Owned = Pick<FieldsEntry, 'apiVersion' | 'fieldsV1'>

/**
 * Deletes the fields that a manager no longer applies, if its owners use several API versions.
 *
 * A path can have another meaning in another version. So each set of fields is compared with the object in the version
 * of its own entry. `appliedObject` (step 2.15) does the same job in one version.
 *
 * @param merged the object with the new configuration, in the version of the row
 * @param before the fields that the manager applied last time
 * @param owned the fields that all managers own now
 *
 * Source: structured-merge-diff `merge/update.go` (prune, addBackOwnedItems, addBackDanglingItems).
 */
export async function withoutDropped(
  merged: ApiObject,
  row: KindRow,
  before: Owned,
  owned: readonly Owned[],
  knowledge: KindKnowledge,
): Promise<ApiObject> {
  const last = viewIn(before.apiVersion, row, knowledge)
  if (!last) return merged
  const all = inStorage(row, merged)
  const mine = withStructs(last.type, before.fieldsV1)
  const [shown] = await last.show(all)
  let left = last.without(shown, mine)
  // The version of the deleted fields comes first: without them, an object may be impossible to convert.
  const versions = new Set([before.apiVersion, ...owned.map(({ apiVersion }) => apiVersion)])
  for (const apiVersion of versions) {
    const view = viewIn(apiVersion, row, knowledge)
    if (!view) continue
    const wanted = owned
      .filter((one) => one.apiVersion === apiVersion)
      .reduce((set, one) => union(set, one.fieldsV1), NAME)
    const [whole, rest] = await view.show(all, left)
    const unwanted = difference(view.fields(whole), union(view.fields(rest), withStructs(view.type, wanted)))
    left = view.without(whole, unwanted)
  }
  const [whole, rest] = await last.show(all, left)
  const gone = difference(last.fields(whole), last.fields(rest))
  const kept = last.without(whole, intersection(gone, mine))
  return (await inVersion(row, [kept], knowledge.askWebhook))[0]!
}

/** The object and its type in the version of a set of fields. Undefined if the kind does not have this version. */
function viewIn(apiVersion: string, of: KindRow, knowledge: KindKnowledge) {
  const row = rowIn(apiVersion, of, knowledge)
  const fields = row && knowledge.fieldsOf(row.resource)
  if (!fields) return undefined
  const type = withName(fields.type)
  return {
    type,
    show: (...objects: ApiObject[]) => inVersion(row, objects, knowledge.askWebhook),
    fields: (object: ApiObject | undefined) => fullSet(type, object),
    without: (object: ApiObject | undefined, unwanted: FieldSet) =>
      inStorage(row, (withoutFields(type, object, unwanted) ?? {}) as ApiObject),
  }
}

function fullSet(type: FieldType, object: ApiObject | undefined): FieldSet {
  return withStructs(type, fieldsOf(type, object))
}

function inStorage({ conversion }: KindRow, object: ApiObject): ApiObject {
  return conversion?.toStorage(structuredClone(object)) ?? object
}
