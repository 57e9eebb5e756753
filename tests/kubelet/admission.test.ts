/** The kubelet refuses pods that do not fit. Source: kubernetes `pkg/kubelet/lifecycle/predicate.go`. */
import { describe, expect, it } from 'vitest'
import type { Container, CoreEvent, Node, Pod, PodSpec, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { findMisfit } from '#kubelet/given/admission/predicates.ts'
import { KEPT_REFUSALS, REFUSAL_INTERVAL_MS } from '#kubelet/given/admission/refused-pods.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import { kubeletInCluster } from '#kubelet/given/small/in-cluster.ts'
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { createCluster } from '#simulation/cluster.ts'
import { kubeletOptions, type StartComponent } from '#simulation/programs.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { MERGE, waitFor } from '../partial-cluster.ts'

const KUBELET = 'kubelet-node-1'
const ON_NODE = { nodeName: 'node-1' }

const needing = (requests: Record<string, string>, name = 'main'): Container => ({
  name,
  image: 'brain-and-muscle/demo:1',
  resources: { requests },
})
const withCpu = (cpu: string, more: Partial<PodSpec> = {}): PodSpec => ({ containers: [needing({ cpu })], ...more })

describe('whether a pod fits', () => {
  const object = { metadata: { name: 'node-1', labels: { disk: 'ssd' } } } as unknown as Stored<Node>
  const node = { object, allocatable: { cpu: '4', memory: '1Gi', pods: '2', 'example.com/licence': '1' } }
  const requesting = (requests: Record<string, string>): PodSpec => ({ containers: [needing(requests)] })
  const onPort = (port: object): PodSpec => ({
    containers: [{ name: 'main', ports: [{ containerPort: 80, hostPort: 80, ...port }] }],
  })
  const init = needing({ cpu: '3' }, 'init')
  const sidecar = { ...init, restartPolicy: 'Always' }
  const elsewhere = { matchExpressions: [{ key: 'disk', operator: 'NotIn', values: ['ssd'] }] }
  const affinity = {
    nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [elsewhere] } },
  }

  it.each<[string, PodSpec, PodSpec[], string | undefined]>([
    ['exactly the rest', withCpu('1500m'), [withCpu('2500m')], undefined],
    ['a millicore more', withCpu('1501m'), [withCpu('2500m')], 'OutOfcpu'],
    ['too much memory', requesting({ memory: '2Gi' }), [], 'OutOfmemory'],
    ['one pod too many', requesting({}), [requesting({}), requesting({})], 'OutOfpods'],
    ['no CPU on an overbooked node', withCpu('0'), [withCpu('9')], undefined],
    ['an init container, which runs alone', withCpu('3', { initContainers: [init] }), [], undefined],
    ['a large init container', withCpu('1', { initContainers: [init] }), [withCpu('2')], 'OutOfcpu'],
    ['a sidecar', withCpu('3', { initContainers: [sidecar] }), [], 'OutOfcpu'],
    ['overhead', withCpu('4', { overhead: { cpu: '1m' } }), [], 'OutOfcpu'],
    ['an extended resource that the node does not list', requesting({ 'example.com/gpu': '1' }), [], undefined],
    ['one that it lists', requesting({ 'example.com/licence': '2' }), [], 'OutOfexample.com/licence'],
    ['huge pages', requesting({ 'hugepages-2Mi': '2Mi' }), [], 'OutOfhugepages-2Mi'],
    ['a right node selector', withCpu('1', { nodeSelector: { disk: 'ssd' } }), [], undefined],
    ['a wrong node selector', withCpu('1', { nodeSelector: { disk: 'tape' } }), [], 'NodeAffinity'],
    ['a wrong node affinity', withCpu('1', { affinity }), [], 'NodeAffinity'],
    ['a used host port', onPort({}), [onPort({ hostIP: '10.0.0.1' })], 'NodePorts'],
    ['a host port that is used on all addresses', onPort({ hostIP: '10.0.0.1' }), [onPort({})], 'NodePorts'],
    ['a host port on another address', onPort({ hostIP: '10.0.0.1' }), [onPort({ hostIP: '10.0.0.2' })], undefined],
    ['a host port with another protocol', onPort({ protocol: 'UDP' }), [onPort({})], undefined],
  ])('%s', (_case, spec, others, reason) => {
    const admitted = others.map((other) => ({ spec: other }))
    expect(findMisfit({ spec }, admitted, node)?.reason).toBe(reason)
  })

  it.each([
    ['waits to grow', '9', '1'],
    ['is shrinking', '1', '4'],
  ])('counts a pod that %s with its smaller size', (_case, wanted, cpu) => {
    const status = {
      name: 'main',
      image: '',
      imageID: '',
      ready: true,
      restartCount: 0,
      resources: { requests: { cpu } },
    }
    const resized = { spec: withCpu(wanted), status: { containerStatuses: [status] } }
    expect(findMisfit({ spec: withCpu('3') }, [resized], node)).toBeUndefined()
    expect(findMisfit({ spec: withCpu('4') }, [resized], node)?.message).toBe(
      "Pod was rejected: Node didn't have enough resource: cpu, requested: 4000, used: 1000, capacity: 4000",
    )
  })
})

const bigKubelet: StartComponent = (context) => startKubelet(kubeletOptions(context))

const smallKubelet: StartComponent = async (context) => {
  const { name, nodeIp: ip, podCidr, runtime: cri } = context.node!
  const stopping = new AbortController()
  const allocatable = { cpu: '4', memory: '8Gi', pods: '110' }
  const host = { name, ip, podCidr, cri, allocatable }
  void kubeletInCluster(runKubelet, { ...context, signal: stopping.signal }, host)
  return { stop: async () => stopping.abort() }
}

/** One node with 4 CPUs. */
async function startCluster(kubelet: StartComponent) {
  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: { kubelet } })
  const pods = () => cluster.list<Pod>(resources.pods, 'default')
  return {
    cluster,
    pods,
    create: (name: string, spec: PodSpec) =>
      cluster.client.create<Pod>(resources.pods, { metadata: { namespace: 'default', name }, spec }),
    /** The reason or phase of each pod, when the kubelet has had some time. */
    async outcomes(afterMs = 5_000) {
      await cluster.run(afterMs)
      return Object.fromEntries(pods().map(({ metadata, status }) => [metadata.name, status?.reason ?? status?.phase]))
    },
  }
}

describe.each([
  ['big', bigKubelet],
  ['small', smallKubelet],
])('the %s kubelet', (size, kubelet) => {
  /** A small kubelet may write a pod's status before it starts the pod, and so hide which pod came first. */
  function expectOnlyFirstToRun(outcomes: Record<string, unknown>, first: string): void {
    expect(Object.values(outcomes).sort()).toEqual(['OutOfcpu', 'Running'])
    if (size === 'small') onlyForOurSolution(5, 'which of two pods gets the last room')
    expect(outcomes[first]).toBe('Running')
  }

  it('gives the room to the first pod, and fails the second with an Event', async () => {
    const { cluster, create, outcomes } = await startCluster(kubelet)
    await create('one', withCpu('3', ON_NODE))
    await create('another', withCpu('3', ON_NODE))
    expectOnlyFirstToRun(await outcomes(), 'one')
    const { items } = await cluster.client.list<CoreEvent>(resources.coreEvents)
    const events = items.filter(({ involvedObject }) => involvedObject.name === 'another')
    expect(events).toMatchObject([{ type: 'Warning', reason: 'OutOfcpu' }])
    expect(await cluster.nodes[0]!.runtime.listPodSandbox()).toHaveLength(1)
  })

  it('does not believe a pod that claims to come from a file', async () => {
    const { cluster, outcomes } = await startCluster(kubelet)
    const metadata = { namespace: 'default', name: 'big', annotations: { 'kubernetes.io/config.source': 'file' } }
    await cluster.client.create<Pod>(resources.pods, { metadata, spec: withCpu('200', ON_NODE) })
    expect(await outcomes()).toEqual({ big: 'OutOfcpu' })
  })

  it('prefers the pod that the scheduler has placed, if both came while it was down', async () => {
    const { cluster, pods, create, outcomes } = await startCluster(kubelet)
    await cluster.play({ type: 'stop', component: KUBELET })
    await create('scheduled', withCpu('3'))
    await waitFor(cluster, () => pods()[0]?.spec?.nodeName, 10_000)
    await create('a-named-node', withCpu('3', ON_NODE))
    await cluster.play({ type: 'start', component: KUBELET })
    expectOnlyFirstToRun(await outcomes(), 'scheduled')
  })

  it('refuses neither a critical pod, nor after a restart one that has started', async () => {
    const { cluster, create, outcomes } = await startCluster(kubelet)
    const node = { name: 'node-1' }
    await cluster.client.patch(resources.nodes, node, MERGE, { metadata: { labels: { disk: 'ssd' } } })
    await create('old', withCpu('3', { nodeSelector: { disk: 'ssd' } }))
    await cluster.run(5_000)
    await create('critical', withCpu('500', { ...ON_NODE, priorityClassName: 'system-node-critical' }))
    await cluster.client.patch(resources.nodes, node, MERGE, { metadata: { labels: { disk: null } } })
    await cluster.play({ type: 'stop', component: KUBELET })
    // As after a new start of the whole cluster.
    const { runtime } = cluster.nodes[0]!
    for (const { id } of await runtime.listPodSandbox()) void runtime.removePodSandbox(id)
    await cluster.run(100)
    await cluster.play({ type: 'start', component: KUBELET })
    expect(await outcomes()).toEqual({ old: 'Running', critical: 'Running' })
  })

  it('admits a pod in the place of one that was deleted by force', async () => {
    const { cluster, create, outcomes } = await startCluster(kubelet)
    const slowToStop = { ...needing({ cpu: '4' }), command: ['sh', '-c', "trap '' TERM; sleep 1000"] }
    await create('old', { containers: [slowToStop] })
    await create('next', withCpu('4'))
    expect(await outcomes()).toEqual({ old: 'Running', next: 'Pending' })
    await cluster.client.delete(resources.pods, { namespace: 'default', name: 'old' }, { gracePeriodSeconds: 0 })
    expect(await outcomes(15_000)).toEqual({ next: 'Running' })
  })

  it('refuses none of many short pods that follow each other, although its watch lags', async () => {
    const { cluster, create, outcomes } = await startCluster(kubelet)
    await cluster.play({ type: 'network', component: KUBELET, faults: { watchLagMs: 700, delayMs: 50 } })
    const containers = [{ ...needing({ cpu: '2' }), command: ['sh', '-c', 'exit 0'] }]
    for (let count = 0; count < 10; count++) await create(`short-${count}`, { containers, restartPolicy: 'Never' })
    expect(Object.values(await outcomes(120_000))).toEqual(Array(10).fill('Succeeded'))
  })

  it('slows a ReplicaSet down whose pods it refuses, and keeps only a few of them', async () => {
    const { cluster, pods } = await startCluster(kubelet)
    const labels = { app: 'web' }
    await cluster.client.create(resources.replicaSets, {
      metadata: { namespace: 'default', name: 'web' },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: withCpu('500', ON_NODE) } },
    })
    const seen = new Set<string>()
    const intervals = 12
    await cluster.runUntil(() => {
      for (const { metadata } of pods()) seen.add(metadata.uid)
      return false
    }, intervals * REFUSAL_INTERVAL_MS)
    expect(seen.size).toBeGreaterThan(intervals)
    expect(seen.size).toBeLessThanOrEqual(KEPT_REFUSALS + intervals + 1)
    expect(pods().filter(({ status }) => status?.reason === 'OutOfcpu')).toHaveLength(KEPT_REFUSALS)
  })
})

it('keeps all refused pods of a Job', async () => {
  const { cluster, outcomes } = await startCluster(bigKubelet)
  const template = { spec: withCpu('500', { ...ON_NODE, restartPolicy: 'Never' }) }
  const metadata = { namespace: 'default', name: 'report' }
  await cluster.client.create(resources.jobs, { metadata, spec: { parallelism: 8, backoffLimit: 7, template } })
  expect(Object.values(await outcomes(60_000))).toEqual(Array(8).fill('OutOfcpu'))
})

it('counts a terminating pod until it has ended', async () => {
  const { cluster, create, outcomes } = await startCluster(bigKubelet)
  await create('old', {
    containers: [{ ...needing({ cpu: '4' }), lifecycle: { preStop: { sleep: { seconds: 20 } } } }],
  })
  await cluster.run(5_000)
  await cluster.client.delete(resources.pods, { namespace: 'default', name: 'old' })
  await create('early', withCpu('1', ON_NODE))
  await create('scheduled', withCpu('4'))
  expect(await outcomes(60_000)).toEqual({ early: 'OutOfcpu', scheduled: 'Running' })
})
