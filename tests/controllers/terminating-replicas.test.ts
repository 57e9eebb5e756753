/** The status of a Deployment and of its ReplicaSet counts the pods that are being deleted, until they are gone. */
import { expect, it } from 'vitest'
import { startDeploymentController } from '#controllers/given/deployment/controller.ts'
import { startReplicaSetController } from '#controllers/given/replicaset/controller.ts'
import type { Deployment, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { addNode, createPartialCluster, MERGE, managerOf } from '../partial-cluster.ts'
import { standInNodes } from './testing/stand-in-nodes.ts'

it('counts pods that take ten seconds to stop', async () => {
  const cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      deployment: startDeploymentController,
      replicaset: (context) => startReplicaSetController(context),
    }),
    nodes: standInNodes(),
  })
  const counts = () =>
    [...cluster.list<Deployment>(resources.deployments), ...cluster.list<ReplicaSet>(resources.replicaSets)].map(
      ({ status }) => status?.terminatingReplicas,
    )
  await addNode(cluster, { metadata: { name: 'n1' } })
  const metadata = { namespace: 'default', name: 'web' }
  const labels = { app: 'web' }
  const template = {
    metadata: { labels, annotations: { 'sim/term-ms': '10000' } },
    spec: { containers: [{ name: 'c', image: 'i:1' }] },
  }
  const spec = { replicas: 3, selector: { matchLabels: labels }, template }
  await cluster.client.create(resources.deployments, { metadata, spec })
  await cluster.run(5_000)
  expect(counts()).toEqual([0, 0])

  await cluster.client.patch(resources.deployments, metadata, MERGE, { spec: { replicas: 1 } })
  await cluster.run(5_000)
  expect(counts()).toEqual([2, 2])
  await cluster.run(10_000)
  expect(counts()).toEqual([0, 0])
})
