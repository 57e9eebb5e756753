/**
 * A CronJob creates a Job at each time of its schedule. The controller does not depend on a timer that it could miss.
 * It asks which time was due last, and whether its Job exists.
 *
 * Guarantees: there is one Job for each time, because its name contains the time. After an outage, the last missed time is
 * made up for, and the earlier ones are not.
 *
 * Source: kubernetes `pkg/controller/cronjob/cronjob_controllerv2.go` (syncCronJob), `utils.go` (mostRecentScheduleTime).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { CronJob, Job, Stored } from '#kit/api/objects.ts'
import type { CronFields } from '#kit/cron/schedule.ts'

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
/** The longest time between two 29ths of February is eight years. */
const LONGEST_MS = 8 * 366 * 24 * HOUR_MS

/**
 * The first full minute after `afterMs` that fits all fields; undefined if there is none, as for the 30th of February.
 *
 * The month must always fit. For the day, there are two fields. If one of `daysOfMonth` and `daysOfWeek` is `*`
 * (`anyDayOfMonth`, `anyDayOfWeek`), both must fit. If both are restricted, one is enough: "0 0 13 * 5" runs on each
 * 13th and on each Friday.
 *
 * The fields hold in the schedule's time zone, whose clocks may be changed twice a year. So do not calculate days: look at
 * the clock with `localTime`, and skip with `nextDay` and `nextHour` (all in #kit/cron/local-time.ts).
 *
 * @lab 4.12 Find the next time of a schedule
 */
export function nextTime(fields: CronFields, afterMs: number): number | undefined {
  throw new NotImplemented(
    '4.12',
    'nextTime',
    'Find the next time of a schedule',
    'labs/04-controllers/src/workloads/cron-job.ts',
  )
}

/**
 * The last time of the schedule that is later than `sinceMs` and not later than `nowMs`. If `deadlineSeconds` is given,
 * a time that is more than that many seconds ago no longer counts. For a time exactly at the deadline, either answer is
 * accepted. Undefined: nothing is due.
 *
 * After a pause of three years, there may be a million missed times, or only three. Both must be quick: do not visit
 * them all. Even so, you may have to pass tens of thousands, which is too many for one recursive call each.
 *
 * @lab 4.12 Find the time that was due last
 */
export function latestDue(
  fields: CronFields,
  sinceMs: number,
  nowMs: number,
  deadlineSeconds?: number,
): number | undefined {
  throw new NotImplemented(
    '4.12',
    'latestDue',
    'Find the time that was due last',
    'labs/04-controllers/src/workloads/cron-job.ts',
  )
}

/** What to do now. */
export interface CronStep {
  /** The name of the Job to create; undefined: none. */
  readonly create?: string
  /** Jobs to delete first. */
  readonly replace: readonly Stored<Job>[]
  /** A Job is due, but another one is still running, and the CronJob forbids two. */
  readonly isForbidden?: true
}

/**
 * Which Job to create for the time that is due, and which ones to delete before. If Jobs of earlier times are still active,
 * the `concurrencyPolicy` decides: `Allow` (the default) ignores them, `Forbid` waits until they have ended, `Replace`
 * deletes them. A CronJob with `suspend` starts nothing, so it replaces nothing either.
 *
 * The name of the Job ends with `dueMs` in minutes: "backup-29451600". So two answers for the same time have the same name,
 * and the server refuses the second Job.
 *
 * @lab 4.12 Decide which Job to start
 */
export function cronStep(
  cronJob: Stored<CronJob>,
  activeJobs: readonly Stored<Job>[],
  dueMs: number | undefined,
): CronStep {
  throw new NotImplemented(
    '4.12',
    'cronStep',
    'Decide which Job to start',
    'labs/04-controllers/src/workloads/cron-job.ts',
  )
}
