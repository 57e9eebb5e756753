/** The API server's store on our own etcd of lab 1: the same suite as on the real one. */
import { afterAll, describe } from 'vitest'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { storeSuite } from '#testing/suites/store-suite.ts'
import { type OwnEtcd, startOwnEtcd } from './testing/own-etcd.ts'

describe('our own etcd', () => {
  let member: OwnEtcd | undefined

  storeSuite(async () => {
    member = await startOwnEtcd()
    return createEtcdKeyValueStore(createEtcdClient({ endpoints: [member.endpoint] }))
  })

  afterAll(() => member?.stop())
})
