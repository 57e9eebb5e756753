/**
 * A kubelet that is back can report its pods before its node. Meanwhile, the node controller must not answer each of
 * its reports.
 */
import { expect, it } from 'vitest'
import { startNodeLifecycleController } from '#controllers/given/nodes/controllers.ts'
import { isReady } from '#controllers/given/pods.ts'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createPartialCluster, MERGE, managerOf, waitFor } from '../partial-cluster.ts'

const PERIOD_MS = 5_000

it('a pod of a silent node is marked as not ready at most once in a period', async () => {
  const cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      nodelifecycle: (context) => startNodeLifecycleController(context, { graceMs: 1_000, periodMs: PERIOD_MS }),
    }),
  })
  await cluster.client.create(resources.nodes, { metadata: { name: 'node-1' } })
  const { metadata } = await cluster.client.create<Pod>(resources.pods, {
    metadata: { name: 'web' },
    spec: { nodeName: 'node-1', containers: [{ name: 'web', image: 'web' }] },
  })
  const status = { conditions: [{ type: 'Ready', status: 'True' }] }
  const marks: number[] = []
  while (marks.length < 3) {
    await cluster.client.patch(resources.pods, { ...metadata, subresource: 'status' }, MERGE, { status })
    await waitFor(cluster, () => !isReady(cluster.get<Pod>(resources.pods, 'web')!), 3 * PERIOD_MS)
    marks.push(cluster.elapsedMs)
    await cluster.run(100)
  }
  expect(marks[2]! - marks[1]!).toBeGreaterThan(PERIOD_MS - 100)
})
