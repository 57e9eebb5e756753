/** Finds out whether code has changed a value that it received. */
import type { Wire } from './inert.ts'

export function isUnchanged(wire: Wire, value: unknown): boolean {
  if (wire === null || typeof wire !== 'object') return Object.is(wire, value)
  if (!isList(wire)) {
    const keys = Object.keys(wire)
    return (
      isObject(value) &&
      Object.keys(value).length === keys.length &&
      keys.every((key) => Object.hasOwn(value, key) && isUnchanged(wire[key]!, Reflect.get(value, key)))
    )
  }
  const content = wire.slice(1)
  switch (wire[0]) {
    case 'a':
      return (
        Array.isArray(value) &&
        value.length === content.length &&
        content.every((part, index) => isUnchanged(part, value[index]))
      )
    case 'm':
      return value instanceof Map && areUnchanged(content, [...value].flat(1))
    case 's':
      return value instanceof Set && areUnchanged(content, [...value])
    case 'B':
    case 'y':
      return Buffer.from(value as Uint8Array).toString('base64') === content[0]
    default:
      // Scalars, dates, and values that are not copied.
      return true
  }
}

function areUnchanged(wires: readonly Wire[], values: readonly unknown[]): boolean {
  return wires.length === values.length && wires.every((wire, index) => isUnchanged(wire, values[index]))
}

function isList(wire: Wire): wire is readonly Wire[] {
  return Array.isArray(wire)
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
