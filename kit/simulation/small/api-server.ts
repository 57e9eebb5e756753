/** The API server of a small simulated cluster: step 2.19, with discovery and tables around it. */
import type { Api, Ref } from '#apiserver/given/small/api.ts'
import { apiServerInCluster } from '#apiserver/given/small/in-cluster.ts'
import { SMALL_KINDS } from '#apiserver/given/small/kinds.ts'
import { serverOf } from '#apiserver/given/small/server-of.ts'
import { untilAnswering } from '#apiserver/given/small/store-client.ts'
import { randomSuffix } from '#apiserver/given/verbs/random-suffix.ts'
import type { Store } from '#kit/contracts/small-store.ts'
import { type ApiServer, type ApiServerOptions, serveInMemory } from '../api-server.ts'
import type { OpenWrites } from './open-writes.ts'
import type { SmallCode } from './programs.ts'

/** Resolves when etcd answers. */
export async function startSmallApiServer(
  options: Omit<ApiServerOptions, 'store' | 'askWebhook'>,
  store: Store,
  start: SmallCode['startApiServer'],
  writes: OpenWrites,
): Promise<ApiServer> {
  const { clock, log } = options.process
  await untilAnswering(store, clock, log)
  // `newUid` and `randomSuffix` are not told which object they are for. So they take the one that `create` has got last.
  let ofNewObject = options.entropy
  const compareAndPut: Store['compareAndPut'] = (key, ...rest) => {
    writes.restoreOrigin(key)
    return store.compareAndPut(key, ...rest)
  }
  const api = start({
    ...serverOf({ ...store, compareAndPut }, clock, options.entropy),
    newUid: () => ofNewObject.uuid(),
    randomSuffix: () => randomSuffix(ofNewObject.random),
  })
  const isKeyOf = (ref: Ref) => (key: string) => key === ref.prefix + ref.name
  const verbs: Api = {
    create(collection, object) {
      const stem = `${collection.prefix}${object.metadata?.name || object.metadata?.generateName}`
      ofNewObject = options.entropyFor(stem)
      const isNewKey = (key: string) => key.startsWith(stem)
      return writes.during(isNewKey, () => api.create(collection, object))
    },
    // A learner's `api` may be an instance of a class, whose methods a spread would lose.
    get: (...args) => api.get(...args),
    list: (...args) => api.list(...args),
    watch: (...args) => api.watch(...args),
    update: (ref, object) => writes.during(isKeyOf(ref), () => api.update(ref, object)),
    patch: (ref, change) => writes.during(isKeyOf(ref), () => api.patch(ref, change)),
    delete: (ref, how) => writes.during(isKeyOf(ref), () => api.delete(ref, how)),
    bind: (ref, binding) => writes.during(isKeyOf(ref), () => api.bind(ref, binding)),
  }
  return serveInMemory(options, apiServerInCluster(verbs, clock, log), () => SMALL_KINDS)
}
