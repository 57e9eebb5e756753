/** Step 3.7: the whole scheduler against a small API server, in simulated time. */
import { beforeEach, describe, expect } from 'vitest'
import type { Event, Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { TestWorld } from '#simulation/judge/test-world.ts'
import { labTest } from '#testing/lab-test.ts'
import { container, node, pod } from './fixtures.ts'

const SOURCE = 'kube-scheduler scheduler.go'

let world: TestWorld
let server: MemoryApiServer
let client: ApiClient

beforeEach(() => {
  world = new TestWorld()
  server = new MemoryApiServer(world)
  client = server.client()
})

function start(): Promise<RunningComponent> {
  return startScheduler({ client, clock: world.clock, log: world.log, random: () => 0 })
}

const createNode = (name: string, cpu = '4') => client.create<Node>(resources.nodes, node(name, { cpu }))
const createPod = (name: string, cpu = '100m') =>
  client.create<Pod>(resources.pods, withoutUid(pod(name, { containers: [container({ cpu })] })))
const bound = (name: string) =>
  server.until<Pod>(resources.pods, `default/${name}`, (one) => Boolean(one.spec?.nodeName))
const events = (satisfies: (all: readonly Event[]) => boolean) => server.untilList<Event>(resources.events, satisfies)
const refused = (name: string) =>
  server.until<Pod>(resources.pods, `default/${name}`, (one) =>
    Boolean(one.status?.conditions?.some(({ type, status }) => type === 'PodScheduled' && status === 'False')),
  )

describe('the scheduler', () => {
  labTest(
    'the scheduler binds pending pods and writes Events',
    {
      scenario: 'One pod exists before the scheduler starts, another one is created later. One node has room for both.',
      rule: 'For each pod without a node, the scheduler sends a POST to the subresource binding, and writes an Event.',
      source: SOURCE,
    },
    () =>
      world.play(async () => {
        await createNode('n1')
        await createPod('early')
        await start()
        expect(await bound('early')).toMatchObject({ metadata: { name: 'early' }, spec: { nodeName: 'n1' } })
        await createPod('late')
        await bound('late')
        const all = await events((list) => list.length === 2)
        expect(
          all.map(({ reason, note, type, reportingController }) => [reason, note, type, reportingController]),
        ).toEqual([
          ['Scheduled', 'Successfully assigned default/early to n1', 'Normal', 'default-scheduler'],
          ['Scheduled', 'Successfully assigned default/late to n1', 'Normal', 'default-scheduler'],
        ])
        expect(all[0]?.regarding).toMatchObject({ kind: 'Pod', namespace: 'default', name: 'early' })
      }),
  )

  labTest(
    'the same resources are never given to two pods',
    {
      scenario: 'Ten pods with 1 CPU each are created at once. Two nodes have 3 CPUs each.',
      rule: 'assume reserves the resources before the binding is answered. So six pods are bound, three on each node, and four do not fit.',
      source: SOURCE,
    },
    () =>
      world.play(async () => {
        await createNode('n1', '3')
        await createNode('n2', '3')
        await start()
        const names = Array.from({ length: 10 }, (_, n) => `p${n}`)
        await Promise.all(names.map((name) => createPod(name, '1')))
        const all = await server.untilList<Pod>(resources.pods, (list) =>
          list.every((one) => one.spec?.nodeName || one.status?.conditions?.some(({ status }) => status === 'False')),
        )
        const on = (name: string) => all.filter((one) => one.spec?.nodeName === name).length
        expect({ 'pods on n1': on('n1'), 'pods on n2': on('n2') }).toEqual({ 'pods on n1': 3, 'pods on n2': 3 })
      }),
  )

  labTest(
    'the scheduler explains why a pod does not fit, and tries again when a node joins',
    {
      scenario: 'A pod requests 2 CPUs, and the only node has 1. Then a larger node joins.',
      rule: 'First come an Event of type Warning and the condition PodScheduled=False. The new node wakes the pod, after its back-off of 1 s.',
      source: SOURCE,
    },
    () =>
      world.play(async () => {
        // The node is too small even when it is empty. Whether evictions "may help" there is open.
        const message = expect.toBeOneOf(
          ['No preemption victims found for incoming pod', 'Preemption is not helpful for scheduling'].map(
            (verdict) =>
              `0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 nodes are available: 1 ${verdict}.`,
          ),
        )
        await createNode('small', '1')
        await start()
        await createPod('big', '2')
        const waiting = await refused('big')
        expect(waiting.status?.conditions).toMatchObject([{ reason: 'Unschedulable', message }])
        const [event] = await events((list) => list.length > 0)
        expect(event).toMatchObject({ type: 'Warning', reason: 'FailedScheduling', note: message })

        await createNode('large', '4')
        expect(await bound('big')).toMatchObject({ metadata: { name: 'big' }, spec: { nodeName: 'large' } })
      }),
  )

  labTest(
    'a change that cannot help does not wake an unschedulable pod',
    {
      scenario:
        'A pod is too large for the node. Then a kubelet updates the status of its node and of another pod several times, and a third pod is bound.',
      rule: 'Status updates of kubelets, and new bindings, free no resources.',
      source: 'kube-scheduler eventhandlers.go',
    },
    () =>
      world.play(async () => {
        await createNode('n1', '1')
        await start()
        await createPod('small')
        await bound('small')
        await createPod('big', '2')
        await refused('big')
        for (const reason of ['a', 'b', 'c']) {
          const status = { conditions: [{ type: 'Ready', status: 'True', reason }] }
          const type = 'application/strategic-merge-patch+json'
          await client.patch(resources.nodes, { name: 'n1', subresource: 'status' }, type, { status })
          const ref = { namespace: 'default', name: 'small', subresource: 'status' }
          await client.patch(resources.pods, ref, type, { status })
          await world.pass(10_000)
        }
        await createPod('third')
        await bound('third')
        await world.pass(10_000)
        const warnings = server.writes.filter(({ path, method }) => path.includes('/events') && method === 'PATCH')
        expect(warnings).toEqual([])
      }),
  )

  labTest(
    'an assumed pod is forgotten if the API server refuses the binding',
    {
      scenario:
        'The only node has room for one pod. The binding of pod a is refused. Then a is deleted, and pod b is created.',
      rule: 'After a failed binding, the resources are free again, and the pod is tried again later.',
      source: SOURCE,
    },
    () =>
      world.play(async () => {
        await createNode('n1', '1')
        const refusal = new StatusError(409, 'Conflict', 'refused by the test')
        server.failNext(refusal, ({ path }) => path.endsWith('/a/binding'))
        await start()
        await createPod('a', '1')
        expect((await refused('a')).status?.conditions).toMatchObject([
          { reason: 'SchedulerError', message: 'refused by the test' },
        ])
        await client.delete(resources.pods, { namespace: 'default', name: 'a' }, { gracePeriodSeconds: 0 })
        await createPod('b', '1')
        expect(await bound('b')).toMatchObject({ metadata: { name: 'b' }, spec: { nodeName: 'n1' } })
      }),
  )

  labTest(
    'the scheduler continues after lost connections and after a restart',
    {
      scenario: 'The API server drops all connections; later the scheduler itself is stopped and started again.',
      rule: 'The scheduler can read everything that it needs from the API server again.',
      source: SOURCE,
    },
    () =>
      world.play(async () => {
        await createNode('n1')
        const first = await start()
        await createPod('a')
        await bound('a')
        server.dropConnections()
        await createPod('b')
        await bound('b')
        await first.stop()
        await createPod('c')
        await start()
        expect(await bound('c')).toMatchObject({ metadata: { name: 'c' }, spec: { nodeName: 'n1' } })
      }),
  )

  labTest(
    'the scheduler ignores pods of other schedulers and pods with scheduling gates',
    {
      scenario: 'One pod names another scheduler, one has a scheduling gate, and one is an ordinary pod.',
      rule: 'Only pods with schedulerName default-scheduler and without scheduling gates are scheduled.',
      source: 'kube-scheduler eventhandlers.go',
    },
    () =>
      world.play(async () => {
        await createNode('n1')
        await client.create<Pod>(resources.pods, withoutUid(pod('foreign', { schedulerName: 'other' })))
        const gated = withoutUid(pod('gated'))
        await client.create<Pod>(resources.pods, {
          ...gated,
          spec: { ...gated.spec, schedulingGates: [{ name: 'wait' }] } as unknown as Pod['spec'],
        } as Pod)
        await createPod('ours')
        await start()
        await bound('ours')
        const bindings = server.writes.filter(({ path }) => path.endsWith('/binding')).map(({ path }) => path)
        expect(bindings).toEqual(['/api/v1/namespaces/default/pods/ours/binding'])
      }),
  )
})

function withoutUid({ metadata, ...rest }: Pod): Pod {
  const { uid: _, ...others } = metadata ?? {}
  return { ...rest, metadata: others }
}
