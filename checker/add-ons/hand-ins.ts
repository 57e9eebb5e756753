/**
 * An add-on can have the checker grade hand-ins in the place of code. A hand-in is a JSON file that the add-on's own
 * command has written. The add-on presents its exercises as the steps of one more lab, so rosters, deadlines, decisions
 * and gradebooks work as they do for labs.
 */
import type { Lab } from '#course/catalog.ts'
import type { GradingOptions } from '../grade/grade.ts'
import type { Delivery } from '../intake/deliveries.ts'
import type { HandInSearch } from '../intake/find-submissions.ts'
import type { Roster } from '../intake/roster.ts'
import type { Answering } from '../report/answers.ts'
import type { ClassRow } from '../report/class-page.ts'

/** The exports of the module that the list of add-ons names under `handIns`. */
export interface HandInModule {
  /** Throws a `UsageError` if the options name an exercise that cannot be graded. */
  assignHandIns(options: HandInOptions): HandInAssignment
}

export interface HandInOptions {
  readonly root: string
  /** The exercises as the instructor names them, such as `3,7`. */
  readonly words: readonly string[]
  /** True if each student must have played with a seed of their own. */
  readonly ownSeeds: boolean
}

export interface HandInAssignment {
  /** It has a step for each exercise. `shared/hand-in-steps.ts` says how the steps are named. */
  readonly lab: Lab
  /** The default time limit for one hand-in. */
  readonly seconds: number
  readonly search: HandInSearch
  readonly judging: Pick<GradingOptions, 'judgeSubmission' | 'intakeLimits'>
  /** Returns the deliveries with only the hand-ins that count, and with the doubts about them. */
  choose(all: readonly Delivery[], roster?: Roster): Delivery[]
  /** The text of `--format table`. */
  table(rows: readonly ClassRow[], answering: Answering, roster?: Roster): string
  /** Writes the add-on's own reports into the folder of results. Returns a sentence that says where they are. */
  write(out: string, rows: readonly ClassRow[], roster?: Roster): string
}
