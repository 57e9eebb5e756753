/**
 * The functions for lists, such as `sum`, `sort` and `flatten`, and for lists as sets.
 *
 * Source: apiserver `pkg/cel/library/lists.go`; cel-go `ext/{lists,sets}.go`.
 */

import { libraryFunctions } from '../library-functions.ts'
import { standardFunctions } from '../standard-functions.ts'
import { type CelFunction, callFirst, declare } from '../types.ts'
import { areEqual, type Value, type ValueMap } from '../values.ts'

type List = readonly Value[]

const COMPARABLE = ['int', 'uint', 'double', 'bool', 'duration', 'timestamp', 'string', 'bytes']
const operators = [...standardFunctions, ...libraryFunctions]
const less = operators.filter(({ name }) => name === '_<_')
const plus = operators.filter(({ name }) => name === '_+_')

function isLess(a: Value, b: Value): boolean {
  return callFirst(less, [a, b]) === true
}

/** The item that is before all others. */
function extreme(name: string, list: List, isBefore: (a: Value, b: Value) => boolean): Value {
  if (list.length === 0) throw new Error(`${name} called on empty list`)
  return list.reduce((best, item) => (isBefore(item, best) ? item : best))
}

function isIn(list: List, item: Value): boolean {
  return list.some((one) => areEqual(one, item))
}

function sortedBy(list: List, keys: List): List {
  const order = (a: number, b: number) => Number(isLess(keys[b]!, keys[a]!)) - Number(isLess(keys[a]!, keys[b]!))
  return [...list.keys()].sort(order).map((index) => list[index]!)
}

function slice(list: List, start: bigint, end: bigint): List {
  const refusal = (why: string) => new Error(`cannot slice(${start}, ${end}), ${why}`)
  if (start < 0 || end < 0) throw refusal('negative indexes not supported')
  if (start > end) throw refusal('start index must be less than or equal to end index')
  if (end > list.length) throw refusal(`list is length ${list.length}`)
  return list.slice(Number(start), Number(end))
}

function flatten(list: List, depth = 1n): List {
  if (depth < 0) throw new Error('level must be non-negative')
  return (list as readonly unknown[]).flat(Number(depth)) as List
}

/** For the macros `transformMap` and `transformMapEntry`. */
function merged(maps: readonly ValueMap[]): ValueMap {
  const all = new Map<Value, Value>()
  for (const [key, value] of maps.flatMap((map) => [...map])) {
    if (all.has(key)) throw new Error(`insert failed: key ${key} already exists`)
    all.set(key, value)
  }
  return all
}

export const listFunctions: readonly CelFunction[] = [
  ...COMPARABLE.flatMap((type) => [
    declare(`<list(${type})>.isSorted() bool`, (list: List) =>
      list.every((item, index) => index === 0 || !isLess(item, list[index - 1]!)),
    ),
    declare(`<list(${type})>.sort() list(${type})`, (list: List) => sortedBy(list, list)),
    declare(`@sortByKeys(list(T), list(${type})) list(T)`, sortedBy),
    declare(`<list(${type})>.min() ${type}`, (list: List) => extreme('min', list, isLess)),
    declare(`<list(${type})>.max() ${type}`, (list: List) => extreme('max', list, (a, b) => isLess(b, a))),
  ]),
  ...['int', 'uint', 'double', 'duration'].map((type) =>
    declare(`<list(${type})>.sum() ${type}`, (list: List) =>
      list.length === 0 ? 0n : list.reduce((sum, item) => callFirst(plus, [sum, item])),
    ),
  ),
  declare('<list(T)>.indexOf(T) int', (list: List, item: Value) =>
    BigInt(list.findIndex((one) => areEqual(one, item))),
  ),
  declare('<list(T)>.lastIndexOf(T) int', (list: List, item: Value) =>
    BigInt(list.findLastIndex((one) => areEqual(one, item))),
  ),
  declare('<list(T)>.slice(int, int) list(T)', slice),
  declare('<list(T)>.reverse() list(T)', (list: List) => list.toReversed()),
  declare('<list(T)>.distinct() list(T)', (list: List) =>
    list.filter((item, index) => list.findIndex((one) => areEqual(one, item)) === index),
  ),
  declare('<list(list(T))>.flatten() list(T)', flatten),
  declare('<list(dyn)>.flatten(int) list(dyn)', flatten),
  declare('lists.range(int) list(int)', (size: bigint) => {
    if (size < 0) throw new Error(`lists.range: size must be non-negative, got ${size}`)
    return Array.from({ length: Number(size) }, (_, index) => BigInt(index))
  }),
  declare('@merge(list(map(K, V))) map(K, V)', merged),
  declare('sets.contains(list(T), list(T)) bool', (list: List, part: List) => part.every((item) => isIn(list, item))),
  declare('sets.intersects(list(T), list(T)) bool', (a: List, b: List) => a.some((item) => isIn(b, item))),
  declare(
    'sets.equivalent(list(T), list(T)) bool',
    (a: List, b: List) => a.every((item) => isIn(b, item)) && b.every((item) => isIn(a, item)),
  ),
]
