import { expect, it } from 'vitest'
import { parseSource } from './parse-source.ts'

it.each([
  'class Room { override toString() { return "" } }',
  'class Room { abstract size(): number }',
  'function open({ name }?: { name: string }) {}',
])('takes an error of types for no syntax error: %s', (text) => {
  const { program, error } = parseSource(text, { checksNames: true })
  expect([program.body.length, error]).toEqual([1, undefined])
})

it('reports a syntax error from which the parser recovers', () => {
  expect(parseSource('const size').error?.message).toContain('initializer')
})
