/** Runs a lab's tests in the judge's process, with some code in the sandboxes. */
import { join } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { createLabRunner, type RunEvents } from '#course/runner/testing/run-labs.ts'
import { writeFiles } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { isJudgedApart } from './apart/labs.ts'
import { setApart } from './apart/set-apart.ts'
import type { LabTexts } from './complete-lab.ts'
import type { Isolation } from './sandbox/isolate.ts'
import type { Ending } from './sandbox/watched-sandbox.ts'

/** The checker runs several labs at once; each takes no more than this of the machine. */
const TEST_FILES_AT_ONCE = 2

export interface Bench {
  readonly lab: Lab
  readonly isolation: Isolation
  /** How long the code may take for one answer. */
  readonly answerWithinMs: number
}

export interface Sandboxed {
  /** One run of Vitest. */
  run(steps: readonly Step[], events: RunEvents): Promise<void>
  /** Why the sandbox of one of the step's test files has ended early. */
  endingOf(step: Step): Ending | undefined
}

/**
 * @param texts all files of the lab's `src`, so that nothing stays of an earlier round
 * @param round the steps that `use` will run
 */
export async function withSandboxes<Result>(
  { lab, isolation, answerWithinMs }: Bench,
  texts: LabTexts,
  round: readonly Step[],
  use: (sandboxed: Sandboxed) => Promise<Result>,
): Promise<Result> {
  writeFiles(repositoryRoot, texts)
  const only = round.find(({ whole }) => whole)?.files
  if (isJudgedApart()) process.env.JUDGED_APART = '1'
  const apart = isJudgedApart() ? await setApart(repositoryRoot, lab.name, isolation, answerWithinMs, only) : undefined
  const result = await use({
    async run(steps, events) {
      const options = { stuckAfterMs: answerWithinMs, maxWorkers: TEST_FILES_AT_ONCE, ...apart?.runnerOptions }
      const runner = await createLabRunner([{ lab, steps }], options)
      await runner.run(events)
      await runner.close()
    },
    endingOf: ({ tests }) => apart?.endOf(tests.map((test) => join(lab.name, test))),
  })
  await apart?.close()
  return result
}
