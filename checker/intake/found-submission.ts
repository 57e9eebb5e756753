/** One upload, before it is known which student it belongs to. */
import type { Owner } from '../shared/submission.ts'
import type { SubmittedRecord } from './submitted-record.ts'
import type { Work } from './take-in.ts'

export interface FoundSubmission {
  readonly owner: Owner
  /** The name of the assignment, with which the names of its repositories begin. */
  readonly assignment?: string | undefined
  /** True for one of several archives, which names its student itself. */
  readonly claimed?: boolean
  /** The path, for the instructor. */
  readonly source: string
  /** Undefined if there is nothing to grade. */
  readonly work: Work | undefined
  /** The reason why there is nothing to grade. */
  readonly problem?: string
  /** True for a single file that is neither code nor an archive, such as a pass note or a PDF. */
  readonly isAttachment?: boolean
  /** For the only submission of a run: the only folder or archive in its folder. Either name may be the student's. */
  readonly innerName?: string
  /** The first line of the `student.txt` in it. */
  readonly ownId?: string | undefined
  /** Its record of lessons. Somebody who only answers and watches has a record, and no work. */
  readonly record?: SubmittedRecord | undefined
  /** The time of its newest file. Of several submissions of a student, the latest counts. */
  readonly modifiedMs: number
}
