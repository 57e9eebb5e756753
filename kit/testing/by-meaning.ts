/**
 * Comparisons by meaning, for the tests of steps. A test demands only what the step's text demands.
 *
 * - If the text leaves the order of a list open, use `expectSameItems`, or `inAnyOrder` within a larger value.
 * - A field that is undefined is absent. So use `toEqual`, and neither `toStrictEqual` nor `Object.keys`.
 * - If a further field does no harm, use `toMatchObject`.
 * - If an empty list or map means the same as none, use `withoutEmpty`.
 */
import { expect } from 'vitest'

/** As `toEqual`. `expect` is too slow for thousands of checks, so it only sees values that may differ. */
export function expectEqual(actual: unknown, expected: unknown, check?: string): void {
  if (isSameData(actual, expected)) return
  expect(actual, check).toEqual(expected)
}

/** The same items, each as often, in any order. */
export function expectSameItems<Item>(actual: Iterable<Item>, expected: Iterable<Item>, check?: string): void {
  expect(inAnyOrder(actual), check).toEqual(inAnyOrder(expected))
}

/** The items in an order that depends only on their contents. */
export function inAnyOrder<Item>(items: Iterable<Item>): Item[] {
  const described = [...items].map((item) => ({ item, text: describeValue(item, true) }))
  return described.sort((a, b) => Number(a.text > b.text) - Number(a.text < b.text)).map(({ item }) => item)
}

/** A copy without the fields that are undefined, `[]` or `{}`, at any depth. */
export function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty)
  if (!isPlainObject(value)) return value
  const fields = Object.entries(value).map(([name, field]) => [name, withoutEmpty(field)] as const)
  return Object.fromEntries(fields.filter(([, field]) => !isEmpty(field)))
}

/** A value in one line, as one would write it in code. Fields that are undefined are left out. */
export function describeValue(value: unknown, sortsFields = false): string {
  const describe = (inner: unknown) => describeValue(inner, sortsFields)
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'function') return 'a function'
  if (typeof value !== 'object' || value === null) return String(value)
  if (value instanceof Date) return value.toJSON()
  if (Symbol.iterator in value) return `[${Array.from(value as Iterable<unknown>, describe).join(', ')}]`
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(([name, field]) => `${/^\w+$/.test(name) ? name : describe(name)}: ${describe(field)}`)
  if (sortsFields) fields.sort()
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}'
}

/** Looks only into lists and plain objects. Two Sets, for example, count as different. */
function isSameData(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && b.every((item, at) => isSameData(a[at], item))
  if (!isPlainObject(a) || !isPlainObject(b)) return false
  return Object.keys({ ...a, ...b }).every((name) => isSameData(a[name], b[name]))
}

function isEmpty(value: unknown): boolean {
  return value === undefined || ((Array.isArray(value) || isPlainObject(value)) && Object.keys(value).length === 0)
}

function isPlainObject(value: unknown): value is Record<string, unknown> {
  return Object.prototype.toString.call(value) === '[object Object]'
}
