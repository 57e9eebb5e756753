/**
 * Merge keys that are not unique. A Service may have port 53 for UDP and for TCP, and the merge key of its ports is
 * `port`. So a merge key can find several items:
 *
 * - a change is merged with the first of them, and the others stay;
 * - a deletion deletes them all;
 * - they stay together, where `$setElementOrder` names their key first.
 *
 * Step 2.8 merges only lists whose keys are unique. This file computes
 * each other list itself, puts it into the target, and takes it out of the patch.
 *
 * Source: apimachinery `pkg/util/strategicpatch/patch.go` (mergeSlice, mergePatchIntoOriginal).
 */
import { isMap, type Json, type JsonMap } from '#apiserver/patch/merge-patch.ts'
import { arrange, identityOf, strategicMerge } from '#apiserver/patch/strategic-merge.ts'
import type { FieldPatchRule, PatchSchema } from './patch-schema.ts'

const ORDER = '$setElementOrder/'
const DELETION = '$deleteFromPrimitiveList/'
const NO_RULES: PatchSchema = { fields: {} }

/** As `strategicMerge`, but merge keys may repeat. */
export function mergeWithRepeatedKeys(target: JsonMap, patch: JsonMap, schema: PatchSchema): JsonMap {
  const rest = afterRepeatedKeys(target, patch, schema)
  return strategicMerge(rest.target, rest.patch, schema)
}

/** The work that is left for step 2.8. */
interface Merge {
  /** The same object as before if no list in it had to be merged here. */
  readonly target: JsonMap
  readonly patch: JsonMap
}

/** Merges the lists that step 2.8 cannot merge, at any depth. */
function afterRepeatedKeys(target: JsonMap, patch: JsonMap, schema: PatchSchema | undefined): Merge {
  if (!schema || '$patch' in patch) return { target, patch }
  const merged: Record<string, Json> = {}
  const rest: Record<string, Json> = { ...patch }
  for (const [field, rule] of Object.entries(schema.fields)) {
    const change = patch[field]
    if (isMap(change)) {
      const before = asMap(target[field])
      const inner = afterRepeatedKeys(before, rule.isReplaced ? { ...change, $patch: 'replace' } : change, rule.of)
      if (inner.target !== before) merged[field] = inner.target
      rest[field] = inner.patch
    }
    const lists: Lists = {
      before: asList(target[field]),
      changes: asList(change),
      order: asList(patch[ORDER + field]),
      unwanted: asList(patch[DELETION + field]),
    }
    if (rule.mergeKey === undefined || !(lists.changes || lists.order)) continue
    const changes = changesForStep8(lists, rule)
    if (!changes) {
      merged[field] = mergeLists(lists, rule)
      for (const name of [field, ORDER + field, DELETION + field]) delete rest[name]
    } else if (lists.changes) rest[field] = changes
  }
  return { target: Object.keys(merged).length > 0 ? { ...target, ...merged } : target, patch: rest }
}

interface Lists {
  readonly before: readonly Json[] | undefined
  readonly changes: readonly Json[] | undefined
  readonly order: readonly Json[] | undefined
  readonly unwanted: readonly Json[] | undefined
}

/** The items of the patch. Undefined if step 2.8 cannot merge this list, or a list in one of its items. */
function changesForStep8(lists: Lists, rule: FieldPatchRule): Json[] | undefined {
  if (!isForStep8(lists, rule)) return undefined
  const oldItems = new Map(lists.before?.map((item) => [identityOf(item, rule), item]))
  const changes: Json[] = []
  for (const change of lists.changes ?? []) {
    const before = asMap(oldItems.get(identityOf(change, rule)))
    const inner = isMap(change) ? afterRepeatedKeys(before, change, rule.of) : undefined
    if (inner && inner.target !== before) return undefined
    changes.push(inner?.patch ?? change)
  }
  return changes
}

/** If the patch also has an order, and deletes some items and adds others, upstream uses a special order. */
function isForStep8({ before = [], changes = [], order }: Lists, rule: FieldPatchRule): boolean {
  const isUnique = (list: readonly Json[]) => new Set(list.map((item) => identityOf(item, rule))).size === list.length
  const directives = new Set(changes.filter(isDirective).map(({ $patch }) => $patch))
  const isMixed = directives.size > 1 || (order !== undefined && directives.size > 0 && !changes.every(isDirective))
  return !isMixed && [before, changes, order ?? []].every(isUnique)
}

function mergeLists({ changes = [], order, unwanted = [], ...old }: Lists, rule: FieldPatchRule): readonly Json[] {
  const directives = changes.filter(isDirective)
  const additions = changes.filter((item) => !isDirective(item))
  const before = directives.some(({ $patch }) => $patch === 'replace') ? undefined : old.before
  const newList = before ? [] : asStored(additions)
  if (!before && !order) return newList
  const identity = (item: Json) => identityOf(item, rule)
  const byKey = new Map<string, readonly Json[]>()
  const keysInPlace = () => [...byKey].flatMap(([key, items]) => items.map(() => key))
  // The items of a new list are taken as they are, and not merged with each other.
  for (const item of before ?? newList) byKey.set(identity(item), [...(byKey.get(identity(item)) ?? []), item])
  for (const deletion of before ? [...directives, ...unwanted] : []) byKey.delete(identity(deletion))
  let places = keysInPlace()
  for (const change of before ? additions : []) {
    const [first, ...others] = byKey.get(identity(change)) ?? []
    const merged = isMap(change) ? mergeWithRepeatedKeys(asMap(first), change, rule.of ?? NO_RULES) : change
    byKey.set(identity(change), [merged, ...others])
  }
  // Upstream changes the old list in place: with an order, a new item counts as old if it took the place of a deleted one.
  if (order) places = keysInPlace().slice(0, before?.length ?? 0)
  const wanted = new Set((order ?? additions).map(identity))
  return arrange(byKey, places, [...wanted]).flat()
}

/** The items without directives and nulls, as step 2.8 stores a list that has no merge key. */
function asStored(items: readonly Json[]): readonly Json[] {
  return strategicMerge({}, { items }, NO_RULES).items as readonly Json[]
}

function asMap(value: Json): JsonMap {
  return isMap(value) ? value : {}
}

function asList(value: Json): readonly Json[] | undefined {
  return Array.isArray(value) ? value : undefined
}

function isDirective(item: Json): item is JsonMap {
  return isMap(item) && '$patch' in item
}
