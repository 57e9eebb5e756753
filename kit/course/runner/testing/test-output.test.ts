import { afterEach, expect, it, vi } from 'vitest'
import { formatValues, MAX_CALL_LENGTH } from '../../diagnostics/format-values.ts'
import { recordOutput } from './test-output.ts'

const realConsole = { ...console }
afterEach(() => void Object.assign(console, realConsole))

it('keeps the calls of all levels in order, and those before the first test apart', () => {
  const output = recordOutput(() => {})
  console.log('loading')
  output.beginTest()
  console.log('of an earlier test')
  output.beginTest()
  console.log(1)
  console.warn('%s has %d pods', 'shop', 2)
  console.dir({ three: 3 }, { depth: null })
  expect(output.read()).toEqual({ earlyOutput: ['loading'], output: ['1', 'shop has 2 pods', '{ three: 3 }'] })
})

it('keeps the last calls whole, and says how many are left out', () => {
  const onPrint = vi.fn()
  const output = recordOutput(onPrint)
  output.beginTest()
  for (let round = 1; round <= 1000; round++) console.log(`round ${round}\nends`)
  const lines = output.read().output
  expect(lines.slice(0, 3)).toEqual(['… (950 earlier calls left out)', 'round 951', 'ends'])
  expect(lines).toHaveLength(101)
  expect(onPrint.mock.calls[0]).toEqual([{ earlyOutput: [], output: ['round 1', 'ends'] }])
})

it('keeps fewer calls if they are long', () => {
  const output = recordOutput(() => {})
  for (let round = 0; round < 50; round++) console.log('x'.repeat(1_000_000))
  expect(output.read().earlyOutput).toEqual([
    '… (49 earlier calls left out)',
    `${'x'.repeat(MAX_CALL_LENGTH)} … (980000 more characters)`,
  ])
})

it('shows a pod down to the values of its node affinity', () => {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'zone', operator: 'In', values: ['z1'] }] }]
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } }
  expect(formatValues([[{ pod: { spec: { affinity } } }]])).toContain("values: [ 'z1' ]")
})

it('limits the work for a value whose parts share their contents', () => {
  let value: unknown = 0
  for (let depth = 0; depth < 12; depth++) value = Array(40).fill(value)
  expect(formatValues([value]).length).toBeLessThan(MAX_CALL_LENGTH + 50)
})

it('says why it shows nothing of private fields and iterators', () => {
  class Queue {
    #keys = new Set(['web'])
    keys = () => this.#keys.values()
  }
  expect(formatValues([new Queue()])).toContain('#private fields are hidden')
  expect(formatValues([new Queue().keys()])).toContain('an iterator')
})

it('does not call a getter, which could fail the test', () => {
  const queue = {
    get first(): never {
      throw new Error('empty')
    },
  }
  expect(formatValues([queue])).toBe('{ first: [Getter] }')
})
