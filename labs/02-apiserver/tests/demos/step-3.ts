import { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { type KeyValueStore, singleKey, type TxnRequest } from '#kit/contracts/key-value-store.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import type { FigureDemo } from '#testing/demo.ts'

const KEY = '/registry/deployments/default/shop'
const SCALER = 'server 1: scale to 10'
const RELEASER = 'server 2: release v2'
const CONTROLLER = 'controller'
const SERVER = 'API server and etcd'
const ETCD = 'etcd'
const MAX_ROUNDS = 3
/** A Deployment, with only the two fields that matter here. */
const SHOP = { metadata: { name: 'shop' }, replicas: 3, image: 'v1' }

class RequestFailed extends Error {}

const describe = (shop: ApiObject | undefined) => (shop ? `${shop.replicas} pods, ${shop.image}` : 'nothing')

export const demo: FigureDemo = {
  about: 'You scale the shop to 10 pods. At the same moment, a colleague releases v2 through another API server.',
  lanes: [SCALER, ETCD, RELEASER],
  tests: ['never undo the write of another server', 'return the object with its new version', 'never lose an update'],
  async play(show) {
    const etcd = await createEtcd()
    const confirmed: ApiObject = {}

    /** `meanwhile` happens between the first read and the first write. */
    async function patch(server: string, fields: ApiObject, meanwhile?: () => Promise<void>): Promise<void> {
      const store = etcd.connect(async (succeeded) => {
        const { shop, revision } = await etcd.read()
        if (!succeeded) return show({ who: server, to: ETCD, text: 'write: refused' })
        show({
          who: server,
          to: ETCD,
          text: 'write',
          holds: { [ETCD]: [{ text: describe(shop), note: `rev ${revision}` }] },
        })
      })
      let attempts = 0
      try {
        await store.guaranteedUpdate(KEY, async (current) => {
          show({ who: ETCD, to: server, text: describe(current) })
          if (!current || ++attempts > MAX_ROUNDS) throw new RequestFailed()
          if (attempts === 1) await meanwhile?.()
          return { put: { ...current, ...fields } }
        })
      } catch (error) {
        if (!(error instanceof RequestFailed)) throw error
        return show({ who: server, text: 'the request fails', harm: true })
      }
      Object.assign(confirmed, fields)
      const { shop } = await etcd.read()
      const harm = Object.entries(confirmed).some(([field, value]) => shop?.[field] !== value)
      show({ who: server, text: 'answers 200 OK', harm })
    }

    await patch(RELEASER, { image: 'v2' }, async () => {
      await patch(SCALER, { replicas: 10 })
      // In a cluster, other keys are written all the time.
      await etcd.add('/registry/deployments/test/shop')
    })
    return `The two of you asked for 10 pods of v2. etcd has ${describe((await etcd.read()).shop)}.`
  },
}

export const endlessWrites: FigureDemo = {
  about: 'A controller answers each event about the shop by writing the shop as it should be.',
  lanes: [CONTROLLER, SERVER],
  tests: ['let controllers come to rest', 'does not contain the resourceVersion'],
  async play(show) {
    const etcd = await createEtcd()
    const store = etcd.connect()
    for (let round = 1; round <= MAX_ROUNDS; round++) {
      const before = await etcd.read()
      show({ who: CONTROLLER, to: SERVER, text: 'set 10 pods' })
      await store.guaranteedUpdate(KEY, async (current) => ({ put: { ...current, replicas: 10 } }))
      const { shop, revision } = await etcd.read()
      if (revision === before.revision) return `No event follows. etcd has ${describe(shop)}.`
      show({ who: SERVER, to: CONTROLLER, text: `event: revision ${revision}`, harm: round > 1 })
    }
    return `One change has caused ${MAX_ROUNDS} writes so far, and the controller is woken again.`
  },
}

/** An etcd that has the shop. Only `connect` uses the step's code. */
async function createEtcd() {
  const etcd = createSimEtcdStore()
  const add = (key: string) =>
    etcd.txn({ compare: { key, modRevision: 0 }, success: { put: { key, value: JSON.stringify(SHOP) } } })

  async function read(): Promise<{ shop: ApiObject | undefined; revision: number }> {
    const [found] = (await etcd.range(singleKey(KEY))).kvs
    return { shop: found && JSON.parse(found.value), revision: found?.modRevision ?? 0 }
  }

  function connect(afterWrite?: (succeeded: boolean) => Promise<void>): ObjectStore {
    async function txn(request: TxnRequest) {
      // The real etcd carries out a request that has no `compare`. The simulated one needs a `compare` that holds.
      const compare = request.compare ?? { key: KEY, modRevision: (await read()).revision }
      const answer = await etcd.txn({ ...request, compare })
      await afterWrite?.(answer.succeeded)
      return answer
    }
    return new ObjectStore({ range: (request) => etcd.range(request), txn } as KeyValueStore)
  }

  await add(KEY)
  return { add, read, connect }
}
