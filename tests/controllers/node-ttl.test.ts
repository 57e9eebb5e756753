/**
 * The annotation `node.alpha.kubernetes.io/ttl`: the time for which kubelets may cache objects (kubernetes
 * pkg/controller/ttl).
 */
import { expect, it } from 'vitest'
import { sizeOf, startTtlController } from '#controllers/given/nodes/ttl.ts'
import { resources } from '#kit/api/resources.ts'
import { createPartialCluster, MERGE, managerOf } from '../partial-cluster.ts'

it('the size of a cluster changes only if the number of nodes is clearly above or below the limit', () => {
  const sizes = [0]
  for (const nodes of [100, 101, 95, 90, 89, 501, 20_000, 1]) sizes.push(sizeOf(nodes, sizes.at(-1) ?? 0))
  expect(sizes).toEqual([0, 0, 1, 1, 1, 0, 2, 4, 0])
})

it('every node gets the annotation, also after it was removed', async () => {
  const TTL = 'node.alpha.kubernetes.io/ttl'
  const cluster = await createPartialCluster({ 'kube-controller-manager': managerOf({ ttl: startTtlController }) })
  const annotations = async () => {
    await cluster.run(1_000)
    return cluster.get(resources.nodes, 'node-1')?.metadata.annotations
  }
  await cluster.client.create(resources.nodes, { metadata: { name: 'node-1', annotations: { a: 'b' } } })
  expect(await annotations()).toEqual({ a: 'b', [TTL]: '0' })
  for (const value of ['7', null]) {
    await cluster.client.patch(resources.nodes, { name: 'node-1' }, MERGE, {
      metadata: { annotations: { [TTL]: value } },
    })
    expect(await annotations()).toEqual({ a: 'b', [TTL]: '0' })
  }
})
