/** What a step is worth by the instructor's decisions. The row of its hidden tests follows the step. */
import { visibleIdOf } from '../judge/hidden-tests.ts'
import type { Decisions } from '../shared/decisions.ts'

/** The most specific weight counts: that of the row, the step, or the lab. */
export function weightOf(row: string, { weights = {} }: Decisions): number {
  return weights[row] ?? weights[visibleIdOf(row)] ?? weights[row.split('.')[0]!] ?? 1
}

/** Whether a list such as `bonus` or `excused` has the row, or the step that it belongs to. */
export function isListed(row: string, steps: readonly string[] = []): boolean {
  return steps.includes(row) || steps.includes(visibleIdOf(row))
}

/** Reports show hundredths, which a weight such as 0.25 needs. */
export function round(value: number): number {
  return Math.round(value * 100) / 100
}
