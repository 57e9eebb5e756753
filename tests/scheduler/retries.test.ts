/** The complete scheduler tries a pod again only after a change that can make it schedulable. */
import { beforeEach, expect, it } from 'vitest'
import type { Node, Pod, PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { createPartialCluster, waitFor } from '../partial-cluster.ts'

/** Each new node has this taint. */
const NOT_READY = { key: 'node.kubernetes.io/not-ready', operator: 'Exists' }

let cluster: SimulatedCluster

beforeEach(async () => {
  cluster = await createPartialCluster({ 'kube-scheduler': (context) => startScheduler(context) })
})

const createNode = (name: string, disk: string) =>
  cluster.client.create<Node>(resources.nodes, {
    metadata: { name, labels: { disk } },
    status: { allocatable: { cpu: '4', pods: '10' } },
  })
const createPod = (name: string, cpu: string, spec: Partial<PodSpec> = {}) =>
  cluster.client.create<Pod>(resources.pods, {
    metadata: { name, namespace: 'default' },
    spec: {
      ...spec,
      tolerations: [NOT_READY],
      containers: [{ name: 'c', image: 'img', resources: { requests: { cpu } } }],
    },
  })
const get = (name: string) => cluster.get<Pod>(resources.pods, name)!
/** It waits for less than any backoff. */
const until = (name: string, satisfies: (one: Pod) => boolean) =>
  waitFor(cluster, () => satisfies(get(name)) && get(name), 500)
const isRefused = (one: Pod) => one.status?.conditions?.some(({ status }) => status === 'False') ?? false
/** The second Event about the same failure is written as a change of the first one. */
const repetitions = () =>
  cluster.journal.writes.filter(({ verb, resource }) => verb === 'update' && resource === 'events')

it('a new node does not wake pods that cannot run on it', async () => {
  await createNode('n1', 'hdd')
  // The scheduler must know the node before the pods: otherwise, the node is a reason to try them again.
  await cluster.run(500)
  await createPod('large', '8')
  await createPod('picky', '1', { nodeSelector: { disk: 'ssd' } })
  await Promise.all([until('large', isRefused), until('picky', isRefused)])
  await cluster.run(20_000)

  await createNode('n2', 'hdd')
  await createPod('plain', '1')
  await until('plain', (one) => one.spec?.nodeName !== undefined)
  await createNode('n3', 'ssd')
  expect(await until('picky', (one) => one.spec?.nodeName !== undefined)).toMatchObject({ spec: { nodeName: 'n3' } })
  await cluster.run(500)
  expect(repetitions()).toEqual([])
})
