/** One upload, before it is known which student it belongs to. */
import type { Owner, Student } from '../shared/submission.ts'
import type { SubmittedFile } from './find-code.ts'
import type { SubmittedRecord } from './submitted-record.ts'
import type { Work } from './take-in.ts'

export interface FoundSubmission {
  readonly owner: Owner
  /** The name of the assignment, with which the names of its repositories begin. */
  readonly assignment?: string | undefined
  /** True if the owner is only a name inside an archive that may be a student's. */
  readonly claimed?: boolean
  /** True if the owner is the name of a path on the command line, which the instructor has chosen. */
  readonly isNamedByPath?: boolean
  /** True if it keeps the id under which an earlier run has stored it. */
  readonly isStored?: boolean
  /** Why its name does not tell whose it is. */
  readonly doubt?: string
  /** For the instructor, about its id. */
  readonly remark?: string
  /** The path on the command line in which it was found. */
  readonly path: string
  /** Its own path, for the instructor. */
  readonly source: string
  /** Undefined if there is nothing to grade. */
  readonly work: Work | undefined
  /** All code in it, also that which has no place in `work`. The paths start below the name of the owner. */
  readonly files: readonly SubmittedFile[]
  /** The archives in it that cannot be read, each with the reason. */
  readonly unread: readonly string[]
  /** The reason why there is nothing to grade. */
  readonly problem?: string
  /** True for files that are neither a lab's code nor an archive, such as a pass note or a PDF. */
  readonly isAttachment?: boolean
  /** The only folder or archive in a path of the command line. Either name may be the student's. */
  readonly innerName?: string
  /** The first line of the `student.txt` in it. */
  readonly ownId?: string | undefined
  /** A tutorial's record. Somebody who only answers and watches has a record, and no work. */
  readonly record?: SubmittedRecord | undefined
  /** The archive that the student has packed it in. Other files have the time at which they were copied. */
  readonly archive?: string | undefined
  /** The time of its newest file. */
  readonly modifiedMs: number
}

/** An upload, for one of the students for whom it counts. */
export interface Upload extends FoundSubmission {
  readonly student: Student
  /** The id of the student who has handed it in, who may be a partner. */
  readonly sender: string
  /** All students for whom it counts. */
  readonly team: readonly Student[]
}
