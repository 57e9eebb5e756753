/**
 * The managed fields after a write.
 *
 * After a create, an update or a patch, its manager owns each field that it has changed, and all others lose these
 * fields. Fields that have not changed keep their owners.
 *
 * Guarantee: a write that changes no field changes no entry. So it has no effect at all.
 *
 * Source: structured-merge-diff `merge/update.go` (Update); apimachinery
 * `managedfields/internal/managedfieldsupdater.go`.
 */

import {
  capped,
  entryOf,
  type FieldsEntry,
  inOrder,
  isSameWriter,
  type Writer,
} from '#apiserver/given/managed-fields/entries.ts'
import type { FieldChanges } from './compare.ts'
import { difference, isEmpty, union } from './field-set.ts'

/** The fields that a write has changed, with their names in this API version. Undefined for a version that the server no longer has. */
export type ChangesIn = (apiVersion: string) => FieldChanges | undefined

/**
 * The entries after a write by `writer` at the time `now` (RFC 3339).
 *
 * 1. Every entry loses the fields that were written or removed: `withoutChanged`, with `changesIn` of the entry's own
 *    API version. It returns a list with the remaining entry, or an empty list.
 * 2. If the write has written fields, the writer owns them: add them to its entry (`isSameWriter`), or make a new one
 *    (`entryOf`). The time of this entry is `now`.
 * 3. `capped` limits the number of entries, and `inOrder` sorts them.
 *
 * @written 2.14 Update the managed fields after a write
 */
export function entriesAfterUpdate(
  entries: readonly FieldsEntry[],
  changesIn: ChangesIn,
  writer: Writer,
  now: string,
): readonly FieldsEntry[] {
  const others = entries.flatMap((entry) => withoutChanged(entry, changesIn(entry.apiVersion)))
  const written = changesIn(writer.apiVersion)?.written
  if (!written || isEmpty(written)) return inOrder(others)
  const own = others.find((entry) => isSameWriter(entry, writer))
  const fields = own ? union(own.fieldsV1, written) : written
  return inOrder(capped([...others.filter((entry) => entry !== own), entryOf(writer, fields, now)]))
}

/**
 * The entry without the changed fields, as a list. The list is empty if no field remains. An entry that loses nothing
 * stays the same object.
 */
export function withoutChanged(entry: FieldsEntry, changes: FieldChanges | undefined): FieldsEntry[] {
  if (!changes) return []
  const fieldsV1 = difference(difference(entry.fieldsV1, changes.written), changes.removed)
  if (isEmpty(fieldsV1)) return []
  return fieldsV1 === entry.fieldsV1 ? [entry] : [{ ...entry, fieldsV1 }]
}
