/** After a kubelet stops, its containers remain, and no new ones appear. */
import { expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { containerConfig, sandboxConfig } from '#kubelet/given/containers/container-config.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { CLIENT_PROGRAMS, type StartComponent } from '#simulation/programs.ts'
import { createPartialCluster, waitFor } from '../partial-cluster.ts'

const clusterWith = (kubelet: StartComponent) => createPartialCluster({ kubelet }, { nodes: 1 })

it('a kubelet that stops waits for the sandbox that is being created, and starts nothing in it', async () => {
  let kubelet: RunningComponent | undefined
  let finishCreation: (() => void) | undefined
  let calls: readonly string[] = []
  const cluster = await clusterWith(async (context) => {
    const engine = createFakeRuntime({ clock: context.clock })
    calls = engine.calls
    const runtime: typeof engine = {
      ...engine,
      async runPodSandbox(config) {
        await new Promise<void>((resolve) => {
          finishCreation = resolve
        })
        return engine.runPodSandbox(config)
      },
    }
    kubelet = (await CLIENT_PROGRAMS.kubelet({ ...context, node: { ...context.node!, runtime } })) as RunningComponent
  })
  await cluster.client.create(resources.pods, {
    metadata: { name: 'web', namespace: 'default' },
    spec: { nodeName: 'node-1', automountServiceAccountToken: false, containers: [{ name: 'main', image: 'demo:1' }] },
  })
  const finish = await waitFor(cluster, () => finishCreation, 5_000)

  let hasStopped = false
  void kubelet?.stop().then(() => {
    hasStopped = true
  })
  await cluster.run(100)
  expect(hasStopped).toBe(false)
  finish()
  await waitFor(cluster, () => hasStopped, 1_000)
  // Time to do wrong, for a kubelet that would.
  await cluster.run(10_000)
  expect(calls).toEqual(['runPodSandbox web'])
})

it('a kubelet that stops while it lists the containers leaves them running', async () => {
  let kubelet: RunningComponent | undefined
  let isSlow = false
  let finishList: (() => void) | undefined
  const cluster = await clusterWith(async (context) => {
    const engine = context.node!.runtime
    const runtime: typeof engine = {
      ...engine,
      async listContainers(filter) {
        if (isSlow && !filter) {
          await new Promise<void>((resolve) => {
            finishList = resolve
          })
        }
        return engine.listContainers(filter)
      },
    }
    kubelet = (await CLIENT_PROGRAMS.kubelet({ ...context, node: { ...context.node!, runtime } })) as RunningComponent
  })
  const states = async () => (await cluster.nodes[0]!.runtime.listContainers()).map(({ state }) => state)
  await cluster.client.create(resources.pods, {
    metadata: { name: 'web', namespace: 'default' },
    spec: { nodeName: 'node-1', automountServiceAccountToken: false, containers: [{ name: 'main', image: 'demo:1' }] },
  })
  await cluster.run(10_000)
  expect(await states()).toEqual(['CONTAINER_RUNNING'])

  isSlow = true
  const finish = await waitFor(cluster, () => finishList, 5_000)
  await kubelet?.stop()
  finish()
  await cluster.run(60_000)
  expect(await states()).toEqual(['CONTAINER_RUNNING'])
})

it('a container that Docker created after its kubelet was killed is removed by the next kubelet', async () => {
  const cluster = await clusterWith(CLIENT_PROGRAMS.kubelet)
  const engine = cluster.nodes[0]!.runtime

  const metadata = { name: 'gone', namespace: 'default', uid: '1', resourceVersion: '1', creationTimestamp: '' }
  const container = { name: 'main', image: 'demo:1' }
  const pod = { metadata, spec: { containers: [container] } }
  const sandbox = sandboxConfig(pod, 0, '10.244.1.2')
  const config = containerConfig(pod, container, { environment: {}, mounts: [], attempt: 0 })
  await engine.createContainer(await engine.runPodSandbox(sandbox), config, sandbox)
  await cluster.run(5_000)
  expect([await engine.listContainers(), await engine.listPodSandbox()]).toEqual([[], []])
})
