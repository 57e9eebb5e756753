/**
 * Notices last week's decisions in this week's run. An old `due` would make everybody late, and `extra` would be given
 * every week.
 *
 * The folder of results remembers the steps to which each such decision was applied. Steps that have none in common
 * with them are another assignment.
 */
import { basename, join } from 'node:path'
import type { Decisions, ReusedDecision } from '../shared/decisions.ts'
import { readStored, writeWhole } from './store.ts'

const RECORD = '.applied-decisions'
/** A student's other fields name their steps, or change no points. */
const OF_ONE_ASSIGNMENT = ['extra', 'oral', 'submitted', 'late_days', 'confirmed'] as const

/** Also records the decisions that are not reused. */
export function findReused(
  folder: string,
  file: string,
  decisions: Decisions,
  steps: readonly string[],
): ReusedDecision[] {
  const all = [
    { field: 'due', value: decisions.due },
    ...Object.entries(decisions.students ?? {}).flatMap(([student, own]) =>
      OF_ONE_ASSIGNMENT.map((field) => ({ student, field, value: own[field] })),
    ),
  ].filter(({ value }) => value !== undefined)
  if (all.length === 0) return []
  const record = join(folder, RECORD)
  const applied = readStored(record, parseRecord, 'Check that your decisions are those for this assignment.') ?? {}
  const reused: ReusedDecision[] = []
  for (const { value, ...decision } of all) {
    const key = JSON.stringify([file, decision, value])
    const before = applied[key] ?? steps
    if (before.some((step) => steps.includes(step))) applied[key] = [...new Set([...before, ...steps])]
    else reused.push({ ...decision, field: `${decision.field} in ${basename(file)}`, steps: before })
  }
  writeWhole(record, `${JSON.stringify(applied, null, 2)}\n`)
  return reused
}

function parseRecord(text: string): Record<string, string[]> | undefined {
  const entries = Object.entries(JSON.parse(text) as Record<string, string[]>)
  return entries.every(([, steps]) => Array.isArray(steps)) ? Object.fromEntries(entries) : undefined
}
