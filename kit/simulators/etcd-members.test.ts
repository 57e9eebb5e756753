/**
 * @module-tag slow
 * @module-tag own-process
 */
import { afterAll, describe, expect, it } from 'vitest'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import { until } from '#testing/eventually.ts'
import { storeSuite } from '#testing/suites/store-suite.ts'
import { createEtcdMembers } from './etcd-members.ts'

describe('the members in one process', () => {
  const etcd = createEtcdMembers()
  const running = new Map<string, { stop(): Promise<void> }>()
  const start = async (name: string) => running.set(name, await etcd.members.get(name)!())
  afterAll(() => Promise.all([...running.values()].map((member) => member.stop())))

  storeSuite(async () => {
    for (const name of etcd.members.keys()) await start(name)
    return createEtcdKeyValueStore(etcd.connect())
  })

  it('lose nothing when one after the other is killed', async () => {
    const client = etcd.connect()
    for (const name of etcd.members.keys()) {
      await running.get(name)!.stop()
      await client.put({ key: name, value: 'written without it' })
      await start(name)
    }
    const { kvs } = await client.range({ key: 'etcd-', rangeEnd: 'etcd.' })
    expect(kvs.map(({ key }) => String(key))).toEqual([...etcd.members.keys()])
    const revisions = () => [...etcd.engines.values()].map(({ machine }) => machine.store.revision)
    await until(() => new Set(revisions()).size === 1, 'all members had the same revision')
  })
})
