/**
 * Compares two versions of an object, field by field.
 *
 * Source: structured-merge-diff `typed/compare.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import type { FieldSet } from './field-set.ts'

/** The changed fields. If both sets are empty, the two versions are equal. */
export interface FieldChanges {
  /** Fields that are new or have another value. The writer becomes their owner. */
  readonly written: FieldSet
  readonly removed: FieldSet
}

/**
 * The fields in which two values of the same type differ. Undefined means that there is no value. `pairsOf` (in
 * `#apiserver/given/managed-fields/elements.ts`) returns the fields directly below both values, and `hasParts` says
 * whether one is divided further.
 *
 * The writer will own the fields in `written`. So that set must not contain a value that was only sent again, even with
 * its keys in another order. A divided field, such as the map of labels, counts as a field of its own, in addition to
 * the fields in it. Whoever creates the map writes both the map and its labels. Whoever changes or removes a label,
 * even the last one, does nothing to the map itself. `nodeOf` makes the nodes of a set.
 *
 * @lab 2.14 Compare two objects by field
 */
export function compareFields(type: FieldType, before: unknown, after: unknown): FieldChanges {
  throw new NotImplemented(
    '2.14',
    'compareFields',
    'Compare two objects by field',
    'labs/02-apiserver/src/managed-fields/compare.ts',
  )
}
