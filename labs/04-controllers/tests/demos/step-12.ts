import { cronStep, latestDue, nextTime } from '#controllers/workloads/cron-job.ts'
import type { CronJob, Job, Stored } from '#kit/api/objects.ts'
import { type CronFields, parseSchedule } from '#kit/cron/schedule.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { stored } from '../support/objects.ts'

const LANES = ['time', 'the controller']
const DUE_TESTS = ['is a full minute', 'is the last of all missed times', 'is not the time that ran already']

const fieldsOf = (schedule: string, timeZone = 'UTC') =>
  (parseSchedule(schedule, timeZone) as { fields: CronFields }).fields
const invoices = (spec: object) => stored('CronJob', 'invoices', { spec }) as Stored<CronJob>
const msOf = (date: string) => Date.parse(`${date.replace(' ', 'T')}Z`)
const dateOf = (ms: number) =>
  new Date(ms)
    .toISOString()
    .replace('T', ' ')
    .replace(/(:00)?\.\d+Z$/, '')

/** The days of one week, which begins on the first of June. */
const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday']
const inWeek = (time: string) => msOf(time.replace(/^\w+/, (day) => `2026-06-0${DAYS.indexOf(day) + 1}`))
const timeOf = (ms: number) => dateOf(ms).replace(/^2026-06-0([1-7])/, (_, day: string) => DAYS[Number(day) - 1]!)

/** A reconcile, with the time whose invoices the customers are waiting for. A string tells what happens in between. */
type Look = { readonly at: string; readonly owed?: string } | string

export const demo: FigureDemo = {
  about: 'The shop sends its invoices every night at 02:00. The controller is down twice in one week.',
  lanes: LANES,
  tests: [...DUE_TESTS, 'is found after a long pause'],
  play: (show) =>
    sendInvoices(show, [
      { at: 'Tuesday 02:00', owed: 'Tuesday 02:00' },
      { at: 'Tuesday 02:00:30' },
      'The controller is down for ten minutes on Wednesday.',
      { at: 'Wednesday 02:05', owed: 'Wednesday 02:00' },
      'The controller is down for three nights.',
      { at: 'Saturday 09:00', owed: 'Saturday 02:00' },
      { at: 'Saturday 09:01' },
    ]),
}

export const deadline: FigureDemo = {
  about: 'The shop sends its invoices at 02:00, with startingDeadlineSeconds: 3600. The controller is late twice.',
  lanes: LANES,
  tests: ['does not count after the deadline', ...DUE_TESTS],
  play: (show) =>
    sendInvoices(
      show,
      [{ at: 'Tuesday 02:20', owed: 'Tuesday 02:00' }, { at: 'Tuesday 02:21' }, { at: 'Wednesday 09:00' }],
      3600,
    ),
}

export const calendar: FigureDemo = {
  about: 'In each row, the shop sends its invoices on a different schedule. The dates are in UTC.',
  lanes: ['schedule', 'now', 'the next Job'],
  tests: [
    'is a full minute',
    'fits the minute, the hour',
    'with both kinds of days',
    'follows the clocks',
    'a day begins at midnight',
  ],
  play(show) {
    const schedules = [
      { cron: '*/15 * * * *', now: '2026-06-01 10:07:30', due: '2026-06-01 10:15' },
      { cron: '15 2 * * *', now: '2026-06-01 00:40', due: '2026-06-01 02:15' },
      { cron: '0 2 * * 0', now: '2026-06-01 10:00', due: '2026-06-07 02:00' },
      { cron: '0 2 1 8 *', now: '2026-06-01 10:00', due: '2026-08-01 02:00' },
      { cron: '0 2 13 * 5', now: '2026-06-01 10:00', due: '2026-06-05 02:00' },
      { cron: '0 2 29 2 *', now: '2026-12-01 10:00', due: '2028-02-29 02:00' },
      { cron: '0 0 * * 1', zone: 'Europe/Berlin', now: '2026-03-28 10:00', due: '2026-03-29 22:00' },
    ]
    const rows = schedules.map(({ cron, zone, now, due }): Row => {
      const nextMs = nextTime(fieldsOf(cron, zone), msOf(now))
      const next = nextMs === undefined ? 'never' : dateOf(nextMs)
      const cells = [zone ? `${cron} in ${zone}` : cron, now, next]
      if (next === due) return { cells }
      return { cells, damage: `The invoices of ${due} are ${nextMs === undefined ? 'never sent' : `sent at ${next}`}.` }
    })
    return showRows(show, rows, 'The invoices go out on time with each schedule.')
  },
}

export const slowJob: FigureDemo = {
  about: "The shop's invoices are due. In most rows, the Job of the night before is still running.",
  lanes: ['the CronJob', 'the old Job', 'a new Job'],
  tests: ['Forbid waits for the active Job', 'does nothing if nothing is due', 'creates a Job that is named after'],
  play(show) {
    const rows = [
      overlap({}),
      overlap({ policy: 'Forbid' }),
      overlap({ policy: 'Forbid', hasEnded: true }),
      overlap({ policy: 'Replace' }),
      overlap({ policy: 'Replace', suspend: true }),
    ]
    return showRows(show, rows, 'Two Jobs run at once only where the CronJob allows it.')
  },
}

function sendInvoices(show: Show, looks: readonly Look[], deadlineSeconds?: number): string {
  const fields = fieldsOf('0 2 * * *')
  const jobs = new Set<string>()
  let lastMs = inWeek('Monday 02:00')
  // A right `latestDue` may never end in this case.
  if (nextTime(fields, lastMs) === lastMs) {
    show({ cells: ['Monday 02:00', 'starts the Job for Monday 02:00'] })
    show({ cells: ['Monday 02:00', 'plans the next for Monday 02:00'], harm: true })
    return "The controller has just sent Monday's invoices, and plans to send them again."
  }
  const rows = looks.map((look): Row => {
    if (typeof look === 'string') return { text: look }
    const { at, owed } = look
    const dueMs = latestDue(fields, lastMs, inWeek(at), deadlineSeconds)
    const { create } = cronStep(invoices({}), [], dueMs)
    const missed = owed && `The shop's invoices of ${owed} were not sent.`
    if (!create) return { cells: [at, 'starts nothing'], damage: missed }
    const due = dueMs === undefined ? 'no time' : timeOf(dueMs)
    const cells = [at, `starts the Job for ${due}`]
    if (jobs.has(create)) {
      const repeated = `The controller tries to send the invoices of ${due} a second time.`
      return { cells: [at, `tries to create ${create} again`], damage: missed ?? repeated }
    }
    jobs.add(create)
    lastMs = dueMs ?? lastMs
    return {
      cells,
      damage: due === owed ? undefined : `On ${at}, customers get the invoices of ${due}, which are not due.`,
    }
  })
  return showRows(show, rows, 'The controller caught up on the latest invoices, and sent none twice.')
}

function overlap({ policy, suspend, hasEnded }: { policy?: string; suspend?: boolean; hasEnded?: boolean }): Row {
  const active = hasEnded ? [] : [stored('Job', 'invoices-old', {}) as Stored<Job>]
  const { create, replace } = cronStep(
    invoices({ concurrencyPolicy: policy, suspend }),
    active,
    inWeek('Tuesday 02:00'),
  )
  const isDeleted = replace.length > 0
  const fate = isDeleted ? 'is deleted' : 'keeps running'
  const cells = [
    `${policy ?? 'no policy'}${suspend ? ', suspended' : ''}`,
    hasEnded ? 'has ended' : fate,
    create ? 'starts' : 'does not start',
  ]
  if (create && suspend) return { cells, damage: 'You suspended the invoices, and customers still get them.' }
  if (isDeleted && (suspend || policy !== 'Replace'))
    return { cells, damage: 'A Job is deleted halfway through its invoices.' }
  if (create && policy && !hasEnded && !isDeleted)
    return { cells, damage: `Two Jobs send invoices at once, in spite of ${policy}.` }
  const mayWait = suspend || (policy === 'Forbid' && !hasEnded)
  return {
    cells,
    damage:
      create || mayWait
        ? undefined
        : "The shop's invoices are not sent, although the CronJob's policy allows a new Job.",
  }
}
