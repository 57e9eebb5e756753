/**
 * The fields of an applied configuration. Its manager will own them.
 *
 * Source: structured-merge-diff `typed/tofieldset.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { EMPTY, type FieldSet, nodeOf } from './field-set.ts'

/**
 * The set of all fields of a value of this type. `childrenOf` (in `#apiserver/given/managed-fields/elements.ts`)
 * returns the fields directly below it. For each of them:
 *
 * | the field                                                     | member? | example                                                          |
 * |---------------------------------------------------------------|---------|------------------------------------------------------------------|
 * | is not divided further (`hasParts` is false)                  | yes     | `replicas: 3`, `emptyDir: {}`                                    |
 * | is an empty list in a struct, and has the shape list or set   | no      | `finalizers: []`                                                 |
 * | is divided, and is a field of a struct                        | no      | `spec: { replicas: 3 }`: only `.spec.replicas` is a member       |
 * | is divided, and is an item of a list or an entry of a map     | yes     | a container: both the container and its fields are members       |
 *
 * `nodeOf` makes the nodes of a divided field.
 *
 * @lab 2.15 List the fields of a configuration
 */
export function fieldsOf(type: FieldType, value: unknown): FieldSet {
  throw new NotImplemented(
    '2.15',
    'fieldsOf',
    'List the fields of a configuration',
    'labs/02-apiserver/src/managed-fields/fields-of.ts',
  )
}

/**
 * Adds the structs that contain the members of the set: for `.spec.replicas`, it adds `.spec`. This way, a struct can
 * be deleted when nobody wants anything in it. Map entries and list items are not added.
 *
 * Source: structured-merge-diff `fieldpath/set.go` (EnsureNamedFieldsAreMembers).
 */
export function withStructs(type: FieldType, set: FieldSet): FieldSet {
  const full: Record<string, FieldSet> = {}
  for (const element in set) {
    if (element === '.') continue
    const below = set[element]!
    const isStructField = type.shape === 'struct'
    const isMember = isStructField || '.' in below || Object.keys(below).length === 0
    const inside = typeBelow(type, element)
    full[element] = nodeOf(isMember, inside ? withStructs(inside, below) : below) ?? EMPTY
  }
  return full
}

function typeBelow(type: FieldType, element: string): FieldType | undefined {
  if (type.shape === 'list') return type.items
  return type.shape === 'struct' || type.shape === 'map' ? type.field(element.slice('f:'.length)) : undefined
}
