/**
 * Custom resources: an API server that gets its kinds from users. A **CustomResourceDefinition** contains a schema. The
 * server uses this schema to fill in defaults and to remove unknown fields. For its built-in kinds, it has code for
 * that.
 *
 * Guarantee: neither function changes the value or the schema that it gets.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/schema/defaulting/algorithm.go`, `pkg/apiserver/schema/pruning`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'

/** Every object has these fields, also one that is inside of another object (`x-kubernetes-embedded-resource`). */
const FIELDS_OF_EVERY_OBJECT: readonly string[] = ['apiVersion', 'kind', 'metadata']

/**
 * The value with the defaults of its schema. `schemaOfField` gives the schema of a map's field, and `schema.items` that
 * of a list's items.
 *
 * - The result is complete: no map in it lacks a field for which its schema has a `default`. So a second call changes
 *   nothing.
 * - Only defaults are added. With a default for `spec.keep` and none for `spec`, `{}` stays `{}`.
 * - What the user has set stays, also where there is no schema. But if a field has a schema that is not `nullable`,
 *   null counts as not set, and is never stored.
 *
 * @lab 2.17 Fill in the defaults of a schema
 */
export function withDefaults(value: unknown, schema: Schema | undefined): unknown {
  throw new NotImplemented(
    '2.17',
    'withDefaults',
    'Fill in the defaults of a schema',
    'labs/02-apiserver/src/custom-resources/defaults-and-pruning.ts',
  )
}

/**
 * The value without the fields that its schema does not know (`schemaOfField`, `schema.items`), wherever they are. The
 * user gets a warning for each, so add its path to `removed`: "spec.colour", "spec.ports[0].nme". `path` is that of the
 * value itself.
 *
 * The schema of a map can make two exceptions, each only for the fields of this map:
 *
 * - It may allow fields that it does not know (`keepsUnknownFields`). No schema restricts the content of such fields.
 * - An `x-kubernetes-embedded-resource` is a whole object, such as a pod. The server knows its `FIELDS_OF_EVERY_OBJECT`
 *   better than any schema, so nothing is removed from them here.
 *
 * If the schema of a list keeps unknown fields, that holds for its items, as if their schema said so.
 *
 * @lab 2.17 Remove unknown fields
 */
export function pruned(value: unknown, schema: Schema, removed: string[], path = ''): unknown {
  throw new NotImplemented(
    '2.17',
    'pruned',
    'Remove unknown fields',
    'labs/02-apiserver/src/custom-resources/defaults-and-pruning.ts',
  )
}

/** The old value if the new one has the same fields or items. This saves memory, and is optional. */
function unlessSame<T extends object>(old: T, made: T): T {
  const names = Object.keys(made) as (keyof T)[]
  const isSame = names.length === Object.keys(old).length && names.every((name) => made[name] === old[name])
  return isSame ? old : made
}
