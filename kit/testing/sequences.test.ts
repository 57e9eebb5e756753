import { expect, it, onTestFinished, vi } from 'vitest'
import { checkSequences } from './sequences.ts'

function checkDigits(play: (digits: readonly number[]) => void): void {
  checkSequences({ seed() {} }, { count: 20, length: 40, draw: (random) => random.below(10), play })
}

it('reports only the calls that a failure needs', () => {
  const failsAtThreeAfterSeven = (digits: readonly number[]) => {
    if (/7.*3/.test(digits.join(''))) throw new Error(digits.join(' '))
  }
  expect(() => checkDigits(failsAtThreeAfterSeven)).toThrow(/^7 3$/)
})

it('plays different sequences, and the same ones in each run', () => {
  const first: string[] = []
  const second: string[] = []
  checkDigits((digits) => first.push(digits.join('')))
  checkDigits((digits) => second.push(digits.join('')))
  expect(new Set(first).size).toBe(20)
  expect(second).toEqual(first)
})

it('plays the learner’s sequences in the checker, too, and then new ones', () => {
  const atHome: string[] = []
  checkDigits((digits) => atHome.push(digits.join('')))
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('RUN_SEED', '12345')
  const graded: string[] = []
  checkDigits((digits) => graded.push(digits.join('')))
  expect(graded.slice(0, 20)).toEqual(atHome)
  expect(new Set(graded).size).toBeGreaterThan(20)
})
