/** A quota allows fewer pods than a Deployment wants. Its status says so, until the quota allows more. */
import { beforeEach, expect, it } from 'vitest'
import { startDeploymentController } from '#controllers/given/deployment/controller.ts'
import { startQuotaController } from '#controllers/given/quota/controller.ts'
import { startReplicaSetController } from '#controllers/given/replicaset/controller.ts'
import type { Deployment, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { addNode, createPartialCluster, MERGE, managerOf } from '../partial-cluster.ts'
import { standInNodes } from './testing/stand-in-nodes.ts'

let cluster: SimulatedCluster
beforeEach(async () => {
  cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      deployment: startDeploymentController,
      replicaset: (context) => startReplicaSetController(context),
      resourcequota: startQuotaController,
    }),
    nodes: standInNodes(),
  })
})

it('a Deployment that may not create all its pods has the condition ReplicaFailure', async () => {
  const { client } = cluster
  const namespace = 'default'
  const status = () => {
    const deployment = cluster.get<Deployment>(resources.deployments, 'web')
    const [replicaSet] = cluster.list<ReplicaSet>(resources.replicaSets)
    return [deployment?.status, replicaSet?.status].map((one) => {
      const failure = one?.conditions?.find(({ type }) => type === 'ReplicaFailure')
      return { ready: one?.readyReplicas, reason: failure?.reason, message: failure?.message }
    })
  }
  await addNode(cluster, { metadata: { name: 'n1' } })
  const quota = { namespace, name: 'one' }
  await client.create(resources.resourceQuotas, { metadata: quota, spec: { hard: { pods: '1' } } })
  await cluster.run(2_000)
  const labels = { app: 'web' }
  await client.create(resources.deployments, {
    metadata: { namespace, name: 'web' },
    spec: {
      replicas: 3,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'i:1' }] } },
    },
  })
  await cluster.run(10_000)
  const message = expect.stringContaining('exceeded quota: one, requested: pods=1, used: pods=1, limited: pods=1')
  const failed = { ready: 1, reason: 'FailedCreate', message }
  expect(status()).toEqual([failed, failed])

  await client.patch(resources.resourceQuotas, quota, MERGE, { spec: { hard: { pods: '3' } } })
  await cluster.run(600_000)
  expect(status()).toEqual([{ ready: 3 }, { ready: 3 }])
})
