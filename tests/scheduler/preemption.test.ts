/** Preemption in the complete scheduler. */
import { beforeEach, expect, it } from 'vitest'
import type { Event, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { addNode, createPartialCluster, MERGE, waitFor } from '../partial-cluster.ts'

const namespace = 'default'
/** Shorter than any backoff. */
const AT_ONCE_MS = 500
const AFTER_BACKOFF_MS = 11_000
const PRIORITIES = { low: 0, medium: 5, high: 10 }

let cluster: SimulatedCluster

beforeEach(async () => {
  cluster = await createPartialCluster({
    'kube-scheduler': (context) => startScheduler({ ...context, random: () => 0 }),
  })
  for (const [name, value] of Object.entries(PRIORITIES)) {
    await cluster.client.create(resources.priorityClasses, { metadata: { name }, value })
  }
  await createNode('n1')
  await createPod('victim', 'low')
  await until('victim', isBound)
})

/** Each node has room for one pod. */
const createNode = (name: string) =>
  addNode(cluster, { metadata: { name }, status: { allocatable: { cpu: '1', pods: '10' } } })
const createPod = (name: string, priorityClassName: keyof typeof PRIORITIES) =>
  cluster.client.create<Pod>(resources.pods, {
    metadata: { name, namespace, labels: { app: name } },
    spec: { priorityClassName, containers: [{ name: 'c', image: 'img', resources: { requests: { cpu: '1' } } }] },
  })
const get = (name: string) => cluster.get<Pod>(resources.pods, name)!
const until = (name: string, satisfies: (one: Pod) => boolean, timeoutMs = AT_ONCE_MS) =>
  waitFor(cluster, () => satisfies(get(name)) && get(name), timeoutMs)
const isBound = (one: Pod) => one.spec?.nodeName !== undefined
const isLeaving = (one: Pod) => one.metadata?.deletionTimestamp !== undefined
const messageOf = (one: Pod) => one.status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message ?? ''

/** The kubelet has stopped the containers. */
const finish = (name: string) => cluster.client.delete(resources.pods, { namespace, name }, { gracePeriodSeconds: 0 })

it('a pod with a lower priority is evicted, and gets an Event', async () => {
  const { metadata } = await createPod('important', 'high')
  const victim = await until('victim', isLeaving)
  expect(victim.status?.conditions?.find(({ type }) => type === 'DisruptionTarget')).toMatchObject({
    status: 'True',
    reason: 'PreemptionByScheduler',
    message: 'default-scheduler: preempting to accommodate a higher priority pod',
  })
  await cluster.run(AT_ONCE_MS)
  const events = await cluster.client.list<Event>(resources.events)
  expect(events.items.find(({ reason }) => reason === 'Preempted')).toMatchObject({
    type: 'Normal',
    action: 'Preempting',
    note: `Preempted by pod ${metadata.uid} on node n1`,
    regarding: { name: 'victim' },
  })
  const waiting = await until('important', (one) => one.status?.nominatedNodeName !== undefined)
  expect(waiting.status?.nominatedNodeName).toBe('n1')
  expect(messageOf(waiting)).toBe(
    '0/1 nodes are available: 1 Insufficient cpu. preemption: found a potential placement for pod on node n1, preempting 1 victims',
  )
})

it('the free resources are kept for the pod with the higher priority', async () => {
  await createPod('important', 'high')
  await until('important', (one) => one.status?.nominatedNodeName === 'n1')
  await createPod('late', 'low')
  await finish('victim')
  expect(await until('important', isBound, AFTER_BACKOFF_MS)).toMatchObject({ spec: { nodeName: 'n1' } })
  expect(get('late')).not.toHaveProperty('spec.nodeName')
})

it('while a victim terminates, no other pod is evicted', async () => {
  await createNode('n2')
  // The scheduler must know the new node before the pod, or the pod would preempt.
  await cluster.run(AT_ONCE_MS)
  await createPod('other', 'medium')
  await until('other', isBound)
  await createPod('important', 'high')
  await until('important', (one) => one.status?.nominatedNodeName !== undefined)
  // A pod whose labels change is tried again.
  await cluster.client.patch(resources.pods, { namespace, name: 'important' }, MERGE, {
    metadata: { labels: { app: 'new' } },
  })
  const isExplained = (one: Pod) => messageOf(one).includes('terminating pod on the nominated node')
  expect(messageOf(await until('important', isExplained, AFTER_BACKOFF_MS))).toBe(
    '0/2 nodes are available: 2 Insufficient cpu. preemption: not eligible due to a terminating pod on the ' +
      'nominated node.',
  )
  expect([isLeaving(get('victim')), isLeaving(get('other'))]).toEqual([true, false])
})

it('the free resources are also kept after a restart of the scheduler', async () => {
  await createPod('important', 'high')
  await until('important', (one) => one.status?.nominatedNodeName === 'n1')
  await cluster.play({ type: 'stop', component: 'kube-scheduler' })
  await createPod('late', 'low')
  await finish('victim')
  await cluster.play({ type: 'start', component: 'kube-scheduler' })
  expect(await until('important', isBound, AFTER_BACKOFF_MS)).toMatchObject({ spec: { nodeName: 'n1' } })
  expect(get('late')).not.toHaveProperty('spec.nodeName')
})

it.each([
  ['victim', 'other'],
  ['other', 'victim'],
])('of two equal pods, %s is evicted if it has started after %s', async (young, old) => {
  await createNode('n2')
  await createPod('other', 'low')
  await until('other', isBound, AFTER_BACKOFF_MS)
  const start = (name: string, startTime: string) =>
    cluster.client.update(resources.pods, { ...get(name), status: { ...get(name).status, startTime } }, 'status')
  await start(old, '2026-01-01T00:00:00Z')
  await start(young, '2026-01-01T00:10:00Z')
  await createPod('important', 'high')
  await cluster.run(AT_ONCE_MS)
  expect([old, young].filter((name) => isLeaving(get(name)))).toEqual([young])
})
