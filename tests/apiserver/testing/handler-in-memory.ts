/** The API server without sockets: its request handler with an etcd in memory, for requests of the administrator. */

import { createContext } from '#apiserver/given/create-context.ts'
import { aggregatedDiscovery } from '#apiserver/given/documents/discovery.ts'
import { createWebhookClient } from '#apiserver/given/extensions/dynamic-admission/webhooks/client.ts'
import { createRequestHandler } from '#apiserver/given/handle-request.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import type { WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { systemEntropy } from '#kit/contracts/entropy.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { type MemorySend, memorySender } from '#simulators/memory-client.ts'
import { createRandom } from '#simulators/random.ts'
import { extensions } from '#tests/apiserver/testing/all-kinds.ts'

const ADMIN = { certificate: { commonName: 'admin', organizations: ['system:masters'] } }

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  PATCH: 'application/merge-patch+json',
  APPLY: 'application/apply-patch+yaml',
  JSON: 'application/json-patch+json',
  STRATEGIC: 'application/strategic-merge-patch+json',
}

export interface HandlerResponse {
  readonly code: number
  readonly object: ApiObject
  readonly warnings: readonly string[]
}

export interface InMemoryHandler {
  /**
   * @param method also "APPLY" (a PATCH for server-side apply), "JSON" and "STRATEGIC" (the other patches)
   * @param path below /api/ or /apis/: "v1/namespaces/default/pods?limit=5", "apps/v1/deployments"
   * @param user somebody else than the administrator
   */
  send(method: string, path: string, body?: unknown, user?: string): Promise<HandlerResponse>
  /** For `createMemoryClient`. It also answers discovery, which controllers ask for. */
  readonly sendCall: MemorySend
  /** The events of a watch, until the caller leaves the loop. */
  watch(path: string): Promise<AsyncIterable<WatchStreamEvent>>
  /** Resolves when `holds` accepts the newest version of the object, and the watch cache has this version. */
  seen(path: string, holds: (object: ApiObject) => boolean): Promise<void>
  /** Deletes an object, and resolves when it is no longer in the watch cache. */
  remove(path: string): Promise<void>
  stop(): void
}

export interface HandlerOptions {
  readonly unservedResources?: readonly string[]
  readonly serviceClusterIpRange?: string
  readonly clock?: Clock
  /** Besides ServiceAccount, which is always off. */
  readonly disabledAdmissionPlugins?: readonly string[]
}

export async function startHandler(
  store: KeyValueStore = createSimEtcdStore(),
  options: HandlerOptions = {},
): Promise<InMemoryHandler> {
  const { unservedResources = [], serviceClusterIpRange = '10.96.0.0/16', clock = systemClock } = options
  const context = createContext(store, {
    extensions,
    webhookClient: createWebhookClient,
    clock,
    // Otherwise, a Service could get by chance the address or node port that a test asks for later.
    entropy: { ...systemEntropy, random: createRandom(1, 0).next },
    log: silentLog,
    serviceClusterIpRange,
    // There is no controller that creates default accounts.
    disabledAdmissionPlugins: ['ServiceAccount', ...(options.disabledAdmissionPlugins ?? [])],
  })
  const handle = createRequestHandler({
    context,
    tokens: new Map(),
    unservedResources,
    log: silentLog,
  })
  await context.caches.synced()

  function ask(method: string, path: string, body?: unknown, user?: string) {
    const url = new URL(path.startsWith('v1/') ? `api/${path}` : `apis/${path}`, 'http://memory/')
    return handle({
      method: method in CONTENT_TYPES ? 'PATCH' : method,
      path: url.pathname,
      query: Object.fromEntries([...url.searchParams.keys()].map((name) => [name, url.searchParams.getAll(name)])),
      contentType: CONTENT_TYPES[method] ?? 'application/json',
      credentials: user ? { certificate: { commonName: user, organizations: [] } } : ADMIN,
      body,
    })
  }

  async function send(method: string, path: string, body?: unknown, user?: string): Promise<HandlerResponse> {
    const answer = await ask(method, path, body, user)
    if (answer.kind !== 'object') throw new Error(`${path} answered ${answer.kind}`)
    return { code: answer.code, object: answer.object, warnings: answer.warnings ?? [] }
  }

  /** All objects in the watch cache, of the kind in the path. */
  function cachedLike(path: string) {
    const row = context.kinds.rows.find(
      ({ resource }) => resource.plural === path.split('/').at(-2) && path.startsWith(apiVersionOf(resource)),
    )!
    return [...context.caches.of(row).cache.entries().values()]
  }
  const aMoment = () => new Promise((resolve) => setTimeout(resolve, 1))

  const sendAsAdmin = memorySender(handle, ADMIN)
  const discovery = () => aggregatedDiscovery(context.kinds.rows, false, 'v2') as ApiObject

  return {
    send,
    sendCall: async (call) =>
      call.path === '/apis' ? { kind: 'object', code: 200, object: discovery() } : sendAsAdmin(call),
    async watch(path) {
      const answer = await ask('GET', path)
      if (answer.kind !== 'watch') throw new Error(`${path} answered ${answer.kind}`)
      return answer.events
    },
    async remove(path) {
      const { uid } = (await send('GET', path)).object.metadata ?? {}
      await send('DELETE', path)
      while (cachedLike(path).some(({ metadata }) => metadata.uid === uid)) await aMoment()
    },
    async seen(path, holds) {
      for (;;) {
        const { object } = await send('GET', path)
        const cached = cachedLike(path)
        const isCached = cached.some(({ metadata }) => metadata.resourceVersion === object.metadata?.resourceVersion)
        if (isCached && holds(object)) return
        await aMoment()
      }
    },
    stop: () => context.caches.stop(),
  }
}
