import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster } from '#simulation/cluster.ts'

it('a Job that waits for the end of its pods replaces one that is deleted before it has a node', async () => {
  const cluster = await createCluster({ nodes: 1 })
  const spec = { restartPolicy: 'Never', nodeSelector: { no: 'node' }, containers: [{ name: 'main', image: 'demo:1' }] }
  const metadata = { name: 'batch', namespace: 'default' }
  await cluster.client.create(resources.jobs, {
    metadata,
    spec: { podReplacementPolicy: 'Failed', template: { spec } },
  })
  await cluster.run(1_000)
  await cluster.client.delete(resources.pods, cluster.list(resources.pods)[0]!.metadata)
  await cluster.run(40_000)
  expect(cluster.list<Pod>(resources.pods).map((pod) => pod.metadata.deletionTimestamp)).toEqual([undefined])
})
