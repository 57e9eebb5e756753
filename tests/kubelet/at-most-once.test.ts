/** What must run only once does not run again when the runtime loses it, and the pod's status tells what happened. */
import { describe, expect, it, vi } from 'vitest'
import type { Container, Pod, PodSpec, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import { withLostRuns } from '#kubelet/given/runtime/lost-runs.ts'
import { readPodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
import { kubeletInCluster } from '#kubelet/given/small/in-cluster.ts'
import { computePodActions } from '#kubelet/pod-actions.ts'
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { createCluster } from '#simulation/cluster.ts'
import { kubeletOptions, type StartComponent } from '#simulation/programs.ts'
import { MERGE } from '../partial-cluster.ts'

const KUBELET = 'kubelet-node-1'
const REF = { namespace: 'default', name: 'batch' }
const LOST = { exitCode: 137, reason: 'ContainerStatusUnknown' }

const running = (name: string, script = 'sleep 9999'): Container => ({
  name,
  image: 'brain-and-muscle/demo:1',
  command: ['sh', '-c', script],
})
const succeeding = (name: string) => running(name, 'exit 0')

const bigKubelet: StartComponent = (context) => startKubelet(kubeletOptions(context))

const smallKubelet: StartComponent = async (context) => {
  const { name, nodeIp: ip, podCidr, runtime: cri } = context.node!
  const stopping = new AbortController()
  const host = { name, ip, podCidr, cri, allocatable: { cpu: '4', memory: '8Gi', pods: '110' }, remembersRuns: true }
  void kubeletInCluster(runKubelet, { ...context, signal: stopping.signal }, host)
  return { stop: async () => stopping.abort() }
}

/** Resolves when the pod has run for a while. */
async function runPod(spec: PodSpec, kubelet = bigKubelet) {
  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: { kubelet } })
  const { runtime } = cluster.nodes[0]!
  // The simulation empties the list of calls from time to time.
  const calls = vi.spyOn(runtime.calls, 'push').mock.calls
  const onNode = { nodeName: 'node-1', terminationGracePeriodSeconds: 1 }
  await cluster.client.create<Pod>(resources.pods, { metadata: REF, spec: { ...onNode, ...spec } })
  await cluster.run(10_000)
  const pod = () => cluster.list<Pod>(resources.pods, 'default')[0] as Stored<Pod>
  return {
    cluster,
    runtime,
    pod,
    starts: (name: string) => calls.filter(([call]) => call === `startContainer ${name}`).length,
    statusOf(name: string) {
      const { initContainerStatuses = [], containerStatuses = [] } = pod().status ?? {}
      return [...initContainerStatuses, ...containerStatuses].find((status) => status.name === name)
    },
    /** As `down` and a new start do. */
    async loseEverything() {
      await cluster.play({ type: 'stop', component: KUBELET })
      for (const { id } of await runtime.listPodSandbox()) await runtime.removePodSandbox(id)
      await cluster.play({ type: 'start', component: KUBELET })
      await cluster.run(20_000)
    },
    async lose(name: string) {
      const attempts = (await runtime.listContainers()).filter(({ metadata }) => metadata.name === name)
      const newest = attempts.toSorted((a, b) => b.metadata.attempt - a.metadata.attempt)[0]!
      await runtime.removeContainer(newest.id)
      await cluster.run(20_000)
    },
  }
}

describe.each([
  ['big', bigKubelet],
  ['small', smallKubelet],
])('with the %s kubelet', (_size, kubelet) => {
  it('a pod with Never fails if everything is lost, and can be deleted', async () => {
    const spec = { restartPolicy: 'Never', containers: [succeeding('done'), running('main')] }
    const { cluster, pod, starts, statusOf, loseEverything } = await runPod(spec, kubelet)
    await loseEverything()
    await loseEverything()
    expect([starts('done'), starts('main'), pod().status?.phase]).toEqual([1, 1, 'Failed'])
    expect(statusOf('main')).toMatchObject({ ready: false, restartCount: 0, state: { terminated: { exitCode: 137 } } })
    expect(statusOf('done')?.state?.terminated?.exitCode).toBe(0)
    await cluster.client.delete(resources.pods, REF)
    await cluster.run(5_000)
    expect(pod()).toBeUndefined()
  })

  it('under Never, a container that is removed has failed, and the others keep running', async () => {
    const spec = { restartPolicy: 'Never', containers: [running('main'), running('other')] }
    const { pod, starts, statusOf, lose } = await runPod(spec, kubelet)
    await lose('main')
    expect([starts('main'), starts('other'), pod().status?.phase]).toEqual([1, 1, 'Running'])
    expect(statusOf('main')?.state?.terminated?.exitCode).toBe(137)
    expect(statusOf('other')?.state?.running).toBeDefined()
  })

  it('under OnFailure, only the containers that have not succeeded run again', async () => {
    const spec = { restartPolicy: 'OnFailure', containers: [succeeding('done'), running('main')] }
    const { pod, starts, statusOf, lose, loseEverything } = await runPod(spec, kubelet)
    await lose('done')
    await loseEverything()
    await loseEverything()
    expect([starts('done'), starts('main'), pod().status?.phase]).toEqual([1, 3, 'Running'])
    expect(statusOf('done')).toMatchObject({ restartCount: 0, state: { terminated: { exitCode: 0 } } })
  })
})

it.each(['loseEverything', 'lose'] as const)('under Never, a lost init container fails the pod (%s)', async (way) => {
  const batch = await runPod({
    restartPolicy: 'Never',
    initContainers: [running('init')],
    containers: [running('main')],
  })
  await batch[way]('init')
  expect([batch.starts('init'), batch.starts('main'), batch.pod().status?.phase]).toEqual([1, 0, 'Failed'])
  expect(batch.statusOf('init')?.state?.terminated).toMatchObject(LOST)
})

it('under Never, neither init containers nor sidecars run again with a lost app container', async () => {
  const initContainers = [succeeding('init'), { ...running('sidecar'), restartPolicy: 'Always' }]
  for (const way of ['loseEverything', 'lose'] as const) {
    const batch = await runPod({ restartPolicy: 'Never', initContainers, containers: [running('main')] })
    await batch.lose('init')
    await batch[way]('main')
    expect(['init', 'sidecar', 'main'].map(batch.starts)).toEqual([1, 1, 1])
    expect(batch.pod().status?.phase).toBe('Failed')
    expect(batch.statusOf('main')?.state?.terminated).toMatchObject(LOST)
    expect(batch.statusOf('sidecar')?.state?.terminated).toBeDefined()
  }
})

it('under Never, a sidecar that is removed from a running pod starts again', async () => {
  const initContainers = [{ ...running('sidecar'), restartPolicy: 'Always' }]
  const { starts, lose } = await runPod({ restartPolicy: 'Never', initContainers, containers: [running('main')] })
  await lose('sidecar')
  expect([starts('sidecar'), starts('main')]).toEqual([2, 1])
})

it.each(['OnFailure', 'Always'])('under %s, init containers run in each new sandbox', async (restartPolicy) => {
  const containers = [succeeding('done'), running('main')]
  const initContainers = [succeeding('first'), succeeding('second')]
  const { starts, loseEverything } = await runPod({ restartPolicy, initContainers, containers })
  await loseEverything()
  expect(['first', 'second', 'main'].map(starts)).toEqual([2, 2, 2])
  expect(starts('done') === 1).toBe(restartPolicy === 'OnFailure')
})

it('under OnFailure, a lost success counts although an earlier failure is still there', async () => {
  const batch = await runPod({ restartPolicy: 'OnFailure', containers: [running('flaky'), running('main')] })
  for (const exitCode of [1, 0]) {
    await batch.cluster.play({
      type: 'exit-container',
      namespace: 'default',
      pod: 'batch',
      container: 'flaky',
      exitCode,
    })
    await batch.cluster.run(20_000)
  }
  await batch.lose('flaky')
  expect(batch.starts('flaky')).toBe(2)
  expect(batch.statusOf('flaky')).toMatchObject({ restartCount: 1, state: { terminated: { exitCode: 0 } } })
})

it('an ephemeral container does not run again in a new sandbox', async () => {
  const { cluster, pod, starts, loseEverything } = await runPod({ containers: [running('main')] })
  const spec = { ...pod().spec, ephemeralContainers: [running('debugger')] }
  await cluster.client.update(resources.pods, { ...pod(), spec }, 'ephemeralcontainers')
  await cluster.run(5_000)
  await loseEverything()
  expect([starts('debugger'), starts('main')]).toEqual([1, 2])
})

it('a pod that has failed does not go on showing a running container', async () => {
  const { cluster, statusOf, loseEverything } = await runPod({ restartPolicy: 'Never', containers: [running('main')] })
  await cluster.client.patch(resources.pods, { ...REF, subresource: 'status' }, MERGE, { status: { phase: 'Failed' } })
  await loseEverything()
  expect(statusOf('main')).toMatchObject({ ready: false, state: { terminated: { exitCode: 137 } } })
})

it('under Never, nothing starts while Docker is removing a container, or has removed only the sandbox', async () => {
  const { pod, runtime } = await runPod({ restartPolicy: 'Never', containers: [running('main')] })
  const { sandboxes, containers } = await readPodStatus(runtime, pod().metadata.uid)
  const removing = { sandboxes, containers: [{ ...containers[0]!, state: 'CONTAINER_UNKNOWN' as const }] }
  for (const actual of [removing, { sandboxes: [], containers }]) {
    const actions = computePodActions(pod(), withLostRuns(pod(), actual, 0))
    expect(actions).toMatchObject({ killPod: true, createSandbox: false, containersToStart: [] })
  }
})
