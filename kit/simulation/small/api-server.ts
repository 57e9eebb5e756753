/** The API server of a small simulated cluster: step 2.19, with discovery and tables around it. */
import type { Api } from '#apiserver/given/small/api.ts'
import { apiServerInCluster } from '#apiserver/given/small/in-cluster.ts'
import { SMALL_KINDS } from '#apiserver/given/small/kinds.ts'
import { serverOf } from '#apiserver/given/small/server-of.ts'
import { untilAnswering } from '#apiserver/given/small/store-client.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { Store } from '#kit/contracts/small-store.ts'
import { type ApiServer, type ApiServerOptions, serveInMemory } from '../api-server.ts'
import type { SmallCode } from './programs.ts'

export interface SmallApiServerOptions extends Omit<ApiServerOptions, 'store' | 'askWebhook'> {
  readonly store: Store
  readonly start: SmallCode['startApiServer']
  /** Recorded moves name pods. So an Event must not use up the random numbers from which pods get their names. */
  readonly eventEntropy: Entropy
}

/** Resolves when etcd answers. */
export async function startSmallApiServer(options: SmallApiServerOptions): Promise<ApiServer> {
  const { store, start, process } = options
  const { clock, log } = process
  await untilAnswering(store, clock, log)
  const main = start(serverOf(store, clock, options.entropy))
  const forEvents = start(serverOf(store, clock, options.eventEntropy))
  const apiOf = (kind: string): Api => (kind === 'Event' ? forEvents : main)
  return serveInMemory(options, apiServerInCluster(apiOf, clock, log), () => SMALL_KINDS)
}
