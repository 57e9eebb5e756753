/** Makes many changes of an object, each of one field. */
import type { ApiObject } from '#kit/api/objects.ts'

/** "spec.containers.0.name" → its new value. null counts as absent. */
export type Change = Readonly<Record<string, unknown>>

/** Changes to values that are mostly wrong. */
export const wrongValuesOf = (object: ApiObject) => changesOf(object, wrongValues)

/** Changes to values that are mostly valid, to see whether the field may be changed. */
export const otherValuesOf = (object: ApiObject) => changesOf(object, otherValues)

function changesOf(object: ApiObject, valuesFor: (value: unknown) => unknown[]): Change[] {
  const { apiVersion: _version, kind: _kind, ...rest } = object
  return changesBelow(rest, '', valuesFor)
}

function changesBelow(value: unknown, path: string, valuesFor: (value: unknown) => unknown[]): Change[] {
  const own = path ? valuesFor(value).map((candidate) => ({ [path]: candidate })) : []
  if (typeof value !== 'object' || value === null) return own
  const below = Object.entries(value).flatMap(([key, part]) =>
    changesBelow(part, path ? `${path}.${key}` : key, valuesFor),
  )
  return [...own, ...below]
}

function wrongValues(value: unknown): unknown[] {
  if (typeof value === 'string') return [null, 'Not_Valid!']
  if (typeof value === 'number') return [null, -1, 0, 100_000]
  if (typeof value === 'boolean') return [!value]
  return Array.isArray(value) ? [null, [...value, ...value]] : [null]
}

function otherValues(value: unknown): unknown[] {
  if (typeof value === 'string') return [null, `${value}2`]
  if (typeof value === 'number') return [null, value + 1]
  return typeof value === 'boolean' ? [!value] : [null]
}

/** A copy of the object with the new values. */
export function withChange<T extends object>(object: T, change: Change): T {
  const copy = structuredClone(object)
  for (const [path, value] of Object.entries(change)) setAt(copy, path, value)
  return copy
}

/** Keys can contain dots ("data.tls.crt"), so the longest existing key is used. */
function setAt(target: object, path: string, value: unknown): void {
  const parts = target as Record<string, unknown>
  const [key = path] = Object.keys(parts)
    .filter((name) => path === name || path.startsWith(`${name}.`))
    .sort((a, b) => b.length - a.length)
  const part = parts[key]
  if (key === path || typeof part !== 'object' || part === null) parts[key] = value
  else setAt(part, path.slice(key.length + 1), value)
}
