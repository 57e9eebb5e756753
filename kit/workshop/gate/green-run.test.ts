/** The gate, part three: every step can be done at any time. */
import { expect, it } from 'vitest'
import { readCatalog } from '#course/runner/catalog.ts'
import { runForResults } from './command-line.ts'
import type { SolvedStep } from './solved-steps.ts'

it('all steps pass while others are not written', { timeout: 0 }, async () => {
  const { results, stderr } = await runForResults<SolvedStep>('green')
  expect(results.length, stderr).toBe(readCatalog().flatMap(({ steps }) => steps).length)
  expect(results.filter(({ problems }) => problems.length > 0)).toEqual([])
})
