/**
 * The part of a tutorial that runs in the judge's process: see `add-ons/tutorial.ts`. It is asked after all steps of a
 * lab, so it takes no time from a step with points.
 */
import type { TestOutcome } from '#course/runner/outcomes/outcome.ts'

export interface TutorialJudge {
  /** Returns fields for the stored result of the step, or undefined if the step is not one of the tutorial's. */
  judgeProgress(root: string, step: BegunStep): Promise<object | undefined>
}

/** A step that is judged as a whole, such as a small component. */
export interface BegunStep {
  readonly id: string
  readonly hasPassed: boolean
  /** Those of the step's tests whose result says something about the code. */
  readonly tests: readonly TestOutcome[]
  /** Runs one more test file, with the sandbox and the limits of the step. @param file from the lab's folder */
  runTests(file: string): Promise<readonly TestOutcome[]>
}
