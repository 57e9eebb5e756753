/** Step 4.12 ★: a CronJob creates a Job for the time that was due last. */
import { describe, expect } from 'vitest'
import * as cronJobModule from '#controllers/workloads/cron-job.ts'
import type { CronJob, CronJobSpec, Job, Stored } from '#kit/api/objects.ts'
import { type CronFields, parseSchedule } from '#kit/cron/schedule.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { stored } from './support/objects.ts'

const { cronStep, latestDue, nextTime } = withFrozenInputs(cronJobModule)

function fields(text: string, timeZone = 'UTC'): CronFields {
  const schedule = parseSchedule(text, timeZone)
  if (!('fields' in schedule)) throw new Error(`not a schedule: ${text}`)
  return schedule.fields
}
const ms = (time: string) => Date.parse(`${time}Z`)
/** With seconds only if the time is no full minute. */
const text = (time: number | undefined) => time && new Date(time).toISOString().replace(':00.000Z', '')
function next(schedule: string, after: string, timeZone?: string) {
  noteInput({ schedule, after, timeZone })
  return text(nextTime(fields(schedule, timeZone), ms(after)))
}

/** The next times, one after the other. */
function several(count: number, schedule: string, after: string, timeZone?: string): (string | number | undefined)[] {
  noteInput({ schedule, after, timeZone })
  const times = [ms(after)]
  for (let i = 0; i < count; i++) times.push(nextTime(fields(schedule, timeZone), times[i]!) ?? Number.NaN)
  return times.slice(1).map(text)
}

describe('the next time', () => {
  labTest(
    'is a full minute, and always later than the one before',
    {
      scenario: 'A schedule for each minute, asked at 12:00:30 and at 12:01:00.',
      rule: 'A time that was answered once must not be answered again. Otherwise its Job would run twice.',
      source: 'github.com/robfig/cron: SpecSchedule.Next',
    },
    () => {
      expect(next('* * * * *', '2026-01-01T12:00:30')).toBe('2026-01-01T12:01')
      expect(next('* * * * *', '2026-01-01T12:01:00')).toBe('2026-01-01T12:02')
    },
  )

  labTest(
    'fits the minute, the hour and the month',
    {
      scenario: 'Half past six and half past eighteen, in March only. It is New Year.',
      rule: 'All fields must fit. After the last time of a year comes the first one of the next.',
      source: 'github.com/robfig/cron: SpecSchedule.Next',
    },
    () => {
      expect(several(2, '30 6,18 * 3 *', '2026-01-01T00:00:00')).toEqual(['2026-03-01T06:30', '2026-03-01T18:30'])
      expect(next('30 6,18 * 3 *', '2026-03-31T18:30:00')).toBe('2027-03-01T06:30')
      expect(next('0 0 29 2 *', '2026-01-01T00:00:00')).toBe('2028-02-29T00:00')
      noteRule(
        'The next time may be years away. Look as far as LONGEST_MS, or at least five years, as Kubernetes does.',
      )
      expect(next('0 0 29 2 *', '2096-03-01T00:00:00')).toBeOneOf(['2104-02-29T00:00', undefined])
      expect(next('0 0 29 2 *', '2028-03-01T00:00:00')).toBe('2032-02-29T00:00')
      expect(next('0 0 30 2 *', '2026-01-01T00:00:00')).toBeUndefined()
      noteRule('An hour that does not fit is skipped to the beginning of the next one (nextHour).')
      expect(next('10 7 * * *', '2026-01-01T06:40:00')).toBe('2026-01-01T07:10')
    },
  )

  labTest(
    'with both kinds of days: one of them is enough',
    {
      scenario: '"0 0 13 * 5" in February 2026, whose 13th is a Friday; "0 0 13 * *" and "0 0 * * 5" for comparison.',
      rule: 'If day of month and day of week are both restricted, a day needs to fit only one of them.',
      source: 'github.com/robfig/cron: dayMatches; crontab(5)',
    },
    () => {
      const days = (schedule: string) =>
        several(4, schedule, '2026-02-01T00:00:00').map((time) => `${time}`.slice(5, 10))
      expect(days('0 0 13 * 5')).toEqual(['02-06', '02-13', '02-20', '02-27'])
      expect(days('0 0 12 * 5')).toEqual(['02-06', '02-12', '02-13', '02-20'])
      noteRule('If one of the two kinds of days is *, both must fit. Sunday is 0.')
      expect(days('0 0 13 * *')).toEqual(['02-13', '03-13', '04-13', '05-13'])
      expect(days('0 0 * * 0')).toEqual(['02-08', '02-15', '02-22', '03-01'])
      noteRule('The month must always fit, whichever kind of day does.')
      expect(next('0 0 13 3 5', '2026-02-01T00:00:00')).toBe('2026-03-06T00:00')
    },
  )

  labTest(
    'follows the clocks of the time zone',
    {
      scenario:
        'Every day at 2:30 in Berlin. On 29 March 2026 the clocks go from 2:00 to 3:00, so there is no 2:30 on that day.',
      rule: 'The fields are local time. A local time that is skipped does not occur.',
      source: 'KEP-3140; github.com/robfig/cron, "daylight savings"',
    },
    () => {
      expect(several(3, '30 2 * * *', '2026-03-27T12:00:00', 'Europe/Berlin')).toEqual([
        '2026-03-28T01:30',
        '2026-03-30T00:30',
        '2026-03-31T00:30',
      ])
      noteRule('In some time zones, an hour begins at half past the hour of UTC. nextHour knows that.')
      expect(next('0 9 * * *', '2026-01-01T00:00:00', 'Asia/Kolkata')).toBe('2026-01-01T03:30')
    },
  )
})

labTest(
  'a day begins at midnight of the time zone, and may have 23 or 25 hours',
  {
    scenario:
      'Mondays at 5:00 in Tokyo, when it is still Sunday in UTC. Mondays at 0:30 and at 9:00 in Berlin, after the Sundays on which the clocks are changed.',
    rule: 'Skip to the next day with nextDay. The next day of UTC, or 24 hours later, is another moment, and the Job is missed for a week.',
    source: 'KEP-3140; github.com/robfig/cron, "daylight savings"',
  },
  () => {
    expect(next('0 5 * * 1', '2026-01-02T12:00:00', 'Asia/Tokyo')).toBe('2026-01-04T20:00')
    expect(next('30 0 * * 1', '2026-03-28T12:00:00', 'Europe/Berlin')).toBe('2026-03-29T22:30')
    expect(next('0 9 * * 1', '2026-10-24T12:00:00', 'Europe/Berlin')).toBe('2026-10-26T08:00')
  },
)

/** Otherwise, a right `latestDue` that steps from one time to the next would be reported as an endless loop. */
function expectProgress(): void {
  let following: ReturnType<typeof next>
  try {
    following = next('0 * * * *', '2026-01-01T06:00:00')
  } catch {
    // A `nextTime` that throws, as its stub does, keeps no loop running.
    return
  }
  expect(following, 'nextTime, on which latestDue relies').toBe('2026-01-01T07:00')
}

describe('the time that was due last', () => {
  const due = (since: string, now: string, deadlineSeconds?: number) => {
    expectProgress()
    noteInput({ schedule: '0 * * * *', since, now, deadlineSeconds })
    return text(latestDue(fields('0 * * * *'), ms(since), ms(now), deadlineSeconds))
  }

  labTest(
    'is the last of all missed times',
    {
      scenario: 'An hourly Job ran at 2:00. The controller was away, and comes back at 6:20.',
      rule: 'Only the last missed time counts. There is no use in four backups at once.',
      source: 'kubernetes pkg/controller/cronjob/utils.go: mostRecentScheduleTime',
    },
    () => expect(due('2026-01-01T02:00:00', '2026-01-01T06:20:00')).toBe('2026-01-01T06:00'),
  )

  labTest(
    'is not the time that ran already, but can be right now',
    {
      scenario: 'The Job of 6:00 exists. It is 6:00:05, then 6:59:59, then 7:00:00.',
      rule: 'Later than the last time that ran, and not later than now.',
      source: 'kubernetes pkg/controller/cronjob/utils.go: mostRecentScheduleTime',
    },
    () => {
      expect(due('2026-01-01T06:00:00', '2026-01-01T06:00:05')).toBeUndefined()
      expect(due('2026-01-01T06:00:00', '2026-01-01T06:59:59')).toBeUndefined()
      expect(due('2026-01-01T06:00:00', '2026-01-01T07:00:00')).toBe('2026-01-01T07:00')
    },
  )

  labTest(
    'does not count after the deadline',
    {
      scenario: 'The Job of 6:00 is late, and the CronJob has a deadline.',
      rule: '`startingDeadlineSeconds` says how late a Job may start. A time that ran already is not due again, however long the deadline is.',
      source: 'kubernetes pkg/controller/cronjob/utils.go: mostRecentScheduleTime',
    },
    () => {
      expect(due('2026-01-01T05:00:00', '2026-01-01T06:20:00', 600)).toBeUndefined()
      expect(due('2026-01-01T05:00:00', '2026-01-01T06:20:00', 1800)).toBe('2026-01-01T06:00')
      expect(due('2026-01-01T06:00:00', '2026-01-01T06:20:00', 1800), 'it ran already').toBeUndefined()
      noteRule('A time that is longer ago than the deadline does not count, and a later one does.')
      expect(due('2026-01-01T05:00:00', '2026-01-01T06:09:59.999', 600)).toBe('2026-01-01T06:00')
      expect(due('2026-01-01T05:00:00', '2026-01-01T06:10:00.001', 600)).toBeUndefined()
    },
  )

  labTest(
    'has a deadline even if it is 0 seconds',
    {
      scenario: 'The Job of 6:00 could not start. It is 6:20, and the deadline is 0 seconds.',
      rule: 'Only a missing deadline allows any delay. 0 seconds is a deadline.',
      source: 'kubernetes pkg/controller/cronjob/utils.go: mostRecentScheduleTime',
    },
    () => {
      expect(due('2026-01-01T05:00:00', '2026-01-01T06:20:00', 0)).toBeUndefined()
    },
  )

  labTest(
    'is found after a long pause, too',
    {
      scenario: 'A schedule for each minute, and one for each first of March, were off for three years.',
      rule: 'The last time is found however long ago it was, without a visit to each of a million missed times.',
      source: 'kubernetes pkg/controller/cronjob/utils.go: mostRecentScheduleTime',
    },
    () => {
      expectProgress()
      const last = (schedule: string) => {
        let looked = 0
        const all = fields(schedule)
        noteInput({ schedule })
        const has = (minute: number) => ++looked > 0 && all.minutes.has(minute)
        const minutes = Object.assign(new Set(all.minutes), { has })
        const found = latestDue({ ...all, minutes }, ms('2023-01-01T00:00:00'), ms('2026-01-01T12:00:30'))
        return { found: text(found), isQuick: looked < 100_000 }
      }
      expect(last('* * * * *')).toEqual({ found: '2026-01-01T12:00', isQuick: true })
      expect(last('0 0 1 3 *')).toEqual({ found: '2025-03-01T00:00', isQuick: true })
      noteRule('Tens of thousands of times may lie close together, which is too many for one recursive call each.')
      // Kubernetes finds no time for such an uneven schedule.
      expect(last('* * * 3 *').found).toBeOneOf(['2025-03-31T23:59', undefined])
    },
  )
})

describe('what a CronJob does when a time is due', () => {
  const cronJob = (spec: Partial<CronJobSpec> = {}) =>
    stored('CronJob', 'backup', {
      spec: { schedule: '* * * * *', concurrencyPolicy: 'Allow', ...spec },
    }) as Stored<CronJob>
  const running = [stored('Job', 'backup-1', {}) as Stored<Job>, stored('Job', 'backup-2', {}) as Stored<Job>]
  const dueMs = ms('2026-01-01T06:00:00')
  const name = 'backup-29454120'
  /** Jobs by name and sorted; `isForbidden` only if it is true. */
  const step = (spec: Partial<CronJobSpec>, active: readonly Stored<Job>[], due: number | undefined) => {
    noteInput({ ...spec, 'active Jobs': active.length, due: text(due) ?? 'nothing' })
    const { create, replace, isForbidden } = cronStep(cronJob(spec), active, due)
    return { create, replace: replace.map(({ metadata }) => metadata.name).sort(), ...(isForbidden && { isForbidden }) }
  }

  labTest(
    'creates a Job that is named after the time',
    {
      scenario: 'The Job of 6:00 is due.',
      rule: 'The name contains the time that was due, in minutes, and not the present time. So the server refuses a second Job for the same time.',
      source: 'kubernetes pkg/controller/cronjob/cronjob_controllerv2.go: getJobName',
    },
    () => {
      expect(step({}, running, dueMs)).toEqual({ create: name, replace: [] })
      noteRule('Without a concurrencyPolicy, it is Allow: active Jobs are ignored.')
      expect(step({ concurrencyPolicy: undefined }, running, dueMs)).toEqual({ create: name, replace: [] })
    },
  )

  labTest(
    'does nothing if nothing is due, or if it is suspended',
    {
      scenario: 'A time is due, but the CronJob is suspended. Then no time is due.',
      rule: '`suspend` stops new Jobs. Active ones go on, even with the policy Replace.',
      source: 'kubernetes pkg/controller/cronjob/cronjob_controllerv2.go: syncCronJob',
    },
    () => {
      expect(step({ concurrencyPolicy: 'Replace', suspend: true }, running, dueMs)).toEqual({ replace: [] })
      noteRule('If no time is due, nothing is created, replaced or forbidden.')
      expect(step({ concurrencyPolicy: 'Replace' }, running, undefined)).toEqual({ replace: [] })
      expect(step({ concurrencyPolicy: 'Forbid' }, running, undefined)).toEqual({ replace: [] })
    },
  )

  labTest(
    'Forbid waits for the active Job, Replace deletes it',
    {
      scenario: 'A time is due, and two older Jobs are still active; then none is.',
      rule: 'Forbid: never two at once, and the old one wins. Replace: never two at once, and the new one wins.',
      source: 'kubernetes pkg/controller/cronjob/cronjob_controllerv2.go: syncCronJob',
    },
    () => {
      noteRule('With Forbid, a Job that is due waits while any Job is active, and the step says so with isForbidden.')
      expect(step({ concurrencyPolicy: 'Forbid' }, running, dueMs)).toEqual({ replace: [], isForbidden: true })
      expect(step({ concurrencyPolicy: 'Forbid' }, running.slice(1), dueMs)).toEqual({ replace: [], isForbidden: true })
      expect(step({ concurrencyPolicy: 'Forbid' }, [], dueMs)).toEqual({ create: name, replace: [] })
      noteRule('With Replace, all active Jobs are deleted, and the new one is created.')
      expect(step({ concurrencyPolicy: 'Replace' }, running, dueMs)).toEqual({
        create: name,
        replace: ['backup-1', 'backup-2'],
      })
      expect(step({ concurrencyPolicy: 'Replace' }, [], dueMs)).toEqual({ create: name, replace: [] })
    },
  )
})
