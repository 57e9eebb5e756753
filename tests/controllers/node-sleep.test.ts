/** After a laptop has slept for hours, the last heartbeats of its nodes are old, but no node has failed. */
import { expect, it } from 'vitest'
import { startNodeLifecycleController } from '#controllers/given/nodes/controllers.ts'
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createPartialCluster, MERGE, managerOf, waitFor } from '../partial-cluster.ts'

const NIGHT_MS = 8 * 3_600_000

it('no node becomes unreachable because the controller itself was paused', async () => {
  const cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      nodelifecycle: (context) => startNodeLifecycleController(context, { graceMs: 40_000, periodMs: 100 }),
    }),
  })
  const node = () => cluster.get<Node>(resources.nodes, 'node-1')!
  const report = (conditions: readonly object[]) =>
    cluster.client.patch(resources.nodes, { name: 'node-1', subresource: 'status' }, MERGE, { status: { conditions } })
  const ready = { type: 'Ready', status: 'True' }
  await cluster.client.create(resources.nodes, { metadata: { name: 'node-1' }, spec: { unschedulable: true } })
  await report([ready])
  await cluster.run(1_000)
  expect(node().spec?.taints).toMatchObject([{ key: 'node.kubernetes.io/unschedulable' }])

  await cluster.play({ type: 'pause', component: '*', ms: NIGHT_MS })
  await cluster.run(NIGHT_MS + 1_000)
  expect(node().status?.conditions).toEqual([ready])

  // The controller is at work again.
  const conditions = [ready, { type: 'DiskPressure', status: 'True' }]
  await report(conditions)
  await waitFor(cluster, () => node().spec?.taints?.length === 2, 1_000)
  expect(node().status?.conditions).toEqual(conditions)
})
