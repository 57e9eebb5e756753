/** An etcd with old revisions up to its quota recovers by itself: the API server compacts, and the member removes its alarm. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { startCompactor } from '#apiserver/given/storage/compactor.ts'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import { startMember } from '#etcd/given/member.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { eventually } from '#testing/eventually.ts'

/** The member looks for room every five seconds, the API server compacts every five minutes: here, seconds are milliseconds. */
const clock: Clock = {
  ...systemClock,
  setTimer: (delayMs, callback) => systemClock.setTimer(delayMs < 5000 ? delayMs : delayMs / 1000, callback),
}

it('an etcd that is full of old revisions accepts writes again without an operator', async () => {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'full-history-'))
  const clientUrl = `http://127.0.0.1:${await freePort()}`
  const peerUrl = `http://127.0.0.1:${await freePort()}`
  const member = await startMember({
    name: 'own',
    dataDirectory,
    listenClientUrls: [clientUrl],
    listenPeerUrls: [peerUrl],
    initialCluster: `own=${peerUrl}`,
    heartbeatIntervalMs: 20,
    electionTimeoutMs: 100,
    log: silentLog,
    quotaBackendBytes: 100_000,
    clock,
  })
  const client = createEtcdClient({ endpoints: [clientUrl] })
  onTestFinished(async () => {
    client.close()
    await member.stop()
    await rm(dataDirectory, { recursive: true, force: true })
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
