/** The instructor's decisions. `grade/read-decisions.ts` reads them from their file. */
import type { ProgressRules } from './progress.ts'

/** What an assignment's file is about. Each field stands for an option of the command. */
export interface Subject {
  readonly submissions?: readonly string[]
  readonly roster?: string
  readonly id_column?: string
  readonly repositories?: string
  readonly steps?: readonly string[]
  readonly star_bonus?: boolean
  readonly hidden_tests?: string
  readonly incidents?: readonly string[]
  readonly own_seeds?: boolean
  readonly timeout?: string
  readonly gradebook?: string
  readonly column?: string
  readonly feedback?: boolean
  readonly results?: string
}

/** The rest of an assignment's file, or `overrides.yaml`. docs/grading-reference.md explains each field. */
export interface Decisions {
  readonly due?: string
  /** The zone in which a time without an offset is read, such as `Europe/Berlin`. */
  readonly time_zone?: string
  readonly late?: { readonly free_days?: number; readonly percent_per_day?: number }
  /** Uploads without a time of submission are on time, unless a student has `late_days`. */
  readonly collected_at_deadline?: boolean
  /** By lab (`3`) or step (`3.4`). */
  readonly weights?: Readonly<Record<string, number>>
  /** Steps that count on top. */
  readonly bonus?: readonly string[]
  /** Steps that give a share of their points: see `grade/partial-credit.ts`. */
  readonly partial?: readonly string[] | 'all'
  /** By step: the only functions that the assignment asks for. They earn all the step's points. */
  readonly functions?: Readonly<Record<string, readonly string[]>>
  /** The maximum of the oral exam's mark. */
  readonly oral?: number
  readonly students?: Readonly<Record<string, StudentDecisions>>
  /** The ids of the students to whom a submission belongs, by the submission's name. None leaves it out. */
  readonly owners?: Readonly<Record<string, readonly string[]>> | undefined
  /** Ids of students who work together: a submission of one counts for all. */
  readonly groups?: readonly (readonly string[])[] | undefined
  /** Steps that belong to this assignment, although earlier runs applied these decisions only to others. */
  readonly also_for?: readonly string[]
  /** The codes of the changes and disagreements that the instructor has seen: see `grade/change-questions.ts`. */
  readonly accept?: readonly string[]
  /** Not in the file: the questions about such changes, by student. */
  readonly held?: ReadonlyMap<string, readonly Question[]>
  /** Not in the file: the gradebook's own points that the instructor keeps, by student. */
  readonly keptCells?: ReadonlyMap<string, string>
  /** Not in the file: those of its decisions that belong to another assignment. */
  readonly reused?: readonly ReusedDecision[]
  /** Not in the file: how the steps of a tutorial count before they are finished. */
  readonly tutorial?: ProgressRules | undefined
  /** The results of hidden tests that students see. Default: `count`. */
  readonly hidden?: HiddenTestVisibility
}

/** The decisions that are about one upload: see `grade/bind-answers.ts`. */
export interface Answers {
  /** Instead of what the tests gave, by step. */
  readonly points?: Readonly<Record<string, number>>
  /** Instead of those counted from the times. */
  readonly late_days?: number
  /** The instructor has looked at points that were in doubt, and they stand. */
  readonly confirmed?: boolean
}

export interface StudentDecisions extends Answers {
  readonly extra?: number
  /** The mark of the oral exam. */
  readonly oral?: number
  readonly excused?: readonly string[]
  readonly submitted?: string
  /** Only the instructor reads it. */
  readonly note?: string
  /** It is printed in the student's report. */
  readonly to_student?: string
  /** The answers that name an upload, by that name. */
  readonly uploads?: Readonly<Record<string, Answers>>
  /** Not in the file: the name of today's upload, the steps that are confirmed for it, and the answers about others. */
  readonly upload?: string
  readonly confirmedSteps?: readonly string[]
  readonly outdated?: Answers
}

export interface LineToPaste {
  readonly label: string
  readonly line: string
}

/** A question to the instructor. `report/answers.ts` adds the answers to a question about one step. */
export interface Question {
  readonly text: string
  readonly lines: readonly LineToPaste[]
  /** True if it asks about files in which none of the steps is begun. */
  readonly isAboutIdleWork?: boolean
  /** True if it is asked once, for all students whose grades it holds back. */
  readonly isAboutClass?: boolean
  /** True if its cause also raises other questions, whose answers would be wrong. Those wait until it is settled. */
  readonly hidesOthers?: boolean
  /** What such a question means for each of them. */
  readonly details?: readonly string[]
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
  /** The code under `accept` that says that the same value is meant again. */
  readonly token: string
}

/** The results that a student sees: nothing, the number of passed tests, or the complete failures. */
export type HiddenTestVisibility = 'nothing' | 'count' | 'all'
