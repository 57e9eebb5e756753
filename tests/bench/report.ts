/** The page: Markdown for people, JSON for programs. */
import { availableParallelism, cpus, release, totalmem, type } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { processorTimes, shareSince } from '#kit/processor-times.ts'
import type { BenchmarkResult } from './benchmark.ts'
import type { Figure, Measured, Unit } from './figures.ts'

export interface Page {
  /** ISO 8601. */
  readonly at: string
  readonly quick: boolean
  readonly machine: Machine
  readonly outcomes: readonly BenchmarkResult[]
}

export interface Machine {
  readonly cores: number
  readonly cpu: string
  readonly memoryGB: number
  readonly node: string
  /** "Linux 6.1.0" */
  readonly kernel: string
  /** The idle share of the processors in the second before the run: near 1 on a quiet machine. */
  readonly idleBefore: number
}

/** Below this share, other programs used part of the processors. */
const QUIET = 0.9

export async function describeMachine(): Promise<Machine> {
  const before = processorTimes()
  await sleep(1000)
  return {
    cores: availableParallelism(),
    cpu: cpus()[0]?.model.trim() ?? 'unknown',
    memoryGB: Math.round(totalmem() / 2 ** 30),
    node: process.version,
    kernel: `${type()} ${release()}`,
    idleBefore: shareSince(before).idle,
  }
}

const RECORDED =
  '† Not measured in this run: recorded on another machine with 2 cores, so the ratio is only a rough comparison.'
const HEAD = ['what', 'ours', 'p50 / p99', 'CPU', 'the real program', 'p50 / p99', 'CPU', 'ratio']

export function markdownOf({ at, quick, machine, outcomes }: Page): string {
  const { cores, cpu, memoryGB, node, kernel, idleBefore } = machine
  const busy = idleBefore < QUIET ? '; **the machine was busy: the figures are worse than it can do**' : ''
  const hasRecorded = outcomes.some(({ figures }) => figures.some((figure) => figure.reference?.origin === 'recorded'))
  return [
    '# Brain & Muscle: bench\n',
    `${at.slice(0, 16).replace('T', ' ')} UTC${quick ? '; a short run (`--quick`): figures scatter' : ''}`,
    `Machine: ${cores} cores (${cpu}), ${memoryGB} GB, Node ${node}, ${kernel}; ${Math.round(100 * idleBefore)} % idle before${busy}\n`,
    ...outcomes.flatMap(({ name, about, status, tookSeconds, figures, notes }) => [
      `## ${name}\n`,
      `${about}. (${tookSeconds.toFixed(0)} s${status === 'measured' ? '' : `, **${status}**`})\n`,
      ...(figures.length > 0 ? [...table([HEAD, ...figures.map(rowOf)]), ''] : []),
      ...notes.map((note) => `- ${note}\n`),
    ]),
    ...(hasRecorded ? [RECORDED, ''] : []),
  ].join('\n')
}

function rowOf({ what, unit, ours, reference, ratio }: Figure): string[] {
  const mark = reference?.origin === 'recorded' ? ' †' : ''
  return [
    what,
    amount(ours.value, unit),
    ...costsOf(ours),
    reference ? `${amount(reference.value, unit)} (${reference.name}${mark})` : '–',
    ...(reference ? costsOf(reference) : ['', '']),
    ratio === undefined ? '' : `${ratio.toFixed(2)}×`,
  ]
}

/** Three digits: more would claim an accuracy that such figures do not have. */
function amount(value: number, unit: Unit): string {
  const digits = value >= 100 ? 0 : value >= 10 ? 1 : 2
  const text = value.toLocaleString('en', { maximumFractionDigits: digits })
  return unit === 'per second' ? `${text}/s` : `${text} ${unit}`
}

/** Latencies of the clients, and processor time of the server, for one operation. */
function costsOf({ p50Ms, p99Ms, cpuMicros }: Measured): [string, string] {
  const latencies = p50Ms === undefined || p99Ms === undefined ? '' : `${amount(p50Ms, 'ms')} / ${amount(p99Ms, 'ms')}`
  return [latencies, cpuMicros ? `${cpuMicros.toFixed(0)} µs` : '']
}

/** A Markdown table that reads well in a terminal, too: aligned, and without empty columns. */
export function table(rows: readonly (readonly string[])[]): string[] {
  const width = (column: number) => Math.max(3, ...rows.map((row) => row[column]!.length))
  const used = [...rows[0]!.keys()].filter((column) => rows.slice(1).some((row) => row[column]))
  const [head, ...body] = rows.map((row) => `| ${used.map((at) => row[at]!.padEnd(width(at))).join(' | ')} |`)
  return [head!, `|${used.map((at) => '-'.repeat(width(at) + 2)).join('|')}|`, ...body]
}
