import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { chooseShare, filesOfThisShare, inThisShare, parseShare } from './shares.ts'

// The run that this test is part of may be a share itself.
beforeEach(() => void vi.stubEnv('TEST_SHARE', undefined))
afterEach(() => void vi.unstubAllEnvs())

function inEachShare<Result>(count: number, choose: () => Result): Result[] {
  return Array.from({ length: count }, (_, index) => {
    chooseShare({ number: index + 1, count })
    return choose()
  })
}

it('gives each case to exactly one share', () => {
  expect(inEachShare(3, () => inThisShare([1, 2, 3, 4, 5]))).toEqual([[1, 4], [2, 5], [3]])
})

it('keeps all cases in a run that a share has started, unless that run chooses a share, too', () => {
  chooseShare({ number: 2, count: 3 })
  chooseShare(undefined)
  expect(inThisShare([1, 2, 3])).toEqual([1, 2, 3])
})

it('gives each file to one share, in whatever order it was found, and a sweep with shares to all', () => {
  const read = (path: string) => (path === 'sweep' ? `import { inThisShare } from '#testing/${'shares'}.ts'` : '')
  expect(inEachShare(2, () => filesOfThisShare(['c', 'sweep', 'a', 'b'], read))).toEqual([
    ['sweep', 'a', 'c'],
    ['sweep', 'b'],
  ])
})

it.each(['0/4', '5/4', '2', '1/2/3', '-1/2', ''])('"%s" is not a share', (text) => {
  expect(parseShare(text)).toBeUndefined()
})
