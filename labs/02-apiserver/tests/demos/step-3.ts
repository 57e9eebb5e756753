import { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import type { Demo } from '#testing/demo.ts'
import { createSimEtcdStore } from '#testing/simulators/etcd-store.ts'
import { stored } from './objects.ts'

export const demo: Demo = {
  about:
    'Ann and Bob add 1 to a counter at the same moment. Both read 0. If both could write 1, an update would be lost.',
  async play(tell) {
    const etcd = createSimEtcdStore()
    const key = '/registry/counters/shop/web'
    await new ObjectStore(etcd).create(key, stored({}, { count: 0 }))
    const addOne = async (writer: string) => {
      const txn: KeyValueStore['txn'] = async (request) => {
        const answer = await etcd.txn(request)
        tell(`etcd ${answer.succeeded ? 'accepts' : 'refuses'} ${writer}'s write`)
        return answer
      }
      const store = new ObjectStore({ range: (request) => etcd.range(request), txn } as KeyValueStore)
      const { count, metadata } = await store.guaranteedUpdate(key, async (current) => {
        const next = Number(current?.count) + 1
        tell(`${writer} sees ${current?.count} at version ${current?.metadata.resourceVersion}, and wants ${next}`)
        return { put: { ...current, count: next } }
      })
      return `${writer} has written ${count}, as version ${metadata.resourceVersion}.`
    }
    for (const result of await Promise.all(['Ann', 'Bob'].map(addOne))) tell(result)
  },
}
