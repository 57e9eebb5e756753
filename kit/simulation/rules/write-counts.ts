/**
 * How many writes each rule has judged. A rule that never meets a write, or excuses most of them, cannot find a
 * mistake.
 */

export interface WriteCount {
  judged: number
  /** The rule applied to these writes, but they fell under its exception. */
  excused: number
}

/** By the name of a rule for writes. */
export type WriteCounts = Readonly<Record<string, WriteCount>>

export function addCounts(one: WriteCounts, other: WriteCounts): WriteCounts {
  const sum = { ...one }
  for (const [rule, { judged, excused }] of Object.entries(other)) {
    sum[rule] = { judged: judged + (one[rule]?.judged ?? 0), excused: excused + (one[rule]?.excused ?? 0) }
  }
  return sum
}

/** Returns the lines of a table. */
export function describeCounts(counts: WriteCounts): string[] {
  const row = (rule: string, judged: number | string, excused: number | string) =>
    `${rule.padEnd(26)}${String(judged).padStart(14)}${String(excused).padStart(9)}`
  const rows = Object.entries(counts).map(([rule, { judged, excused }]) => row(rule, judged, excused))
  return [row('rule', 'writes judged', 'excused'), ...rows]
}
