/** What the intake finds out: the files of a submission, whose they are, and what is in doubt about them. */

/** A learner's files as text, by lab folder name and path under `src`. */
export interface Submission {
  readonly labs: ReadonlyMap<string, ReadonlyMap<string, string>>
}

export interface Owner {
  /** The platform's id of the student. Undefined for other names. */
  readonly id?: string
  readonly name: string
  /** The time of the submission, as the platform writes it. */
  readonly submitted?: string
  /** The name of the submission in Moodle or Canvas, for the upload of a report. */
  readonly entry?: string
  /** Canvas says that the submission is late, but not by how much. */
  readonly late?: true
}

export interface Student extends Owner {
  readonly id: string
  /** The student's own due date on the platform. */
  readonly due?: string
  /** The time of the upload's newest file, if that is clearly after the time in Moodle's worksheet. */
  readonly changedAfterwards?: string
  /** True if the upload is from Moodle, and the worksheet has no time for it. */
  readonly isNotInWorksheet?: true
  /** True if the id is from the submission itself. It must never replace the submission of another student. */
  readonly claimed?: true
  /** The reason why the roster has no match. */
  readonly question?: string
  /** An assumption behind the match, for the instructor to check. */
  readonly assumption?: string
  /** The name of the group that has handed in the submission. */
  readonly group?: string
  /** The key under `owners` that has decided whose the submission is. */
  readonly decidedAs?: string
}

/** A question about the points of a step that the files raise, whatever the judge says. */
export interface Doubt {
  readonly step: string
  readonly text: string
  /** The question matters only with this result. */
  readonly onlyIf?: 'passed' | 'failed'
}

/** What the student's pass notes say about the files that were handed in. */
export interface NotedPasses {
  /** The steps that have passed with these files. */
  readonly passedAtHome?: readonly string[]
  /** The steps that have passed only with another version of their files. */
  readonly changedSincePass?: readonly string[]
  /** The files that the submission lacks, by the id of a step in `passedAtHome`. */
  readonly notHandedIn?: Readonly<Record<string, readonly string[]>>
}

/** A file in several versions, of which another one may be the intended one. */
export interface AmbiguousFile {
  /** Under the lab's `src`. */
  readonly path: string
  readonly steps: readonly string[]
}
