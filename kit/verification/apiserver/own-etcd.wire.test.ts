/** The API server's store on our own etcd of lab 1: the same suite as on the real one. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe } from 'vitest'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import { startMember } from '#etcd/given/member.ts'
import { silentLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { storeSuite } from '#testing/suites/store-suite.ts'

describe('our own etcd', () => {
  let member: RunningComponent | undefined
  let dataDirectory = ''

  storeSuite(async () => {
    dataDirectory = await mkdtemp(join(tmpdir(), 'own-etcd-'))
    const clientUrl = `http://127.0.0.1:${await freePort()}`
    const peerUrl = `http://127.0.0.1:${await freePort()}`
    member = await startMember({
      name: 'own',
      dataDirectory,
      listenClientUrls: [clientUrl],
      listenPeerUrls: [peerUrl],
      initialCluster: `own=${peerUrl}`,
      heartbeatIntervalMs: 20,
      electionTimeoutMs: 100,
      log: silentLog,
    })
    return createEtcdKeyValueStore(createEtcdClient({ endpoints: [clientUrl] }))
  })

  afterAll(async () => {
    await member?.stop()
    await rm(dataDirectory, { recursive: true, force: true })
  })
})
