import { expect, it } from 'vitest'
import { ObjectStore, storedObject, storedText } from '#apiserver/storage/object-store.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'

const KEY = '/registry/configmaps/default/settings'
const object: ApiObject = { kind: 'ConfigMap', apiVersion: 'v1', metadata: { name: 'settings' }, data: { count: '0' } }

it('an update of an old copy needs no extra read, because the failed transaction returns the current object', async () => {
  const etcd = createSimEtcdStore()
  let reads = 0
  const store = new ObjectStore({
    ...etcd,
    range: (options) => {
      reads++
      return etcd.range(options)
    },
    txn: (request) => etcd.txn(request),
  })
  const count = (data: string) => async (current?: ApiObject) => ({ put: { ...current, data: { count: data } } })
  const old = await store.create(KEY, object)
  await store.guaranteedUpdate(KEY, count('1'), old)
  const after = await store.guaranteedUpdate(KEY, count('2'), old)
  expect(after.data).toEqual({ count: '2' })
  expect(reads).toBe(0)
})

it('the writer and the watchers get the same object', async () => {
  const store = new ObjectStore(createSimEtcdStore())
  const another: ApiObject = { ...object, data: { of: 'this test' } }
  const written = await store.create(KEY, another)
  expect(storedObject(storedText(another), Number(written?.metadata.resourceVersion))).toBe(written)
})
