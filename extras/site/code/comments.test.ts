import { expect, it } from 'vitest'
import { continuesParagraph } from './comments.ts'

const LONG = ` * ${'word '.repeat(20)}word`

it.each([
  [LONG, ' * and more', true],
  [LONG, ' *   and more of an item', true],
  [' * A short line.', ' * Another one.', false],
  [LONG, ' * - an item', false],
  [LONG, ' * @param pod the pod', false],
  [LONG, ' * | a | table |', false],
  [LONG, ' *', false],
  [LONG, ' */', false],
  [LONG, 'const code = 1', false],
])('continuesParagraph(%j, %j) is %s', (previous, line, expected) => {
  expect(continuesParagraph(previous, line)).toBe(expected)
})
