import { expect, it } from 'vitest'
import { describeValue, expectEqual, expectSameItems, withoutEmpty } from './by-meaning.ts'

it('the order of items and of their fields does not matter, but their number does', () => {
  const items = [
    { port: 80, name: 'b' },
    { name: 'a', port: 90, protocol: undefined },
  ]
  expectSameItems(items, [
    { name: 'a', port: 90 },
    { name: 'b', port: 80 },
  ])
  expect(() => expectSameItems(['a', 'a', 'b'], ['a', 'b'])).toThrow()
})

it('an empty list or map counts as absent, but 0, false and the empty string do not', () => {
  const value = { list: [], outer: { map: {} }, items: [{ more: [] }], count: 0, isOn: false, name: '' }
  expect(withoutEmpty(value)).toStrictEqual({ items: [{}], count: 0, isOn: false, name: '' })
})

it('a value is described as in code', () => {
  const value = { name: '', 'a/b': [1n, null], keys: new Set(['k']), gone: undefined, none: {} }
  expect(describeValue(value)).toBe('{ name: "", "a/b": [1, null], keys: ["k"], none: {} }')
})

it.each([
  [new Set([1]), new Set([2])],
  [{ nodes: new Map([['a', 1]]) }, { nodes: new Map() }],
  [{ score: Number.NaN }, { score: null }],
  [[1, 2], [1]],
  [{ a: 1, b: 2 }, { a: 1 }],
])('tells %o from %o', (one, other) => {
  expect(() => expectEqual(one, other)).toThrow()
  expect(() => expectEqual(other, one)).toThrow()
  expectEqual(one, structuredClone(one))
})
