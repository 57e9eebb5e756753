/** A small lab with a step for each case, for tests of the checker: one run of the judge then tries them all. */
import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runStubs } from '#course/stubs/command.ts'
import { type SmallRepository, writeFiles } from '#tests/testing/small-repository.ts'

/** The default seed of the tests. */
export const LAB_SEED = 7
const LAB = '03-scheduler'

/** A submission's code in place of a sum. The tests expect `{ sum: a + b }` for two random numbers. */
export interface SumCase {
  readonly name: string
  /** The text of its file; undefined for one that it leaves out. */
  readonly text: string | undefined
  readonly status: string
  /** Its test wants an error instead. */
  readonly wantsError?: boolean
}

/** Replaces the lab of a small repository, and returns the submission's files by path. */
export function makeLabOfCases(small: SmallRepository, cases: readonly SumCase[]): Record<string, string> {
  const numbers = cases.map((_, index) => index + 1)
  rmSync(join(small.root, 'solutions', LAB), { recursive: true })
  rmSync(join(small.root, 'labs', LAB), { recursive: true })
  mkdirSync(join(small.root, 'labs', LAB, 'tests'), { recursive: true })
  writeFiles(small.root, {
    [`labs/${LAB}/lab.yaml`]: `number: 3\ntitle: Sums\nsteps:\n${numbers.map(stepOf).join('')}`,
    ...Object.fromEntries(numbers.map((number) => [`solutions/${LAB}/case-${number}.ts`, solutionOf(number)])),
    ...Object.fromEntries(
      cases.map(({ wantsError }, index) => [
        `labs/${LAB}/tests/case-${index + 1}.test.ts`,
        testOf(index + 1, wantsError),
      ]),
    ),
  })
  runStubs(small.root, { labs: [], check: false, force: false })
  return Object.fromEntries(
    cases.flatMap(({ text }, index) => (text === undefined ? [] : [[`labs/${LAB}/src/case-${index + 1}.ts`, text]])),
  )
}

function stepOf(number: number): string {
  return `  - { id: "3.${number}", title: Sum, points: 1, files: [case-${number}.ts], tests: [tests/case-${number}.test.ts], hints: [a, b, c] }\n`
}

function solutionOf(number: number): string {
  return `/** Sums. */

/** @lab 3.${number} Add two numbers */
export function answer(a: number, b: number): { sum: number } {
  return { sum: a + b }
}
`
}

function testOf(number: number, wantsError = false): string {
  const expectation = wantsError
    ? 'expect(() => answer(a, b)).toThrow()'
    : 'expect(answer(a, b)).toEqual({ sum: a + b })'
  return `import { expect, it } from 'vitest'
import { createRandom } from '#simulators/random.ts'
import { answer } from '#scheduler/case-${number}.ts'

it('adds', () => {
  const random = createRandom(${LAB_SEED})
  const [a, b] = [random.below(1e9), random.below(1e9)]
  ${expectation}
})
`
}
