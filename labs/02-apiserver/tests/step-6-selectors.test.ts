/** Step 2.6: selectors as text. */
import { describe, expect } from 'vitest'
import * as fieldSelectorModule from '#apiserver/selectors/field-selector.ts'
import * as labelSelectorModule from '#apiserver/selectors/label-selector.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRefusal, expectRows, randomFor } from './fixtures.ts'

const { matchesFields, parseFieldSelector } = withFrozenInputs(fieldSelectorModule)
const { matchesRequirements, parseLabelSelector, parseRequirement, tokenize } = withFrozenInputs(labelSelectorModule)

const LABELS = 'apimachinery pkg/labels/selector.go'
const FIELDS = 'apimachinery pkg/fields/selector.go'
const matches = (selector: string, labels: Record<string, string> | undefined) =>
  matchesRequirements(parseLabelSelector(selector), labels)

describe('a requirement', () => {
  labTest(
    'is taken from the front of the tokens',
    {
      scenario: 'The tokens of "a in (x,y),b" and of "!a,b".',
      rule: 'The tokens of the first requirement are removed from the list. The comma and the rest stay.',
      source: LABELS,
    },
    () => {
      const first = (operator: string, ...values: string[]) => ({
        requirement: { key: 'a', operator, values },
        rest: [',', 'b'],
      })
      expectRows(
        (text: string) => parseRequirement(tokenize(text)),
        [
          ['a in (x,y),b', first('in', 'x', 'y')],
          ['!a,b', first('!')],
          ['a,b', first('exists')],
          ['a==x,b', first('=', 'x')],
          ['a>5,b', first('>', '5')],
        ],
      )
      noteRule('After =, == and !=, the value may be missing. Then it is "", and the comma stays.')
      expectRows(
        (text: string) => parseRequirement(tokenize(text)),
        [
          ['a=,b', first('=', '')],
          ['a==,b', first('=', '')],
          ['a!=,b', first('!=', '')],
        ],
      )
    },
  )

  labTest(
    'knows every operator',
    {
      scenario: 'a, !a, a=x, a==x, a!=x, a=, a in (x), a notin (x, y), a>5, a<-5.',
      rule: '= and == are the same; a= asks for the empty value.',
      source: LABELS,
    },
    () => {
      const parsed = parseLabelSelector('a, !a, a=x, a==x, a!=x, a=, a in (x), a notin (x, y), a>5, a<-5')
      expect(parsed.map(({ operator, values }) => [operator, ...values])).toEqual([
        ['exists'],
        ['!'],
        ['=', 'x'],
        ['=', 'x'],
        ['!=', 'x'],
        ['=', ''],
        ['in', 'x'],
        ['notin', 'x', 'y'],
        ['>', '5'],
        ['<', '-5'],
      ])
    },
  )

  labTest(
    'that cannot be understood is refused with the token that was unexpected',
    {
      scenario: 'Selectors with something missing or too much.',
      rule: 'A 400 that says what was found and what was expected, in upstream’s words.',
      source: LABELS,
    },
    () => {
      const operators = 'in, notin, =, ==, !=, gt, lt'
      const end = "',' or 'end of string'"
      for (const [text, found, expected] of [
        ['a b c', 'b', operators],
        ['a=b c', 'c', end],
        ['a=x=y', '=', end],
        ['a notin (x)) b', ')', end],
      ] as const) {
        // Kubernetes begins some of these errors with "unable to parse requirement". That part is optional here.
        const message = expect.stringContaining(`found '${found}', expected: ${expected}`)
        expectRefusal(text, parseLabelSelector, { code: 400, message })
      }
      const withoutKey = ['=x', '!', '!=x', '!,a', ',a', 'a,', 'a=b,', 'a,,b']
      const withWrongValue = ['a>five', 'a<5.5', 'a>', 'a in', 'a in x', 'a in (x', 'a(x)', '!a=x']
      for (const text of [...withoutKey, ...withWrongValue]) expectRefusal(text, parseLabelSelector, { code: 400 })
    },
  )
})

describe('requirements', () => {
  labTest(
    'must all hold',
    {
      scenario: 'Two requirements, about app and about tier.',
      rule: 'Each is about one label, and all are connected by "and".',
      source: `${LABELS} (Requirement.Matches)`,
    },
    () => {
      const requirements = [
        { key: 'app', operator: '=', values: ['web'] },
        { key: 'tier', operator: 'exists', values: [] },
      ] as const
      expect({
        'app=web, tier=x': matchesRequirements(requirements, { app: 'web', tier: 'x' }),
        'app=web, no tier': matchesRequirements(requirements, { app: 'web' }),
        'tier, but app=db': matchesRequirements(requirements, { app: 'db', tier: 'x' }),
        'no labels': matchesRequirements(requirements, undefined),
        'no labels, no requirements': matchesRequirements([], undefined),
      }).toEqual({
        'app=web, tier=x': true,
        'app=web, no tier': false,
        'tier, but app=db': false,
        'no labels': false,
        'no labels, no requirements': true,
      })
      noteRule('A label with the value "" exists.')
      expect(matchesRequirements(requirements, { app: 'web', tier: '' }), 'app=web, tier empty').toBe(true)
    },
  )

  labTest(
    'about fields must all hold as well',
    {
      scenario: 'spec.nodeName is node-1, and status.phase is not Failed.',
      rule: 'Equality and its opposite, compared exactly.',
      source: FIELDS,
    },
    () => {
      const requirements = [
        { field: 'spec.nodeName', operator: '=', value: 'node-1' },
        { field: 'status.phase', operator: '!=', value: 'Failed' },
      ] as const
      const pod = (node: string, phase: string) =>
        matchesFields(requirements, { 'spec.nodeName': node, 'status.phase': phase })
      expect({
        'Running on node-1': pod('node-1', 'Running'),
        'Failed on node-1': pod('node-1', 'Failed'),
        'Running on node-2': pod('node-2', 'Running'),
      }).toEqual({ 'Running on node-1': true, 'Failed on node-1': false, 'Running on node-2': false })
    },
  )
})

describe('a label selector', () => {
  labTest(
    'matches when all its requirements do',
    {
      scenario: 'app in (web,api),tier!=db,!canary on objects with various labels.',
      rule: 'The comma means "and".',
      source: LABELS,
    },
    () => {
      const selector = 'app in (web,api),tier!=db,!canary'
      expect({
        'app=web, tier=front': matches(selector, { app: 'web', tier: 'front' }),
        'app=web': matches(selector, { app: 'web' }),
        'app=web, tier=db': matches(selector, { app: 'web', tier: 'db' }),
        'app=web, an empty canary': matches(selector, { app: 'web', canary: '' }),
        'tier=front': matches(selector, { tier: 'front' }),
      }).toEqual({
        'app=web, tier=front': true,
        'app=web': true,
        'app=web, tier=db': false,
        'app=web, an empty canary': false,
        'tier=front': false,
      })
    },
  )

  labTest(
    'that is empty matches everything',
    {
      scenario: 'An empty text, and one of blanks, on an object with labels and one without any.',
      rule: 'Without requirements, everything matches.',
      source: LABELS,
    },
    () => {
      const everything = { 'empty, a label': matches('', { a: 'b' }), 'blanks, no labels': matches('  ', undefined) }
      expect(everything).toEqual({ 'empty, a label': true, 'blanks, no labels': true })
    },
  )

  labTest(
    'treats a missing label as "not this value"',
    {
      scenario:
        'a!=x, a!=, a notin (x), !a, a=x, a=, a, a in (x), a>-1 and a<1 on an object without the label a; then !a and a on one whose label a is empty.',
      rule: 'For a missing label, only the negative operators match. An empty value is a value, and so is 0.',
      source: `${LABELS} (Requirement.Matches)`,
    },
    () => {
      const tried = ['a!=x', 'a!=', 'a notin (x)', '!a', 'a=x', 'a=', 'a', 'a in (x)', 'a>-1', 'a<1']
      const held = tried.filter((text) => matches(text, { b: 'x' }))
      expect(held, 'selectors that hold').toEqual(['a!=x', 'a!=', 'a notin (x)', '!a'])
      const heldByEmpty = ['!a', 'a', 'a='].filter((text) => matches(text, { a: '' }))
      expect(heldByEmpty, 'selectors that hold when a is empty').toEqual(['a', 'a='])
    },
  )

  labTest(
    'compares whole values',
    {
      scenario: 'app=web on an object labelled app=web-canary; a key that all JavaScript objects have.',
      rule: 'Values must be equal. A label exists only if the object itself has it, not its JavaScript prototype.',
      source: LABELS,
    },
    () => {
      expect({
        'app=web': matches('app=web', { app: 'web-canary' }),
        'app notin (web)': matches('app notin (web)', { app: 'web-canary' }),
        'the key toString': matches('toString', { app: 'web-canary' }),
      }).toEqual({ 'app=web': false, 'app notin (web)': true, 'the key toString': false })
      expect(matches('!constructor', {}), '!constructor, without such a label').toBe(true)
      expect(matches('constructor=x', { constructor: 'x' }), 'constructor=x, with this label').toBe(true)
    },
  )

  labTest(
    'compares numbers as numbers',
    {
      scenario: 'size>9 and size<9 on sizes 10, 9, 8, and on sizes that are no integers: large, 8.5, 9.5, 7x and none.',
      rule: '> and < compare integers: 10 is greater than 9, although "10" sorts before "9". Other values never match.',
      source: `${LABELS} (GreaterThan, LessThan)`,
    },
    () => {
      const sizes = ['10', '9', '8', 'large', '8.5', '9.5', '7x', '']
      const selected = (text: string) => sizes.filter((size) => matches(text, { size }))
      expect({ 'size>9': selected('size>9'), 'size<9': selected('size<9') }).toEqual({
        'size>9': ['10'],
        'size<9': ['8'],
      })
      expectRows(
        ({ selector, size }: { selector: string; size: string }) => matches(selector, { size }),
        [
          [{ selector: 'size>-1', size: '0' }, true],
          [{ selector: 'size<0', size: '-2' }, true],
          [{ selector: 'size<10', size: '9' }, true],
          [{ selector: 'size>9', size: '1e3' }, false],
          [{ selector: 'size>-1', size: '' }, false],
        ],
      )
    },
  )

  labTest(
    'works for random selectors',
    {
      scenario: 'A thousand random selectors on random labels, each compared with the meaning of its parts.',
      rule: 'The selector holds if and only if each of its requirements does.',
      source: LABELS,
    },
    (context) => {
      const random = randomFor(context)
      const values = ['x', 'y', 'z']
      for (let run = 0; run < 1_000; run++) {
        const labels: Record<string, string> = {}
        for (const key of ['a', 'b', 'c']) if (random.chance(0.6)) labels[key] = random.pick(values)
        const parts = Array.from({ length: 1 + random.below(3) }, () => {
          const key = random.pick(['a', 'b', 'c'])
          const set = values.filter(() => random.chance(0.5))
          const list = set.length > 0 ? set : ['x']
          const isIn = key in labels && list.includes(labels[key]!)
          return random.pick([
            { text: `${key} in (${list.join(',')})`, holds: isIn },
            { text: `${key} notin (${list.join(' , ')})`, holds: !isIn },
            { text: `${key}=${list[0]}`, holds: labels[key] === list[0] },
            { text: `${key} != ${list[0]}`, holds: labels[key] !== list[0] },
            { text: key, holds: key in labels },
            { text: `!${key}`, holds: !(key in labels) },
          ])
        })
        const selector = parts.map(({ text }) => text).join(random.pick([',', ', ']))
        expect({ selector, labels, matches: matches(selector, labels) }).toEqual({
          selector,
          labels,
          matches: parts.every(({ holds }) => holds),
        })
      }
    },
  )
})

/** The values of a field selector, or the code with which it is refused. */
function valuesOrCode(text: string): string[] | number {
  try {
    return parseFieldSelector(text).map(({ value }) => value)
  } catch (error) {
    if (error instanceof StatusError) return error.code
    throw error
  }
}

describe('a field selector', () => {
  labTest(
    'has equality and its opposite',
    {
      scenario: 'spec.nodeName=node-1,status.phase!=Failed,metadata.name==web, with an empty term at the end.',
      rule: '= and == are the same, terms are separated by commas, empty ones do not count.',
      source: FIELDS,
    },
    () => {
      expect(parseFieldSelector('spec.nodeName=node-1,status.phase!=Failed,metadata.name==web,')).toEqual([
        { field: 'spec.nodeName', operator: '=', value: 'node-1' },
        { field: 'status.phase', operator: '!=', value: 'Failed' },
        { field: 'metadata.name', operator: '=', value: 'web' },
      ])
      const term = (field: string, operator: string, value: string) => ({ field, operator, value })
      expectRows(parseFieldSelector, [
        ['', []],
        ['a=x,,b=y', [term('a', '=', 'x'), term('b', '=', 'y')]],
      ])
      noteRule('A value may be empty, and may contain an exclamation mark.')
      expectRows(parseFieldSelector, [
        ['a=', [term('a', '=', '')]],
        ['a==', [term('a', '=', '')]],
        ['a!=', [term('a', '!=', '')]],
        ['a=x!', [term('a', '=', 'x!')]],
      ])
    },
  )

  labTest(
    'can contain any value, with backslashes',
    {
      scenario: 'The values in a field selector have commas, equals signs and backslashes.',
      rule: 'After a backslash, a comma, an equals sign or a backslash is a normal character.',
      source: `${FIELDS} (EscapeValue, UnescapeValue)`,
    },
    () => {
      const selector = String.raw`involvedObject.fieldPath=a\,b\=c\\d,reason=Pulled`
      noteInput(selector)
      expect(parseFieldSelector(selector)).toEqual([
        { field: 'involvedObject.fieldPath', operator: '=', value: String.raw`a,b=c\d` },
        { field: 'reason', operator: '=', value: 'Pulled' },
      ])
      expectRows(
        (text: string) => parseFieldSelector(text).map(({ operator, value }) => `${operator} ${value}`),
        [
          [String.raw`a=x\,y\,z`, ['= x,y,z']],
          [String.raw`a=x!\=y`, ['= x!=y']],
          [String.raw`a!=x\=\=y`, ['!= x==y']],
          [String.raw`a=x\\\,y`, [String.raw`= x\,y`]],
        ],
      )
      noteRule('A term with a second equals sign is refused, or has its whole value. No part of it is lost.')
      for (const text of ['a=b=c', 'a!=b=c']) {
        noteInput(text)
        expect(valuesOrCode(text)).toBeOneOf([['b=c'], 400])
      }
    },
  )

  labTest(
    'without an operator is refused',
    {
      scenario: 'metadata.name=web,spec.nodeName',
      rule: 'A 400 that names the term.',
      source: FIELDS,
    },
    () => {
      expectRefusal('metadata.name=web,spec.nodeName', parseFieldSelector, {
        code: 400,
        message: "invalid selector: 'metadata.name=web,spec.nodeName'; can't understand 'spec.nodeName'",
      })
    },
  )

  labTest(
    'compares fields exactly',
    {
      scenario: 'A pod on node-1 that is Running, one on no node, and an object of which no field is known.',
      rule: 'All requirements must match. A missing field is an empty text.',
      source: FIELDS,
    },
    () => {
      const running = { 'spec.nodeName': 'node-1', 'status.phase': 'Running' }
      const waiting = { 'spec.nodeName': '', 'status.phase': 'Pending' }
      const selected = (text: string) => {
        const holds = (fields: Record<string, string>) => matchesFields(parseFieldSelector(text), fields)
        return { text, running: holds(running), waiting: holds(waiting), bare: holds({}) }
      }
      const yes = true
      const no = false
      for (const expected of [
        { text: 'spec.nodeName=node-1', running: yes, waiting: no, bare: no },
        { text: 'spec.nodeName=', running: no, waiting: yes, bare: yes },
        { text: 'spec.nodeName!=', running: yes, waiting: no, bare: no },
        { text: 'status.phase!=Pending,spec.nodeName=node-1', running: yes, waiting: no, bare: no },
        { text: 'spec.nodeName=node', running: no, waiting: no, bare: no },
        { text: '', running: yes, waiting: yes, bare: yes },
      ]) {
        expect(selected(expected.text)).toEqual(expected)
      }
    },
  )
})
