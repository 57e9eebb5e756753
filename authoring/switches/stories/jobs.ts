/** The runs of `labs/running/jobs.md`. The chapter tells its reader the numbers that are assumed here. */
import type { Verdict } from '#course/switches/recording.ts'
import { resources } from '#kit/api/resources.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { type DecisionReader, fromEvent, killsAfterGracePeriod } from '../decisions.ts'
import { livePods } from '../pod-rows.ts'
import { EXAMPLE_IMAGE } from '../shop.ts'
import type { Stage } from '../stage.ts'
import { type Story, verdictOf } from '../story.ts'

const IMAGE = 'invoices:1'
const INVOICES = 30
const MAIL_SECONDS = 3
const SLOW_MAIL_SECONDS = 9
const PERIOD_MINUTES = 3
/** The first Job is due in this second of the figure. */
const DUE_AT = 15
const EVICTION_AT = 35
const OUTAGE = { from: 5, to: 60 }

const createsJob: DecisionReader = ({ resource, verb }) =>
  resource === 'jobs' && verb === 'create' ? { component: 'CronJob controller', text: 'creates a Job' } : undefined

const isForbidden = fromEvent(/^JobAlreadyActive/, 'CronJob controller', 'creates no Job, because one is still running')

/** The controller repeats this event while it waits, and the last repetition can be written after the next Job. */
const holdsJobBack: DecisionReader = (write) => (write.verb === 'create' ? isForbidden(write) : undefined)

export const jobs: Story = {
  manifest: `apiVersion: batch/v1
kind: CronJob
metadata:
  name: invoices
spec:
  # A run can be repeated or skipped, so the program must be safe to repeat,
  # and must handle all the work that is waiting. Use your own schedule.
  schedule: "*/${PERIOD_MINUTES} * * * *"
  # In a zone with daylight saving time, avoid the hour of the clock change.
  timeZone: Etc/UTC
  # With Forbid, a pod on a dead node blocks all later runs until the node
  # returns or is removed. Alert on the age of status.lastSuccessfulTime.
  concurrencyPolicy: {{concurrency}}
  {{deadline}}
  jobTemplate:
    spec:
      # This ends a run that hangs. It must be well above your slowest run,
      # including its retries.
      activeDeadlineSeconds: 900
      backoffLimit: {{retries}}
      podReplacementPolicy: {{replacement}}
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: invoices
            ${EXAMPLE_IMAGE}
            image: ${IMAGE}
            # Measure what your own program needs.
            resources:
              requests: { cpu: 100m, memory: 128Mi }
              limits: { memory: 128Mi }`,
  switches: [
    { name: 'concurrency', label: 'concurrencyPolicy', values: ['Allow', 'Forbid', 'Replace'] },
    { name: 'deadline', label: 'deadline', values: ['none', '20'], lines: { 20: 'startingDeadlineSeconds: 20' } },
    { name: 'retries', label: 'backoffLimit', values: ['6', '0'] },
    { name: 'replacement', label: 'podReplacementPolicy', values: ['TerminatingOrFailed', 'Failed'] },
  ],
  goal: `Send all ${INVOICES} invoices without waiting for a later run, and at most one twice.`,
  counted: { label: 'invoices', good: 'sent', bad: 'sent again' },
  // A Job's name ends with the minute at which it was due, and the simulation begins at a full hour.
  labelOf: ({ metadata }) => `Job ${(Number(metadata!.labels!['job-name']!.split('-')[1]) % 60) / PERIOD_MINUTES}`,
  decisions: [
    createsJob,
    holdsJobBack,
    fromEvent(/^SuccessfulDelete: Deleted job/, 'CronJob controller', 'deletes the running Job'),
    killsAfterGracePeriod,
    fromEvent(/^BackoffLimitExceeded/, 'Job controller', 'gives up: BackoffLimitExceeded'),
  ],
  situations: [
    {
      name: 'long',
      title: 'The mail server is slow, so a run takes longer than three minutes',
      seconds: 360,
      async play(stage) {
        await openOffice(stage, SLOW_MAIL_SECONDS)
        await stage.runTo(DUE_AT + PERIOD_MINUTES * 60)
        stage.notePeriod('next run is due')
        return judge(stage)
      },
    },
    {
      name: 'eviction',
      title: 'The pod is evicted in the middle of its work',
      seconds: 180,
      async play(stage) {
        await openOffice(stage, MAIL_SECONDS)
        await stage.runTo(EVICTION_AT)
        stage.notePeriod('its node is drained')
        stage.cluster.journal.onWrite(({ resource, verb, name }) => {
          if (resource !== 'pods' || verb !== 'create') return
          stage.noteDecision({ component: 'Job controller', text: 'creates a new pod', pod: name })
        })
        await stage.type(`kubectl drain ${livePods(stage.cluster)[0]!.spec!.nodeName}`)
        return judge(stage)
      },
    },
    {
      name: 'missed',
      title: `The controllers are down when the run is due, at 0:${DUE_AT}`,
      seconds: 180,
      async play(stage) {
        await openOffice(stage, MAIL_SECONDS)
        await stage.runTo(OUTAGE.from)
        await stage.cluster.play({ type: 'stop', component: 'kube-controller-manager' })
        await stage.runTo(OUTAGE.to)
        await stage.cluster.play({ type: 'start', component: 'kube-controller-manager' })
        stage.notePeriod('no controllers', OUTAGE.from)
        // A skipped run writes nothing, so only the missing Job shows it.
        await stage.runTo(OUTAGE.to + 2)
        if (stage.cluster.list(resources.jobs).length === 0) {
          stage.noteDecision({ component: 'CronJob controller', text: 'skips the run: its deadline has passed' })
        }
        return judge(stage)
      },
    },
  ],
}

async function openOffice(stage: Stage, mailSeconds: number): Promise<void> {
  await stage.open({ images: { [IMAGE]: invoiceProgram(stage, mailSeconds) } })
  await stage.begin(PERIOD_MINUTES * 60 - DUE_AT)
}

/** The program reads the open invoices once. It sends each, waits for the mail server, and then marks it as sent. */
function invoiceProgram(stage: Stage, mailSeconds: number): PretendImage {
  const openInDatabase = new Set(Array(INVOICES).keys())
  const received = new Set<number>()
  return ({ pod, clock, exit, onSigterm }) => {
    const list = [...openInDatabase]
    const sendNext = (): void => {
      const invoice = list.shift()
      if (invoice === undefined) {
        clock.setTimer(1000, () => exit(0))
        return
      }
      stage.count(received.has(invoice) ? 'bad' : 'good')
      received.add(invoice)
      clock.setTimer(mailSeconds * 1000, () => {
        openInDatabase.delete(invoice)
        sendNext()
      })
    }
    stage.pods.activities.set(pod.metadata.name, 'sends')
    // Linux ignores the signal if the first process of a container has no handler for it.
    onSigterm(() => {})
    sendNext()
  }
}

async function judge(stage: Stage): Promise<Verdict> {
  const { good: sent, bad: repeated } = await stage.finish()
  const share = sent === INVOICES ? `All ${INVOICES}` : `${sent > 0 ? `Only ${sent}` : 'None'} of the ${INVOICES}`
  const delivery = { text: `${share} invoices went out.`, isGood: sent === INVOICES }
  if (sent === 0) return verdictOf(delivery)
  const duplicates = ['None was', 'Only one was'][repeated] ?? `${repeated} invoices were`
  return verdictOf(delivery, { text: `${duplicates} sent twice.`, isGood: repeated <= 1 })
}
