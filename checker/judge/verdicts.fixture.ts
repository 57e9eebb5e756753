/** A copy of the kit in which a test writes a learner's files, and asks the terminal and the checker about them. */
import { join } from 'node:path'
import { afterAll } from 'vitest'
import type { Lab, Step } from '#course/catalog.ts'
import { passedParts } from '#course/runner/outcomes/outcome.ts'
import { runPartTrials } from '#course/runner/parts/part-trials.ts'
import { judgeSteps } from '#course/runner/session/judge-steps.ts'
import { createLabRunner } from '#course/runner/testing/run-labs.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import type { StepGrade } from '../shared/results.ts'
import { judgeSubmission } from './judge-submission.ts'
import { createPristineTree, readKitParts } from './pristine-tree.ts'
import { processIsolation } from './sandbox/isolate.ts'

const BOUNDS = { timeoutMs: 900_000, stuckAfterMs: 60_000, outputBytes: 16_000_000 }

/** The copy is removed after the tests of the file. */
export function copyOfKit() {
  const kit = readKitParts(repositoryRoot)
  const { root, remove } = createPristineTree(kit, { labs: new Map() })
  afterAll(remove)
  const srcOf = (lab: Lab) => join(root, 'labs', lab.name, 'src')

  async function inChecker(lab: Lab, step: Step, { judgesParts = true } = {}) {
    const submission = { labs: new Map([[lab.name, readFiles(srcOf(lab))]]) }
    const options = { parts: kit, isolation: processIsolation, bounds: BOUNDS, partial: judgesParts ? [step.id] : [] }
    const grades: StepGrade[] = []
    await judgeSubmission(submission, [{ ...lab, steps: [step] }], options, ({ steps }) => grades.push(...steps))
    const { points, parts = [], otherFault, doubt } = grades[0]!
    return { points, right: parts.filter(({ passed }) => passed).map(({ name }) => name), otherFault, doubt }
  }

  async function inTerminal(lab: Lab, step: Step) {
    const runner = await createLabRunner([{ lab, steps: [step] }], { root, watchesLoops: true })
    try {
      const outcome = (await judgeSteps(root, runner, [step]))[0]!
      if (outcome.status === 'passed') return { points: step.points, right: [], otherFault: outcome.otherFault }
      const right = passedParts({ ...outcome, ...(await runPartTrials(root, runner, outcome)) })
      return { points: 0, right: right.map(({ symbol }) => symbol) }
    } finally {
      await runner.close()
    }
  }

  return { kit, root, srcOf, inChecker, inTerminal }
}
