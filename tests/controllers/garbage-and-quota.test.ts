/** Rare states that controllers must correct. */
import { beforeEach, expect, it } from 'vitest'
import { startGarbageCollector } from '#controllers/given/garbage/controller.ts'
import { startQuotaController } from '#controllers/given/quota/controller.ts'
import type { ResourceQuota } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { createPartialCluster, MERGE, managerOf } from '../partial-cluster.ts'

let cluster: SimulatedCluster
beforeEach(async () => {
  cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      garbagecollector: startGarbageCollector,
      resourcequota: startQuotaController,
    }),
  })
})

const namespace = 'default'

it('two objects that own each other are deleted in the foreground', async () => {
  const { client } = cluster
  for (const name of ['a', 'b']) await client.create(resources.configMaps, { metadata: { namespace, name } })
  for (const [name, owner] of [['a', 'b'] as const, ['b', 'a'] as const]) {
    const { uid } = cluster.get(resources.configMaps, owner)!.metadata
    const reference = { apiVersion: 'v1', kind: 'ConfigMap', name: owner, uid, blockOwnerDeletion: true }
    await client.patch(resources.configMaps, { namespace, name }, MERGE, { metadata: { ownerReferences: [reference] } })
  }
  await cluster.run(2_000)
  await client.delete(resources.configMaps, { namespace, name: 'a' }, { propagationPolicy: 'Foreground' })
  await cluster.run(10_000)
  expect(cluster.list(resources.configMaps, namespace)).toEqual([])
})

it('the status of a quota is put right after somebody has written it', async () => {
  const metadata = { namespace, name: 'q' }
  const used = () => cluster.get<ResourceQuota>(resources.resourceQuotas, 'q')?.status?.used
  await cluster.client.create(resources.resourceQuotas, { metadata, spec: { hard: { secrets: '3' } } })
  await cluster.run(2_000)
  const wrong = { status: { used: { secrets: '2' } } }
  await cluster.client.patch(resources.resourceQuotas, { ...metadata, subresource: 'status' }, MERGE, wrong)
  expect(used()).toEqual({ secrets: '2' })
  await cluster.run(10_000)
  expect(used()).toEqual({ secrets: '0' })
})
