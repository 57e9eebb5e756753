/** The status of a Job, and the write that puts it right. Given. */
import type { FinishedPods } from '#controllers/workloads/job.ts'
import type { Job, JobCondition, JobStatus, Stored } from '#kit/api/objects.ts'
import type { Action, EventNote } from '#kit/contracts/controllers.ts'
import { toTime } from '../times.ts'
import { writeStatus } from '../writes.ts'
import { endOf, isJobOver, jobCondition, LAST_CONDITION, withCondition } from './conditions.ts'
import { formatIndexes, isIndexed } from './indexes.ts'

export interface JobProgress {
  readonly conditions: readonly JobCondition[]
  readonly finished: FinishedPods
  readonly completedIndexes: readonly number[]
  /** Undefined if the Job has no back-off limit per index. */
  readonly failedIndexes: readonly number[] | undefined
  readonly active: number
  readonly ready: number
  /** Being deleted, but still there. */
  readonly terminating: number
}

/** The conditions of a Job that has not ended: it says whether it is suspended, if it ever was. */
export function suspension(job: Job, nowMs: number): readonly JobCondition[] {
  const { conditions = [] } = job.status ?? {}
  const type = 'Suspended'
  if (job.spec?.suspend) {
    return withCondition(conditions, { type, status: 'True', reason: 'JobSuspended', message: 'Job suspended' }, nowMs)
  }
  if (!jobCondition(job, type)) return conditions
  return withCondition(conditions, { type, status: 'False', reason: 'JobResumed', message: 'Job resumed' }, nowMs)
}

/** The status write with its event, if the status is not right already. */
export function updateJobStatus(job: Stored<Job>, progress: JobProgress, nowMs: number): Action[] {
  const status = statusOf(job, progress, nowMs)
  const onSuccess = newsOf(job, { ...job, status })
  return writeStatus('jobs', job, status).map((write) => ({ ...write, ...(onSuccess && { onSuccess }) }))
}

function statusOf(job: Job, progress: JobProgress, nowMs: number): JobStatus {
  const { finished, completedIndexes, failedIndexes, active, ready, terminating } = progress
  const { failed } = finished.uncounted
  // An index cannot be counted twice, so no uids are needed.
  const succeeded = isIndexed(job) ? [] : finished.uncounted.succeeded
  const successes = isIndexed(job) ? completedIndexes.length : finished.succeeded
  const isCounted = succeeded.length + failed.length === 0 && terminating === 0
  // The result was written before, and nothing is left to do.
  const end = isCounted ? endOf(job) : undefined
  const conditions = end
    ? withCondition(progress.conditions, { ...wordsOf(end), type: LAST_CONDITION[end.type] }, nowMs)
    : progress.conditions
  const isSuspended = jobCondition({ status: { conditions: [...conditions] } }, 'Suspended')?.status === 'True'
  const startTime = isSuspended && !end ? undefined : startTimeOf(job, nowMs)
  return {
    ...(conditions.length > 0 && { conditions: [...conditions] }),
    ...(startTime && { startTime }),
    ...(end?.type === 'SuccessCriteriaMet' && { completionTime: toTime(nowMs) }),
    ...(active > 0 && { active }),
    ...(successes > 0 && { succeeded: successes }),
    ...(finished.failed > 0 && { failed: finished.failed }),
    terminating,
    ...(isIndexed(job) && completedIndexes.length > 0 && { completedIndexes: formatIndexes(completedIndexes) }),
    ...(failedIndexes && { failedIndexes: formatIndexes(failedIndexes) }),
    uncountedTerminatedPods: {
      ...(succeeded.length > 0 && { succeeded: [...succeeded] }),
      ...(failed.length > 0 && { failed: [...failed] }),
    },
    ready,
  }
}

const wordsOf = ({ status, reason, message }: JobCondition) => ({ status, reason, message })

/** A Job starts when it may run for the first time, and again when it is resumed. */
export function startTimeOf(job: Job, nowMs: number): string | undefined {
  const startTime = job.status?.startTime
  if (job.spec?.suspend) return startTime
  return startTime && jobCondition(job, 'Suspended')?.status !== 'True' ? startTime : toTime(nowMs)
}

/** Events for users: the Job was suspended or resumed, or has finished. */
function newsOf(before: Job, about: Stored<Job>): EventNote | undefined {
  const last = about.status?.conditions?.at(-1)
  if (isJobOver(about)) {
    if (last?.type === 'Complete') return { about, type: 'Normal', reason: 'Completed', message: 'Job completed' }
    return { about, type: 'Warning', reason: last?.reason ?? '', message: last?.message ?? '' }
  }
  const now = jobCondition(about, 'Suspended')
  if (!now || now.status === jobCondition(before, 'Suspended')?.status) return undefined
  const reason = now.status === 'True' ? 'Suspended' : 'Resumed'
  return { about, type: 'Normal', reason, message: now.message ?? '' }
}
