/**
 * A complete server-side apply: reads the owners, merges the configuration into the object, finds conflicts, and
 * computes the new owners.
 *
 * Source: apimachinery `pkg/util/managedfields/internal/{structuredmerge,skipnonapplied}.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import { appliedObject, conflictsOf, entriesAfterApply } from '#apiserver/managed-fields/apply.ts'
import { compareFields } from '#apiserver/managed-fields/compare.ts'
import { difference, EMPTY, union } from '#apiserver/managed-fields/field-set.ts'
import { fieldsOf } from '#apiserver/managed-fields/fields-of.ts'
import { entriesAfterUpdate } from '#apiserver/managed-fields/update.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { badRequest } from '../errors.ts'
import { NAME, withName, withoutReplaced } from './apply-inputs.ts'
import { type Change, changesOf, type KindKnowledge, withoutDropped, withoutUnwritable } from './changes.ts'
import { applyConflict, elementText } from './conflicts.ts'
import { childrenOf, itemElement } from './elements.ts'
import { entriesOf, type FieldsEntry, isSameWriter, type Writer, withoutEntries } from './entries.ts'
import { withLastApplied, withoutLastApplied } from './last-applied.ts'

export interface AppliedWrite extends Omit<Change, 'draft'> {
  readonly live: Stored<ApiObject> | undefined
  readonly manager: string
  /** Whether to take fields from other managers. */
  readonly force: boolean
  readonly config: Configuration
}

/** The fields that a client wants to own. */
export interface Configuration {
  /** Exactly as it was sent. */
  readonly sent: ApiObject
  /** Without nulls, and with the types of the kind. */
  readonly object: ApiObject
}

/**
 * Returns the merged object, in the API version of the request, and its new `managedFields` entries. Throws a Conflict
 * if other managers own fields that would change.
 */
export async function applyConfiguration(
  write: AppliedWrite,
  kinds: KindKnowledge,
  now: string,
): Promise<{ readonly object: ApiObject; readonly entries: readonly FieldsEntry[] }> {
  const { row, subresource, manager, force, live, config } = write
  const type = kinds.fieldsOf(row.resource)?.type
  if (!type) throw badRequest(`the kind ${row.resource.kind} has no schema`)
  const duplicates = duplicatesIn(type, config.object)
  if (duplicates.length > 0) throw untypedConfiguration(config.sent, duplicates)

  // The manager will own exactly the fields of its configuration.
  const apiVersion = apiVersionOf(row.resource)
  const writer: Writer = { manager, operation: 'Apply', apiVersion, subresource }
  const entries = live ? await entriesBefore(write, live, kinds, now) : []
  const previous = entries.find((entry) => isSameWriter(entry, writer))
  const own = withoutUnwritable(fieldsOf(type, config.object), row, subresource)
  const owned = [...entries.filter((entry) => entry !== previous), { apiVersion, fieldsV1: own }]

  // The merge removes a field that the manager has dropped from its configuration, unless another manager owns it.
  // If the entries are in several API versions, `withoutDropped` does that afterwards.
  const before = live ? withoutEntries(row.conversion?.fromStorage(live) ?? live) : {}
  const isInOneVersion = entries.every((entry) => entry.apiVersion === apiVersion)
  const target = withoutReplaced(type, before, config.object) as ApiObject
  // The old fields of a replaced value are gone already. If `appliedObject` dropped them, it would delete wanted
  // fields.
  const replaced = compareFields(type, before, target).removed
  const dropped = isInOneVersion && previous ? difference(previous.fieldsV1, replaced) : EMPTY
  const wanted = owned.reduce((set, { fieldsV1 }) => union(set, fieldsV1), NAME)
  const merged = appliedObject(withName(type), target, config.object, dropped, wanted) as ApiObject
  const object = isInOneVersion || !previous ? merged : await withoutDropped(merged, row, previous, owned, kinds)

  // A change to a field of another manager is a conflict.
  const draft = row.conversion?.toStorage(structuredClone(object)) ?? object
  const changesIn = await changesOf({ row, subresource, live, draft }, entries, kinds)
  if (live && !force) {
    const conflicts = conflictsOf(entries, changesIn, writer)
    const remaining = manager === 'kubectl' ? withoutLastApplied(conflicts, type, before) : conflicts
    if (remaining.length > 0) throw applyConflict(remaining)
  }

  const changedAt = isDeepStrictEqual(object, before) ? undefined : now
  return {
    object: manager === 'kubectl' ? withLastApplied(object, config.sent) : object,
    entries: entriesAfterApply(entries, changesIn, writer, own, changedAt),
  }
}

/** A value of the wrong type cannot be owned. This is an error for every `fieldValidation`, with the status code of upstream. */
export function untypedConfiguration({ apiVersion = '', kind = '', metadata }: ApiObject, why: readonly string[]) {
  const which = `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}; ${kindText(apiVersion, kind)}`
  const what = why.length === 1 ? why[0] : `errors:\n${why.map((one) => `  ${one}`).join('\n')}`
  return new StatusError(500, 'Unknown', `failed to create typed patch object (${which}): ${what}`)
}

/** "apps/v1, Kind=Deployment", "/v1, Kind=Pod" */
export function kindText(apiVersion: unknown, kind: unknown): string {
  const [version, name] = [apiVersion, kind].map((text) => (typeof text === 'string' ? text : '')) as [string, string]
  return `${version.includes('/') ? '' : '/'}${version}, Kind=${name}`
}

/** If an object was not tracked before, one entry owns all of its fields. An apply can conflict with it. */
async function entriesBefore(
  { row, subresource }: AppliedWrite,
  live: Stored<ApiObject>,
  kinds: KindKnowledge,
  now: string,
): Promise<readonly FieldsEntry[]> {
  const entries = entriesOf(live)
  if (entries.length > 0) return entries
  const apiVersion = apiVersionOf(row.resource)
  const writer: Writer = { manager: 'before-first-apply', operation: 'Update', apiVersion, subresource }
  const changesIn = await changesOf({ row, subresource, live: undefined, draft: live }, [], kinds)
  return entriesAfterUpdate([], changesIn, writer, now)
}

/**
 * An error for each duplicate: `.spec.containers: duplicate entries for key [name="web"]`.
 *
 * In lists whose items have keys, each key may occur only once; otherwise, ownership would be unclear. Existing objects may
 * have duplicates (for example, a variable that is set twice), but an applied configuration may not.
 *
 * Source: structured-merge-diff `typed/validate.go`.
 */
function duplicatesIn(type: FieldType, value: unknown, path = ''): string[] {
  const below = [...childrenOf(type, value)].flatMap(([element, child]) =>
    duplicatesIn(child.type, child.value, path + elementText(element)),
  )
  if ((type.shape !== 'list' && type.shape !== 'set') || !Array.isArray(value)) return below
  const elements = value.map((item) => itemElement(type, item))
  const duplicates = elements.filter((element, index) => elements.indexOf(element) < index)
  return [...duplicates.map((element) => `${path}: duplicate entries for key ${elementText(element)}`), ...below]
}
