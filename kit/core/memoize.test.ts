import { expect, it, vi } from 'vitest'
import { memoize } from './memoize.ts'

it('computes a result once, but keeps neither long texts nor any number of them', () => {
  const compute = vi.fn((text: string) => text.length)
  const lengthOf = memoize(compute, 5)
  expect(['a', 'a', 'too long', 'too long'].map(lengthOf)).toEqual([1, 1, 8, 8])
  expect(compute).toHaveBeenCalledTimes(3)

  for (let number = 0; number < 20_000; number++) lengthOf(`${number}`)
  compute.mockClear()
  lengthOf('a')
  expect(compute).toHaveBeenCalledOnce()
})
