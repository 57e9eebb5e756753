/**
 * Merge keys that are not unique. A Service may have port 53 for UDP and for TCP, and the merge key of its ports is
 * `port`. So a merge key can find several items:
 *
 * - a change is merged with the first of them, and the others stay;
 * - a deletion deletes them all;
 * - they stay together, where `$setElementOrder` names their key first.
 *
 * Step 2.8 merges lists whose keys are unique. For all others, the new list is computed here, and the patch is rewritten so
 * that it replaces the old list: `[{"$patch": "replace"}, …]`.
 *
 * Source: apimachinery `pkg/util/strategicpatch/patch.go` (mergeSlice, mergePatchIntoOriginal).
 */
import { isMap, type Json, type JsonMap } from '#apiserver/patch/merge-patch.ts'
import { arrange, identityOf, strategicMerge } from '#apiserver/patch/strategic-merge.ts'
import type { FieldPatchRule, PatchSchema } from './patch-schema.ts'

const ORDER = '$setElementOrder/'
const DELETION = '$deleteFromPrimitiveList/'

/** The same patch, but it replaces the lists that step 2.8 cannot merge, at any depth. */
export function replaceListsWithRepeatedKeys(target: JsonMap, patch: JsonMap, schema: PatchSchema): JsonMap {
  if ('$patch' in patch) return patch
  const rewritten: Record<string, Json> = { ...patch }
  for (const [field, rule] of Object.entries(schema.fields)) {
    const change = patch[field]
    if (isMap(change)) {
      rewritten[field] = rule.isReplaced ? { ...change, $patch: 'replace' } : rewriteItem(target[field], change, rule)
    }
    const lists: Lists = {
      before: asList(target[field]),
      changes: asList(change),
      order: asList(patch[ORDER + field]),
      unwanted: asList(patch[DELETION + field]),
    }
    if (rule.mergeKey === undefined || !(lists.changes || lists.order)) continue
    if (isForStep8(lists, rule)) {
      if (lists.changes)
        rewritten[field] = lists.changes.map((item) => rewriteItem(sameItem(lists, item, rule), item, rule))
      continue
    }
    delete rewritten[ORDER + field]
    rewritten[field] = [{ $patch: 'replace' }, ...mergeLists(lists, rule)]
  }
  return rewritten
}

interface Lists {
  readonly before: readonly Json[] | undefined
  readonly changes: readonly Json[] | undefined
  readonly order: readonly Json[] | undefined
  readonly unwanted: readonly Json[] | undefined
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
  if (!before && !order) return additions
  const identity = (item: Json) => identityOf(item, rule)
  const byKey = new Map<string, readonly Json[]>()
  const keysInPlace = () => [...byKey].flatMap(([key, items]) => items.map(() => key))
  // The items of a new list are taken as they are, and not merged with each other.
  for (const item of before ?? additions) byKey.set(identity(item), [...(byKey.get(identity(item)) ?? []), item])
  for (const deletion of before ? [...directives, ...unwanted] : []) byKey.delete(identity(deletion))
  let places = keysInPlace()
  for (const change of before ? additions : []) {
    const [first, ...others] = byKey.get(identity(change)) ?? []
    const merged = isMap(change) ? mergeItem(first, change, rule) : change
    byKey.set(identity(change), [merged, ...others])
  }
  // Upstream changes the old list in place: with an order, a new item counts as old if it took the place of a deleted one.
  if (order) places = keysInPlace().slice(0, before?.length ?? 0)
  const wanted = new Set((order ?? additions).map(identity))
  return arrange(byKey, places, [...wanted]).flat()
}

function mergeItem(before: Json, change: JsonMap, rule: FieldPatchRule): Json {
  const patch = rewriteItem(before, change, rule) as JsonMap
  return strategicMerge(isMap(before) ? before : {}, patch, rule.of ?? { fields: {} })
}

function rewriteItem(before: Json, change: Json, { of }: FieldPatchRule): Json {
  return of && isMap(change) ? replaceListsWithRepeatedKeys(isMap(before) ? before : {}, change, of) : change
}

function sameItem({ before = [] }: Lists, item: Json, rule: FieldPatchRule): Json {
  return before.find((candidate) => identityOf(candidate, rule) === identityOf(item, rule))
}

function asList(value: Json): readonly Json[] | undefined {
  return Array.isArray(value) ? value : undefined
}

function isDirective(item: Json): item is JsonMap {
  return isMap(item) && '$patch' in item
}
