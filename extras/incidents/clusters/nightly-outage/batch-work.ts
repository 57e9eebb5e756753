/** The work of the other team: a CronJob that is due every three minutes, and whose pods each compute one part. */
import type { CronJob, Job } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { parseSchedule } from '#kit/cron/schedule.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { demand, type IncidentStage } from '../../incident.ts'
import { waitUntil } from '../../parts/demands.ts'

export const PARTS = 6
const PART_MS = 25_000
const PERIOD_MINUTES = 3
const PERIOD_MS = PERIOD_MINUTES * 60_000

export class BatchWork {
  readonly #team: string
  readonly #name: string
  /** How many parts were computed, by the uid of the Job. A pod that ends without the program does not count. */
  readonly #results = new Map<string, number>()

  constructor(team: string, name: string) {
    this.#team = team
    this.#name = name
  }

  readonly image: PretendImage = ({ pod, log, use, clock, exit }) => {
    const job = pod.metadata.ownerReferences?.[0]?.uid ?? ''
    log('crunching numbers')
    use({ cpuMillicores: 900, memoryBytes: 200 * 2 ** 20 })
    clock.setTimer(PART_MS, () => {
      this.#results.set(job, (this.#results.get(job) ?? 0) + 1)
      exit(0)
    })
  }

  cronJob(image: string, priorityClassName: string | undefined): object {
    const containers = [{ name: this.#name, image, resources: { requests: { cpu: '900m' } } }]
    const template = { spec: { restartPolicy: 'Never', priorityClassName, containers } }
    return {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: this.#name, namespace: this.#team },
      spec: {
        schedule: `1-59/${PERIOD_MINUTES} * * * *`,
        concurrencyPolicy: 'Forbid',
        successfulJobsHistoryLimit: 1,
        jobTemplate: { spec: { completions: PARTS, parallelism: PARTS, template } },
      },
    }
  }

  /** The check can wait for only one run. For all later ones, it reads the schedule. */
  demandSchedule({ cluster }: IncidentStage): void {
    const { spec } = cluster.get<CronJob>(resources.cronJobs, this.#name, this.#team) ?? {}
    demand(spec && !spec.suspend, `The work of the team ${this.#team} no longer runs.`)
    demand(isDueEachPeriod(spec.schedule), `The work of the team ${this.#team} no longer starts every three minutes.`)
  }

  /** Waits until the CronJob controller starts a Job, and until that Job has all its results. */
  async demandNextRun(stage: IncidentStage): Promise<void> {
    const jobs = () => stage.cluster.list<Job>(resources.jobs, this.#team).map(({ metadata }) => metadata.uid)
    const earlier = jobs()
    const findNext = () => jobs().find((uid) => !earlier.includes(uid))
    await waitUntil(stage, findNext, PERIOD_MS + 5_000)
    const next = findNext()
    demand(next, `The work of the team ${this.#team} does not start within three minutes.`)
    const results = () => this.#results.get(next) ?? 0
    await waitUntil(stage, () => results() >= PARTS, PERIOD_MS)
    demand(
      results() >= PARTS,
      `After three minutes, the team ${this.#team} has only ${results()} of its ${PARTS} results.`,
    )
  }
}

function isDueEachPeriod(text: string): boolean {
  const schedule = parseSchedule(text)
  if ('everyMs' in schedule) return schedule.everyMs <= PERIOD_MS
  if ('problem' in schedule) return false
  const { minutes, hours, daysOfMonth, months, daysOfWeek } = schedule.fields
  const isEveryHour = hours.size === 24 && daysOfMonth.size === 31 && months.size === 12 && daysOfWeek.size === 7
  const isFollowedInTime = (minute: number) =>
    [...minutes].some((other) => other !== minute && (other - minute + 60) % 60 <= PERIOD_MINUTES)
  return isEveryHour && [...minutes].every(isFollowedInTime)
}
