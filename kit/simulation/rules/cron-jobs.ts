/** Rules for CronJobs: each time of the schedule gets one Job, as far as the concurrency policy allows. */
import type { CronJob, Job, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { localTime } from '#kit/cron/local-time.ts'
import { parseSchedule } from '#kit/cron/schedule.ts'
import { isOver } from './jobs.ts'
import { type EndRule, nameOf, problem, type WriteRule } from './rule.ts'

const MINUTE_MS = 60_000
/** The controller has this long to start a Job. */
const START_MS = 5_000

export const concurrencyPolicy: WriteRule<Job> = {
  name: 'concurrency-policy',
  statement: 'A CronJob starts no Job while it is suspended, and beside a running one only with the policy Allow',
  exception: 'A controller that fails between the creation of a Job and its own status can lose sight of that Job.',
  keptBy: ['04-controllers/workloads/cron-job.ts#cronStep'],
  resource: 'jobs',
  check(write, { history, faults }) {
    if (write.before || write.controller !== 'cronjob') return undefined
    const cronJob = history.controllerOf<CronJob>(write.after!, 'CronJob')
    if (!cronJob || faults.isBehind(write.by) || history.hasMissed(write, cronJob, ({ spec }) => spec)) return undefined
    if (cronJob.spec?.suspend) return `${nameOf(cronJob)} is suspended, and started ${write.name}`
    const isRunning = (job: Stored<Job>) =>
      job.metadata.name !== write.name &&
      !isOver(job) &&
      !job.metadata.deletionTimestamp &&
      cronJob.status?.active?.some(({ uid }) => uid === job.metadata.uid)
    const running = history.controlledBy<Job>(cronJob, 'Job').find(isRunning)
    if (!running || cronJob.spec?.concurrencyPolicy === 'Allow') return undefined
    return `${nameOf(cronJob)} started ${write.name} while ${running.metadata.name} runs`
  },
}

export const oneJobPerTime: WriteRule<Job> = {
  name: 'one-job-per-time',
  statement:
    'A CronJob names a Job after its scheduled minute, so that no minute gets two, and starts only the last one that is due',
  keptBy: [
    '04-controllers/workloads/cron-job.ts#cronStep',
    '04-controllers/workloads/cron-job.ts#nextTime',
    '04-controllers/workloads/cron-job.ts#latestDue',
  ],
  resource: 'jobs',
  check(write, { cluster, history, faults }) {
    const { before, after: job, controller, name } = write
    if (before || !job || controller !== 'cronjob') return undefined
    const time = job.metadata.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp']
    const scheduledMs = Date.parse(time ?? '')
    if (scheduledMs > cluster.clock.now()) return `${nameOf(job)} was started before its time, ${time}`
    if (!name.endsWith(`-${Math.floor(scheduledMs / MINUTE_MS)}`))
      return `${nameOf(job)} is not named after its time, ${time}`
    const cronJob = history.controllerOf<CronJob>(job, 'CronJob')
    if (!cronJob || history.hasMissed(write, cronJob, ({ spec }) => spec)) return undefined
    if (isScheduled(cronJob, scheduledMs) === false)
      return `${nameOf(job)} is for ${time}, which is not in its schedule`
    const nextMs = scheduledMs + MINUTE_MS
    const isOutdated = nextMs < cluster.clock.now() - START_MS && isScheduled(cronJob, nextMs)
    return isOutdated && !faults.isUnreliable(write.by)
      ? `${nameOf(job)} was started when a later time was due`
      : undefined
  },
}

export const scheduleIsKept: EndRule = {
  name: 'schedule-is-kept',
  statement: 'A CronJob starts a Job at each time of its schedule, unless it is suspended or must wait for another Job',
  keptBy: ['04-controllers/workloads/cron-job.ts#latestDue', '04-controllers/workloads/cron-job.ts#cronStep'],
  part: { resources: ['cronjobs'], components: ['kube-controller-manager'], quietMs: START_MS },
  *check({ cluster }) {
    const dueMs = Math.floor((cluster.clock.now() - START_MS) / MINUTE_MS) * MINUTE_MS
    for (const cronJob of cluster.list<CronJob>(resources.cronJobs)) {
      const { spec, status, metadata } = cronJob
      const mustWait = spec?.concurrencyPolicy === 'Forbid' && status?.active?.length
      if (spec?.suspend || mustWait || metadata.deletionTimestamp || spec?.startingDeadlineSeconds) continue
      const lastMs = Date.parse(status?.lastScheduleTime ?? metadata.creationTimestamp)
      if (lastMs < dueMs && isScheduled(cronJob, dueMs))
        yield problem(cronJob, `has started no Job for ${new Date(dueMs).toISOString()}`)
    }
  },
}

/** Whether the schedule names this minute. Undefined for a schedule such as "@every 90s". */
function isScheduled({ spec }: CronJob, minuteMs: number): boolean | undefined {
  const schedule = parseSchedule(spec?.schedule ?? '', spec?.timeZone)
  if (!('fields' in schedule)) return undefined
  const { fields } = schedule
  const { minute, hour, dayOfMonth, month, dayOfWeek } = localTime(minuteMs, fields.timeZone)
  const isDate = fields.daysOfMonth.has(dayOfMonth)
  const isWeekday = fields.daysOfWeek.has(dayOfWeek)
  const isDay = fields.anyDayOfMonth || fields.anyDayOfWeek ? isDate && isWeekday : isDate || isWeekday
  return isDay && fields.months.has(month) && fields.hours.has(hour) && fields.minutes.has(minute)
}
