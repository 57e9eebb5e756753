/** The report of `npm run soak -- cluster`. */
import { readdirSync, readFileSync } from 'node:fs'
import type { ClusterState } from '#cluster/data/cluster-state.ts'

export interface Fault {
  /** A component. */
  readonly victim: string
  readonly what: 'was killed' | 'was paused' | 'was stopped'
}

interface Usage {
  readonly memoryMiB: number
  readonly openFiles: number
  readonly restarts: number
}

/** By component, without those that were just starting. */
export type Sample = Readonly<Record<string, Usage>>

export interface ClusterReport {
  readonly minutes: number
  readonly acknowledged: number
  /** Writes without an answer or with an error. */
  readonly failed: number
  /** The longest time without an acknowledged write, and the last fault before its end. */
  readonly longestGap: { readonly ms: number; readonly during: string }
  readonly faults: readonly Fault[]
  /** At the start, in the middle and at the end. */
  readonly samples: readonly Sample[]
  /** Acknowledged writes that the cluster does not have. */
  readonly lost: readonly string[]
  /** Objects, containers, networks and processes that were not removed. */
  readonly left: readonly string[]
}

export function isGood({ acknowledged, lost, left }: ClusterReport): boolean {
  return acknowledged > 0 && lost.length === 0 && left.length === 0
}

/** From /proc: the running cluster needs Linux. */
export function measure({ components }: Pick<ClusterState, 'components'>): Sample {
  const usages = Object.entries(components).flatMap(([name, { pid, restarts }]): [string, Usage][] => {
    try {
      const kibibytes = Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1])
      return [
        [name, { memoryMiB: Math.round(kibibytes / 1024), openFiles: readdirSync(`/proc/${pid}/fd`).length, restarts }],
      ]
    } catch {
      return []
    }
  })
  return Object.fromEntries(usages)
}

export function formatReport(report: ClusterReport): string {
  const { minutes, acknowledged, failed, longestGap, faults, samples, lost, left } = report
  const names = [...new Set(samples.flatMap((sample) => Object.keys(sample)))]
  const rows = names.map((name) => [
    name,
    ...samples.map((sample) => sample[name]?.memoryMiB),
    ...samples.map((sample) => sample[name]?.openFiles),
    crashesOf(name, report),
  ])
  return [
    `${minutes.toFixed(1)} min, ${faults.length} faults, ${acknowledged} acknowledged writes, ${failed} that failed`,
    `Longest time without an acknowledged write: ${(longestGap.ms / 1000).toFixed(1)} s (${longestGap.during})`,
    ...listOf('Lost writes', lost),
    ...listOf('Left behind', left),
    '',
    row(['', 'memory in MiB', '', '', 'open files', '', '', 'ended by']),
    row(['', 'start', 'middle', 'end', 'start', 'middle', 'end', 'itself']),
    ...rows.map(row),
  ].join('\n')
}

function listOf(title: string, lines: readonly string[]): string[] {
  return [`${title}: ${lines.length || 'none'}`, ...lines.map((line) => `  ${line}`)]
}

/** The number of times that a component ended without an injected fault. */
function crashesOf(name: string, { samples, faults }: ClusterReport): number | undefined {
  const ended = faults.filter(({ victim, what }) => victim === name && what !== 'was paused').length
  const restarts = samples.at(-1)?.[name]?.restarts
  // After Ctrl-C, the last stopped component may not have restarted yet.
  return restarts === undefined ? undefined : Math.max(0, restarts - ended)
}

function row([name = '', ...cells]: readonly (string | number | undefined)[]): string {
  return `${String(name).padEnd(26)}${cells.map((cell) => String(cell ?? '-').padStart(8)).join('')}`
}
