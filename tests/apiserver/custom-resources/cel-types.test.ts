/** Rules that do not fit the types of their schema are refused. The errors are those of kube-apiserver 1.32. */
import { expect, it } from 'vitest'
import type { Schema, ValidationRule } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { validateSchema } from '#apiserver/given/extensions/custom-resources/validate-schema.ts'

const text = { type: 'string', maxLength: 5 }
const spec: Schema = {
  type: 'object',
  properties: {
    replicas: { type: 'integer' },
    ratio: { type: 'number' },
    on: { type: 'boolean' },
    name: text,
    'a-b': text,
    port: { 'x-kubernetes-int-or-string': true },
    free: { 'x-kubernetes-preserve-unknown-fields': true },
    when: { type: 'string', format: 'date-time' },
    took: { type: 'string', format: 'duration' },
    list: { type: 'array', maxItems: 3, items: text },
    labels: { type: 'object', maxProperties: 3, additionalProperties: text },
    inner: { type: 'object', properties: { a: { type: 'integer' } } },
    embedded: { type: 'object', 'x-kubernetes-embedded-resource': true },
  },
}

function errorsOf(rule: ValidationRule): string[] {
  const root = { type: 'object', properties: { spec: { ...spec, 'x-kubernetes-validations': [rule] } } }
  return validateSchema(root, 'schema').map(({ field, message }) => {
    const [, name] = field.split('x-kubernetes-validations[0].')
    const [first = ''] = message.split('\n')
    return `${name}: ${first.replace(/^Invalid value: .*"OptionalOldSelf":null\}: /, '')}`
  })
}

it.each([
  'self.replicas > 0 && self.ratio > 1',
  "self.port == 1 || self.port == '1' || self.port == null",
  "self.when < timestamp('2024-01-01T00:00:00Z') && self.took > duration('1h')",
  "self.labels['a'] == 'b' && self.name in self.labels && {} != self.labels",
  "self.list.map(x, x + 'a') == ['a'] && self.list.filter(x, x == 'a').size() == 1 && [] != self.list",
  'self.inner == null || self.when == null || self == oldSelf',
  'has(self.replicas) && self.?replicas.orValue(1) == 1',
  "dyn(self.replicas) == 'a' || type(self.replicas) == int",
  "self.embedded.metadata.name == 'a' && self.embedded.kind == 'a'",
])('accepts %s', (rule) => {
  expect(errorsOf({ rule })).toEqual([])
})

const overload = (name: string, types: string) => `found no matching overload for '${name}' applied to '${types}'`

it.each([
  ["self.replicas + 'a' == 'x'", 15, overload('_+_', '(int, string)')],
  ['self.on +', 9, 'Syntax error: found + but expecting end of input'],
  ['Thing{a: 1} == 1', 1, "undeclared reference to 'Thing' (in container '')"],
  ['foo(self)', 4, "undeclared reference to 'foo' (in container '')"],
  ['self.nope == 1', 5, "undefined field 'nope'"],
  ['self.free == 1', 5, "undefined field 'free'"],
  ["self.when == 'x'", 11, overload('_==_', '(timestamp, string)')],
  ['self.list.all(x, x > 1)', 20, overload('_>_', '(string, int)')],
  ['self.labels.a == 1', 15, overload('_==_', '(string, int)')],
  ['self.a__dash__b == 1', 17, overload('_==_', '(string, int)')],
  ['self.replicas == null', 15, overload('_==_', '(int, null)')],
  ['self.replicas.x == 1', 14, "type 'int' does not support field selection"],
  ['self.embedded.metadata.labels == null', 23, "undefined field 'labels'"],
  ['self.ratio + 1 > 2.0', 12, overload('_+_', '(double, int)')],
  [
    'self.replicas.all(x, true)',
    5,
    "expression of type 'int' cannot be range of a comprehension (must be list, map, or dynamic)",
  ],
  ["self.on ? 1 : 'a'", 9, overload('_?_:_', '(bool, int, string)')],
  ['self.on && 1', 12, "expected type 'bool' but found 'int'"],
  ['1 in self.labels', 3, overload('@in', '(int, map(string, string))')],
  ['self.?replicas == 1', 16, overload('_==_', '(optional_type(int), int)')],
  ["self.list == ['a', 1]", 20, "expected type 'string' but found 'int'"],
  ["self.name.matches('(')", 19, 'invalid matches argument'],
  ["self.name.find(1) == ''", 15, overload('find', 'string.(int)')],
  ['sets.contains(self.list, [1])', 14, overload('sets.contains', '(list(string), list(int))')],
])('refuses %s', (rule, column, why) => {
  expect(errorsOf({ rule })).toEqual([`rule: compilation failed: ERROR: <input>:1:${column}: ${why}`])
})

it('refuses rules and messages with other results', () => {
  expect(errorsOf({ rule: 'self.port' })).toEqual(['rule: cel expression must evaluate to a bool'])
  expect(errorsOf({ rule: 'self.on', messageExpression: 'self.replicas' })).toEqual([
    'messageExpression: messageExpression must evaluate to a string',
  ])
})

it.each([
  ['.a-b', true],
  ["['a-b']", true],
  ['.labels.x', true],
  [".inner['a']", true],
  ['name', false],
  ['.nope', false],
  ['.list[0]', false],
  ['.inner.', false],
])('can blame the field %s: %s', (fieldPath, isValid) => {
  const why = `fieldPath: Invalid value: ${JSON.stringify(fieldPath)}: fieldPath must be a valid path`
  expect(errorsOf({ rule: 'self.on', fieldPath })).toEqual(isValid ? [] : [why])
})
