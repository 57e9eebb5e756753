/** The store contract, kept by the etcd in memory and by a real one: what makes the first believable. */
import { afterAll, describe } from 'vitest'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { type RealEtcd, startRealEtcd } from '#kit/etcd-api/real-etcd.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { storeSuite } from '#testing/suites/store-suite.ts'
import { describeWith } from '#testing/tools.ts'

describe('the etcd in memory', () => storeSuite(async () => createSimEtcdStore()))

describeWith(['etcd'], 'a real etcd', () => {
  let etcd: RealEtcd | undefined
  storeSuite(async () => {
    etcd = await startRealEtcd()
    return createEtcdKeyValueStore(createEtcdClient({ endpoints: [etcd.endpoint] }))
  })
  afterAll(() => etcd?.stop())
})
