/** For a `FigureDemo` that judges each of its rows. */
import type { Moment, Show } from './demo.ts'

export interface Row extends Omit<Moment, 'harm'> {
  /** What goes wrong for the shop in this row, as a sentence. */
  readonly damage?: string | undefined
}

/** Shows the rows, and returns the outcome: the first damage, or `ifUnharmed`. */
export function showRows(show: Show, rows: readonly Row[], ifUnharmed: string): string {
  for (const { damage, ...moment } of rows) show({ ...moment, harm: damage !== undefined })
  return rows.find(({ damage }) => damage !== undefined)?.damage ?? ifUnharmed
}
