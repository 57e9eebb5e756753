import { NotImplemented } from '#kit/contracts/not-implemented.ts'

/**
 * A set of fields of an object. It has the form of `fieldsV1` in `metadata.managedFields`: a tree.
 *
 *     { "f:metadata": { "f:labels": { ".": {}, "f:app": {} } }, "f:spec": { "f:replicas": {} } }
 *
 * This set has three members: `.metadata.labels`, `.metadata.labels.app` and `.spec.replicas`. A node of the tree is a
 * member if there is nothing below it, or if it contains a ".". So `.spec` is not a member here.
 *
 * The names of the nodes are called *elements*: `f:name` is a field of a struct or an entry of a map,
 * `k:{"name":"web"}` is the list item with this key, and `v:"x"` is a value in a set.
 *
 * Guarantee: no function changes a set that it gets. If there is nothing to change, it returns the same set. So
 * versions of an object can share sets, and `===` shows whether something is different.
 *
 * Source: structured-merge-diff `fieldpath/{set,serialize,element}.go`; KEP-555.
 */
export interface FieldSet {
  readonly [element: string]: FieldSet
}

/** As a whole set: the empty set. As a node: a member with nothing below it. */
export const EMPTY: FieldSet = {}

/** Decides whether a field is a member of the result. The arguments say whether it is a member of the left and of the right set. */
type Keep = (inLeft: boolean, inRight: boolean) => boolean

/** The members of the left set and those of the right set. */
export function union(left: FieldSet, right: FieldSet): FieldSet {
  return combine(left, right, (inLeft, inRight) => inLeft || inRight)
}

/** The members of the left set that are not in the right one. `.spec` and `.spec.replicas` are different members. */
export function difference(left: FieldSet, right: FieldSet): FieldSet {
  return combine(left, right, (inLeft, inRight) => inLeft && !inRight)
}

/** The fields that are members of both sets. */
export function intersection(left: FieldSet, right: FieldSet): FieldSet {
  return combine(left, right, (inLeft, inRight) => inLeft && inRight)
}

export function isEmpty(set: FieldSet): boolean {
  for (const _ in set) return false
  return true
}

/** Whether a node of the tree is a member. */
export function isMember(node: FieldSet): boolean {
  return '.' in node || isEmpty(node)
}

/**
 * The set of those members of either set for which `keep` returns true. A field and the fields below it are different
 * members: `{ "f:labels": { ".": {}, "f:app": {} } }` without `{ "f:labels": {} }` is
 * `{ "f:labels": { "f:app": {} } }`.
 *
 * The result has the form that the head of this file describes (`isMember`, `nodeOf`). Callers compare with `===`. So
 * if the result is equal to `left`, it is `left` itself, and the same holds for each node in it.
 *
 * @lab 2.14 Combine two sets of fields
 */
export function combine(left: FieldSet, right: FieldSet, keep: Keep): FieldSet {
  throw new NotImplemented(
    '2.14',
    'combine',
    'Combine two sets of fields',
    'labs/02-apiserver/src/managed-fields/field-set.ts',
  )
}

/**
 * A node with these nodes below it. `member` says whether it is a member itself. Undefined if it is not a member and
 * has nothing below it.
 */
export function nodeOf(member: boolean, below: FieldSet): FieldSet | undefined {
  if (isEmpty(below)) return member ? EMPTY : undefined
  if (!('.' in below)) return member ? { '.': EMPTY, ...below } : below
  const { '.': _, ...elements } = below
  return nodeOf(member, elements)
}

const MAX_DEPTH = 100

/** Whether a value that a client has sent is a valid set. */
export function isFieldSet(value: unknown, depth = 0): value is FieldSet {
  if (typeof value !== 'object' || value === null || Array.isArray(value) || depth > MAX_DEPTH) return false
  return Object.entries(value).every(
    ([element, below]) => (element === '.' || isElement(element)) && isFieldSet(below, depth + 1),
  )
}

function isElement(element: string): boolean {
  const content = element.slice(2)
  if (/^[kv]:/.test(element)) return isJson(content) && (element.startsWith('v') || content.startsWith('{'))
  return element.startsWith('f:') || /^i:\d+$/.test(element)
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}
