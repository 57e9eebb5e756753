/**
 * The tests of a whole component hand it what a cluster hands it. Each case sends the same requests to the API server of
 * the scenes and to the big API server, and compares the answers.
 *
 * @module-tag slow
 */
import { beforeAll, describe, expect, it } from 'vitest'
import type { ApiObject, Pod } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import { Judge } from '#simulation/judge/judge.ts'
import { kubeletProgram } from '#simulation/small/programs.ts'
import { runKubelet } from './other-kubelet.ts'

type Requests = (client: ApiClient) => Promise<unknown>

const labels = { app: 'web' }
const containers = [{ name: 'web', image: 'demo', resources: { requests: { cpu: '0.5' } } }]
const pod = { spec: { containers } }
const template = { metadata: { labels }, ...pod }
const workload = { spec: { selector: { matchLabels: labels }, template } }
const slice = { addressType: 'IPv4', endpoints: [], ports: [{ port: 8080 }] }
const lease = { spec: { renewTime: '2026-01-01T00:00:00.000000Z' } }

const DIFFERS_IN_EACH_RUN = /^(uid|resourceVersion|creationTimestamp|managedFields)$/
/** The small cluster lacks these fields, too. */
const FROM_ADMISSION = /^(serviceAccount(Name)?|volumes|volumeMounts|tolerations|taints|priority|preemptionPolicy)$/

function create(resource: Resource, name: string, object: object): (client: ApiClient) => Promise<ApiObject> {
  return (client) => client.create(resource, { metadata: { name }, ...object })
}

/** Creates the object, and then updates it with these fields. */
function update(resource: Resource, name: string, object: object, change: object, part?: string): Requests {
  return async (client) =>
    client.update(resource, { ...(await create(resource, name, object)(client)), ...change }, part)
}

const ACCEPTED: Readonly<Record<string, Requests>> = {
  'a pod': create(resources.pods, 'a', pod),
  'a ReplicaSet': create(resources.replicaSets, 'a', workload),
  'a Deployment': create(resources.deployments, 'a', workload),
  'an empty slice with a port without a name': create(resources.endpointSlices, 'a', slice),
  'a Node with only a capacity': create(resources.nodes, 'a', { status: { capacity: { memory: '1024Mi' } } }),
  'a field that does not exist': create(resources.leases, 'a', { spec: { holder: 'node-1' } }),
  'a new pod with a status': create(resources.pods, 'b', { ...pod, status: { phase: 'Running' } }),
  'a status with a count of 0': update(
    resources.replicaSets,
    'b',
    workload,
    { status: { readyReplicas: 0 } },
    'status',
  ),
  "a pod's whole status": update(resources.pods, 'c', pod, { status: { phase: 'Running' } }, 'status'),
  'a change of a spec': update(resources.replicaSets, 'c', workload, { spec: { ...workload.spec, replicas: 0 } }),
}

const REFUSED: Readonly<Record<string, Requests>> = {
  'an object without a name': create(resources.endpointSlices, '', slice),
  'a name with capitals': create(resources.endpointSlices, 'Web', slice),
  'a pod without containers': create(resources.pods, 'x', { spec: {} }),
  'a ReplicaSet without a selector': create(resources.replicaSets, 'x', { spec: { template } }),
  'a slice without an addressType': create(resources.endpointSlices, 'x', { endpoints: [] }),
  'a port that is a name': create(resources.endpointSlices, 'y', { ...slice, ports: [{ port: 'http' }] }),
  'a Lease with milliseconds': create(resources.leases, 'x', { spec: { renewTime: '2026-01-01T00:00:00.000Z' } }),
  'a Lease without its version': update(resources.leases, 'y', lease, { metadata: { name: 'y' } }),
  'more ready pods than pods': update(resources.replicaSets, 'y', workload, { status: { readyReplicas: 1 } }, 'status'),
  'a podIP that is no address': update(resources.pods, 'y', pod, { status: { podIP: 'x' } }, 'status'),
}

async function outcomeOf(requests: Requests, client: ApiClient): Promise<unknown> {
  try {
    const text = JSON.stringify(await requests(client))
    return JSON.parse(text, (field, value) =>
      DIFFERS_IN_EACH_RUN.test(field) || FROM_ADMISSION.test(field) ? undefined : value,
    )
  } catch (error) {
    if (!(error instanceof StatusError)) throw error
    return { refusal: `${error.reason}: ${error.message}` }
  }
}

async function inScene(requests: Requests) {
  const judge = new Judge(1)
  let outcome: Promise<unknown> | undefined
  const world = new FakeCluster(judge, ({ client }) => (outcome = outcomeOf(requests, client)))
  world.start()
  await world.runUntil(() => false, 1_000)
  return { outcome: await outcome, problem: judge.problem?.message }
}

describe('the API server of the scenes', () => {
  let cluster: SimulatedCluster
  beforeAll(async () => {
    const components = { 'kube-controller-manager': 'down', 'kube-scheduler': 'down' } as const
    cluster = await createCluster({ nodes: 0, leaderElection: false, components })
    await cluster.client.create(resources.serviceAccounts, { metadata: { name: 'default' } })
  })

  it.each(Object.entries(ACCEPTED))('stores %s as the big one does', async (_, requests) => {
    const { outcome, problem } = await inScene(requests)
    expect(problem).toBeUndefined()
    expect(outcome).toEqual(await outcomeOf(requests, cluster.client))
  })

  it.each(Object.entries(REFUSED))('refuses %s as the big one does, and fails the scene', async (_, requests) => {
    const { refusal } = (await outcomeOf(requests, cluster.client)) as { refusal?: string }
    const { outcome, problem } = await inScene(requests)
    expect(outcome).toEqual({ refusal })
    expect(problem).toContain(refusal)
  })
})

it('a small kubelet in the big cluster gets NotFound for a pod that is gone, as in its tests', async () => {
  const handed = Promise.withResolvers<ApiClient>()
  const kubelet = kubeletProgram((context, machine) => {
    handed.resolve(context.client)
    return runKubelet(context, machine)
  })
  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: { kubelet } })
  const client = await handed.promise
  const ref = { namespace: 'default', name: 'gone' }
  const answers = Promise.allSettled([
    client.get(resources.pods, ref),
    client.delete(resources.pods, ref),
    client.update<Pod>(resources.pods, { metadata: ref, status: {} }, 'status'),
  ])
  await cluster.run(1_000)
  const notFound = { reason: { reason: 'NotFound' } }
  expect(await answers).toMatchObject([notFound, notFound, notFound])
})
