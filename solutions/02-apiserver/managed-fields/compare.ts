/**
 * Compares two versions of an object, field by field.
 *
 * Source: structured-merge-diff `typed/compare.go`.
 */
import { isDeepStrictEqual } from 'node:util'
import { hasParts, type Pair, pairsOf } from '#apiserver/given/managed-fields/elements.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { EMPTY, type FieldSet, nodeOf } from './field-set.ts'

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
  const written: Record<string, FieldSet> = {}
  const removed: Record<string, FieldSet> = {}
  for (const pair of pairsOf(type, before, after)) {
    const changes = comparePair(pair)
    if (changes.written) written[pair.element] = changes.written
    if (changes.removed) removed[pair.element] = changes.removed
  }
  return { written, removed }
}

/** @solution-only */
function comparePair({ type, before, after }: Pair): NodeChanges {
  if (!hasParts(type, before) && !hasParts(type, after)) {
    if (after === undefined) return { removed: EMPTY }
    return isDeepStrictEqual(before, after) ? {} : { written: EMPTY }
  }
  const inside = compareFields(type, before, after)
  return {
    written: nodeOf(before === undefined, inside.written),
    removed: nodeOf(after === undefined, inside.removed),
  }
}

/** @solution-only */
interface NodeChanges {
  readonly written?: FieldSet | undefined
  readonly removed?: FieldSet | undefined
}
