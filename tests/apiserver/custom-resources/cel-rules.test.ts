/** Validation rules in CEL: their variables, their evaluation, and their messages. */
import { expect, it } from 'vitest'
import { evaluate } from '#apiserver/given/extensions/cel/programs.ts'
import { brokenRules } from '#apiserver/given/extensions/custom-resources/cel-rules.ts'
import type { Schema, ValidationRule } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { validateSchema } from '#apiserver/given/extensions/custom-resources/validate-schema.ts'
import { define, widgetDefinition } from '../testing/definitions.ts'
import { startHandler } from '../testing/handler-in-memory.ts'

const scaled = (...rules: ValidationRule[]): Schema => ({
  type: 'object',
  properties: {
    spec: {
      type: 'object',
      properties: {
        min: { type: 'integer' },
        max: { type: 'integer' },
        class: { type: 'string' },
        'a-b': { type: 'string' },
      },
      'x-kubernetes-validations': rules,
    },
  },
})
const errors = (rule: ValidationRule, spec: object, old?: object) =>
  brokenRules({ spec }, scaled(rule), old && { spec: old }).map(({ field, message }) => `${field}: ${message}`)

it('shows the rule, its message, or what its expression makes of the object', () => {
  const rule = 'self.min <= self.max'
  expect(errors({ rule }, { min: 1, max: 2 })).toEqual([])
  expect(errors({ rule }, { min: 3, max: 2 })).toEqual([
    'spec: Invalid value: "object": failed rule: self.min <= self.max',
  ])
  expect(errors({ rule, message: 'min is too big' }, { min: 3, max: 2 })).toEqual([
    'spec: Invalid value: "object": min is too big',
  ])
  const messageExpression = '"min is at most " + string(self.max)'
  const told = errors({ rule, messageExpression, fieldPath: '.min', reason: 'FieldValueForbidden' }, { min: 3, max: 2 })
  expect(told).toEqual(['spec.min: Forbidden: min is at most 2'])
})

it('names an entry of a map in brackets', () => {
  const short: Schema = { type: 'string', 'x-kubernetes-validations': [{ rule: 'self.size() < 3' }] }
  const labels: Schema = { type: 'object', additionalProperties: short }
  const found = brokenRules({ labels: { app: 'web' } }, { type: 'object', properties: { labels } }, undefined)
  expect(found.map(({ field }) => field)).toEqual(['labels[app]'])
})

it('compares with the old value only in an update', () => {
  const rule = { rule: 'self.class == oldSelf.class', message: 'class is immutable' }
  expect(errors(rule, { class: 'a' })).toEqual([])
  expect(errors(rule, { class: 'b' }, { class: 'a' })).toEqual(['spec: Invalid value: "object": class is immutable'])
  expect(errors({ rule: 'false' }, { class: 'a' }, { class: 'a' }), 'an unchanged value').toEqual([])
})

it('compares with the optional old value, if a rule wants that', () => {
  const rule = { rule: 'self.min >= oldSelf.?min.orValue(3)', optionalOldSelf: true, message: 'too small' }
  expect(errors(rule, { min: 2 })).toEqual(['spec: Invalid value: "object": too small'])
  expect(errors(rule, { min: 2 }, { min: 1 })).toEqual([])
})

it('escapes the names of fields that CEL cannot read', () => {
  expect(errors({ rule: 'self.a__dash__b == "x"' }, { 'a-b': 'x' })).toEqual([])
})

it.each([
  ['[1, 2].sum() == 3', true],
  ['["b", "a"].isSorted()', false],
  ['"a1b2".findAll("[0-9]") == ["1", "2"]', true],
  ['url("https://example.com:80/a").getHostname() == "example.com"', true],
  ['quantity("1Gi").isGreaterThan(quantity("500Mi"))', true],
  ['isQuantity("much")', false],
  ['cidr("10.0.0.0/8").containsIP("10.1.2.3")', true],
  ['"a,b".split(",").size() == 2', true],
  ['{"a": {"b": 2}}.?a.b.value()', 2n],
  ['{"a": {"b": 2}}.?a.?c.orValue(9)', 9n],
  ['{"a": 1}[?"b"].hasValue() || [1, 2][?0] == optional.of(2)', false],
  ['optional.none().or(optional.of(3)).value()', 3n],
  ['optional.of(1).optMap(x, x + 1).value()', 2n],
  ['[?optional.of(1), 2, ?optional.none()]', [1n, 2n]],
  ['{?"a": optional.none(), "b?": "?"} == {"b?": "?"}', true],
])('%s', (expression, result) => {
  expect(evaluate(expression, {})).toMatchObject({ value: result })
})

it('refuses a rule that cannot be read', () => {
  const [error] = validateSchema(scaled({ rule: 'self.min <' }), 'schema')
  expect(error?.field).toBe('schema.properties[spec].x-kubernetes-validations[0].rule')
  expect(error?.message).toContain('compilation failed')
})

it('is checked when an object is written, after its form', async () => {
  const handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  // Two rules with the same text are named once.
  const spec = scaled({ rule: 'self.min <= self.max' }, { rule: 'self.min <= self.max ' }).properties?.spec
  await define(handler, widgetDefinition(spec))
  const create = (fields: object) =>
    handler.send('POST', 'example.com/v1/namespaces/default/widgets', { metadata: { name: 'a' }, spec: fields })
  expect((await create({ min: 3, max: 2 })).object.message).toBe(
    'Widget.example.com "a" is invalid: spec: Invalid value: "object": failed rule: self.min <= self.max',
  )
  expect((await create({ min: 'x', max: 2 })).object.message).toContain('some validation rules were not checked')
  expect((await create({ min: 1, max: 2 })).code).toBe(201)
  handler.stop()
})
