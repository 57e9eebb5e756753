/** An etcd with old revisions up to its quota recovers by itself: the API server compacts, and the member removes its alarm. */
import { expect, it, onTestFinished } from 'vitest'
import { startCompactor } from '#apiserver/given/storage/compactor.ts'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { eventually } from '#testing/eventually.ts'
import { startOwnEtcd } from './testing/own-etcd.ts'

/** The member looks for room every five seconds, and the API server compacts every five minutes. */
const PERIODS_MS = [5_000, 300_000]

/** These periods are a thousand times as short. Other timers, such as the timeout of a request, keep their length. */
const clock: Clock = {
  ...systemClock,
  setTimer: (delayMs, callback) =>
    systemClock.setTimer(PERIODS_MS.includes(delayMs) ? delayMs / 1000 : delayMs, callback),
}

it('an etcd that is full of old revisions accepts writes again without an operator', async () => {
  const member = await startOwnEtcd({ quotaBackendBytes: 100_000, clock })
  const client = createEtcdClient({ endpoints: [member.endpoint] })
  onTestFinished(async () => {
    client.close()
    await member.stop()
  })
  const store = await createEtcdKeyValueStore(client)
  const change = () => client.put({ key: '/registry/one', value: 'x'.repeat(10_000) })
  await eventually(change)
  await expect(async () => {
    for (let turn = 0; turn < 20; turn++) await change()
  }).rejects.toThrow('database space exceeded')

  const compactor = startCompactor(store, clock)
  onTestFinished(compactor.stop)
  await eventually(change)
  expect((await client.alarm({ action: 'GET' })).alarms).toEqual([])
})
