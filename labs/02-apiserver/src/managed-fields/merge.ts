/**
 * Merges a configuration into an object, and removes fields from an object.
 *
 * Source: structured-merge-diff `typed/{merge,remove}.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { fieldElement, hasParts, itemElement } from '#apiserver/given/managed-fields/elements.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { isMap } from '../patch/merge-patch.ts'
import { type FieldSet, isMember } from './field-set.ts'

/**
 * The `live` value of the object, merged with the `applied` value of the configuration. Must not change its arguments.
 *
 * - One of them is undefined: return the other one.
 * - Neither is divided into fields (`hasParts`), or there is no type: the applied value wins.
 * - `live` is divided, and `applied` is null: return `live`. Like `{}`, null removes no field of another manager.
 * - Structs and maps: start with the fields of `live`, and merge each applied field into it with `mergeApplied`.
 *   `type.field(name)` is the type of the field. It is undefined for fields that nobody can own, such as a name.
 * - Lists and sets: `mergeItems`.
 *
 * @lab 2.15 Merge a configuration into an object
 */
export function mergeApplied(type: FieldType | undefined, live: unknown, applied: unknown): unknown {
  throw new NotImplemented(
    '2.15',
    'mergeApplied',
    'Merge a configuration into an object',
    'labs/02-apiserver/src/managed-fields/merge.ts',
  )
}

type ListType = Extract<FieldType, { shape: 'list' | 'set' }>

/**
 * The items of both lists. Items with the same `itemElement` are merged. Example, with letters for the items:
 *
 *     live a b c d     applied x d b     result a c x d b
 *
 * The applied items keep their order, and the other live items keep their place as far as possible. Go through the live
 * items with a queue of the applied ones:
 *
 * - The live item was not applied: add it.
 * - It was applied, and no other live item comes before it in the queue: add all queued items up to it.
 * - It was applied, but another live item comes first in the queue: skip it. It is added later.
 *
 * At the end, add the rest of the queue.
 *
 * @lab 2.15 Merge the items of a list
 */
export function mergeItems(type: ListType, live: readonly unknown[], applied: readonly unknown[]): unknown[] {
  throw new NotImplemented(
    '2.15',
    'mergeItems',
    'Merge the items of a list',
    'labs/02-apiserver/src/managed-fields/merge.ts',
  )
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** The value without the fields in `unwanted`, and without everything below them. Undefined if nothing remains. */
export function withoutFields(type: FieldType, value: unknown, unwanted: FieldSet): unknown {
  if (!hasParts(type, value)) return undefined
  if (type.shape === 'list' || type.shape === 'set') {
    const items = asList(value).flatMap((item) => {
      const node = unwanted[itemElement(type, item)]
      if (!node) return [item]
      return isMember(node) || type.shape === 'set' ? [] : [withoutFields(type.items, item, node) ?? {}]
    })
    return items.length > 0 ? items : undefined
  }
  if (type.shape === 'leaf' || !isMap(value)) return undefined
  const rest = Object.entries(value).flatMap(([name, field]) => {
    const node = unwanted[fieldElement(name)]
    if (!node) return [[name, field] as const]
    const fieldType = type.field(name)
    if (isMember(node) || !fieldType) return []
    const kept = withoutFields(fieldType, field, node)
    return kept === undefined ? [] : [[name, kept] as const]
  })
  return rest.length > 0 ? Object.fromEntries(rest) : undefined
}
