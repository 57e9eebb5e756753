/** Step 3.1: the scheduling queue. Every call gets the current time, in milliseconds. */
import { describe, expect } from 'vitest'
import { objectKey, type Pod } from '#kit/api/objects.ts'
import type { QueuedPod } from '#kit/contracts/scheduling.ts'
import * as queueModule from '#scheduler/queue.ts'
import { SchedulingQueue } from '#scheduler/queue.ts'
import { createRandom } from '#simulators/random.ts'
import { combinations } from '#testing/all-inputs.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { deepFreeze, withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import { expectFor } from './checks.ts'
import { container, inNamespace, pod, queued } from './fixtures.ts'

const { backoffMs } = withFrozenInputs(queueModule)

const QUEUE = 'kube-scheduler backend/queue/scheduling_queue.go'
/** Known pods and missed changes make sense only once the learner's queue can wake a pod. */
const MOVE_ALL = 'SchedulingQueue.moveAll'
const MINUTE = 60_000
const name = (one: QueuedPod | undefined) => one?.pod.metadata?.name
/** Which pod is popped at each of these times: `{ 'popped at 8999 ms': 'nobody', 'popped at 9000 ms': 'web' }`. */
const poppedAt = (queue: SchedulingQueue, ...timesMs: number[]) =>
  Object.fromEntries(timesMs.map((nowMs) => [`popped at ${nowMs} ms`, name(queue.pop(nowMs)) ?? 'nobody']))

describe('back-off', () => {
  labTest(
    'the back-off doubles from 1 s up to 10 s',
    {
      scenario: 'A pod cannot be scheduled, again and again: 7 times, then 23, 33 and 2,000 times.',
      rule: 'The back-off after the nth failure is 1 s × 2ⁿ⁻¹, but at most 10 s, however large n is.',
      source: 'kube-scheduler podInitialBackoffSeconds, podMaxBackoffSeconds',
    },
    () => {
      expect([1, 2, 3, 4, 5, 6, 7].map(backoffMs)).toEqual([1000, 2000, 4000, 8000, 10_000, 10_000, 10_000])
      for (const attempts of [23, 33, 2000]) expectFor(`${attempts} attempts`, () => backoffMs(attempts)).toBe(10_000)
    },
  )
})

describe('the active pods', () => {
  labTest(
    'a new pod becomes active, and is in the queue once',
    {
      scenario: 'The pods web and db are added. Then another event about web arrives.',
      rule: 'A pod that is not in the queue becomes active. A pod that is in the queue stays in its place.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('web'), 0)
      queue.add(pod('db'), 0)
      expect(queue.sizes(), 'after web and db').toEqual({ active: 2, backoff: 0, unschedulable: 0 })
      queue.add(pod('web'), 10)
      expect(queue.sizes(), 'after web again').toEqual({ active: 2, backoff: 0, unschedulable: 0 })
      noteRule('A name is unique only within its namespace.')
      noteScenario('A pod web of the namespace shop is added, too.')
      queue.add(inNamespace('shop', pod('web')), 20)
      expect(queue.sizes()).toEqual({ active: 3, backoff: 0, unschedulable: 0 })
    },
  )

  labTest(
    'pop returns undefined when the queue is empty',
    {
      scenario: 'The queue is empty.',
      rule: 'pop never waits for a pod: it returns undefined, and the loop sleeps.',
      source: QUEUE,
    },
    () => {
      expect({ popped: new SchedulingQueue().pop(0) }).toEqual({ popped: undefined })
    },
  )

  labTest(
    'pods of the same priority come out in the order in which they were added',
    {
      scenario: 'Three pods of the same priority arrive one after the other.',
      rule: 'A popped pod leaves the queue. If priorities are equal, the pod that has waited longer comes first; if these times are equal too, the pod that was added first.',
      source: 'kube-scheduler plugins/queuesort',
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('first'), 1000)
      queue.add(pod('second'), 2000)
      queue.add(pod('third'), 2000)
      expect([queue.pop(3000), queue.pop(3000), queue.pop(3000), queue.pop(3000)].map(name)).toEqual([
        'first',
        'second',
        'third',
        undefined,
      ])
    },
  )

  labTest(
    'a pod with a higher priority comes out first',
    {
      scenario: 'Pods with priority 0 wait. Then a pod with priority 1000 is added.',
      rule: 'The priority matters more than the waiting time.',
      source: 'kube-scheduler plugins/queuesort',
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('early'), 1000)
      queue.add(pod('vital', { priority: 1000 }), 9000)
      queue.add(pod('late'), 9000)
      expect([queue.pop(9000), queue.pop(9000), queue.pop(9000)].map(name)).toEqual(['vital', 'early', 'late'])
    },
  )

  labTest(
    'a pod that is reported again is in the queue once, with its newest content',
    {
      scenario: 'A pod waits in the queue. Its labels change, so another event about it arrives.',
      rule: 'A pod is in at most one place. The new content replaces the old one.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('web'), 0)
      queue.add(pod('web', {}, { app: 'web' }), 10)
      const { metadata } = queue.pop(20)?.pod ?? {}
      expect({ popped: metadata?.name, labels: metadata?.labels }).toEqual({ popped: 'web', labels: { app: 'web' } })
      expect({ 'popped after it': name(queue.pop(20)) }).toEqual({ 'popped after it': undefined })
    },
  )

  labTest(
    'a pod whose back-off has ended counts as active',
    {
      scenario: 'A pod fails with an error at 0 s, for the first time. So its back-off ends at 1 s.',
      rule: 'A pod is ready from the millisecond at which its back-off ends.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('web'), { attempts: 1 }), 0, 'error')
      expect(poppedAt(queue, 1000)).toEqual({ 'popped at 1000 ms': 'web' })
    },
  )

  labTest(
    'a popped pod has the number of its attempts, including the one that starts now',
    {
      scenario: 'A pod is tried, fails, and is tried again.',
      rule: 'Each attempt of a pod is counted; otherwise its back-off never grows.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('web'), 0)
      const first = queue.pop(0)!
      queue.retryLater(first, 0, 'error')
      const second = queue.pop(1000)
      expect([first, second].map((one) => ({ popped: name(one), attempts: one?.attempts }))).toEqual([
        { popped: 'web', attempts: 1 },
        { popped: 'web', attempts: 2 },
      ])
    },
  )

  labTest(
    'a pod has waited since it was added, or since its last failure',
    {
      scenario: 'A pod fails at 5 s, and its back-off ends at 6 s. At 7 s a new pod is added. At 8 s both are active.',
      rule: 'sinceMs is the time of add for a new pod, and the time of retryLater for a failed one. So the failed pod has waited longer.',
      source: 'kube-scheduler plugins/queuesort',
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('failed-at-5s')), 5000, 'error')
      queue.add(pod('new-at-7s'), 7000)
      expect([queue.pop(8000), queue.pop(8000)].map((one) => ({ popped: name(one), sinceMs: one?.sinceMs }))).toEqual([
        { popped: 'failed-at-5s', sinceMs: 5000 },
        { popped: 'new-at-7s', sinceMs: 7000 },
      ])
    },
  )

  labTest(
    'an active pod that changes keeps its turn',
    {
      scenario: 'Pod first is added at 0 s, pod second at 1 s. At 2 s the labels of first change.',
      rule: 'A change does not start the waiting time again: first has still waited longer.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('first'), 0)
      queue.add(pod('second'), 1000)
      queue.add(pod('first', {}, { patched: 'yes' }), 2000)
      expect([queue.pop(3000), queue.pop(3000)].map(name)).toEqual(['first', 'second'])
      noteRule('Of pods that have waited equally long, the one that was added first comes first, also after a change.')
      noteScenario('first and second are both added at 4 s. Then the labels of first change.')
      queue.add(pod('first'), 4000)
      queue.add(pod('second'), 4000)
      queue.add(pod('first', {}, { patched: 'yes' }), 5000)
      expect([queue.pop(6000), queue.pop(6000)].map(name)).toEqual(['first', 'second'])
    },
  )
})

describe('a pod whose attempt failed', () => {
  labTest(
    'a pod goes to back-off after an error, and becomes active again by itself',
    {
      scenario: 'The API server refuses a binding at 5 s. It was the third attempt, so the back-off is 4 s.',
      rule: 'After an error, a pod becomes active again when its back-off ends. No change in the cluster is needed.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('web'), { attempts: 3 }), 5000, 'error')
      expect({ nextDueMs: queue.nextDueMs() }).toEqual({ nextDueMs: 9000 })
      expect(poppedAt(queue, 8999, 9000)).toEqual({ 'popped at 8999 ms': 'nobody', 'popped at 9000 ms': 'web' })
    },
  )

  labTest(
    'an unschedulable pod waits for a change in the cluster',
    {
      scenario: 'A pod fits on no node at 1 s. Time passes, and nothing changes in the cluster.',
      rule: 'An unschedulable pod is tried again after a change in the cluster, or after five minutes without one.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('huge')), 1000, 'unschedulable')
      expect(queue.sizes()).toEqual({ active: 0, backoff: 0, unschedulable: 1 })
      expect(poppedAt(queue, 30_000, 1000 + 5 * MINUTE - 1, 1000 + 5 * MINUTE)).toEqual({
        'popped at 30000 ms': 'nobody',
        'popped at 300999 ms': 'nobody',
        'popped at 301000 ms': 'huge',
      })
    },
  )

  labTest(
    'a pod that is woken keeps the number of its attempts',
    {
      scenario:
        'A pod fitted on no node at 0 s, for the fourth time. It is woken at 20 s by a node that joins, or by a toleration that its user adds, or after five minutes.',
      rule: 'Whatever wakes a pod, its attempts and sinceMs stay. A woken pod that counts as new never gets a longer back-off.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      const wake: Record<string, (queue: SchedulingQueue) => void> = {
        'a node joins': (queue) => queue.moveAll(20_000),
        'its spec changes': (queue) => queue.add(pod('huge', { tolerations: [{ operator: 'Exists' }] }), 20_000),
        'five minutes pass': () => {},
      }
      for (const [reason, act] of Object.entries(wake)) {
        noteInput(reason)
        const queue = new SchedulingQueue()
        queue.retryLater(queued(pod('huge'), { attempts: 4 }), 0, 'unschedulable')
        act(queue)
        const { attempts, sinceMs } = queue.pop(5 * MINUTE) ?? {}
        expect({ attempts, sinceMs }).toEqual({ attempts: 5, sinceMs: 0 })
      }
    },
  )

  labTest(
    'all pods whose time has come compete for the next pop',
    {
      scenario:
        'Three pods wait in the same place. The time of not-yet has not come, but that of plain and of vital (priority 1000) has. A new pod is active.',
      rule: 'The next pod is the first by goesBefore of all pods that are ready, wherever they have waited.',
      source: QUEUE,
    },
    () => {
      for (const why of ['error', 'unschedulable'] as const) {
        noteInput(`The three pods wait because of: ${why}`)
        const queue = new SchedulingQueue()
        const nowMs = why === 'error' ? 1000 : 5 * MINUTE
        queue.retryLater(queued(pod('not-yet')), 1, why)
        queue.retryLater(queued(pod('plain')), 0, why)
        queue.retryLater(queued(pod('vital', { priority: 1000 })), 0, why)
        queue.add(pod('new'), 500)
        const popped = Array.from({ length: 4 }, () => name(queue.pop(nowMs)) ?? 'nobody')
        expect(popped).toEqual(['vital', 'plain', 'new', 'nobody'])
      }
    },
  )

  labTest(
    'moveAll makes an unschedulable pod active if its back-off has ended',
    {
      scenario: 'A pod fitted on no node at 0 s. At 20 s a node joins the cluster.',
      rule: 'After the back-off, an unschedulable pod is tried as soon as something changes.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('huge')), 0, 'unschedulable')
      queue.moveAll(20_000)
      expect(queue.sizes()).toEqual({ active: 1, backoff: 0, unschedulable: 0 })
      expect(poppedAt(queue, 20_000)).toEqual({ 'popped at 20000 ms': 'huge' })
    },
  )

  labTest(
    'moveAll moves an unschedulable pod to back-off if its back-off has not ended',
    {
      scenario: 'A pod failed for the fourth time at 0 s, so its back-off is 8 s. At 3 s a node joins the cluster.',
      rule: 'moveAll never shortens a back-off: a busy cluster has thousands of changes.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('huge'), { attempts: 4 }), 0, 'unschedulable')
      queue.moveAll(3000)
      expect(queue.sizes()).toEqual({ active: 0, backoff: 1, unschedulable: 0 })
      expect(poppedAt(queue, 7999, 8000)).toEqual({ 'popped at 7999 ms': 'nobody', 'popped at 8000 ms': 'huge' })
    },
  )

  labTest(
    'moveAll wakes every unschedulable pod, and leaves the others alone',
    {
      scenario:
        'At 0 s, the pods a and b fitted on no node, and the fourth attempt of pod c ended with an error. At 3 s a node joins.',
      rule: 'Every unschedulable pod is tried again. A pod in back-off stays there until its back-off ends.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('a')), 0, 'unschedulable')
      queue.retryLater(queued(pod('b')), 0, 'unschedulable')
      queue.retryLater(queued(pod('c'), { attempts: 4 }), 0, 'error')
      queue.moveAll(3000)
      expect(queue.sizes()).toEqual({ active: 2, backoff: 1, unschedulable: 0 })
    },
  )

  labTest(
    'a failed pod does not miss a change that happened during its attempt',
    {
      scenario: 'A pod is popped. During its attempt a node joins. The attempt did not see that node, and fails.',
      rule: 'A pod waits for a change only if its attempt has seen all changes so far. Otherwise it waits only for its back-off.',
      source: `${QUEUE} (moveRequestCycle)`,
      waitsFor: MOVE_ALL,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('web'), 0)
      const attempt = queue.pop(0)!
      queue.moveAll(1)
      queue.retryLater(attempt, 2, 'unschedulable')
      expect(queue.sizes()).toEqual({ active: 0, backoff: 1, unschedulable: 0 })
      noteScenario(
        'Within one millisecond, web is popped again, another node joins, and db is popped. Both attempts fail.',
      )
      queue.add(pod('db'), 5000)
      const beforeChange = queue.pop(5000)!
      queue.moveAll(5000)
      const afterChange = queue.pop(5000)!
      queue.retryLater(afterChange, 5000, 'unschedulable')
      queue.retryLater(beforeChange, 5000, 'unschedulable')
      expect(poppedAt(queue, 20_000, 20_001)).toEqual({ 'popped at 20000 ms': 'web', 'popped at 20001 ms': 'nobody' })
    },
  )

  labTest(
    'a failed pod is not tried again because of a change before its attempt',
    {
      scenario: 'A node joins. After that, a pod is popped. Its attempt sees the node, but the pod does not fit.',
      rule: 'A pod whose attempt has seen all changes so far waits for the next one.',
      source: `${QUEUE} (moveRequestCycle)`,
      waitsFor: MOVE_ALL,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('web'), 0)
      queue.moveAll(1)
      queue.retryLater(queue.pop(2)!, 3, 'unschedulable')
      expect(queue.sizes()).toEqual({ active: 0, backoff: 0, unschedulable: 1 })
      noteScenario('A second node joins. After that, the pod is popped again, and does not fit.')
      queue.moveAll(20_000)
      queue.retryLater(queue.pop(20_000)!, 20_000, 'unschedulable')
      expect(queue.sizes()).toEqual({ active: 0, backoff: 0, unschedulable: 1 })
    },
  )

  labTest(
    'a change of its spec wakes an unschedulable pod, a change of its status does not',
    {
      scenario: 'An unschedulable pod gets a condition from the scheduler itself; later its user adds a toleration.',
      rule: 'Only a change of spec or labels can help the pod. The status is written by the scheduler itself.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('web')), 0, 'unschedulable')
      noteInput('Its status changes.')
      queue.add({ ...pod('web'), status: { conditions: [{ type: 'PodScheduled', status: 'False' }] } }, 20_000)
      expect(queue.sizes()).toEqual({ active: 0, backoff: 0, unschedulable: 1 })
      noteInput('It gets a toleration.')
      queue.add(pod('web', { tolerations: [{ operator: 'Exists' }] }), 30_000)
      expect(queue.sizes()).toEqual({ active: 1, backoff: 0, unschedulable: 0 })
      noteRule('The next attempt sees the newest version of the pod.')
      expect({ tolerations: queue.pop(30_000)?.pod.spec?.tolerations }).toEqual({
        tolerations: [{ operator: 'Exists' }],
      })
    },
  )

  labTest(
    'each change of spec or labels wakes an unschedulable pod, and a change of its status does not',
    {
      scenario:
        'A pod is unschedulable, and its back-off has ended. An event brings it with a new resourceVersion. The input shows what else differs.',
      rule: 'A change of spec or labels can help the pod. Such a change may add, replace or remove something. A changed annotation may wake the pod, too, but need not.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      const web = pod('web')
      const variants = [
        {},
        { status: { phase: 'Pending' } },
        { annotations: { note: 'urgent' } },
        { labels: { app: 'web' } },
        { labels: { app: 'shop' } },
        { spec: { nodeSelector: { disk: 'ssd' } } },
        { spec: { tolerations: [{ operator: 'Exists' }] } },
        { spec: { containers: [container({ cpu: '1' })] } },
      ]
      const podWith = ({ spec, status, ...metadata }: (typeof variants)[number], resourceVersion: string) =>
        deepFreeze({
          ...web,
          metadata: { ...web.metadata, ...metadata, resourceVersion },
          spec: { ...web.spec, ...spec },
          status,
        }) as Pod
      for (const { before, after } of combinations({ before: variants, after: variants })) {
        noteInput({ before, after })
        const queue = new SchedulingQueue()
        queue.retryLater(queued(podWith(before, '1')), 0, 'unschedulable')
        queue.add(podWith(structuredClone(after), '2'), 20_000)
        const mayHelp = before.spec !== after.spec || before.labels !== after.labels
        // Without queueing hints, kube-scheduler also wakes a pod whose annotations have changed (isPodUpdated).
        if (!mayHelp && before.annotations !== after.annotations) continue
        expectEqual(queue.sizes().active === 1, mayHelp, 'whether the pod is active')
      }
    },
  )

  labTest(
    'a change of one pod wakes no other pod',
    {
      scenario: 'The pods web and db are unschedulable. The labels of web change.',
      rule: 'Only the pod that has changed is tried again. For the others, the cluster is as it was.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.retryLater(queued(pod('web')), 0, 'unschedulable')
      queue.retryLater(queued(pod('db')), 0, 'unschedulable')
      queue.add(pod('web', {}, { app: 'web' }), 20_000)
      expect(queue.sizes()).toEqual({ active: 1, backoff: 0, unschedulable: 1 })
    },
  )

  labTest(
    'a pod that waits gets its newest content, wherever it is',
    {
      scenario: 'A pod has failed. While it waits, an event brings it with a new resourceVersion.',
      rule: 'The next attempt sees the newest version of the pod, also if the change did not wake it.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      for (const why of ['error', 'unschedulable'] as const) {
        noteInput(`The pod waits because of: ${why}`)
        const queue = new SchedulingQueue()
        const web = pod('web')
        queue.retryLater(queued(web), 0, why)
        queue.add({ ...web, metadata: { ...web.metadata, resourceVersion: '2' } }, 500)
        const { resourceVersion } = queue.pop(5 * MINUTE)?.pod.metadata ?? {}
        expect({ resourceVersion }).toEqual({ resourceVersion: '2' })
      }
    },
  )

  labTest(
    'a pod that changes while it waits keeps its attempts and its back-off',
    {
      scenario:
        'A pod failed for the fourth time at 0 s, so its back-off is 8 s. Its labels are patched at 1 s and at 2 s.',
      rule: 'After another event about it, a pod keeps its attempts and its back-off.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    () => {
      for (const why of ['error', 'unschedulable'] as const) {
        const queue = new SchedulingQueue()
        queue.retryLater(queued(pod('web'), { attempts: 4 }), 0, why)
        queue.add(pod('web', {}, { patched: 'once' }), 1000)
        queue.add(pod('web', {}, { patched: 'twice' }), 2000)
        const early = name(queue.pop(7999)) ?? 'nobody'
        const due = queue.pop(8000)
        expect({ why, 'popped at 7999 ms': early, 'popped at 8000 ms': name(due), attempts: due?.attempts }).toEqual({
          why,
          'popped at 7999 ms': 'nobody',
          'popped at 8000 ms': 'web',
          attempts: 5,
        })
      }
    },
  )

  labTest(
    'a deleted pod is removed from all three places',
    {
      scenario: 'One pod is active, one is in back-off, one is unschedulable. All three are deleted.',
      rule: 'remove looks in all places.',
      source: QUEUE,
    },
    () => {
      const queue = new SchedulingQueue()
      queue.add(pod('a'), 0)
      queue.retryLater(queued(pod('b')), 0, 'error')
      queue.retryLater(queued(pod('c')), 0, 'unschedulable')
      for (const key of ['default/a', 'default/b', 'default/c']) queue.remove(key)
      expect(queue.sizes()).toEqual({ active: 0, backoff: 0, unschedulable: 0 })
      expect(poppedAt(queue, 10 * MINUTE)).toEqual({ 'popped at 600000 ms': 'nobody' })
    },
  )
})

describe('any sequence of calls', () => {
  labTest(
    'no pod is lost, none is in two places, and none waits forever',
    {
      scenario:
        'For two simulated hours, pods are added, popped, returned and woken at random. Then nothing changes any more.',
      rule: 'Every pod that was added and not yet scheduled is in exactly one place, and is popped in the end.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    (context) => {
      const seed = 3101
      context.seed(seed)
      const random = createRandom(seed)
      const queue = new SchedulingQueue()
      const open = new Set<string>()
      let nowMs = 0
      for (let round = 0; round < 2000; round++) {
        nowMs += random.below(7200)
        if (random.chance(0.4)) {
          const one = pod(`p${random.below(30)}`, { priority: random.below(3) })
          open.add(one.metadata!.name!)
          queue.add(one, nowMs)
        }
        if (random.chance(0.2)) queue.moveAll(nowMs)
        const popped = queue.pop(nowMs)
        if (!popped) continue
        expectEqual(
          { round, popped: name(popped), 'is waiting': open.has(name(popped)!) },
          {
            round,
            popped: name(popped),
            'is waiting': true,
          },
        )
        if (random.chance(0.2)) queue.moveAll(nowMs)
        if (random.chance(0.3)) open.delete(name(popped)!)
        else queue.retryLater(popped, nowMs, random.chance(0.5) ? 'error' : 'unschedulable')
        const { active, backoff, unschedulable } = queue.sizes()
        expectEqual(
          { round, 'pods in the queue': active + backoff + unschedulable },
          {
            round,
            'pods in the queue': open.size,
          },
        )
      }
      nowMs += 10 * MINUTE
      const left = new Set<string | undefined>()
      for (let count = 0; count <= open.size; count++) {
        const popped = queue.pop(nowMs)
        if (popped) left.add(name(popped))
      }
      expect(queue.sizes(), 'at last').toEqual({ active: 0, backoff: 0, unschedulable: 0 })
      expect({ 'popped at last': [...left].sort() }).toEqual({ 'popped at last': [...open].sort() })
    },
  )

  labTest(
    'each pop returns a pod whose turn it is, in its newest version',
    {
      scenario:
        'The pod shop/db has the priority 1, shop/job has -1, and the others have none. Their attempts overlap. The time begins at 0 ms.',
      rule: 'A failed pod is ready after its back-off. An unschedulable one also needs a change that its attempt has not seen, or five minutes. Of the ready pods, the first by goesBefore is next, and of equal new pods the one that was added first.',
      source: QUEUE,
      waitsFor: MOVE_ALL,
    },
    (context) =>
      checkSequences<QueueCall>(context, {
        count: 60,
        length: 70,
        draw: (random) => ({
          kind: random.pick(random.chance(0.7) ? FREQUENT_CALLS : RARE_CALLS),
          key: random.pick(['shop/web', 'shop/web', 'blog/web', 'blog/web', 'shop/db', 'shop/job']),
          relabelled: random.chance(0.3),
          why: random.pick(['error', 'unschedulable', 'unschedulable']),
          waitMs: random.pick([500, 1000, 2000, 10_000, 5 * MINUTE - 1000]),
        }),
        play: playQueue,
      }),
  )
})

const FREQUENT_CALLS = ['add', 'pop', 'fail'] as const
const RARE_CALLS = ['wait', 'wait', 'wait', 'moveAll', 'moveSome', 'remove', 'inspect'] as const
const PRIORITIES: Readonly<Record<string, number>> = { 'shop/db': 1, 'shop/job': -1 }

interface QueueCall {
  readonly kind: (typeof FREQUENT_CALLS | typeof RARE_CALLS)[number]
  readonly key: string
  readonly relabelled: boolean
  readonly why: 'error' | 'unschedulable'
  readonly waitMs: number
}

/** What has happened to a pod so far. */
interface PodHistory {
  readonly priority: number
  /** The value of the pod's only label. */
  label: number
  /** How many events have brought the pod. */
  version: number
  attempts: number
  sinceMs: number
  /** Since the last pop, something has happened that makes another attempt useful. */
  worthTrying: boolean
}

function readyAtMs({ attempts, sinceMs, worthTrying }: PodHistory): number {
  return sinceMs + (worthTrying ? ([0, 1000, 2000, 4000, 8000][attempts] ?? 10_000) : 5 * MINUTE)
}

function newestPod(key: string, { priority, label, version }: PodHistory): Pod {
  const [namespace, podName] = key.split('/')
  const plain = pod(podName!, priority === 0 ? {} : { priority }, { release: `${label}` })
  return deepFreeze({ ...plain, metadata: { ...plain.metadata, namespace, uid: key, resourceVersion: `${version}` } })
}

function playQueue(calls: readonly QueueCall[], tell: Tell): void {
  const queue = new SchedulingQueue()
  /** In order of arrival. */
  const histories = new Map<string, PodHistory>()
  const underWay = new Map<string, QueuedPod>()
  const waiting = () => [...histories].filter(([key]) => !underWay.has(key))
  let nowMs = 0

  function checkPop(): void {
    const ready = waiting().filter(([, history]) => readyAtMs(history) <= nowMs)
    const best = ready.filter(([, one]) =>
      ready.every(([, other]) => (one.priority - other.priority || other.sinceMs - one.sinceMs) >= 0),
    )
    const [firstNew] = best.find(([, { attempts }]) => attempts === 0) ?? []
    const allowed = best.filter(([key, { attempts }]) => attempts > 0 || key === firstNew).map(([key]) => key)
    const popped = queue.pop(nowMs)
    const key = popped ? objectKey(popped.pod) : 'nobody'
    if (!allowed.includes(key)) expectEqual(key, allowed[0] ?? 'nobody', 'the result of the last pop')
    if (!popped) return
    const history = histories.get(key)!
    history.attempts++
    history.worthTrying = false
    underWay.set(key, popped)
    expectEqual(popped.attempts, history.attempts, `the attempts of ${key}`)
    expectEqual(popped.pod, newestPod(key, history), `the pod ${key}`)
  }

  /** A queue may move a pod whose time has come in any call, so the place of a ready pod is left open. */
  function checkPlaces(): void {
    const { active, backoff, unschedulable } = queue.sizes()
    expectEqual(active + backoff + unschedulable, waiting().length, 'the number of pods in the queue')
    const dueTimesMs = waiting()
      .map(([, history]) => readyAtMs(history))
      .filter((dueMs) => dueMs > nowMs)
    expect(backoff + unschedulable, 'the pods that are not active').toBeGreaterThanOrEqual(dueTimesMs.length)
    expect(queue.nextDueMs() ?? Number.POSITIVE_INFINITY, 'nextDueMs').toBeLessThanOrEqual(Math.min(...dueTimesMs))
  }

  for (const { kind, key, relabelled, why, waitMs } of calls) {
    if (kind === 'add' && !underWay.has(key)) {
      const history = histories.get(key) ?? {
        priority: PRIORITIES[key] ?? 0,
        label: 0,
        version: 0,
        attempts: 0,
        sinceMs: nowMs,
        worthTrying: true,
      }
      histories.set(key, history)
      history.version++
      if (relabelled) history.label++
      history.worthTrying ||= relabelled
      tell(`add ${key} with the label release=${history.label}`)
      queue.add(newestPod(key, history), nowMs)
    } else if (kind === 'fail' && underWay.size > 0) {
      const failed = underWay.has(key) ? key : [...underWay.keys()][0]!
      tell(`retryLater ${failed} (${why})`)
      queue.retryLater(underWay.get(failed)!, nowMs, why)
      underWay.delete(failed)
      const history = histories.get(failed)!
      history.sinceMs = nowMs
      history.worthTrying ||= why === 'error'
    } else if (kind === 'remove' && histories.delete(key)) {
      tell(`remove ${key}`)
      queue.remove(key)
      underWay.delete(key)
    } else if (kind === 'moveAll') {
      tell('moveAll')
      queue.moveAll(nowMs)
      for (const history of histories.values()) history.worthTrying = true
    } else if (kind === 'moveSome') {
      tell(`moveSome, which helps ${key}`)
      queue.moveSome((one) => objectKey(one) === key, nowMs)
      for (const [each, history] of histories) history.worthTrying ||= each === key || underWay.has(each)
    } else if (kind === 'wait') {
      tell(`${waitMs} ms pass`)
      nowMs += waitMs
    } else if (kind === 'pop') {
      tell('pop')
      checkPop()
    } else if (kind === 'inspect') {
      tell('sizes and nextDueMs')
      checkPlaces()
    }
  }
}
