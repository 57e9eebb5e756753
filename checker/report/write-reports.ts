/**
 * Everything that a run leaves for people and platforms, beside the results that it has kept.
 *
 * Reports and the gradebook have only the submissions and steps of this run. `results.json` and `junit.xml` have all
 * that the folder knows.
 */

import { resolve } from 'node:path'
import { finalGrade, finalSteps } from '../grade/final-grade.ts'
import { isFromCanvas } from '../grade/late-days.ts'
import { fileNameOf, openStore } from '../grade/store.ts'
import { createNamer, type Roster } from '../intake/roster.ts'
import type { Isolation } from '../judge/sandbox/isolate.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import type { Student } from '../shared/submission.ts'
import type { Answering } from './answers.ts'
import { type AddedSections, type ClassRow, classPage } from './class-page.ts'
import type { CopiedPair } from './copies/compare-code.ts'
import { groupCopies } from './copies/group-copies.ts'
import { copiesPage } from './copies-page.ts'
import { jsonOf, junitOf } from './formats.ts'
import { type FilledGradebook, fillGradebook, gradesTable, hasGrade } from './gradebook.ts'
import { plainJson, plainLine } from './plain-text.ts'
import { GRADEBOOK, HAND_IN_FILES, ORAL_FILES, openResults, reportsOf } from './results-folder.ts'
import { studentPage, studentText } from './student-page.ts'

const MAX_NAMES = 20

export interface ReportOptions {
  readonly decisions?: Decisions | undefined
  readonly answering?: Answering
  /** Export of Canvas or Moodle to fill in. */
  readonly gradebook?: string | undefined
  /** Its column for these points. */
  readonly column?: string | undefined
  readonly copies?: readonly CopiedPair[] | undefined
  readonly addSections?: ((rows: readonly ClassRow[]) => AddedSections) | undefined
  readonly roster?: Roster | undefined
  /** Students who have handed in, but whose work was left out of the run. */
  readonly unjudged?: readonly Student[]
  /** The students who had a grade for these steps, and whose upload is missing now. */
  readonly missing?: readonly Student[]
  /** True if the reports in the folder are those of other steps. */
  readonly replacesOthers?: boolean
  /** True if the run has all submissions of its assignment, so that the reports of other students are outdated. */
  readonly isWhole?: boolean
  /** The absolute paths of the files that the run has read. They are never removed. */
  readonly inputs?: readonly string[]
  /** Sentences about the run for the class page. */
  readonly remarks?: readonly string[]
}

/** Returns what the instructor should know, as sentences. */
export function writeReports(
  folder: string,
  grades: readonly SubmissionGrade[],
  isolation: Isolation,
  options: ReportOptions = {},
): string[] {
  const { decisions, gradebook, column, copies = [], addSections, roster, remarks = [] } = options
  const byName = grades.toSorted((a, b) => a.name.localeCompare(b.name))
  const rows: ClassRow[] = byName.map((grade) => ({ grade, final: finalGrade(grade, decisions) }))
  const files = new Map<string, string>()
  const write = (name: string, text: string) => files.set(name, text)
  for (const { grade, final } of rows) {
    write(`${fileNameOf(grade.id)}.html`, studentPage(grade, final))
    write(`${fileNameOf(grade.id)}.txt`, studentText(grade, final))
  }
  const kept = new Map(
    openStore(folder)
      .readAll()
      .map((grade) => [grade.id, grade]),
  )
  const all = grades.map((grade) => kept.get(grade.id) ?? grade)
  for (const { id } of grades) kept.delete(id)
  all.push(...kept.values())

  const filled = gradebook ? fillGradebook(gradebook, rows, column, roster, decisions?.keptCells) : undefined
  const sentences = [...aboutPeople(rows, [...kept.values()], options), ...(filled ? aboutGradebook(filled) : [])]
  const groups = groupCopies(copies.filter(({ isCommon }) => !isCommon))
  const common = copies.filter(({ isCommon }) => isCommon)
  const added = addSections?.(rows)
  const counts = { groups: groups.length, hasCommonCode: common.length > 0 }
  write(
    'class.html',
    classPage(rows, counts, [...sentences, ...remarks], added, options.answering, decisions?.functions),
  )
  write('copies.html', copiesPage(groups, common, added?.copies))
  write('grades.csv', gradesTable(rows))
  if (filled) write(GRADEBOOK, filled.text)
  write('junit.xml', junitOf(all))
  // Last, so that a program that waits for it finds everything else.
  write('results.json', `${plainJson(jsonOf(all, isolation))}\n`)
  openResults(folder).replace(files, createOutdatedTest(folder, [...kept.keys()], options))
  // The page itself has the questions.
  const nameOf = createNamer([...grades, ...(options.unjudged ?? []), ...(roster ?? [])])
  const inDoubt = rows.filter(({ final }) => final.questions.length > 0).map(({ grade }) => nameOf(grade))
  return [...sentence('In doubt until you answer the questions in class.html', inDoubt), ...sentences].map(shorten)
}

/**
 * Nobody must get an old report, or import an old gradebook, by mistake.
 *
 * @param others the ids of the students with results who are not in this run
 */
function createOutdatedTest(folder: string, others: readonly string[], options: ReportOptions) {
  const { replacesOthers, isWhole, inputs = [] } = options
  const ofOthers = new Set(replacesOthers || isWhole ? [] : others.flatMap(reportsOf))
  const isCurrent = (path: string) =>
    ofOthers.has(path) || HAND_IN_FILES.test(path) || (ORAL_FILES.test(path) && !replacesOthers)
  return (path: string) => !isCurrent(path) && !inputs.includes(resolve(folder, path))
}

/** @param earlier the grades in the folder that are not from this run */
function aboutPeople(rows: readonly ClassRow[], earlier: readonly SubmissionGrade[], options: ReportOptions): string[] {
  const { decisions = {}, roster = [], unjudged = [], missing = [] } = options
  const students: readonly Student[] = [...rows.map(({ grade }) => grade), ...unjudged]
  const nameOf = createNamer([...students, ...roster])
  const namesOf = (isMeant: (row: ClassRow) => boolean) => rows.filter(isMeant).map(({ grade }) => nameOf(grade))
  const ids = new Set(students.map(({ id }) => id))
  const isAbsent = ({ id }: { readonly id: string }) => !ids.has(id) && !missing.some((each) => each.id === id)
  const hasNoTime = ({ grade: { id, submitted }, grade, final }: ClassRow) => {
    if (final.questions.length > 0) return false
    const own = decisions.students?.[id]
    return (own?.late_days ?? own?.submitted ?? submitted) === undefined && !isFromCanvas(grade) && !grade.late
  }
  const owned = Object.keys(decisions.owners ?? {})
  const leftOut = owned.filter((key) => decisions.owners![key]!.length === 0)
  const isZero = (row: ClassRow) => hasGrade(row) && row.final.points === 0 && !isOnlyUnderWay(row)
  const unused = [
    ...Object.keys(decisions.students ?? {}).filter((id) => !ids.has(id)),
    ...owned.filter((key) => !leftOut.includes(key) && !students.some(({ decidedAs }) => decidedAs === key)),
  ]
  return [
    ...sentence('With 0 points, although files were handed in', namesOf(isZero)),
    ...sentence('In your decisions, but without a submission', unused),
    ...sentence('Graded before, but held back now, because their upload is missing', missing.map(nameOf)),
    ...sentence('On the roster, but nothing was handed in', roster.filter(isAbsent).map(nameOf)),
    ...sentence('Handed in, but not judged yet', unjudged.map(nameOf)),
    ...sentence(
      'Only in earlier runs, and not counted here',
      roster.length > 0 ? [] : earlier.filter(isAbsent).map(nameOf),
    ),
    ...sentence(
      'Without a time of submission, so counted as on time',
      decisions.collected_at_deadline ? namesOf(hasNoTime) : [],
    ),
    ...sentence(
      'The gradebook keeps its own points, which the reports do not show, for',
      namesOf(({ grade }) => decisions.keptCells?.has(grade.id) === true),
    ),
    ...sentence('Left out by your decisions', leftOut),
    ...sentence(
      'These ids differ only in case, so their reports overwrite each other on macOS and Windows. Rename one submission',
      differingOnlyInCase([...ids]),
    ),
  ]
}

function differingOnlyInCase(ids: readonly string[]): string[] {
  const fileOf = (id: string) => fileNameOf(id).toLowerCase()
  const counts = new Map<string, number>()
  for (const file of ids.map(fileOf)) counts.set(file, (counts.get(file) ?? 0) + 1)
  return ids.filter((id) => counts.get(fileOf(id))! > 1)
}

/** The step of a tutorial gives its points at the end, so 0 points are usual on the way. */
function isOnlyUnderWay({ grade, final }: ClassRow): boolean {
  const steps = grade.labs.flatMap((lab) => finalSteps(lab, final))
  const others = steps.filter(({ progress }) => !progress?.isUnderWay)
  return others.length < steps.length && others.every(({ status }) => status === 'not begun')
}

function aboutGradebook(filled: FilledGradebook): string[] {
  return [
    ...sentence('New column in the gradebook', filled.isNew ? [filled.title] : []),
    ...sentence('Excused, so the gradebook stays as it was', filled.excused),
    ...sentence(`Points have changed in "${filled.title}"`, filled.changed),
    ...sentence('In the gradebook, but without points from this run', filled.withoutPoints),
    ...sentence('With points, but without a row in the gradebook', filled.withoutRow),
    ...sentence('With more points than the gradebook takes, so they get its maximum', filled.aboveMaximum),
  ]
}

function sentence(beginning: string, names: readonly string[]): string[] {
  return names.length > 0 ? [`${beginning}: ${names.map(plainLine).join('; ')}`] : []
}

/** A roster may have thousands of names, which do not fit into a terminal. */
function shorten(whole: string): string {
  const parts = whole.split('; ')
  if (parts.length <= MAX_NAMES) return whole
  return `${parts.slice(0, MAX_NAMES).join('; ')}; and ${parts.length - MAX_NAMES} more, which class.html lists`
}
