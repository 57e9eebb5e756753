import { expect, it } from 'vitest'
import { createCluster } from '#simulation/cluster.ts'

it('a node with a round amount of memory does not write its status at each heartbeat', async () => {
  const cluster = await createCluster({ nodes: 1, machine: { cpus: 4, memoryBytes: 8 * 1024 ** 3 } })
  await cluster.run(25_000)
  expect(cluster.journal.writes.filter(({ resource, atMs }) => resource === 'nodes' && atMs > 5_000)).toEqual([])
})
