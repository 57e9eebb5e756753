/** Points for the gradebook: into the platform's own export, which it then takes back, or as a table of our own. */

import { type FinalGrade, type FinalStep, totalOf } from '../grade/final-grade.ts'
import type { Cell } from '../grade/history.ts'
import type { FilledColumn } from '../grade/reused-decisions.ts'
import { round } from '../grade/weights.ts'
import { columnsOf, isBlackboardTitle, named, numberIn, withoutGrouping } from '../intake/columns.ts'
import { createNamer, type Roster } from '../intake/roster.ts'
import { plainTitle, readTable, type Table, writeTable } from '../intake/spreadsheet.ts'
import type { Student } from '../shared/submission.ts'
import type { ClassRow } from './class-page.ts'
import { matchRows } from './gradebook-rows.ts'
import { plainLine, plainText } from './plain-text.ts'

/** Excel takes no longer text in a cell. */
const MAX_CELL_LENGTH = 32_767
const NEW_COLUMN = 'Brain & Muscle'
/** The column for all that is added to the points of the steps. */
const OTHER_POINTS = 'late, extra and oral'
const POINTS_POSSIBLE = 'Points Possible'
/** Canvas writes `EX` for a student who is excused from an assignment. */
const EXCUSED = /^(ex|excused|exempt)$/i

export function gradesTable(rows: readonly ClassRow[]): string {
  // To a spreadsheet program, a column "3.10" would be the number 3.1.
  const titleOf = ({ step }: FinalStep) => `step ${step}`
  const steps = [...new Set(rows.flatMap(({ final }) => final.steps.map(titleOf)))]
  const othersOf = (final: FinalGrade) => round(final.points - totalOf(final.steps).points)
  const progressCells = ({ progress }: FinalStep) => progress?.cells ?? []
  const others = rows.some(({ final }) => othersOf(final) !== 0) ? [OTHER_POINTS] : []
  const lines = rows.map(({ grade, final }) => ({
    id: plainText(grade.id),
    name: plainLine(grade.name),
    status: grade.status,
    points: final.questions.length > 0 || final.isExcused || final.isMissing ? '' : String(final.points),
    question: plainText(final.questions.join('. '))
      .replace(/[\n\t]/g, ' ')
      .slice(0, MAX_CELL_LENGTH),
    maximum: String(final.maxPoints),
    'days late': String(final.lateDays),
    ...Object.fromEntries(final.steps.map((step) => [titleOf(step), final.isMissing ? '' : String(step.points)])),
    [OTHER_POINTS]: final.isMissing ? '' : String(othersOf(final)),
    ...Object.fromEntries(final.steps.flatMap(progressCells)),
  }))
  const begun = rows.flatMap(({ final }) => final.steps.filter(({ progress }) => progress))
  const inOrder = begun.toSorted((a, b) => a.step.localeCompare(b.step, 'en', { numeric: true }))
  const ofProgress = new Set(inOrder.flatMap(progressCells).map(([title]) => title))
  return writeTable(
    ['id', 'name', 'status', 'points', 'maximum', 'days late', ...steps, ...others, ...ofProgress, 'question'],
    lines,
  )
}

/** False for points that must reach no gradebook: those in doubt, and those of an earlier run if judging has failed. */
export function hasGrade({ grade, final }: ClassRow): boolean {
  return grade.status !== 'error' && final.counts && !final.isExcused && final.questions.length === 0
}

export interface FilledGradebook {
  readonly text: string
  /** The title of the column with the points. */
  readonly title: string
  readonly isNew: boolean
  /** People in the export who get no points from this run. */
  readonly withoutPoints: readonly string[]
  /** People with points who are not in the export. */
  readonly withoutRow: readonly string[]
  /** People with more points than the platform takes. They get its maximum. */
  readonly aboveMaximum: readonly string[]
  /** People who are excused, by the export or by the instructor's decisions. Their cells stay. */
  readonly excused: readonly string[]
  /** People who had other points in the export: `Ann Lee (80, now 100)`. */
  readonly changed: readonly string[]
}

/**
 * The export with the points filled in, and everything else as it was. A student without a grade keeps the value of the
 * export.
 *
 * @param column the title of the one for the points, if the export leaves a doubt or has several assignments
 * @param kept the values that take the place of the points, by student
 */
export function fillGradebook(
  file: string,
  rows: readonly ClassRow[],
  column?: string,
  roster: Roster = [],
  kept: ReadonlyMap<string, string> = new Map(),
): FilledGradebook {
  const table = readTable(file)
  const { index, title, isNew, maximum } = explainedBy(file, () => targetIn(table, column))
  const grades = rows.map(({ grade }) => grade)
  const matches = matchRows(table, grades, roster)
  const nameOf = createNamer(matches.flatMap((match) => match?.person ?? []))
  const byId = new Map<string | undefined, ClassRow>(rows.map((row) => [row.grade.id, row]))
  const [withoutPoints, aboveMaximum, excused, changed]: [string[], string[], string[], string[]] = [[], [], [], []]
  const points = table.rows.map((cells, at) => {
    if (isNew && isPointsPossible(cells)) return String(Math.max(0, ...rows.map(({ final }) => final.maxPoints)))
    const match = matches[at]
    if (!match) return undefined
    const name = nameOf(match.person)
    const row = byId.get(match.id)
    const old = (cells[index] ?? '').trim()
    const isExcused = isExcusedIn(old) || row?.final.isExcused
    if (isExcused || !row || !hasGrade(row)) {
      const list = isExcused ? excused : withoutPoints
      list.push(name)
      return undefined
    }
    if (kept.has(row.grade.id)) return kept.get(row.grade.id)
    if (maximum?.isLimit && row.final.points > row.final.maxPoints) aboveMaximum.push(name)
    const value = pointsInCell(row.final, maximum)
    if ((numberIn(old) ?? value) !== value) changed.push(`${name} (${old}, now ${value})`)
    return maximum?.hasComma ? String(value).replace('.', ',') : String(value)
  })
  const placed = new Set(matches.map((match) => match?.id))
  const unplaced = rows.filter((row) => hasGrade(row) && !placed.has(row.grade.id)).map(({ grade }) => grade)
  const withoutRow = unplaced.map(createNamer(grades))
  const text = table.withColumn(index, points, title)
  return { text, title, isNew, withoutPoints, withoutRow, aboveMaximum, excused, changed }
}

export function isExcusedIn(cell: string): boolean {
  return EXCUSED.test(cell)
}

export function pointsInCell({ points, maxPoints }: FinalGrade, maximum: Cell['maximum']): number {
  if (!maximum) return round(points)
  const scaled = (points * maximum.value) / maxPoints
  // Moodle skips what is more, and says nothing.
  return round(maximum.isLimit ? Math.min(scaled, maximum.value) : scaled)
}

/** The cells that `fillGradebook` would fill, as the export has them. */
export function readCells(file: string, students: readonly Student[], column?: string, roster: Roster = []): Cell[] {
  const table = readTable(file)
  const { index, title, maximum } = explainedBy(file, () => targetIn(table, column))
  return matchRows(table, students, roster).flatMap((match, at) => {
    if (match?.id === undefined) return []
    const key = JSON.stringify([nameOfColumn(title), match.person.id])
    return { key, student: match.id, person: match.person, text: (table.rows[at]![index] ?? '').trim(), maximum }
  })
}

function nameOfColumn(title: string): string {
  return title.replace(/ \(\d+\)$| \[.*/, '')
}

/**
 * Throws if the export has no such column. Undefined if the column cannot be that of another assignment: in Moodle's
 * worksheet, or if it is an empty one in the instructor's own table.
 */
export function columnToFill(file: string, column: string | undefined): FilledColumn | undefined {
  const table = readTable(file)
  const { index, title, isNew } = explainedBy(file, () => targetIn(table, column))
  const { platform } = columnsOf(table)
  const hasPoints = table.rows.some((cells) => !isPointsPossible(cells) && numberIn(cells[index] ?? '') !== undefined)
  if (platform === 'Moodle' || (!platform && !hasPoints && column !== undefined)) return undefined
  return {
    name: nameOfColumn(title),
    isNew,
    isDefault: column === undefined,
    hasPoints,
  }
}

interface Maximum {
  readonly value: number
  readonly hasComma: boolean
  /** True if the platform accepts no higher value. */
  readonly isLimit: boolean
}

interface Target {
  readonly index: number
  readonly title: string
  readonly isNew: boolean
  readonly maximum: Maximum | undefined
}

function targetIn(table: Table, column: string | undefined): Target {
  if (table.rows.length === 0) throw new Error('it has no rows below its header')
  const { platform, grade: gradeIndex, maximum: maximumIndex } = columnsOf(table)
  const existing = (index: number, maximum: Maximum | undefined): Target => {
    return { index, title: table.columns[index]!, isNew: false, maximum }
  }
  if (platform === 'Moodle') {
    const index = column === undefined ? gradeIndex : named(table, column)
    if (index < 0) throw new Error('no column for the points was recognized. Name it with --column.')
    const limitIndex = maximumIndex >= 0 ? maximumIndex : index + 1
    const limit = table.rows.map((cells) => maximumIn(cells[limitIndex], true)).find((each) => each !== undefined)
    if (!limit)
      throw new Error(`the column "${table.columns[limitIndex]}" does not say the maximum grade. Is it a scale?`)
    return existing(index, limit)
  }
  if (platform === 'Blackboard') {
    const titles = table.columns.filter(isBlackboardTitle)
    const title = column === undefined && titles.length === 1 ? titles[0]! : withNumber(table, column ?? '', ' [')
    if (title === undefined)
      throw new Error(`several columns could take the points. Name one with --column: ${titles.join(', ')}`)
    return existing(table.indexOf(title), requiredMaximum(title, /\[\D*(\d[\d.,'’\s]*)/.exec(title)?.[1]))
  }
  const title = withNumber(table, column ?? NEW_COLUMN, ' (')
  if (title === undefined) {
    const assignments = table.columns.filter((each) => /\(\d+\)$/.test(each))
    if (column && assignments.length > 0) {
      throw new Error(
        `no single assignment is named "${column}". There are: ${assignments.join(', ')}. For a new one, create ` +
          'it on the platform and export again.',
      )
    }
    if (column && /\(\d+\)$/.test(column)) named(table, column)
    return { index: table.columns.length, title: column ?? NEW_COLUMN, isNew: true, maximum: undefined }
  }
  const index = table.indexOf(title)
  const possible = table.rows.find(isPointsPossible)?.[index]
  // A table of the instructor's own has no maximum, and gets the points as they are.
  const isOfCanvas = platform === 'Canvas' || /\(\d+\)$/.test(title)
  return existing(index, isOfCanvas || possible?.trim() ? requiredMaximum(title, possible) : undefined)
}

/** Platforms add a number to an assignment's name: `Lab 6 (5501)`. Undefined when there is none, or more than one. */
function withNumber(table: Table, name: string, before: string): string | undefined {
  if (table.indexOf(name) >= 0) return name
  const fitting = table.columns.filter((title) => plainTitle(title).startsWith(plainTitle(name) + before))
  return fitting.length === 1 ? fitting[0] : undefined
}

/** Undefined for a maximum of 0, which an assignment for extra credit has. */
function requiredMaximum(title: string, cell = ''): Maximum | undefined {
  if (numberIn(cell) !== undefined) return maximumIn(cell, false)
  const cause = cell.trim() ? `"${cell}" is not a number` : `neither its title nor a row "${POINTS_POSSIBLE}" has one`
  throw new Error(`the maximum of the column "${title}" cannot be read: ${cause}. Export the gradebook again.`)
}

function maximumIn(cell: string | undefined, isLimit: boolean): Maximum | undefined {
  const text = withoutGrouping(cell ?? '')
  const value = numberIn(text)
  if (/^[1-9]\d{0,2}[.,]\d{3}$/.test(text)) {
    const whole = text.replace(/\D/, '')
    throw new Error(`the maximum "${text}" can mean ${whole} or ${value}. Write one of these in its place.`)
  }
  return value === undefined || value <= 0 ? undefined : { value, hasComma: text.includes(','), isLimit }
}

/** Canvas has a row for this above the students. */
function isPointsPossible(cells: readonly string[]): boolean {
  return cells.some((cell) => plainTitle(cell) === plainTitle(POINTS_POSSIBLE))
}

function explainedBy<Result>(file: string, read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`)
  }
}
