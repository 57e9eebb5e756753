/** A claim that has the access mode ReadWriteOncePod, or is missing, in the complete scheduler. */
import { beforeEach, expect, it } from 'vitest'
import type { PersistentVolumeClaim, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { addNode, createPartialCluster, MERGE, waitFor } from '../partial-cluster.ts'

let cluster: SimulatedCluster

beforeEach(async () => {
  cluster = await createPartialCluster({
    'kube-scheduler': (context) => startScheduler({ ...context, random: () => 0 }),
  })
  await cluster.client.create(resources.namespaces, { metadata: { name: 'other' } })
  await cluster.client.create(resources.priorityClasses, { metadata: { name: 'high' }, value: 10 })
  for (const name of ['n1', 'n2'])
    await addNode(cluster, { metadata: { name }, status: { allocatable: { pods: '10' } } })
  await createClaim('default', 'only-one', 'ReadWriteOncePod')
  await createClaim('other', 'only-one', 'ReadWriteOncePod')
  await createClaim('default', 'shared', 'ReadWriteOnce')
  await cluster.run(500)
})

async function createClaim(namespace: string, name: string, mode: string): Promise<void> {
  await cluster.client.create<PersistentVolumeClaim>(resources.persistentVolumeClaims, {
    metadata: { namespace, name },
    spec: { accessModes: [mode], volumeName: `${namespace}-${name}`, resources: { requests: { storage: '1Gi' } } },
  })
  const ref = { namespace, name, subresource: 'status' }
  await cluster.client.patch(resources.persistentVolumeClaims, ref, MERGE, { status: { phase: 'Bound' } })
}

const createPod = (name: string, claimName: string, { priorityClassName = '', namespace = 'default' } = {}) =>
  cluster.client.create<Pod>(resources.pods, {
    metadata: { namespace, name },
    spec: {
      priorityClassName,
      containers: [{ name: 'c', image: 'img' }],
      volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }],
    },
  })

/** It waits long enough for a backoff to end. */
function until(key: string, holds: (pod: Pod) => boolean): Promise<Pod> {
  const [namespace, name = ''] = key.split('/')
  const get = () => cluster.get<Pod>(resources.pods, name, namespace)!
  return waitFor(cluster, () => holds(get()) && get(), 11_000)
}

const isBound = ({ spec }: Pod) => spec?.nodeName !== undefined
const messageOf = ({ status }: Pod) => status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message ?? ''
const remove = (name: string) =>
  cluster.client.delete(resources.pods, { namespace: 'default', name }, { gracePeriodSeconds: 0 })

it('keeps a second pod away from every node, until the first one is gone', async () => {
  await createPod('first', 'only-one')
  await until('default/first', isBound)
  await createPod('second', 'only-one')
  const second = await until('default/second', (pod) => isBound(pod) || messageOf(pod).includes('ReadWriteOncePod'))
  expect(messageOf(second)).toContain(
    '2 node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode',
  )
  await remove('first')
  await until('default/second', isBound)
})

it('does not affect other access modes, or a claim of the same name in another namespace', async () => {
  await Promise.all([createPod('a', 'only-one'), createPod('b', 'shared'), createPod('c', 'shared')])
  await createPod('d', 'only-one', { namespace: 'other' })
  for (const key of ['default/a', 'default/b', 'default/c', 'other/d']) await until(key, isBound)
})

it('lets a more important pod preempt the pod that has the claim, and no other', async () => {
  await createPod('holder', 'only-one')
  await createPod('bystander', 'shared')
  await until('default/holder', isBound)
  await until('default/bystander', isBound)
  await createPod('important', 'only-one', { priorityClassName: 'high' })
  await until('default/holder', ({ metadata }) => metadata?.deletionTimestamp !== undefined)
  await remove('holder')
  await until('default/important', isBound)
  const bystander = await cluster.client.get<Pod>(resources.pods, { namespace: 'default', name: 'bystander' })
  expect(bystander.metadata.deletionTimestamp).toBeUndefined()
})

it('names a missing claim without a count of nodes, and without their other reasons', async () => {
  await cluster.client.patch(resources.nodes, { name: 'n1' }, MERGE, { spec: { unschedulable: true } })
  await cluster.run(500)
  await createPod('lost', 'nope')
  expect(messageOf(await until('default/lost', (pod) => messageOf(pod) !== ''))).toBe(
    '0/2 nodes are available: persistentvolumeclaim "nope" not found. ' +
      'preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.',
  )
})
