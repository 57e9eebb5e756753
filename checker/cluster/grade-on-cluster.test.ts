/** Whatever the cluster does, a run ends with the right grades or with a reason, and never waits in silence. */
import { expect, it } from 'vitest'
import type { Lab } from '#course/catalog.ts'
import type { Pod } from '#kit/api/objects.ts'
import { createRestClient } from '#kit/client/rest-client.ts'
import { withRetries } from '#kit/client/retry.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import type { JudgingOptions } from '../judge/judge-submission.ts'
import { type ClusterOptions, openCluster } from './grade-on-cluster.ts'
import { RUNNING, SimulatedCluster } from './simulated-cluster.ts'

const MINUTE = 60_000
const STUDENTS = ['ann', 'bob', 'eve', 'ida', 'sam']
const STEPS = ['3.1', '3.2', '3.3']
const RIGHT = STUDENTS.map((student) => STEPS.map((step) => `${step} of ${student}`).join(', '))

/** Returns for each student the results or the reason, or one reason if the run did not start. */
async function grade(arrange: Partial<SimulatedCluster>, choice: Partial<ClusterOptions> = {}, seed = 1) {
  const random = createRandom(seed)
  const cluster = Object.assign(new SimulatedCluster(random), arrange)
  const { clock, transport, startWorker } = cluster
  const printed: string[] = []
  let lastSignMs = 0
  let longestSilenceMs = 0
  const sign = () => {
    longestSilenceMs = Math.max(longestSilenceMs, clock.now() - lastSignMs)
    lastSignMs = clock.now()
  }
  const run = async () => {
    const opened = await openCluster({
      name: 'job',
      image: 'checker:1',
      version: 'same',
      submissions: STUDENTS.length,
      workers: 2,
      clock,
      startWorker,
      signal: new AbortController().signal,
      connect: (retries) => createRestClient(withRetries(transport, { ...retries, random: random.next })),
      progress(message) {
        printed.push(message)
        sign()
      },
      ...choice,
    })
    const judge = async (student: string) => {
      const results: string[] = []
      const submission = { labs: new Map([['03-scheduler', new Map([['queue.ts', student]])]]) }
      const labs = [{ steps: STEPS.map((id) => ({ id })) } as unknown as Lab]
      await opened.judgeSubmission(submission, labs, { parts: {}, bounds: {} } as JudgingOptions, ({ steps }) => {
        results.push(...steps.map(({ step, detail }) => `${step} of ${detail}`))
        sign()
      })
      return results.join(', ')
    }
    const all = await Promise.all(STUDENTS.map((student) => judge(student).catch(asReason)))
    await opened.close()
    return all
  }
  let outcomes: string[] | undefined
  void run()
    .catch((error: Error) => [asReason(error)])
    .then((all) => {
      outcomes = all
      sign()
    })
  while (!outcomes && clock.now() < 120 * MINUTE) await clock.advanceAsync(MINUTE)
  expect(outcomes, `seed ${seed} hangs`).toBeDefined()
  expect(longestSilenceMs, `the silence of seed ${seed}`).toBeLessThanOrEqual(3 * MINUTE)
  return { outcomes: outcomes!, printed: printed.join('\n'), cluster }
}

const asReason = ({ message }: Error) => `reason: ${message}`
const waiting = (reason: string) => ({ containerStatuses: [{ state: { waiting: { reason } } }] }) as Pod['status']

it('gives the right grades despite occasional faults and a minute without the API server', async () => {
  for (const seed of seeds(25)) {
    const outage = { fromMs: seed * 3_000, untilMs: seed * 3_000 + MINUTE }
    expect((await grade({ faultRate: 0.08, outage }, {}, seed)).outcomes, `seed ${seed}`).toEqual(RIGHT)
  }
})

it('gives the right grade or a reason when nearly everything fails', async () => {
  const all: string[] = []
  for (const seed of seeds(25)) {
    const { outcomes } = await grade({ faultRate: 0.5 }, {}, seed)
    const wrong = outcomes.filter((outcome, index) => outcome !== RIGHT[index] && !/^reason: \w/.test(outcome))
    expect(wrong, `seed ${seed}`).toEqual([])
    all.push(...outcomes)
  }
  expect(all).toContain(RIGHT[0])
  expect(all).toContain('reason: its pods on the cluster were lost again and again')
})

it('ends with a reason when the API server never returns', async () => {
  const { outcomes } = await grade({ outage: { fromMs: 20_000, untilMs: Number.POSITIVE_INFINITY } })
  expect(outcomes.at(-1)).toContain('could not be removed: connection refused')
})

it('waits for an image whose pull fails at first, and removes its Job at the end', async () => {
  let asked = 0
  const { outcomes, printed, cluster } = await grade({
    podStatus: () => (asked++ < 20 ? waiting('ImagePullBackOff') : RUNNING),
  })
  expect(printed).toContain('ImagePullBackOff')
  expect(outcomes).toEqual(RIGHT)
  expect(cluster.objects.has('jobs/job')).toBe(false)
})

it.each<[string, Partial<SimulatedCluster>, RegExp]>([
  ['a quota has no room', { refusal: 'exceeded quota: small' }, /15 min.*exceeded quota: small/],
  ['Pod Security refuses the pods', { refusal: 'violates PodSecurity "restricted"' }, /must allow .*"baseline"/],
  ['the image never comes', { podStatus: () => waiting('ImagePullBackOff') }, /ImagePullBackOff.*--image/],
  ['the name of the image is invalid', { podStatus: () => waiting('InvalidImageName') }, /cannot get the image/],
  [
    'the nodes have another architecture',
    { podStatus: () => ({ initContainerStatuses: [{ restartCount: 2 }] }) as Pod['status'] },
    /node-1.*--node-selector/,
  ],
  ['namespaces are forbidden', { forbidden: ['namespaces'] }, /--namespace NAME/],
  ['Jobs are forbidden', { forbidden: ['jobs'] }, /jobs is forbidden\n.*rights/],
  ['exec is forbidden', { forbidden: ['pods/exec'] }, /pods\/exec.*rights/],
])('says why when %s', async (_, arrange, reason) => {
  expect((await grade(arrange)).outcomes).toEqual([expect.stringMatching(reason)])
})

it('grades in a given namespace without the right to create one', async () => {
  const { outcomes, cluster } = await grade({ forbidden: ['namespaces'] }, { namespace: 'course' })
  expect(outcomes).toEqual(RIGHT)
  expect(cluster.objects.get('networkpolicies/checker-without-network')?.metadata?.namespace).toBe('course')
})
