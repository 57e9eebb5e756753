/**
 * The API server of a simulated cluster: the core of lab 2, and what its HTTP shell adds to it. That is discovery, the
 * version, tables, and the way to kubelets for logs and metrics.
 */
import type { ClusterView } from '#apiserver/given/admission/plugin.ts'
import type { TokenKeys } from '#apiserver/given/auth/json-web-token.ts'
import { startPostStartHooks } from '#apiserver/given/bootstrap/post-start-hooks.ts'
import { createContext } from '#apiserver/given/create-context.ts'
import { discoveryAt } from '#apiserver/given/documents/discovery-paths.ts'
import { serverVersion } from '#apiserver/given/documents/server-version.ts'
import { badRequest, toStatusError, unknownResource } from '#apiserver/given/errors.ts'
import type { Extension } from '#apiserver/given/extension.ts'
import { apiServiceRow } from '#apiserver/given/extensions/aggregation/kinds.ts'
import { customResources } from '#apiserver/given/extensions/custom-resources/extension.ts'
import { dynamicAdmission } from '#apiserver/given/extensions/dynamic-admission/extension.ts'
import { usage } from '#apiserver/given/extensions/usage/extension.ts'
import { createRequestHandler } from '#apiserver/given/handle-request.ts'
import { negotiate, represent } from '#apiserver/given/http/negotiation.ts'
import { withKindsOf } from '#apiserver/given/kinds/registry.ts'
import { noNetworkPolicies } from '#apiserver/given/no-network-policies.ts'
import { startCompactor } from '#apiserver/given/storage/compactor.ts'
import type { Identity } from '#cluster/components/component-list.ts'
import { UNSERVED_RESOURCES } from '#cluster/components/unserved-resources.ts'
import { SERVICE_CIDR, TOKEN_ISSUER } from '#cluster/network/cluster-services.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiCall } from '#kit/client/rest-client.ts'
import type { ApiResponse, RequestHandler, WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { requestOf } from '#simulators/memory-client.ts'
import type { Recorder } from './journal.ts'
import { GATEWAY, type Machine } from './machine.ts'
import type { Request } from './moves.ts'
import type { Process } from './process.ts'

/** The body of an answer is `object`, also if it is the text of a log. */
export type Answer = Extract<ApiResponse, { kind: 'object' | 'watch' }>

export interface ApiServer {
  readonly process: Process
  /** The kinds that it serves now, with custom ones. */
  kinds?(): readonly KindRow[]
  /**
   * Never rejects. It may change the call's body.
   *
   * @param userAgent the field manager of a write that names none
   */
  serve(call: ApiCall, identity: Identity, userAgent?: string): Promise<Answer>
}

export interface ApiServerOptions {
  readonly watchHistory?: number | undefined
  readonly process: Process
  readonly entropy: Entropy
  /** For the uids and generated names of new objects, and for the addresses of Services. */
  readonly entropyFor: (subject: string) => Entropy
  readonly store: KeyValueStore
  readonly journal: Recorder
  /** Throws if the node's kubelet cannot be reached. */
  reach(address: string): Machine
  readonly askWebhook: ClusterView['askWebhook']
  /** Whether a component of this program runs, for `kubectl get componentstatuses`. */
  readonly isRunning?: (program: string) => boolean
  readonly refusesNetworkPolicies?: boolean | undefined
}

const PORT = 6443

/** Tokens without a signature: nothing outside the simulation accepts them, and nothing inside forges them. */
export const UNSIGNED_TOKENS: TokenKeys = {
  sign: (claims) => `simulated.${Buffer.from(JSON.stringify(claims)).toString('base64')}`,
  verify: (token) =>
    token.startsWith('simulated.') ? JSON.parse(Buffer.from(token.slice(10), 'base64').toString()) : undefined,
  keySet: { keys: [] },
  algorithms: [],
}

const EXTENSIONS: readonly Extension[] = [{ kinds: [apiServiceRow] }, customResources, dynamicAdmission]

export function builtInKinds(): readonly KindRow[] {
  return withKindsOf(EXTENSIONS)
}

/** Resolves when the first roles and namespaces exist. */
export async function startApiServer(options: ApiServerOptions): Promise<ApiServer> {
  const { process, entropy, entropyFor, reach } = options
  const { clock, log } = process
  const store = connectionOf(options)
  const extensions = [...EXTENSIONS, usage(async ({ address }) => reach(address).metrics())]
  if (options.refusesNetworkPolicies) extensions.push(noNetworkPolicies)
  const accountTokens = { issuer: TOKEN_ISSUER, signingKey: UNSIGNED_TOKENS }
  const context = createContext(store, {
    clock,
    entropy,
    entropyFor,
    log,
    extensions,
    accountTokens,
    watchHistory: options.watchHistory,
    isRunning: options.isRunning,
    serviceClusterIpRange: SERVICE_CIDR,
    webhookClient: () => options.askWebhook,
  })
  const handle = createRequestHandler({
    context,
    extensions,
    log,
    tokens: new Map(),
    unservedResources: UNSERVED_RESOURCES,
  })
  process.onEnd(() => {
    context.caches.stop()
    store.close()
  })
  startCompactor(store, clock, log)
  await startPostStartHooks({
    context,
    log,
    cluster: { advertiseAddress: GATEWAY, serviceClusterIpRange: SERVICE_CIDR, port: PORT },
    seed: { hostname: 'simulation', serverUid: entropy.uuid() },
  }).firstRound
  return serveInMemory(options, handle, () => context.kinds.rows)
}

/** What the HTTP shell adds to a request handler. */
export function serveInMemory(
  options: Omit<ApiServerOptions, 'store' | 'askWebhook'>,
  handle: RequestHandler,
  kinds: () => readonly KindRow[],
): ApiServer {
  const { process, reach } = options
  const { clock } = process

  function documentAt({ path, accept }: ApiCall): object {
    if (path === '/version') return serverVersion()
    const sources = { kinds: kinds(), serverAddress: `${GATEWAY}:${PORT}` }
    const document = /^\/apis?(\/|$)/.test(path) ? discoveryAt(path, accept, sources).document : undefined
    if (!document) throw unknownResource()
    return document
  }

  async function answer(call: Omit<Request, 'type'>, certificate: Identity, userAgent?: string): Promise<Answer> {
    const response = await handle({ userAgent, ...requestOf(call, { certificate, impersonate: call.impersonate }) })
    if (response.kind === 'document') return found(documentAt(call))
    if (response.kind === 'stream' && response.operation === 'log') {
      return found(await reach(response.node.address).containerLog(response, options.journal.objectsOf(resources.pods)))
    }
    if (response.kind === 'stream' && response.operation === 'exec' && `${response.query.command}` === 'env') {
      return found(await reach(response.node.address).environment(response))
    }
    if (response.kind !== 'object' && response.kind !== 'watch')
      throw badRequest('A simulated cluster has no exec, attach, port-forward or proxy. Use npm start for them.')
    const { row } = response
    if (!row || !call.accept) return response
    const form = negotiate(call.accept, { tables: row.verbs.includes('list'), protobuf: 'none' })
    const shown = (object: ApiObject) =>
      object.kind === 'Status'
        ? object
        : represent(object, row, form, { includeObject: call.query?.includeObject, nowMs: clock.now() })
    if (response.kind === 'object') return { ...response, object: shown(response.object) }
    async function* shownEvents(events: AsyncIterable<WatchStreamEvent>): AsyncIterable<WatchStreamEvent> {
      for await (const event of events) yield { ...event, object: shown(event.object) }
    }
    return { ...response, events: shownEvents(response.events) }
  }

  return {
    process,
    kinds,
    serve: (call, identity, userAgent) =>
      answer(call, identity, userAgent).catch((error: unknown): Answer => {
        const status = toStatusError(error).toStatus()
        return { kind: 'object', code: status.code, object: { ...status } }
      }),
  }
}

function found(body: object | string): Answer {
  return { kind: 'object', code: 200, object: body as ApiObject }
}

/** The store as this process sees it. The journal learns who is behind each transaction. */
function connectionOf({ store, process, journal }: ApiServerOptions): KeyValueStore {
  const ask = <T>(question: () => Promise<T>): Promise<T> =>
    process.receive(process.state === 'running' ? question() : process.sleep(0).then(question))
  return {
    progressIsReliable: store.progressIsReliable,
    range: (range) => ask(() => store.range(range)),
    versionOf: (key) => ask(() => store.versionOf(key)),
    changedSince: (known) => ask(() => store.changedSince(known)),
    txn: (request) =>
      ask(async () => {
        const refused = journal.expect(request)
        const response = await store.txn(request)
        if (!response.succeeded) refused()
        return response
      }),
    grantLease: (ttlSeconds) => ask(() => store.grantLease(ttlSeconds)),
    compact: (revision) => ask(() => store.compact(revision)),
    watch: (range) => store.watch(range),
    close: () => store.close(),
  }
}
