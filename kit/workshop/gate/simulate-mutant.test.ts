import { expect, it } from 'vitest'
import { changedLines } from './simulate-mutant.ts'

it('shows only the lines that a mutant has changed, removed or added', () => {
  expect(changedLines('a\nb\nc\n', 'a\nB\nc\n')).toEqual(['- b', '+ B'])
  expect(changedLines('a\nb\nb\nc\n', 'a\nb\nc\n')).toEqual(['- b'])
  expect(changedLines('a\r\nc\r\n', 'a\nb\nc\n')).toEqual(['+ b'])
})
