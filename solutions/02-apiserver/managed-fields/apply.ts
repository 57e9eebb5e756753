/**
 * Server-side apply: each time, a client sends all the fields that it cares about, and no others. The server stores the
 * set of these fields for the manager. So it knows three things that no patch can say:
 *
 * - which fields the manager has sent last time and no longer sends (they are deleted, unless somebody else wants
 *   them);
 * - which fields belong to somebody else and would change (a conflict, unless `force` is set);
 * - which fields several managers want with the same value (they own them together).
 *
 * Source: structured-merge-diff `merge/update.go` (Apply, prune); KEP-555.
 */

import {
  entryOf,
  type FieldsEntry,
  inOrder,
  isSameWriter,
  type Writer,
} from '#apiserver/given/managed-fields/entries.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { difference, EMPTY, type FieldSet, intersection, isEmpty } from './field-set.ts'
import { withStructs } from './fields-of.ts'
import { mergeApplied, withoutFields } from './merge.ts'
import { type ChangesIn, withoutChanged } from './update.ts'

/**
 * The object after a manager has applied a configuration to it: merged (`mergeApplied`), and without the fields that
 * the manager has applied `before` and that nobody wants any more. `wanted` has all fields that anybody owns now, also
 * through this configuration.
 *
 * Some fields have no owner, because a default filled them in. They belong to the struct around them. If somebody wants
 * anything in a struct, the struct stays, and so do its fields without an owner. Otherwise the struct is deleted
 * together with them. The picture in the guide shows both cases. `withStructs` adds the structs to a set of fields.
 * Must not change its arguments.
 *
 * @lab 2.15 Delete what is no longer applied
 */
export function appliedObject(
  type: FieldType,
  live: object,
  config: object,
  before: FieldSet,
  wanted: FieldSet,
): object {
  const merged = mergeApplied(type, live, config)
  // A struct counts as applied, or as wanted, if one of its fields does.
  const unwanted = difference(withStructs(type, before), withStructs(type, wanted))
  // A struct that is applied as `{}` may just have lost its last field, so the configuration is merged in again.
  return mergeApplied(type, withoutFields(type, merged, unwanted) ?? {}, config) as object
}

export interface Conflict {
  readonly entry: FieldsEntry
  readonly fields: FieldSet
}

/** The fields that an apply would change although they belong to others, one conflict for each owner. */
export function conflictsOf(entries: readonly FieldsEntry[], changesIn: ChangesIn, writer: Writer): Conflict[] {
  return entries
    .filter((entry) => !isSameWriter(entry, writer))
    .map((entry) => ({ entry, fields: intersection(entry.fieldsV1, changesIn(entry.apiVersion)?.written ?? EMPTY) }))
    .filter(({ fields }) => !isEmpty(fields))
}

/**
 * The entries after a configuration was applied. `own` is the set of its fields.
 *
 * - All other managers lose the fields that have changed (`withoutChanged`). They keep fields whose value is the same
 *   as before.
 * - The entry of this manager (`isSameWriter`) is replaced by a new one with the fields `own` and the time `now`
 *   (`entryOf`). If `own` is empty, it has no entry. If `now` is undefined, the object has not changed, and the entry
 *   keeps its old time.
 * - `inOrder` sorts the entries.
 *
 * @written 2.15 Update the managed fields after an apply
 */
export function entriesAfterApply(
  entries: readonly FieldsEntry[],
  changesIn: ChangesIn,
  writer: Writer,
  own: FieldSet,
  now: string | undefined,
): readonly FieldsEntry[] {
  const before = entries.find((entry) => isSameWriter(entry, writer))
  const others = entries
    .filter((entry) => entry !== before)
    .flatMap((entry) => withoutChanged(entry, changesIn(entry.apiVersion)))
  return inOrder([...others, ...(isEmpty(own) ? [] : [entryOf(writer, own, now ?? before?.time)])])
}
