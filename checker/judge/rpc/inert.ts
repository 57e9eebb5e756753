/**
 * The encoding of values between judge and submission: text that becomes plain data, without any behaviour of its own.
 *
 * Scalars and plain objects are JSON. Every JSON array is a tag with its content: `["a", 1, 2]` is the array
 * `[1, 2]`, `["m", …]` a Map, `["f", 7]` a function that is not copied, and is called by its number.
 *
 * Guarantees for the reader: no getters, only known prototypes, no depth over `MAX_DEPTH`, and functions only
 * in properties whose names it allows. For example, Vitest would treat an object with a method `asymmetricMatch` as equal to anything.
 */

import { membersOf, readGetters } from './members.ts'
import { define } from './own-property.ts'
import { placesOf } from './places.ts'
import { reviveError } from './revive-error.ts'
import { followSignal, Items, isAsyncIterable, itemsOf, onAbortOf } from './streams.ts'

export type Wire = null | boolean | number | string | readonly Wire[] | { readonly [key: string]: Wire }

export const MAX_DEPTH = 100

/** Functions, class instances and promises are not copied. The other side gets a number for each. */
export interface Lending {
  /** The number for a value of this side. */
  lend(value: object): number
  /** The value of this side with this number. */
  lent(number: number): unknown
  /** The number of a value of the other side, if this object represents one. */
  borrowed(value: object): number | undefined
  borrowFunction(number: number): unknown
  borrowInstance(number: number, methods: readonly string[], getters: readonly string[]): unknown
  /** True for an instance of this side of which the other side needs only the fields. */
  isData(instance: object): boolean
  /** The copy of such an instance. If it is sent back, it arrives as the instance. */
  borrowData(number: number, fields: object): unknown
  borrowPromise(number: number): unknown
  /** True if the other side may send a function with this name. */
  allows(name: string): boolean
}

/** The objects of a message, in the order of their first occurrence. Both sides count in the same way, so they can refer to them by number. */
export type Met = unknown[]

/** @param known objects that the other side has sent in this exchange, by their number */
export function encode(value: unknown, lending: Lending, met: Met = [], known?: ReadonlyMap<unknown, number>): Wire {
  const visit = (part: unknown, depth: number): Wire => {
    if (part === null || typeof part === 'boolean' || typeof part === 'string') return part
    if (typeof part === 'number') return Number.isFinite(part) && !Object.is(part, -0) ? part : ['n', numberText(part)]
    if (part === undefined) return ['u']
    if (typeof part === 'bigint') return ['b', String(part)]
    if (typeof part === 'symbol') throw new TypeError('a symbol cannot leave its process')
    if (depth > MAX_DEPTH) throw new TypeError(`a value has more than ${MAX_DEPTH} levels, or contains itself`)
    const number = known?.get(part)
    if (number !== undefined) return ['r', number]
    const owned = lending.borrowed(part)
    if (owned !== undefined) return ['o', owned]
    if (typeof part === 'function') return ['f', lending.lend(part)]
    if (part instanceof Promise) return ['p', lending.lend(part)]
    if (part instanceof AbortSignal) return ['x', lending.lend(onAbortOf(part))]
    if (isAsyncIterable(part)) return ['g', lending.lend(new Items(part))]
    const inner = (each: unknown) => visit(each, depth + 1)
    met.push(part)
    if (Array.isArray(part)) return ['a', ...Array.from(part, inner)]
    if (part instanceof Map) return ['m', ...[...part].flat(1).map(inner)]
    if (part instanceof Set) return ['s', ...[...part].map(inner)]
    if (part instanceof Date) return ['d', part.getTime()]
    if (part instanceof Uint8Array) return [Buffer.isBuffer(part) ? 'B' : 'y', Buffer.from(part).toString('base64')]
    if (part instanceof Error)
      return ['e', part.name, part.message, placesOf(part), ...Object.entries(part).flat(1).map(inner)]
    // The other side can only iterate over an iterator.
    if (isIterator(part)) return ['a', ...Array.from(part, inner)]
    const prototype: unknown = Object.getPrototypeOf(part)
    if (prototype !== Object.prototype && prototype !== null) {
      if (!lending.isData(part)) return ['i', lending.lend(part), ...membersOf(part).map((names) => [...names])]
      const fields = Object.entries(part).filter(([, each]) => typeof each !== 'function')
      return ['c', lending.lend(part), inner(Object.fromEntries(fields)), inner(readGetters(part))]
    }
    const result: Record<string, Wire> = {}
    for (const [key, each] of Object.entries(part)) define(result, key, inner(each))
    return result
  }
  return visit(value, 0)
}

/** @param sent what this side has sent in this exchange, as met */
export function decode(wire: Wire, lending: Lending, met: Met = [], sent: Met = []): unknown {
  const visit = (part: Wire, depth: number): unknown => {
    if (part === null || typeof part !== 'object') return part
    if (depth > MAX_DEPTH) throw new TypeError(`a value has more than ${MAX_DEPTH} levels`)
    const inner = (each: Wire) => visit(each, depth + 1)
    if (!isList(part)) {
      const result: Record<string, unknown> = {}
      met.push(result)
      for (const [key, each] of Object.entries(part)) {
        if (isList(each) && each[0] === 'f' && !lending.allows(key)) throw new TypeError(`unexpected function "${key}"`)
        define(result, key, inner(each))
      }
      return result
    }
    const [tag, first, second, third] = part
    const number = typeof first === 'number' ? first : Number.NaN
    if (tag === 'u') return undefined
    if (tag === 'n') return Number(String(first))
    if (tag === 'b') return BigInt(String(first))
    if (tag === 'r') return sent[number]
    if (tag === 'o') return lending.lent(number)
    if (tag === 'f') return lending.borrowFunction(number)
    if (tag === 'p') return lending.borrowPromise(number)
    if (tag === 'x') return followSignal(lending.borrowFunction(number))
    if (tag === 'g') return itemsOf(lending.borrowInstance(number, ['next', 'return'], []))
    const place = met.push(undefined) - 1
    const keep = <T>(result: T): T => {
      met[place] = result
      return result
    }
    if (tag === 'a') return fill(keep([]), part, inner)
    if (tag === 'm') return keep(new Map(pairs(part.slice(1).map(inner))))
    if (tag === 's') return keep(new Set(part.slice(1).map(inner)))
    if (tag === 'd') return keep(new Date(number))
    if (tag === 'B') return keep(Buffer.from(String(first), 'base64'))
    if (tag === 'y') return keep(new Uint8Array(Buffer.from(String(first), 'base64')))
    if (tag === 'e') {
      return keep(reviveError(String(first), String(second), numbers(third), pairs(part.slice(4).map(inner))))
    }
    if (tag === 'i') return keep(lending.borrowInstance(number, names(second, lending), names(third, lending)))
    if (tag === 'c' && isRecord(second)) {
      const fields = inner(second) as object
      // Like the getters of a class, these properties can be read, but are not compared or copied.
      for (const [key, value] of Object.entries(isRecord(third) ? (inner(third) as object) : {})) {
        Object.defineProperty(fields, key, { value })
      }
      return keep(lending.borrowData(number, fields))
    }
    throw new TypeError(`unknown tag ${JSON.stringify(tag)}`)
  }
  return visit(wire, 0)
}

function names(wire: Wire | undefined, lending: Lending): string[] {
  return (isList(wire) ? wire : []).map(String).filter((name) => lending.allows(name))
}

function fill(result: unknown[], part: readonly Wire[], inner: (each: Wire) => unknown): unknown[] {
  for (let index = 1; index < part.length; index++) result.push(inner(part[index]!))
  return result
}

function pairs(flat: readonly unknown[]): [unknown, unknown][] {
  return Array.from({ length: flat.length >> 1 }, (_, index) => [flat[2 * index], flat[2 * index + 1]])
}

function numbers(wire: Wire | undefined): number[] {
  return (isList(wire) ? wire : []).map(Number)
}

function isList(wire: Wire | undefined): wire is readonly Wire[] {
  return Array.isArray(wire)
}

function isRecord(wire: Wire | undefined): wire is Readonly<Record<string, Wire>> {
  return typeof wire === 'object' && wire !== null && !isList(wire)
}

function isIterator(value: object): value is IterableIterator<unknown> {
  return Symbol.iterator in value && 'next' in value
}

function numberText(value: number): string {
  return Object.is(value, -0) ? '-0' : String(value)
}
