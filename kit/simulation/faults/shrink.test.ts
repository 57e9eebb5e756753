import { expect, it } from 'vitest'
import { shrink } from './shrink.ts'

const FIRST = { rule: 'first' }
const OTHER = { rule: 'other' }
const ALL = Array.from({ length: 60 }, (_, step) => step)

it('keeps only the steps that break the same rule', async () => {
  const play = async (steps: number[]) => ({
    steps,
    violation: [3, 17, 41].every((step) => steps.includes(step)) ? FIRST : OTHER,
  })
  expect((await shrink(await play(ALL), play)).steps).toEqual([3, 17, 41])
})

it('stops after so many runs', async () => {
  let runs = 0
  const play = async (steps: number[]) => ({ steps, violation: ++runs === 1 ? FIRST : undefined })
  expect((await shrink(await play(ALL), play, 10)).steps).toEqual(ALL)
  expect(runs).toBe(11)
})
