/** The instructor's decisions. `grade/read-decisions.ts` reads them from their file. */

/** `overrides.yaml`; docs/grading-reference.md explains each field. */
export interface Decisions {
  readonly due?: string
  /** Of times that name none: `Europe/Berlin`. */
  readonly time_zone?: string
  readonly late?: { readonly free_days?: number; readonly percent_per_day?: number }
  /** By lab (`3`) or step (`3.4`). */
  readonly weights?: Readonly<Record<string, number>>
  /** Steps that count on top. */
  readonly bonus?: readonly string[]
  /** Steps that give a share of their points: see `grade/partial-credit.ts`. */
  readonly partial?: readonly string[] | 'all'
  /** The maximum of the oral exam's mark. */
  readonly oral?: number
  readonly students?: Readonly<Record<string, StudentDecisions>>
  /** The ids of the students to whom a submission belongs, by the submission's name. None leaves it out. */
  readonly owners?: Readonly<Record<string, readonly string[]>> | undefined
  /** Ids of students who work together: a submission of one counts for all. */
  readonly groups?: readonly (readonly string[])[] | undefined
  /** Steps that belong to this assignment, although earlier runs applied these decisions only to others. */
  readonly also_for?: readonly string[]
  /** Not in the file: those of its decisions that belong to another assignment. */
  readonly reused?: readonly ReusedDecision[]
  /** The results of hidden tests that students see. Default: `count`. */
  readonly hidden?: Telling
}

export interface StudentDecisions {
  readonly extra?: number
  /** The mark of the oral exam. */
  readonly oral?: number
  readonly excused?: readonly string[]
  /** Instead of what the tests gave, by step. */
  readonly points?: Readonly<Record<string, number>>
  readonly submitted?: string
  /** Instead of those counted from the times. */
  readonly late_days?: number
  readonly note?: string
  /** The instructor has looked at points that were in doubt, and they stand. */
  readonly confirmed?: boolean
}

export interface ReusedDecision {
  /** Undefined for a decision about everybody. */
  readonly student?: string
  readonly field: string
  /** True if the decision is the gradebook's default column. */
  readonly isColumn?: true
  /** To which it was applied before. Empty if they are not known. */
  readonly steps: readonly string[]
  /** The steps of this run that are not among them. */
  readonly newSteps: readonly string[]
}

/** The results that a student sees: nothing, the number of passed tests, or the complete failures. */
export type Telling = 'nothing' | 'count' | 'all'
