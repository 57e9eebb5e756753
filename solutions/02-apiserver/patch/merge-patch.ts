/**
 * JSON merge patch: the patch looks like the object and contains only the fields to change.
 *
 * Source: RFC 7386.
 */

/** Any JSON value. */
export type Json = unknown
export type JsonMap = Readonly<Record<string, unknown>>

/**
 * The target after the patch. Must not change its arguments. Examples:
 *
 * | target                 | patch                 | result            |                                              |
 * |------------------------|-----------------------|-------------------|----------------------------------------------|
 * | `{ a: 1, b: 2 }`       | `{ b: 3 }`            | `{ a: 1, b: 3 }`  | maps are merged, at every depth              |
 * | `{ a: 1, b: 2 }`       | `{ b: null }`         | `{ a: 1 }`        | null deletes a field                         |
 * | `{ a: [1, 2] }`        | `{ a: [3] }`          | `{ a: [3] }`      | everything else replaces, lists too          |
 * | `{}`                   | `{ a: { b: null } }`  | `{ a: {} }`       | a new map gets no null either                |
 *
 * @lab 2.8 Apply a merge patch
 */
export function applyMergePatch(target: Json, patch: Json): Json {
  if (!isMap(patch)) return patch
  const merged: Record<string, unknown> = isMap(target) ? { ...target } : {}
  for (const [field, value] of Object.entries(patch)) {
    if (value === null) delete merged[field]
    else merged[field] = applyMergePatch(merged[field], value)
  }
  return merged
}

export function isMap(value: unknown): value is JsonMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
