/**
 * Indexed Jobs: each pod works on one index, and each index must succeed once. Given.
 *
 * An index cannot be counted twice, so a list of the completed ones is enough; the uids of succeeded pods are not needed.
 * Source: kubernetes `pkg/controller/job/indexed_job_utils.go`, `success_policy.go`.
 */
import type { Job, Pod } from '#kit/api/objects.ts'
import { COMPLETION_INDEX, hasSucceeded, isTracked } from './pods.ts'

const MAX_LISTED = 100_000

interface IndexRange {
  readonly first: number
  readonly last: number
}

export const isIndexed = (job: Job) => job.spec?.completionMode === 'Indexed'

export function indexOf({ metadata }: Pod): number {
  const text = metadata?.annotations?.[COMPLETION_INDEX] ?? ''
  return /^\d+$/.test(text) ? Number(text) : -1
}

/** "0,2-4" → 0, 2, 3, 4. Throws if they are too many: a user can write any numbers into the status. */
export function parseIndexes(text = ''): number[] {
  const ranges = parseRanges(text)
  if (sizeOf(ranges) > MAX_LISTED) throw new RangeError(`the status of a Job may list at most ${MAX_LISTED} indexes`)
  return ranges.flatMap(({ first, last }) => Array.from({ length: last - first + 1 }, (_, i) => first + i))
}

function parseRanges(text: string): IndexRange[] {
  const ranges = text.split(',').map((part) => {
    const [first = 0, last = first] = part.split('-').map(Number)
    return { first, last }
  })
  return text === '' ? [] : ranges.filter(({ first, last }) => first <= last)
}

const sizeOf = (ranges: readonly IndexRange[]) => ranges.reduce((sum, { first, last }) => sum + last - first + 1, 0)

/** Three or more in a row become "2-4"; two stay "2,3". The numbers must be sorted. */
export function formatIndexes(indexes: readonly number[]): string {
  const rows: number[][] = []
  for (const index of indexes) {
    const row = rows.at(-1)
    if (row?.at(-1) === index - 1) row.push(index)
    else rows.push([index])
  }
  return rows.map((row) => (row.length > 2 ? `${row[0]}-${row.at(-1)}` : row.join(','))).join(',')
}

/**
 * Those in the status, and those of pods that have succeeded since. A pod without its finalizer was counted already,
 * perhaps as failed.
 */
export function completedIndexes(job: Job, pods: readonly Pod[]): number[] {
  const { completions = 0 } = job.spec ?? {}
  const fresh = pods.filter(isTracked).filter(hasSucceeded).map(indexOf)
  const all = new Set([...parseIndexes(job.status?.completedIndexes), ...fresh])
  return [...all].filter((index) => index >= 0 && index < completions).sort((a, b) => a - b)
}

/** The lowest indexes that have no active pod and have not succeeded. */
export function nextIndexes(job: Job, taken: readonly number[], count: number): number[] {
  const busy = new Set(taken)
  const next: number[] = []
  for (let index = 0; index < (job.spec?.completions ?? 0) && next.length < count; index++) {
    if (!busy.has(index)) next.push(index)
  }
  return next
}

/** Redundant active pods: their index has another active pod, or no longer belongs to the Job. */
export function surplusPods<P extends Pod>(job: Job, active: readonly P[]): P[] {
  if (!isIndexed(job)) return []
  const seen = new Set<number>()
  return active.filter((pod) => {
    const index = indexOf(pod)
    if (index < 0 || index >= (job.spec?.completions ?? 0) || seen.has(index)) return true
    seen.add(index)
    return false
  })
}

/** `spec.successPolicy`: the Job may succeed before all indexes have. @returns the message of the rule that is met */
export function matchSuccessPolicy(job: Job, completed: readonly number[]): string | undefined {
  for (const [index, rule] of (job.spec?.successPolicy?.rules ?? []).entries()) {
    const wanted = rule.succeededIndexes === undefined ? undefined : parseRanges(rule.succeededIndexes)
    const met = wanted
      ? completed.filter((one) => wanted.some(({ first, last }) => first <= one && one <= last))
      : completed
    if (met.length >= (rule.succeededCount ?? (wanted ? sizeOf(wanted) : Number.POSITIVE_INFINITY))) {
      return `Matched rules at index ${index}`
    }
  }
  return undefined
}
