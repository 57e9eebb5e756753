/**
 * Values of CEL. Integers are bigint, floating-point numbers are number, lists are arrays, and objects are maps.
 *
 * Source: cel-spec `doc/langdef.md` (Values).
 */

export type Value = null | boolean | bigint | number | string | Uint8Array | readonly Value[] | ValueMap | Opaque
export type ValueMap = ReadonlyMap<Value, Value>

/** A struct that an expression has built, such as `Object.spec{replicas: 3}`. */
export class Message extends Map<Value, Value> {
  readonly typeName: string

  constructor(typeName: string) {
    super()
    this.typeName = typeName
  }
}

/** A value that only its own functions understand, such as a quantity. */
export abstract class Opaque {
  /** "kubernetes.Quantity" */
  abstract readonly typeName: string

  /** Two values of a type are equal if they have the same text. Some types compare in another way. */
  readonly text?: string

  equals(other: Value): boolean {
    if (!(other instanceof Opaque) || this.text === undefined) return this === other
    return other.typeName === this.typeName && other.text === this.text
  }

  field(_name: string): Value | undefined {
    throw new Error('no such overload')
  }
}

/** The types are values, too: `type(object) == map`. */
export class TypeValue extends Opaque {
  readonly typeName = 'type'
  override readonly text: string

  constructor(name: string) {
    super()
    this.text = name
  }
}

export const TYPES = ['bool', 'bytes', 'double', 'int', 'list', 'map', 'null_type', 'string', 'type', 'uint']

export function typeNameOf(value: Value): string {
  switch (typeof value) {
    case 'bigint':
      return 'int'
    case 'string':
      return 'string'
    case 'boolean':
      return 'bool'
    case 'number':
      return 'double'
  }
  if (value === null) return 'null_type'
  if (Array.isArray(value)) return 'list'
  if (value instanceof Map) return 'map'
  return value instanceof Uint8Array ? 'bytes' : (value as Opaque).typeName
}

/** Numbers are equal if their values are, whatever their types are. */
export function areEqual(a: Value, b: Value): boolean {
  if (a === b) return true
  if (isNumber(a) && isNumber(b)) return a >= b && a <= b
  if (Array.isArray(a)) {
    return Array.isArray(b) && a.length === b.length && a.every((item, index) => areEqual(item, b[index]))
  }
  if (a instanceof Map) {
    return (
      b instanceof Map && a.size === b.size && [...a].every(([key, item]) => b.has(key) && areEqual(item, b.get(key)))
    )
  }
  if (a instanceof Uint8Array) return b instanceof Uint8Array && Buffer.compare(a, b) === 0
  return a instanceof Opaque && a.equals(b)
}

function isNumber(value: Value): value is bigint | number {
  return typeof value === 'bigint' || typeof value === 'number'
}
