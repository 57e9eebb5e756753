/**
 * Real objects have cases that step 2.15 leaves out. These functions remove them from the arguments of `appliedObject`.
 *
 * Source: structured-merge-diff `typed/merge.go` (a value of another form, and duplicates, are replaced).
 */
import type { FieldSet } from '#apiserver/managed-fields/field-set.ts'
import { isMap, type JsonMap } from '#apiserver/patch/merge-patch.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { childrenOf, fieldElement, hasParts, itemElement } from './elements.ts'

/** The field that is always wanted, in a type from `withName`. */
export const NAME: FieldSet = { 'f:metadata': { 'f:name': {} } }

/**
 * The type of an object whose name is a field. A struct in which nothing is wanted is deleted, so `NAME` makes
 * `metadata` stay when a manager drops the last label.
 */
export function withName(type: FieldType): FieldType {
  const metadata = type.shape === 'struct' || type.shape === 'map' ? type.field('metadata') : undefined
  return metadata ? withField(type, 'metadata', withField(metadata, 'name', { shape: 'leaf' })) : type
}

function withField(type: FieldType, name: string, fieldType: FieldType): FieldType {
  if (type.shape !== 'struct' && type.shape !== 'map') return type
  return { shape: type.shape, field: (wanted) => (wanted === name ? fieldType : type.field(wanted)) }
}

/**
 * The live value without the parts that the applied value replaces. `mergeApplied` expects that a map meets only a map or
 * null, a list only a list or null, and an applied item at most one live item.
 */
export function withoutReplaced(type: FieldType, live: unknown, applied: unknown): unknown {
  if (!hasParts(type, live) || !hasParts(type, applied)) return live
  const sent = childrenOf(type, applied)
  if (type.shape === 'list' || type.shape === 'set') {
    const items = live as readonly unknown[]
    const elements = items.map((item) => itemElement(type, item))
    const firstIndexes = new Map([...elements.entries()].reverse().map(([index, element]) => [element, index]))
    const repeated = new Set(elements.filter((element, index) => firstIndexes.get(element) !== index))
    return elements.flatMap((element, index) => {
      const child = sent.get(element)
      if (!child) return [items[index]]
      if (!repeated.has(element)) return [withoutReplaced(child.type, items[index], child.value)]
      // Nothing is kept of a variable that is set twice. The applied one takes the place of the first.
      return firstIndexes.get(element) === index ? [child.value] : []
    })
  }
  const fields = Object.entries(live as JsonMap).flatMap(([name, value]) => {
    const child = sent.get(fieldElement(name))
    if (!child || child.type.shape === 'leaf' || child.value === null) return [[name, value]]
    const hasSameForm = isMap(value) === isMap(child.value) && Array.isArray(value) === Array.isArray(child.value)
    return hasSameForm ? [[name, withoutReplaced(child.type, value, child.value)]] : []
  })
  return Object.fromEntries(fields)
}
