/** What a tutorial says about a step that a student has not finished: see `add-ons/tutorial.ts`. */
import type { StepGrade, SubmissionGrade } from './results.ts'

/** The share of a step's points that partial credit gives. */
export interface Share {
  readonly passed: number
  readonly total: number
  /** What is counted, as a plural, such as "parts". */
  readonly unit: string
  /** How it is counted, as the reports state it. */
  readonly rule: string
}

/** How far a student has come on the tutorial's way through a step. */
export interface Progress {
  /** A clause for the reports. */
  readonly summary: string
  /** True if the step lacks its points only because the student is still on that way. Then 0 points are no problem. */
  readonly isUnderWay: boolean
  /** More cells for `grades.csv`. */
  readonly cells: readonly (readonly [column: string, value: string])[]
}

/** Both functions read only fields that the tutorial has added to the results, and return undefined without them. */
export interface ProgressRules {
  shareOf(step: StepGrade): Share | undefined
  progressOf(grade: SubmissionGrade, step: StepGrade): Progress | undefined
}
