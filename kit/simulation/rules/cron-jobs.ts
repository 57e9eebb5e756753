/** Rules for CronJobs: each time of the schedule gets one Job, as far as the concurrency policy allows. */
import type { CronJob, Job, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { localTime } from '#kit/cron/local-time.ts'
import { parseSchedule } from '#kit/cron/schedule.ts'
import { isOver } from './jobs.ts'
import { type EndRule, EXCUSED, nameOf, problem, type WriteOf, type WriteRule } from './rule.ts'
import { expectationsOf, IMPOSSIBLE, judgeByViews, type View } from './views.ts'

const MINUTE_MS = 60_000
/** The controller has this long to start a Job. */
const START_MS = 5_000
const SCHEDULED_TIME = 'batch.kubernetes.io/cronjob-scheduled-timestamp'

const startsJob = ({ before, controller }: WriteOf<Job>) => !before && controller === 'cronjob'

export const concurrencyPolicy: WriteRule<Job> = {
  name: 'concurrency-policy',
  statement: 'A CronJob starts no Job while it is suspended, and beside a running one only with the policy Allow',
  exception: 'A controller that fails between the creation of a Job and its own status can lose sight of that Job.',
  keptBy: ['04-controllers/workloads/cron-job.ts#cronStep'],
  resource: 'jobs',
  appliesTo: startsJob,
  check(write, evidence) {
    const judge = (view: View) => {
      const cronJob = view.controllerOf<CronJob>(write.after, 'CronJob')
      if (!cronJob) return IMPOSSIBLE
      if (cronJob.spec?.suspend) return `${nameOf(cronJob)} is suspended, and started ${write.name}`
      if (cronJob.spec?.concurrencyPolicy === 'Allow') return undefined
      const isListed = (job: Stored<Job>) => cronJob.status?.active?.some(({ uid }) => uid === job.metadata.uid)
      const running = view
        .controlledBy<Job>(cronJob, 'Job')
        .find((job) => isListed(job) && !isOver(job) && !job.metadata.deletionTimestamp)
      return running && `${nameOf(cronJob)} started ${write.name} while ${running.metadata.name} runs`
    }
    return judgeByViews(write, evidence, judge, { remembers: expectationsOf(write) })
  },
}

export const oneJobPerTime: WriteRule<Job> = {
  name: 'one-job-per-time',
  statement:
    'A CronJob names a Job after its minute, so that no minute gets two, and starts only the last one that is due',
  exception: 'A late request can start a Job after its deadline, or when the next one is already due.',
  keptBy: [
    '04-controllers/workloads/cron-job.ts#cronStep',
    '04-controllers/workloads/cron-job.ts#nextTime',
    '04-controllers/workloads/cron-job.ts#latestDue',
  ],
  resource: 'jobs',
  appliesTo: startsJob,
  check(write, evidence) {
    const job = write.after!
    const nowMs = evidence.cluster.clock.now()
    const time = job.metadata.annotations?.[SCHEDULED_TIME]
    const scheduledMs = Date.parse(time ?? '')
    if (scheduledMs > nowMs) return `${nameOf(job)} was started before its time, ${time}`
    const minute = Math.floor(scheduledMs / MINUTE_MS)
    if (!write.name.endsWith(`-${minute}`)) return `${nameOf(job)} is not named after its time, ${time}`
    return judgeByViews(write, evidence, (view) => {
      const cronJob = view.controllerOf<CronJob>(job, 'CronJob')
      if (!cronJob) return IMPOSSIBLE
      if (isScheduled(cronJob, scheduledMs) === false)
        return `${nameOf(job)} is for ${time}, which is not in its schedule`
      const nextMs = scheduledMs + MINUTE_MS
      const isOvertaken = nextMs < nowMs - START_MS && isScheduled(cronJob, nextMs)
      const deadlineMs = scheduledMs + 1000 * (cronJob.spec?.startingDeadlineSeconds ?? Number.POSITIVE_INFINITY)
      if (!isOvertaken && deadlineMs >= nowMs - START_MS) return undefined
      if (evidence.faults.mayBeLate(write.by)) return EXCUSED
      return `${nameOf(job)} was started ${isOvertaken ? 'when a later time was due' : 'after its deadline'}`
    })
  },
}

export const scheduleIsKept: EndRule = {
  name: 'schedule-is-kept',
  statement: 'A CronJob starts a Job at each time of its schedule, unless it is suspended or must wait for another Job',
  exception: 'The rule does not judge a CronJob with startingDeadlineSeconds, or with a schedule such as "@every 90s".',
  keptBy: ['04-controllers/workloads/cron-job.ts#latestDue', '04-controllers/workloads/cron-job.ts#cronStep'],
  part: { resources: ['cronjobs'], components: ['kube-controller-manager'], quietMs: START_MS },
  *check({ cluster }) {
    const dueMs = Math.floor((cluster.clock.now() - START_MS) / MINUTE_MS) * MINUTE_MS
    for (const cronJob of cluster.list<CronJob>(resources.cronJobs)) {
      const { spec, status, metadata } = cronJob
      const mustWait = spec?.concurrencyPolicy === 'Forbid' && status?.active?.length
      const hasDeadline = spec?.startingDeadlineSeconds !== undefined
      if (spec?.suspend || mustWait || metadata.deletionTimestamp || hasDeadline) continue
      const lastMs = Date.parse(status?.lastScheduleTime ?? metadata.creationTimestamp)
      if (lastMs < dueMs && isScheduled(cronJob, dueMs)) {
        yield problem(cronJob, `has started no Job for ${new Date(dueMs).toISOString()}`)
      }
    }
  },
}

/** Whether the schedule names this minute. The result is undefined for a schedule such as "@every 90s". */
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
