/**
 * A tutorial is an add-on that leads a learner through some of the steps in smaller pieces. The checker grades these
 * steps like all others. The tutorial adds how far the code has come, and what the student's own record says.
 *
 * It keeps both in fields of its own in the stored results. The checker stores them, and never reads them.
 */
import type { Lab } from '#course/catalog.ts'
import type { Delivery } from '../intake/deliveries.ts'
import type { RecordFile } from '../intake/submitted-record.ts'
import type { AddedSections, ClassRow } from '../report/class-page.ts'
import type { Author } from '../report/copies/compare-code.ts'
import type { ProgressRules } from '../shared/progress.ts'

/** The exports of the module that the list of add-ons names under `tutorial`. */
export interface TutorialModule {
  createTutorial(root: string): Tutorial
}

export interface Tutorial extends ProgressRules {
  /** The ids of its steps. Their parts are not judged, because `shareOf` takes their place. */
  readonly steps: readonly string[]
  /** The path from the root of a module that exports a `TutorialJudge`. The judge's own process loads it. */
  readonly judge: string
  readonly recordFile: RecordFile
  /** Returns the deliveries with what their records say about these labs, in `addedFields` and `needsNoCode`. */
  readRecords(deliveries: readonly Delivery[], labs: readonly Lab[]): Delivery[]
  /** The texts that it offers as help. Code that students share with these does not count as shared between them. */
  offeredCode(lab: Lab): string[]
  /** Rejects when the signal aborts it. */
  prepareSections(work: ClassWork, signal?: AbortSignal): Promise<(rows: readonly ClassRow[]) => AddedSections>
}

/** All that a class has handed in. */
export interface ClassWork {
  readonly labs: readonly Lab[]
  readonly deliveries: readonly Delivery[]
  readonly authors: readonly Author[]
}
