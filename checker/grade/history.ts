/**
 * What a folder of results remembers of its assignments: the grades that were written, and the uploads that answers were
 * given for. `falling-grades.ts` and `bind-answers.ts` compare each run with it.
 *
 * An assignment is known by its steps. No path identifies anything, so all files can be copied, moved and renamed.
 */
import { join } from 'node:path'
import { type Fingerprint, orderOnPlatform } from '../intake/fingerprint.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import { withPartialCredit } from './lost-points.ts'
import { openStore, readStored, writeWhole } from './store.ts'

export interface History {
  /** The number of runs so far. */
  runs: number
  /** The one that was graded last is the last. */
  assignments: readonly WrittenAssignment[]
  /** The results of a release that kept no history, by student. */
  readonly inherited: Map<string, WrittenGrade>
  /** By student, in the order in which runs have met them. */
  readonly uploads: Map<string, Fingerprint[]>
  /** By student: the uploads that came through a platform. */
  readonly attempts: Map<string, Attempt[]>
  /** For each answer that names no upload, the names of the uploads that it has first met. */
  readonly firstMet: Map<string, string[]>
  /** The steps of the reports that are in the folder. */
  reported?: string
}

export interface Attempt {
  readonly upload: Fingerprint
  readonly times: Pick<SubmissionGrade, 'submitted' | 'late'>
  /** The time of the newest file in the student's archives. */
  readonly modifiedMs: number
  /** The time of the first run that had this attempt. */
  readonly seenMs: number
}

export interface WrittenAssignment {
  /** Without the rows of hidden tests. */
  readonly steps: readonly string[]
  /** If only these steps of another assignment were graded again: all its steps, with commas between them. */
  readonly partOf?: string | undefined
  setup?: Setup & { readonly run: number }
  readonly grades: Map<string, WrittenGrade>
}

/** What the instructor has given a run, apart from the submissions. */
export interface Setup {
  /** The file of decisions, if there is one. The path starts at the folder of results. */
  readonly file: string | undefined
  /** One for each value in that file. */
  readonly lines: readonly string[]
  /** The options that decide points, each with the steps that it has an effect on. */
  readonly options: readonly { readonly flag: string; readonly steps: readonly string[]; readonly isInFile: boolean }[]
  /** The gradebook's column, if it belongs to one assignment. */
  readonly column: string | undefined
}

export interface WrittenGrade {
  readonly run: number
  /** Hashes of the kit and of the hidden tests. */
  readonly kit: string
  readonly hiddenTests: string
  readonly upload: Fingerprint
  /** The paths of the files that were sent afterwards, as the instructor has written them. */
  readonly paths?: readonly string[]
  readonly times: Pick<SubmissionGrade, 'submitted' | 'due' | 'late'>
  /** The points from the tests, by row. */
  readonly rows: Readonly<
    Record<string, { readonly points: number; readonly withShare: number; readonly status: string }>
  >
}

/** The run that is compared with the history. */
export interface GradedRun extends Pick<WrittenGrade, 'kit' | 'hiddenTests'> {
  readonly steps: readonly string[]
  readonly setup: Setup
  readonly grades: readonly SubmissionGrade[]
  /** By student. */
  readonly uploads: ReadonlyMap<string, Fingerprint>
  /** The paths of the submissions, as the instructor has written them. */
  readonly paths: readonly string[]
  /** The students on the roster or, without one, in the folder of results. */
  readonly students: readonly Pick<SubmissionGrade, 'id' | 'name'>[]
}

const FILE = '.history'

/** Without a folder of results, the history is empty. */
export function readHistory(folder: string | undefined): History {
  const stored = folder && readStored(join(folder, FILE), parseHistory, 'Check your answers about uploads.')
  if (stored) return stored
  const results = folder ? openStore(folder).readAll() : []
  const inherited = new Map(results.map((grade) => [grade.id, inherit(grade)]))
  return { runs: 0, assignments: [], inherited, uploads: new Map(), attempts: new Map(), firstMet: new Map() }
}

export function writeHistory(folder: string, history: History): void {
  const text = JSON.stringify(history, (_, value) => (value instanceof Map ? [...value] : value))
  writeWhole(join(folder, FILE), `${text}\n`)
}

/** True if one of the two has all steps of the other. Steps can be added to an assignment, and a run can have fewer. */
export function areRelated(some: readonly string[], others: readonly string[]): boolean {
  return includesAll(some, others) || includesAll(others, some)
}

export function includesAll(all: readonly string[], some: readonly string[]): boolean {
  return some.every((step) => all.includes(step))
}

export function resultsOf({ labs, submitted, due, late }: SubmissionGrade): Pick<WrittenGrade, 'times' | 'rows'> {
  const rows = labs
    .flatMap((lab) => lab.steps)
    .map((step) => [step.step, { points: step.points, withShare: withPartialCredit(step), status: step.status }])
  return {
    times: { ...(submitted && { submitted }), ...(due && { due }), ...(late && { late }) },
    rows: Object.fromEntries(rows),
  }
}

/** Such a result has only a hash of the whole lab, which stands in for that of the step. */
function inherit(grade: SubmissionGrade): WrittenGrade {
  const steps = grade.labs.flatMap((lab) => lab.steps).map(({ step, code = '' }) => [step, { code, files: 0 }])
  const order = orderOnPlatform(grade)
  const upload = { name: '', all: '', timed: '', sentAfterwards: [], order, steps: Object.fromEntries(steps) }
  return { run: 0, kit: 'an earlier release', hiddenTests: '', upload, ...resultsOf(grade) }
}

function parseHistory(text: string): History {
  const { runs, assignments, inherited, uploads, attempts, firstMet, reported } = JSON.parse(text) as History
  return {
    runs,
    assignments: assignments.map((each) => ({ ...each, steps: [...each.steps], grades: new Map(each.grades) })),
    inherited: new Map(inherited),
    uploads: new Map(uploads),
    attempts: new Map(attempts),
    firstMet: new Map(firstMet),
    ...(reported !== undefined && { reported }),
  }
}
