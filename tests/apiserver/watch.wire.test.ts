/**
 * Watches under faults: etcd is unavailable for a moment, etcd has compacted, many clients watch at once.
 */
import { setMaxListeners } from 'node:events'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { ApiObject } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient, WatchEvent } from '#kit/contracts/api-client.ts'
import { createSimEtcdStore, type SimEtcdStore } from '#simulators/etcd-store.ts'
import { type StartedServer, startServer } from './testing/start-server.ts'

const configMap = (name: string, value: string): ApiObject => ({
  metadata: { name, namespace: 'default' },
  data: { value },
})

describe('watches', () => {
  let etcd: SimEtcdStore
  let server: StartedServer
  let client: ApiClient
  let controller: AbortController

  beforeEach(async () => {
    etcd = createSimEtcdStore()
    server = await startServer({ etcd })
    client = server.client
    controller = new AbortController()
    setMaxListeners(100, controller.signal)
  })

  afterEach(async () => {
    controller.abort()
    await server.stop()
  })

  it('continue without a missing event after a short failure of etcd', async () => {
    const { resourceVersion } = await client.list(resources.configMaps)
    const events = collect(client.watch(resources.configMaps, { resourceVersion }, controller.signal), 4)
    for (const name of ['a', 'b']) await client.create(resources.configMaps, configMap(name, '1'))
    etcd.breakWatches()
    for (const name of ['c', 'd']) await client.create(resources.configMaps, configMap(name, '1'))
    expect((await events).map(({ object }) => object.metadata.name)).toEqual(['a', 'b', 'c', 'd'])
  })

  it('end with 410 if etcd has compacted the missed events, and a new list shows everything', async () => {
    const { resourceVersion } = await client.list(resources.configMaps)
    await client.create(resources.configMaps, configMap('before', '1'))
    etcd.breakWatches()
    etcd.put('/registry/configmaps/default/missed', JSON.stringify({ ...configMap('missed', '1'), kind: 'ConfigMap' }))
    await etcd.compact(etcd.revision)
    const isListed = async () => {
      const { items } = await client.list(resources.configMaps, { resourceVersion: '0' })
      return items.some(({ metadata }) => metadata.name === 'missed')
    }
    await until(isListed)
    const watch = collect(client.watch(resources.configMaps, { resourceVersion }, controller.signal), 1)
    await expect(watch).rejects.toMatchObject({ code: 410, reason: 'Expired' })
  })

  it('send the same events to all clients', async () => {
    const { resourceVersion } = await client.list(resources.configMaps)
    const watchers = Array.from({ length: 50 }, () =>
      collect(client.watch(resources.configMaps, { resourceVersion }, controller.signal), 20),
    )
    for (let i = 0; i < 20; i++) await client.create(resources.configMaps, configMap(`shown-${i}`, '1'))
    const seen = (await Promise.all(watchers)).map((events) =>
      events.map(({ type, object }) => `${type} ${object.metadata.name} ${object.metadata.resourceVersion}`),
    )
    expect(new Set(seen.map((one) => one.join())).size).toBe(1)
    expect(seen[0]).toHaveLength(20)
  })
})

async function collect<T>(watch: AsyncIterable<WatchEvent<T>>, count: number): Promise<WatchEvent<T>[]> {
  const events: WatchEvent<T>[] = []
  for await (const event of watch) {
    if (event.type !== 'BOOKMARK') events.push(event)
    if (events.length === count) break
  }
  return events
}

async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await holds())) await new Promise((resolve) => setTimeout(resolve, 10))
}
