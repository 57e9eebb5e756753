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

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { FieldPatchRule, PatchSchema } from '#apiserver/given/patch/patch-schema.ts'
import { isMap, type Json, type JsonMap } from './merge-patch.ts'

const NO_RULES: PatchSchema = { fields: {} }

/**
 * The map after the patch. Must not change its arguments. In this order:
 *
 * 1. `$patch: replace`: the result is the patch itself, without directives (`withoutDirectives`). `$patch: delete`: the
 *    result is an empty map.
 * 2. `$retainKeys`: delete all fields that it does not name.
 * 3. `$deleteFromPrimitiveList/<field>`: delete these values from the list.
 * 4. Then each field in `patchedFields(patch)`:
 *    - null deletes the field;
 *    - a map is merged by `strategicMerge`, with the rules of its field (`schema.fields[field].of`);
 *    - a list whose field has a `mergeKey` is merged by `mergeList`. If there is a `$setElementOrder/<field>`, pass it
 *      as the order. It may be there without a list; then only the order changes;
 *    - everything else replaces the old value, without directives.
 *
 * Directives and nulls are never stored, at any depth.
 *
 * @lab 2.8 Merge maps
 */
export function strategicMerge(target: JsonMap, patch: JsonMap, schema: PatchSchema): JsonMap {
  throw new NotImplemented('2.8', 'strategicMerge', 'Merge maps', 'labs/02-apiserver/src/patch/strategic-merge.ts')
}

/**
 * A list with a merge key after the patch. Two items are the same if `identityOf` returns the same text for them. Must
 * not change its arguments.
 *
 * - If the patch contains an item `{"$patch": "replace"}`, the other items of the patch are the whole new list, without
 *   directives.
 * - An item with `$patch: delete` deletes the same item from the list.
 * - Every other item is merged with the same item of the list (`strategicMerge`). If there is none, it is added,
 *   without directives.
 *
 * At the end, `arrange` puts the items in order. Its last argument is the wanted order: the identities of `order`, or
 * of the patch's items if there is no `order`.
 *
 * @lab 2.8 Merge lists by key
 */
export function mergeList(
  target: readonly Json[],
  patch: readonly Json[],
  rule: FieldPatchRule,
  order?: readonly Json[],
): Json[] {
  throw new NotImplemented('2.8', 'mergeList', 'Merge lists by key', 'labs/02-apiserver/src/patch/strategic-merge.ts')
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
