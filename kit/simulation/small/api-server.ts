/** The API server of a small simulated cluster: step 2.19, with discovery and tables around it. */
import type { Api } from '#apiserver/given/small/api.ts'
import { apiServerInCluster } from '#apiserver/given/small/in-cluster.ts'
import { SMALL_KINDS } from '#apiserver/given/small/kinds.ts'
import { serverOf } from '#apiserver/given/small/server-of.ts'
import { untilAnswering } from '#apiserver/given/small/store-client.ts'
import { randomSuffix } from '#apiserver/given/verbs/random-suffix.ts'
import type { Store } from '#kit/contracts/small-store.ts'
import { type ApiServer, type ApiServerOptions, serveInMemory } from '../api-server.ts'
import type { SmallCode } from './programs.ts'

/** Resolves when etcd answers. */
export async function startSmallApiServer(
  options: Omit<ApiServerOptions, 'store' | 'askWebhook'>,
  store: Store,
  start: SmallCode['startApiServer'],
): Promise<ApiServer> {
  const { clock, log } = options.process
  await untilAnswering(store, clock, log)
  // `newUid` and `randomSuffix` are not told which object they are for. So they take the one that `create` has got last.
  let ofNewObject = options.entropy
  const api = start({
    ...serverOf(store, clock, options.entropy),
    newUid: () => ofNewObject.uuid(),
    randomSuffix: () => randomSuffix(ofNewObject.random),
  })
  const verbs: Api = {
    create(collection, object) {
      ofNewObject = options.entropyFor(`${collection.prefix}${object.metadata?.name || object.metadata?.generateName}`)
      return api.create(collection, object)
    },
    // A learner's `api` may be an instance of a class, whose methods a spread would lose.
    get: (...args) => api.get(...args),
    list: (...args) => api.list(...args),
    watch: (...args) => api.watch(...args),
    update: (...args) => api.update(...args),
    patch: (...args) => api.patch(...args),
    delete: (...args) => api.delete(...args),
    bind: (...args) => api.bind(...args),
  }
  return serveInMemory(options, apiServerInCluster(verbs, clock, log), () => SMALL_KINDS)
}
