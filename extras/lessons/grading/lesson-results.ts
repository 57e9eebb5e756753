/** The fields that the lessons add to the checker's results. They are stored, so their names must stay. */
import type { StepGrade, SubmissionGrade } from '../../../checker/shared/results.ts'

export interface StepWithLessons extends StepGrade {
  /** Only the step of a chapter has it, if its file is begun. It gives points only as partial credit. */
  readonly lessons?: LessonProgress
}

export interface GradeWithLessons extends SubmissionGrade {
  readonly lessonHistory?: LessonHistory
}

export interface LessonProgress {
  /** The position of the highest lesson that passes, or 0. */
  readonly highest: number
  /** Its name, which stays when a later version inserts a lesson. */
  readonly name?: string | undefined
  /** How many lessons the chapter has. */
  readonly count: number
}

/** What the record and the file say about one chapter: see `lesson-history.ts`. */
export interface ChapterHistory {
  /** The positions of the lessons whose checkpoint the student has taken, in order. */
  readonly checkpoints: readonly number[]
  /** How many lessons the student has passed with their own code. Undefined if the record has nothing on the chapter. */
  readonly written?: number
  /** In how many lessons they have only answered, or watched our lines. */
  readonly watched?: number
}

/** By the id of the chapter's step. */
export type LessonHistory = Readonly<Record<string, ChapterHistory>>
