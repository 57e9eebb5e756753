/**
 * What a folder of results remembers of its assignments: the grades that were written, and the uploads that answers were
 * given for. `falling-grades.ts` and `bind-answers.ts` compare each run with it.
 *
 * An assignment is known by its steps. So all files can be moved and renamed: the path of the decisions only helps to
 * tell an edited file from another one.
 */

import { join } from 'node:path'
import { replaceFile } from '#kit/system/files.mjs'
import { UsageError } from '#terminal/usage-error.ts'
import { type Fingerprint, orderOnPlatform } from '../intake/fingerprint.ts'
import type { Person, Roster } from '../intake/roster.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { ProgressRules } from '../shared/progress.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import { withPartialCredit } from './lost-points.ts'
import { openStore, readStored } from './store.ts'

export interface History {
  readonly format: number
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
  /** The names of all who have been in the class, by id. */
  readonly people: Map<string, string>
  /** By the key of a gradebook's cell. */
  readonly cells: Map<string, WrittenCell>
  /** By student, steps and upload. */
  readonly lateAnswers: Map<string, LateAnswer>
  /** The steps of the reports that are in the folder. */
  reported?: string
}

/** A student's cell in the exported gradebook. */
export interface Cell {
  /** Stands for the column and the row. Moodle's rows have other ids in each assignment. */
  readonly key: string
  /** The id of the student's results, and the student as the gradebook has them. */
  readonly student: string
  readonly person: Person
  readonly text: string
  readonly maximum: { readonly value: number; readonly isLimit: boolean } | undefined
}

export interface WrittenCell {
  /** Those of the latest run, and the time of submission that the worksheet had then. */
  readonly steps: readonly string[]
  readonly submitted: string | undefined
  /** All that the checker has written, because an export can have any of them. */
  values: readonly number[]
  /** The value from the platform that the instructor has chosen to keep. */
  kept?: string
  /** The student had handed in nothing, so a 0 in this cell stands for that, until an export shows another value. */
  wasMissing?: boolean
}

/** What was known about an upload when the instructor was asked for its `late_days`, or first gave them. */
export interface LateAnswer extends Pick<SubmissionGrade, 'submitted' | 'due' | 'late'> {
  readonly days: number | undefined
  readonly deadline: string | undefined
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
  /** The number of the first run with these steps. */
  readonly firstRun: number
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
  /** Hashes of the kit, and of the hidden tests by row. Format 1 has a string that says nothing about single rows. */
  readonly kit: string
  readonly hiddenTests: GradedRun['hiddenTests'] | string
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
export interface GradedRun extends Pick<WrittenGrade, 'kit'> {
  readonly hiddenTests: Readonly<Record<string, string>> | undefined
  readonly steps: readonly string[]
  /** The steps, and the rows of their hidden tests. */
  readonly rows: readonly string[]
  /** True if an assignment's file decides the submissions and the steps, so that all its lines are meant for this run. */
  readonly isWhole: boolean
  /** True if there is such a file, but options name the steps. */
  readonly hasTypedSteps: boolean
  readonly roster: Roster | undefined
  readonly cells: readonly Cell[]
  /** The ids of the students whose code is in a folder, such as a clone, and not in an archive. */
  readonly inFolders: ReadonlySet<string>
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
/** Version 1.1 wrote format 1, without this number. */
const FORMAT = 2

/** Without a folder of results, the history is empty. */
export function readHistory(folder: string | undefined, tutorial: ProgressRules | undefined): History {
  const stored = folder && readStored(join(folder, FILE), parseHistory, 'Check your answers about uploads.')
  if (stored && stored.format > FORMAT) {
    throw new UsageError(
      `A newer version of the kit has written ${folder}. Update this kit, and run the command again.`,
    )
  }
  if (stored && stored.format === FORMAT) return markMissingWork(stored)
  const results = folder ? openStore(folder).readAll() : []
  const people = new Map(results.filter(({ question }) => !question).map(({ id, name }) => [id, name]))
  if (stored) return { ...stored, format: FORMAT, people }
  const inherited = new Map(results.map((grade) => [grade.id, inherit(grade, tutorial)]))
  return { ...withMaps({ format: FORMAT, runs: 0, assignments: [] }), inherited, people }
}

/** False only if the folder's history shows that no run has had a gradebook. */
export function hasFilledGradebook(folder: string): boolean {
  const stored = readStored(join(folder, FILE), parseHistory, 'Check your answers about uploads.')
  if (stored?.format !== FORMAT) return true
  return stored.cells.size > 0 || stored.assignments.some(({ setup }) => setup?.column !== undefined)
}

export function writeHistory(folder: string, history: History): void {
  const text = JSON.stringify(history, (_, value) => (value instanceof Map ? [...value] : value))
  replaceFile(join(folder, FILE), `${text}\n`)
}

/** True if one of the two has all steps of the other. Steps can be added to an assignment, and a run can have fewer. */
export function areRelated(some: readonly string[], others: readonly string[]): boolean {
  return includesAll(some, others) || includesAll(others, some)
}

export function includesAll(all: readonly string[], some: readonly string[]): boolean {
  return some.every((step) => all.includes(step))
}

export function resultsOf(
  { labs, submitted, due, late }: SubmissionGrade,
  decisions?: Decisions,
): Pick<WrittenGrade, 'times' | 'rows'> {
  const rows = labs
    .flatMap((lab) => lab.steps)
    .map((step) => [
      step.step,
      { points: step.points, withShare: withPartialCredit(step, decisions), status: step.status },
    ])
  return {
    times: { ...(submitted && { submitted }), ...(due && { due }), ...(late && { late }) },
    rows: Object.fromEntries(rows),
  }
}

/** Version 1.2 did not write `wasMissing`. It follows from the uploads, if the gradebook has the ids of the results. */
function markMissingWork(history: History): History {
  for (const [key, cell] of history.cells) {
    const [, id] = JSON.parse(key) as [column: string, id: string]
    const hasUpload = history.uploads.get(id)?.some(({ steps }) => areRelated(Object.keys(steps), cell.steps))
    cell.wasMissing ??= history.people.has(id) && !hasUpload && cell.values.length === 0
  }
  return history
}

/** Such a result has only a hash of the whole lab, which stands in for that of the step. */
function inherit(grade: SubmissionGrade, tutorial: ProgressRules | undefined): WrittenGrade {
  const steps = grade.labs.flatMap((lab) => lab.steps).map(({ step, code = '' }) => [step, { code, files: 0 }])
  const order = orderOnPlatform(grade)
  const upload = { name: '', all: '', timed: '', sentAfterwards: [], order, steps: Object.fromEntries(steps) }
  return { run: 0, kit: 'an earlier release', hiddenTests: '', upload, ...resultsOf(grade, { tutorial }) }
}

function parseHistory(text: string): History {
  const stored = { format: 1, ...JSON.parse(text) } as History
  // A newer format is refused, and must not be set aside as damaged.
  return stored.format > FORMAT ? stored : withMaps(stored)
}

function withMaps(stored: Partial<History> & Pick<History, 'format' | 'runs' | 'assignments'>): History {
  return {
    ...stored,
    assignments: stored.assignments.map((each) => ({
      ...each,
      steps: [...each.steps],
      firstRun: each.firstRun ?? each.setup?.run ?? 0,
      grades: new Map(each.grades),
    })),
    inherited: new Map(stored.inherited),
    uploads: new Map(stored.uploads),
    attempts: new Map(stored.attempts),
    firstMet: new Map(stored.firstMet),
    people: new Map(stored.people),
    cells: new Map(stored.cells),
    lateAnswers: new Map(stored.lateAnswers),
  }
}
