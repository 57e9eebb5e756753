/**
 * Runs the tests of steps that are solved, as a learner does, in another copy of the kit.
 *
 * Learners can do any step at any time, so each step must pass while others are stubs.
 */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type Lab, type Step, withoutContainerTests } from '#course/catalog.ts'
import { judgeStep, type StepOutcome } from '#course/runner/outcomes/outcome.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import type { LabSteps } from '#course/runner/testing/lab-projects.ts'
import { createLabRunner } from '#course/runner/testing/run-labs.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { migrateSubmission, SUBMITTED } from '../../checker/judge/migrate-submission.ts'
import { createPristineTree, type KitParts, readKitParts } from '../../checker/judge/pristine-tree.ts'
import type { Submission } from '../../checker/shared/submission.ts'

export interface SolvedStep {
  readonly step: string
  readonly passed: number
  /** The reasons why the step does not pass. */
  readonly problems: readonly string[]
  /** Those of the problems that are failures of single tests. */
  readonly failedTests: readonly string[]
}

/** Called as soon as a step's tests have ended. */
type Report = (result: SolvedStep) => void

/** Only an endless wait takes so long, also on a busy machine. */
const TIMEOUT_FACTOR = 20
const TEST_TIMEOUT_MS = 10_000 * TIMEOUT_FACTOR

/** First, one half of a lab's steps is solved, and then the other one. */
export async function runHalves(root: string, labs: readonly Lab[], chosen: (step: Step) => boolean, report: Report) {
  const kit = readKitParts(root)
  for (const half of [0, 1]) {
    const solved = labs.map((lab) => ({ lab, steps: lab.steps.filter((_, index) => index % 2 === half) }))
    const filesOf = ({ lab, steps }: LabSteps) =>
      steps
        .flatMap(({ files }) => files)
        .map((path) => [path, readFileSync(join(root, 'solutions', lab.name, path), 'utf8')] as const)
    const selection = solved.map(({ lab, steps }) => ({ lab, steps: steps.filter(chosen) }))
    if (selection.every(({ steps }) => steps.length === 0)) continue
    const tree = createPristineTree(kit, { labs: new Map() })
    try {
      migrateInto(tree.root, kit, new Map(solved.map((each) => [each.lab.name, new Map(filesOf(each))])))
      await runSolved(tree.root, selection, report)
    } finally {
      tree.remove()
    }
  }
}

/** Resets the labs in a copy of the kit to their stubs, and migrates these files into them. */
export function migrateInto(copy: string, kit: KitParts, labs: Submission['labs']): void {
  for (const [lab, stubs] of kit.stubs) {
    const folder = join(copy, 'labs', lab)
    rmSync(join(folder, 'src'), { recursive: true })
    writeFiles(join(folder, 'src'), stubs.files)
    writeFiles(join(folder, SUBMITTED), labs.get(lab) ?? [])
  }
  for (const lab of labs.keys()) migrateSubmission(copy, lab)
}

/** Tests that need Docker find no other mistakes than the rest, and are left out. */
export async function runSolved(root: string, solved: readonly LabSteps[], report: Report): Promise<void> {
  const selection = solved
    .map(({ lab, steps }) => ({ lab, steps: steps.map(withoutContainerTests) }))
    .filter(({ steps }) => steps.length > 0)
  if (selection.length === 0) return
  process.env.TEST_TIMEOUT_FACTOR ??= String(TIMEOUT_FACTOR)
  process.env.SEED_SHARE ??= '0.1'
  const runner = await createLabRunner(selection, {
    root,
    testTimeoutMs: TEST_TIMEOUT_MS,
    stuckAfterMs: TEST_TIMEOUT_MS,
    // The test files of a lab share their modules, as in `npm test`. Loading them again would take most of the time.
    cleanUp: join(import.meta.dirname, 'without-stacks.ts'),
  })
  try {
    await runner.run({ stepEnded: (run) => report(describe(judgeStep(run, (step) => readParts(root, run.lab, step)))) })
  } finally {
    await runner.close()
  }
}

function describe({ step, status, tests, parts, problem }: StepOutcome): SolvedStep {
  const failedTests = tests.flatMap(({ title, failure }) => (failure ? [`${title}: ${failure.message}`] : []))
  const problems = [
    ...parts.filter(({ written }) => !written).map(({ symbol }) => `${symbol} is not written`),
    ...failedTests,
    ...(problem ? [problem.message] : []),
  ]
  if (status !== 'passed' && problems.length === 0) problems.push(status)
  return { step: step.id, passed: tests.filter(({ state }) => state === 'passed').length, problems, failedTests }
}
