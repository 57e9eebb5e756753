/** The API server of a small simulated cluster: step 2.19, with discovery and tables around it. */
import { apiServerInCluster } from '#apiserver/given/small/in-cluster.ts'
import { SMALL_KINDS } from '#apiserver/given/small/kinds.ts'
import { serverOf } from '#apiserver/given/small/server-of.ts'
import { untilAnswering } from '#apiserver/given/small/store-client.ts'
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
  const api = start(serverOf(store, clock, options.entropy))
  return serveInMemory(options, apiServerInCluster(api, clock, log), () => SMALL_KINDS)
}
