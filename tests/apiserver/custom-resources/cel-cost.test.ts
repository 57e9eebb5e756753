/** Cost limits of CEL expressions. All sizes and messages are those of kube-apiserver 1.32. */
import { expect, it } from 'vitest'
import { evaluate } from '#apiserver/given/extensions/cel/programs.ts'
import { brokenRules } from '#apiserver/given/extensions/custom-resources/cel-rules.ts'
import { ruleCost } from '#apiserver/given/extensions/custom-resources/rule-cost.ts'
import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index)

it.each([
  ['self.all(x, self.all(y, y >= 0))', 447],
  ['self.all(x, x in self)', 998],
  ['self.all(x, self.exists_one(y, y == x))', 577],
  ['self.all(x, self.sum() >= 0)', 998],
])('stops %s at %i items', (expression, count) => {
  const self = numbers(count).map(BigInt)
  expect(evaluate(expression, { self: self.slice(1) }).error).toBeUndefined()
  expect(evaluate(expression, { self }).error?.message).toBe('operation cancelled: actual cost limit exceeded')
})

const EXPENSIVE = 'self.all(x, self.all(y, true))'
const listWith = (...rules: readonly string[]): Schema => ({
  type: 'object',
  properties: {
    list: { type: 'array', items: { type: 'integer' }, 'x-kubernetes-validations': rules.map((rule) => ({ rule })) },
  },
})

it('refuses an object if one rule costs too much, without looking at the others', () => {
  const why = `no further validation rules will be run due to call cost exceeds limit for rule: ${EXPENSIVE}`
  const errors = brokenRules({ list: numbers(600) }, listWith('true', EXPENSIVE, 'false'), undefined)
  expect(errors).toMatchObject([
    {
      field: 'list',
      message: `Invalid value: "array": 'operation cancelled: actual cost limit exceeded': ${why}`,
    },
  ])
})

it('refuses an object whose rules cost too much together', () => {
  const rules = listWith(...Array(12).fill(EXPENSIVE))
  expect(brokenRules({ list: numbers(500) }, rules, undefined)).toEqual([])
  const why = 'validation failed due to running out of cost budget, no further validation rules will be run'
  expect(brokenRules({ list: numbers(570) }, rules, undefined)).toMatchObject([
    { field: 'list', message: `Invalid value: "array": ${why}` },
  ])
})

it.each([
  ['self.number == 1', 2],
  ['self.number > 1', 3],
  ['self.text == self.text', 44],
  ['self.text < "a"', 3],
  ['self.time == self.time', 8],
  ['self.number in [1, 2, 3]', 15],
  ['self.list == []', 12],
  ['self.text.matches("^[a-z]+$")', 84],
  ['matches(self.text, "^[a-z]+$")', 3],
])('estimates that %s costs %i', (rule, cost) => {
  const properties: Schema['properties'] = {
    number: { type: 'integer' },
    text: { type: 'string', maxLength: 100 },
    time: { type: 'string', format: 'date-time' },
    list: { type: 'array', maxItems: 1, items: { type: 'integer' } },
  }
  expect(ruleCost(rule, { type: 'object', properties })).toBe(cost)
})
