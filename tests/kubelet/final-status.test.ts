/** A Job counts its pods by their final status. So each pod that ends must get one, and keep it. */
import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createPartialCluster, MERGE, waitFor } from '../partial-cluster.ts'

const SPEC = { nodeName: 'node-1', automountServiceAccountToken: false, containers: [{ name: 'web', image: 'web' }] }

it('the final status of a deleted pod stays when its containers are gone', async () => {
  const cluster = await createPartialCluster({}, { nodes: 1 })
  const { metadata } = await cluster.client.create<Pod>(resources.pods, {
    metadata: { name: 'web', finalizers: ['example.com/keep'] },
    spec: SPEC,
  })
  const status = () => cluster.get<Pod>(resources.pods, 'web')?.status
  await waitFor(cluster, () => status()?.phase === 'Running', 10_000)
  await cluster.play({ type: 'exit-container', namespace: 'default', pod: 'web', container: 'web', exitCode: 1 })
  await waitFor(cluster, () => status()?.containerStatuses?.[0]?.restartCount === 1, 10_000)

  await cluster.client.delete(resources.pods, metadata)
  const final = await waitFor(cluster, () => status()?.phase === 'Succeeded' && status(), 10_000)
  await cluster.run(1_000)
  await cluster.client.patch(resources.pods, metadata, MERGE, { metadata: { labels: { seen: 'again' } } })
  await cluster.run(1_000)
  expect(await cluster.nodes[0]!.runtime.listContainers()).toEqual([])
  expect(status()).toEqual(final)
})

it('a pod with the restart policy Never fails if its node restarts between two of its containers', async () => {
  const cluster = await createPartialCluster({}, { nodes: 1 })
  const initContainers = [{ name: 'setup', image: 'web', command: ['sh', '-c', 'sleep 2'] }]
  await cluster.client.create<Pod>(resources.pods, {
    metadata: { name: 'batch' },
    spec: { ...SPEC, restartPolicy: 'Never', initContainers },
  })
  const status = () => cluster.get<Pod>(resources.pods, 'batch')?.status
  await waitFor(cluster, () => status()?.initContainerStatuses?.[0]?.state?.running, 10_000)
  await cluster.play({ type: 'stop', component: 'kubelet-node-1' })
  await cluster.run(3_000)
  await cluster.play({ type: 'power-off', node: 'node-1', ms: 1_000 })
  await cluster.run(10_000)
  expect(status()?.initContainerStatuses?.[0]?.state?.terminated?.exitCode).toBe(0)
  expect(status()?.phase).toBe('Failed')
})

it('the event of a failed preStop hook shows neither its command nor its error', async () => {
  const cluster = await createPartialCluster({}, { nodes: 1 })
  const lifecycle = { preStop: { exec: { command: ['sh', '-c', 'echo a-password; exit 1'] } } }
  const { metadata } = await cluster.client.create<Pod>(resources.pods, {
    metadata: { name: 'web' },
    spec: { ...SPEC, containers: [{ name: 'web', image: 'web', lifecycle }] },
  })
  await waitFor(cluster, () => cluster.get<Pod>(resources.pods, 'web')?.status?.phase === 'Running', 10_000)
  await cluster.client.delete(resources.pods, metadata)
  await cluster.run(5_000)
  expect(cluster.list(resources.events)).toContainEqual(
    expect.objectContaining({ reason: 'FailedPreStopHook', message: 'PreStopHook failed' }),
  )
})
