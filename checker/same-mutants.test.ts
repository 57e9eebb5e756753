/**
 * The checker catches the mutants that only a test with `watchesGivenCode` catches, as `npm run lab` does. Such a test
 * cannot run over RPC, so this is the work of the second opinion. `checker.test.ts` has the seeds that only it plays.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { readMutants } from '#course/mutants.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { judgeSubmission } from './judge/judge-submission.ts'
import { readKitParts } from './judge/pristine-tree.ts'
import { namespaceIsolation, processIsolation } from './judge/sandbox/isolate.ts'
import { whyNoNamespaces } from './judge/sandbox/namespace.ts'
import type { StepGrade } from './shared/results.ts'

const BOUNDS = { timeoutMs: 900_000, stuckAfterMs: 60_000, outputBytes: 16_000_000 }
/** For each step with such a test: a mutant that passes over RPC. */
const MUTANTS: Readonly<Record<string, string>> = {
  '3.7': 'asks-all-filters',
  '3.12': 'remembers-the-last-call',
  '4.1': 'index-scans-all-objects',
}

const isolation = whyNoNamespaces() ? processIsolation : namespaceIsolation
const parts = readKitParts(root)
const watching = readCatalog().flatMap((lab) =>
  lab.steps.filter((step) => watchesGivenCode(lab, step)).map((step) => ({ lab, step })),
)

function watchesGivenCode(lab: Lab, { tests }: Step): boolean {
  return tests.some((test) => readFileSync(join(root, 'labs', lab.name, test), 'utf8').includes('watchesGivenCode'))
}

it.each(watching)('gives no points for a mutant of step $step.id', { timeout: 0 }, async ({ lab, step }) => {
  const mutant = readMutants(root, [lab]).mutants.find((each) => each.step === step && each.name === MUTANTS[step.id])
  if (!mutant) throw new Error(`Add a mutant of step ${step.id} to MUTANTS that only its watching test catches.`)
  const solution = `solutions/${lab.name}/`
  const files = readFiles(join(root, solution.slice(0, -1))).set(mutant.file.slice(solution.length), mutant.source)
  const grades: StepGrade[] = []

  const submission = { labs: new Map([[lab.name, files]]) }
  await judgeSubmission(submission, [{ ...lab, steps: [step] }], { parts, isolation, bounds: BOUNDS }, ({ steps }) =>
    grades.push(...steps),
  )

  const detail = expect.stringContaining(`in one process with the tests. To see why: npm run lab ${step.id}`)
  expect(grades).toMatchObject([{ status: 'wrong', points: 0, detail }])
})
