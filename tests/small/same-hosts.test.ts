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
import { systemClock } from '#kit/contracts/clock.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { silentLog } from '#kit/contracts/log.ts'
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

const DIFFERS_IN_EACH_RUN = /^(uid|resourceVersion|creationTimestamp)$/
const TOKEN_VOLUME = /kube-api-access-\w{5}/g
/** A new Node has this taint only in the big cluster, and only until it is ready. */
const NOT_READY = '"taints":[{"key":"node.kubernetes.io/not-ready","effect":"NoSchedule"}]'

function create(resource: Resource, name: string, object: object): (client: ApiClient) => Promise<ApiObject> {
  return (client) => client.create(resource, { metadata: { name }, ...object })
}

/** Creates the object, and then updates it with these fields. */
function update(resource: Resource, name: string, object: object, change: object, part?: string): Requests {
  return async (client) =>
    client.update(resource, { ...(await create(resource, name, object)(client)), ...change }, part)
}

/** Returns what a patch, a get and a list show of one Lease. */
async function patchAndRead(client: ApiClient): Promise<unknown[]> {
  const ref = { namespace: 'default', name: 'read' }
  await create(resources.leases, ref.name, lease)(client)
  const patched = await client.patch(resources.leases, ref, 'application/merge-patch+json', { metadata: { labels } })
  const { items } = await client.list(resources.leases, { namespace: ref.namespace, labelSelector: 'app=web' })
  return [patched, await client.get(resources.leases, ref), items]
}

const ACCEPTED: Readonly<Record<string, Requests>> = {
  'a pod': create(resources.pods, 'a', pod),
  'a pod with a toleration and a volume': create(resources.pods, 'd', {
    spec: { containers, tolerations: [{ key: 'spare', operator: 'Exists' }], volumes: [{ name: 'tmp', emptyDir: {} }] },
  }),
  'a pod with the spec of another pod': async (client) => {
    const { spec } = await create(resources.pods, 'e', pod)(client)
    return create(resources.pods, 'f', { spec })(client)
  },
  'a Lease that is patched and read': patchAndRead,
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
    const comparable = text.replaceAll(TOKEN_VOLUME, 'token').replace(NOT_READY, '')
    return JSON.parse(comparable, (field, value) => (DIFFERS_IN_EACH_RUN.test(field) ? undefined : value))
  } catch (error) {
    if (!(error instanceof StatusError)) throw error
    return { refusal: `${error.reason}: ${error.message}` }
  }
}

async function inScene(requests: Requests) {
  const judge = new Judge(1)
  let outcome: Promise<unknown> | undefined
  const world = new FakeCluster(judge, ({ client }) => (outcome = outcomeOf(requests, client)))
  world.admitPods()
  world.start()
  await world.runUntil(() => false, 1_000)
  return { outcome: await outcome, problem: judge.problem?.message }
}

describe('the API server of the scenes', () => {
  let cluster: SimulatedCluster
  /** The client that a small component is handed in the big cluster. */
  let handed: ApiClient
  beforeAll(async () => {
    const components = { 'kube-controller-manager': 'down', 'kube-scheduler': 'down' } as const
    cluster = await createCluster({ nodes: 0, leaderElection: false, components })
    await cluster.client.create(resources.serviceAccounts, { metadata: { name: 'default' } })
    const context = { client: cluster.client, clock: systemClock, log: silentLog, signal: AbortSignal.abort() }
    await runComponent(async ({ client }) => {
      handed = client
    }, context)
  })

  it.each(Object.entries(ACCEPTED))('stores %s as the big one does', async (_, requests) => {
    const { outcome, problem } = await inScene(requests)
    expect(problem).toBeUndefined()
    expect(outcome).toEqual(await outcomeOf(requests, handed))
  })

  it.each(Object.entries(REFUSED))('refuses %s as the big one does, and fails the scene', async (_, requests) => {
    const { refusal } = (await outcomeOf(requests, handed)) as { refusal?: string }
    const { outcome, problem } = await inScene(requests)
    expect(outcome).toEqual({ refusal })
    expect(problem).toContain(refusal)
  })

  it('has no managedFields, and a watch of the big one shows none, although they are stored', async () => {
    const { resourceVersion } = await handed.list(resources.leases)
    const created = await create(resources.leases, 'watched', lease)(handed)
    await handed.update(resources.leases, { ...created, spec: { holderIdentity: 'node-1' } })
    const watching = new AbortController()
    const events = handed.watch(resources.leases, { namespace: 'default', resourceVersion }, watching.signal)
    const first = events[Symbol.asyncIterator]().next()
    await cluster.run(1_000)
    watching.abort()
    expect((await first).value).toEqual({ type: 'ADDED', object: created })
    expect(cluster.get(resources.leases, 'watched')?.metadata.managedFields).toHaveLength(1)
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
