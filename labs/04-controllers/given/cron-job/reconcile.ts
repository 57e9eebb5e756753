/**
 * One look at a CronJob: create the Job that is due, delete old ones, write the status. Given; the decisions in it are
 * written in step 4.12.
 *
 * The status follows from the Jobs that exist. So a Job is entered into it at the next look, and nothing is lost if the
 * controller stops after a creation. Source: kubernetes `pkg/controller/cronjob/cronjob_controllerv2.go`.
 */
import { controllerReference } from '#controllers/claims.ts'
import { cronStep, latestDue, nextTime } from '#controllers/workloads/cron-job.ts'
import type { CronJob, Job, Stored } from '#kit/api/objects.ts'
import type { Action, CreateAction, Decision, DeleteAction, NoteAction } from '#kit/contracts/controllers.ts'
import { parseSchedule, type Schedule } from '#kit/cron/schedule.ts'
import { isJobOver, jobCondition } from '../job/conditions.ts'
import { toTime } from '../times.ts'
import { deletion, event, note, writeStatus } from '../writes.ts'

/** On the Jobs: the time for which each was created. */
export const SCHEDULED = 'batch.kubernetes.io/cronjob-scheduled-timestamp'
/** Look a little after the time, so that a clock that is slightly slow does not miss it. Upstream: nextScheduleDelta. */
const LATE_MS = 100
const MINUTE_MS = 60_000

export interface CronJobWorld {
  readonly cronJob: Stored<CronJob>
  /** Those that it controls. */
  readonly jobs: readonly Stored<Job>[]
  readonly nowMs: number
}

export function reconcileCronJob({ cronJob, jobs, nowMs }: CronJobWorld): Decision {
  const { spec, metadata } = cronJob
  // A Job from `kubectl create job --from` has no scheduled time. It belongs to the history, but never counts as active.
  const own = jobs.filter((job) => job.metadata.annotations?.[SCHEDULED])
  const active = own.filter((job) => !isJobOver(job) && !job.metadata.deletionTimestamp)
  const notes = finishedNotes(cronJob, jobs)
  if (metadata.deletionTimestamp || !spec) return { actions: [...notes, ...updateStatus(cronJob, jobs, active)] }

  const schedule = parseSchedule(spec.schedule, spec.timeZone)
  if ('problem' in schedule) {
    const message = `unparseable schedule: "${spec.schedule}" : ${schedule.problem}`
    return { actions: [...notes, note(cronJob, 'Warning', 'UnparseableSchedule', message)] }
  }
  const lastMs = Math.max(
    ...own.map(scheduledMs),
    Date.parse(cronJob.status?.lastScheduleTime ?? metadata.creationTimestamp),
  )
  const dueMs = latestOf(schedule, lastMs, nowMs, spec.startingDeadlineSeconds)
  const step = cronStep(cronJob, active, dueMs === undefined ? undefined : freeMinute(dueMs, own))
  // We compare by name, because `cronStep` may return copies of the Jobs.
  const replaced = new Set(step.replace.map((job) => job.metadata.name))
  const remaining = active.filter((job) => !replaced.has(job.metadata.name))
  const nextMs = nextOf(schedule, lastMs, nowMs)
  return {
    actions: [
      ...step.replace.map((job) => remove(cronJob, job)),
      ...(step.create && dueMs !== undefined ? [creation(cronJob, step.create, dueMs)] : []),
      ...(step.isForbidden ? [note(cronJob, 'Normal', 'JobAlreadyActive', ALREADY_ACTIVE)] : []),
      ...oldJobs(spec, jobs).map((job) => remove(cronJob, job)),
      ...notes,
      ...updateStatus(cronJob, jobs, remaining),
    ],
    ...(nextMs !== undefined && !spec.suspend && { requeueAfterMs: nextMs - nowMs + LATE_MS }),
  }
}

const ALREADY_ACTIVE = 'Not starting job because prior execution is running and concurrency policy is Forbid'

const scheduledMs = ({ metadata }: Stored<Job>) => Date.parse(metadata.annotations?.[SCHEDULED] ?? '')

const startedMs = ({ metadata, status }: Stored<Job>) => Date.parse(status?.startTime ?? metadata.creationTimestamp)

/** A time of "@every" can lie within a minute. But a Job is named after the full minute, so each minute gets only one. */
function freeMinute(dueMs: number, jobs: readonly Stored<Job>[]): number | undefined {
  const minuteMs = Math.floor(dueMs / MINUTE_MS) * MINUTE_MS
  return jobs.some((job) => scheduledMs(job) >= minuteMs) ? undefined : minuteMs
}

type ValidSchedule = Exclude<Schedule, { problem: string }>

function latestOf(schedule: ValidSchedule, sinceMs: number, nowMs: number, deadlineSeconds?: number) {
  if ('fields' in schedule) return latestDue(schedule.fields, sinceMs, nowMs, deadlineSeconds)
  const times = Math.floor((nowMs - sinceMs) / schedule.everyMs)
  const dueMs = sinceMs + times * schedule.everyMs
  const isTooLate = deadlineSeconds !== undefined && nowMs > dueMs + deadlineSeconds * 1000
  return times > 0 && !isTooLate ? dueMs : undefined
}

function nextOf(schedule: ValidSchedule, sinceMs: number, nowMs: number): number | undefined {
  if ('fields' in schedule) return nextTime(schedule.fields, nowMs)
  return (latestOf(schedule, sinceMs, nowMs) ?? sinceMs) + schedule.everyMs
}

function creation(cronJob: Stored<CronJob>, name: string, dueMs: number): CreateAction {
  const { metadata, spec } = cronJob.spec?.jobTemplate ?? {}
  const object: Job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      namespace: cronJob.metadata.namespace,
      ...(metadata?.labels && { labels: metadata.labels }),
      annotations: { ...metadata?.annotations, [SCHEDULED]: toTime(dueMs) },
      ownerReferences: [controllerReference(cronJob)],
    },
    ...(spec && { spec }),
  }
  return {
    do: 'create',
    resource: 'jobs',
    object,
    onSuccess: event(cronJob, 'Normal', 'SuccessfulCreate', 'Created job {name}'),
    onFailure: event(cronJob, 'Warning', 'FailedCreate', 'Error creating job: {error}'),
  }
}

function remove(cronJob: Stored<CronJob>, job: Stored<Job>): DeleteAction {
  const onSuccess = event(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${job.metadata.name}`)
  return { ...deletion('jobs', job, { propagationPolicy: 'Background' }), onSuccess }
}

/** Finished Jobs beyond the history limits, the oldest first. */
function oldJobs(spec: NonNullable<CronJob['spec']>, jobs: readonly Stored<Job>[]): Stored<Job>[] {
  const beyond = (type: string, limit: number) => {
    const finished = jobs
      .filter((job) => jobCondition(job, type)?.status === 'True' && !job.metadata.deletionTimestamp)
      .sort((a, b) => startedMs(a) - startedMs(b))
    return finished.slice(0, Math.max(0, finished.length - limit))
  }
  return [
    ...beyond('Complete', spec.successfulJobsHistoryLimit ?? 3),
    ...beyond('Failed', spec.failedJobsHistoryLimit ?? 1),
  ]
}

/** An event for each Job of the status that has ended or disappeared. */
function finishedNotes(cronJob: Stored<CronJob>, jobs: readonly Stored<Job>[]): NoteAction[] {
  return (cronJob.status?.active ?? []).flatMap(({ uid, name }) => {
    const job = jobs.find(({ metadata }) => metadata.uid === uid)
    if (!job) return [note(cronJob, 'Normal', 'MissingJob', `Active job went missing: ${name}`)]
    if (!isJobOver(job)) return []
    const condition = jobCondition(job, 'Complete') ? 'Complete' : 'Failed'
    return [note(cronJob, 'Normal', 'SawCompletedJob', `Saw completed job: ${name}, condition: ${condition}`)]
  })
}

function updateStatus(
  cronJob: Stored<CronJob>,
  jobs: readonly Stored<Job>[],
  active: readonly Stored<Job>[],
): Action[] {
  const before = cronJob.status ?? {}
  const latest = (times: readonly (string | undefined)[]) =>
    times
      .filter((time) => time !== undefined)
      .sort()
      .at(-1)
  const lastScheduleTime = latest([
    before.lastScheduleTime,
    ...jobs.map(({ metadata }) => metadata.annotations?.[SCHEDULED]),
  ])
  const lastSuccessfulTime = latest([before.lastSuccessfulTime, ...jobs.map(({ status }) => status?.completionTime)])
  const references = active.map((job) => before.active?.find(({ uid }) => uid === job.metadata.uid) ?? referenceTo(job))
  const status = {
    ...(references.length > 0 && { active: references }),
    ...(lastScheduleTime && { lastScheduleTime }),
    ...(lastSuccessfulTime && { lastSuccessfulTime }),
  }
  return writeStatus('cronJobs', cronJob, status)
}

function referenceTo({ metadata: { namespace, name, uid, resourceVersion } }: Stored<Job>) {
  return { kind: 'Job', apiVersion: 'batch/v1', ...(namespace && { namespace }), name, uid, resourceVersion }
}
