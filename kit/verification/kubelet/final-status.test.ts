/** A finalizer can keep a pod after the kubelet has removed its containers. A Job counts such a pod by its final status. */
import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createPartialCluster, MERGE, waitFor } from '../partial-cluster.ts'

it('the final status of a deleted pod stays when its containers are gone', async () => {
  const cluster = await createPartialCluster({}, { nodes: 1 })
  const { metadata } = await cluster.client.create<Pod>(resources.pods, {
    metadata: { name: 'web', finalizers: ['example.com/keep'] },
    spec: { nodeName: 'node-1', automountServiceAccountToken: false, containers: [{ name: 'web', image: 'web' }] },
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
