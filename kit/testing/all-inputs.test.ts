import { expect, it } from 'vitest'
import { combinations, listsOf } from './all-inputs.ts'

it('combines each value of a field with each value of the others', () => {
  const all = combinations({ letter: ['a', 'b'], digit: [1, 2] })
  expect(all.map(({ letter, digit }) => letter + digit)).toEqual(['a1', 'a2', 'b1', 'b2'])
})

it('makes each list once, the shortest first', () => {
  expect(listsOf(['a', 'b'], 2).map((list) => list.join(''))).toEqual(['a', 'b', 'aa', 'ab', 'ba', 'bb'])
})
