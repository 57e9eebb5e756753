/**
 * One assignment never silently changes another. An old `due` would make everybody late, `extra` would be given every
 * week, and the gradebook's default column would lose last week's points.
 *
 * The folder of results remembers the steps to which each of these was applied. A run with any other step is another
 * assignment, unless the instructor names that step under `also_for`.
 */
import { basename, join } from 'node:path'
import { visibleIdOf } from '../judge/hidden-tests.ts'
import type { Decisions, ReusedDecision } from '../shared/decisions.ts'
import { readStored, writeWhole } from './store.ts'

/** The column of a gradebook that a run fills. */
export interface FilledColumn {
  /** Without the number that the platform adds to it. */
  readonly name: string
  readonly isNew: boolean
  /** True if the checker has chosen it, in a gradebook that serves several assignments. */
  readonly isDefault: boolean
  readonly hasPoints: boolean
}

export interface Assignment {
  readonly steps: readonly string[]
  /** The path of the decisions, also if that file does not exist yet. */
  readonly file: string
  readonly decisions: Decisions
  readonly column: FilledColumn | undefined
}

export interface Reuse {
  readonly reused: readonly ReusedDecision[]
  /** Records the other decisions as applied. A run that grades nothing does not call it. */
  remember(): void
}

const RECORD = '.applied-decisions'
/** A student's other fields name their steps, or change no points. */
const OF_ONE_ASSIGNMENT = ['extra', 'oral', 'submitted', 'late_days', 'confirmed'] as const

export function findReused(folder: string, assignment: Assignment): Reuse {
  const { file, decisions, column } = assignment
  const steps = [...new Set(assignment.steps.map(visibleIdOf))]
  const record = join(folder, RECORD)
  const applied = readStored(record, parseRecord, 'Check that your decisions are those for this assignment.') ?? {}
  const reused: ReusedDecision[] = []

  // After grading some steps again with a new decision, the instructor returns to the whole assignment.
  const runsKey = JSON.stringify([file, 'latest runs'])
  const latestRuns = applied[runsKey] ?? []
  const isReturn = latestRuns.includes(steps.join())

  const apply = (key: string, before: readonly string[], decision: Omit<ReusedDecision, 'steps' | 'newSteps'>) => {
    const newSteps = steps.filter((step) => !before.includes(step) && !decisions.also_for?.includes(step))
    const isSameAssignment = isReturn && before.length > 0 && before.every((step) => steps.includes(step))
    if (newSteps.length > 0 && !isSameAssignment) reused.push({ ...decision, steps: before, newSteps })
    else applied[key] = [...new Set([...before, ...steps])]
  }
  for (const { value, ...decision } of decisionsOfOneAssignment(decisions)) {
    const key = JSON.stringify([file, decision, value])
    apply(key, applied[key] ?? steps, { ...decision, field: `${decision.field} in ${basename(file)}` })
  }
  if (column) {
    const key = JSON.stringify(['column', column.name])
    // Points that this folder has no record of may be those of any steps.
    const before = applied[key] ?? (column.hasPoints ? [] : steps)
    if (column.isDefault && !column.isNew) apply(key, before, { field: `The column "${column.name}"`, isColumn: true })
    else applied[key] = steps.every((step) => before.includes(step)) ? before : steps
  }
  if (reused.length === 0) applied[runsKey] = [...new Set([steps.join(), ...latestRuns])].slice(0, 2)
  return { reused, remember: () => writeWhole(record, `${JSON.stringify(applied, null, 2)}\n`) }
}

function decisionsOfOneAssignment({ due, students = {} }: Decisions) {
  const ofStudents = Object.entries(students).flatMap(([student, own]) =>
    OF_ONE_ASSIGNMENT.map((field) => ({ student, field, value: own[field] })),
  )
  return [{ field: 'due', value: due }, ...ofStudents].filter(({ value }) => value !== undefined)
}

function parseRecord(text: string): Record<string, string[]> | undefined {
  const entries = Object.entries(JSON.parse(text) as Record<string, string[]>)
  return entries.every(([, steps]) => Array.isArray(steps)) ? Object.fromEntries(entries) : undefined
}
