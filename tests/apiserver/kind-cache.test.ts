/** A server can be stopped before its etcd has answered. */
import { expect, it } from 'vitest'
import { KindCache } from '#apiserver/given/storage/kind-cache.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import { silentLog } from '#kit/contracts/log.ts'

const SILENT = { range: () => new Promise(() => {}) } as Partial<KeyValueStore> as KeyValueStore

it('when it stops, it also ends requests that wait for the first list', async () => {
  const cache = new KindCache({ store: SILENT, prefix: '/registry/pods/', clock: systemClock, log: silentLog })
  const waiting = cache.synced()
  cache.stop()
  await expect(waiting).rejects.toMatchObject({ reason: 'ServiceUnavailable' })
})
