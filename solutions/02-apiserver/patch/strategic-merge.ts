/**
 * Strategic merge patch: a merge patch that can merge lists.
 *
 * As a merge patch, `{"spec":{"containers":[{"name":"web","image":"web:2"}]}}` would delete all other containers, and
 * the ports of this one. But in a strategic merge patch, containers have a merge key, `name`. So the container `web` is
 * found in the old list, and the two are merged.
 *
 * Some changes cannot be written as a merge. For these there are *directives*, fields that begin with `$`:
 *
 *     {"$patch": "delete", "name": "web"}            in a list with a merge key: delete this item
 *     {"$patch": "replace", …}                       use this map in place of the old one; in a list, replace the whole list
 *     "$setElementOrder/containers": [{"name": "web"}, {"name": "side"}]     the order of the items afterwards
 *     "$retainKeys": ["type"]                        delete all other fields of this map
 *     "$deleteFromPrimitiveList/finalizers": ["x"]   delete values from a list of plain values
 *
 * Source: apimachinery `pkg/util/strategicpatch/patch.go`.
 */

import type { FieldPatchRule, PatchSchema } from '#apiserver/given/patch/patch-schema.ts'
import { isMap, type Json, type JsonMap } from './merge-patch.ts'

const NO_RULES: PatchSchema = { fields: {} }

/**
 * The map after the patch. It works like a merge patch, except that a list whose field has a `mergeKey` is merged
 * (`mergeList`). `schema.fields` has the rules for the fields of this map, and a field may have none.
 *
 * The head of this file lists the directives. `$patch: delete` in a map leaves an empty map. A directive about a field
 * also works if the patch does not have that field.
 *
 * The result is stored. So none of the patch's directives and nulls may remain in it, at any depth, even where the
 * target had nothing to merge with. What the patch does not name stays as it is. Must not change its arguments.
 *
 * @lab 2.8 Merge maps
 */
export function strategicMerge(target: JsonMap, patch: JsonMap, schema: PatchSchema): JsonMap {
  if (patch.$patch === 'replace') return withoutDirectives(patch) as JsonMap
  if (patch.$patch === 'delete') return {}
  // The directives that delete come first, and then each field is merged.
  const merged: Record<string, unknown> = { ...target }
  if (Array.isArray(patch.$retainKeys)) {
    for (const field of Object.keys(merged)) if (!patch.$retainKeys.includes(field)) delete merged[field]
  }
  for (const [name, unwanted] of Object.entries(patch)) {
    const field = directiveField(name, '$deleteFromPrimitiveList/')
    if (!field || !Array.isArray(unwanted) || !Array.isArray(merged[field])) continue
    merged[field] = (merged[field] as unknown[]).filter((value) => !unwanted.includes(value))
  }
  for (const field of patchedFields(patch)) {
    const rule = schema.fields[field] ?? {}
    const [before, change] = [merged[field], patch[field]]
    const order = patch[`$setElementOrder/${field}`] as readonly unknown[] | undefined
    if (change === null) delete merged[field]
    else if (isMap(change)) merged[field] = strategicMerge(isMap(before) ? before : {}, change, rule.of ?? NO_RULES)
    else if (rule.mergeKey !== undefined && (Array.isArray(change) || (order && Array.isArray(before)))) {
      const items = Array.isArray(before) ? before : []
      merged[field] = mergeList(items, (change as readonly unknown[] | undefined) ?? [], rule, order)
    } else if (change !== undefined) merged[field] = withoutDirectives(change)
  }
  return merged
}

/**
 * A list with a merge key after the patch. An item of the patch applies to the item with the same `identityOf`, at any
 * position in the list, and changes only the fields that it names. If there is no such item, the patch's item is new.
 * The other items stay. The head of this file lists the directives. As in `strategicMerge`, no directive is stored, and
 * the arguments must not change.
 *
 * `arrange` has Kubernetes' rule for the order. The wanted order is that of `order`, which is the list's
 * `$setElementOrder`, or else that of the patch. A list that is replaced keeps the order of the patch.
 *
 * @lab 2.8 Merge lists by key
 */
export function mergeList(
  target: readonly Json[],
  patch: readonly Json[],
  rule: FieldPatchRule,
  order?: readonly Json[],
): Json[] {
  const changes = patch.filter((item) => !(isMap(item) && item.$patch === 'replace'))
  if (changes.length < patch.length) return changes.map(withoutDirectives)

  const identity = (item: Json) => identityOf(item, rule)
  const merged = new Map(target.map((item) => [identity(item), item]))
  for (const change of changes) {
    const before = merged.get(identity(change))
    if (isMap(change) && change.$patch === 'delete') merged.delete(identity(change))
    else if (isMap(change)) {
      merged.set(identity(change), strategicMerge(isMap(before) ? before : {}, change, rule.of ?? NO_RULES))
    } else merged.set(identity(change), change)
  }
  const wanted = (order ?? changes).map(identity)
  return arrange(merged, target.map(identity), wanted)
}

/**
 * Puts the items in order. The items in `wanted` come in that order. Every other item stays before the wanted items
 * that came after it in the old list (`before`). So items that the patch does not name keep their place as far as
 * possible.
 *
 * It takes items from two queues: the wanted items, and the others in their old order. The next one comes from the
 * others if it was before the next wanted item in the old list; otherwise it comes from the wanted items.
 */
export function arrange(
  items: ReadonlyMap<string, Json>,
  before: readonly string[],
  wanted: readonly string[],
): Json[] {
  const wantedQueue = wanted.filter((identity) => items.has(identity))
  const otherQueue = [...items.keys()].filter((identity) => !wanted.includes(identity))
  const arranged: Json[] = []
  while (wantedQueue.length > 0 || otherQueue.length > 0) {
    const [nextWanted, nextOther] = [wantedQueue[0], otherQueue[0]]
    const oldWanted = nextWanted === undefined ? Number.POSITIVE_INFINITY : before.indexOf(nextWanted)
    const oldOther = nextOther === undefined ? -1 : before.indexOf(nextOther)
    const takeOther = nextOther !== undefined && (nextWanted === undefined || (oldOther >= 0 && oldOther < oldWanted))
    const taken = takeOther ? otherQueue.shift() : wantedQueue.shift()
    arranged.push(items.get(taken ?? ''))
  }
  return arranged
}

/** Identifies an item of a list: the value of its merge key, or the plain value itself. */
export function identityOf(item: Json, { mergeKey }: FieldPatchRule): string {
  return JSON.stringify(mergeKey && isMap(item) ? item[mergeKey] : item) ?? ''
}

/** The fields that a patch changes, including those of which it changes only the order. */
function patchedFields(patch: JsonMap): Set<string> {
  const names = Object.keys(patch).map((name) =>
    name.startsWith('$') ? directiveField(name, '$setElementOrder/') : name,
  )
  return new Set(names.filter((name) => name !== undefined))
}

function directiveField(name: string, directive: string): string | undefined {
  return name.startsWith(directive) ? name.slice(directive.length) : undefined
}

/** The value without directives and nulls, at any depth. */
function withoutDirectives(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutDirectives)
  if (!isMap(value)) return value
  const kept = Object.entries(value).filter(([name, item]) => !name.startsWith('$') && item !== null)
  return Object.fromEntries(kept.map(([name, item]) => [name, withoutDirectives(item)]))
}
