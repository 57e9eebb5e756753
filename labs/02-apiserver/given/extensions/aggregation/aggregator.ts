/**
 * Aggregated APIs: an APIService can name a Service of the cluster. Then all requests for this group and version are
 * forwarded to it. This server only authenticates and authorizes the user.
 *
 * Each server checks by itself which extension servers are available, and writes the condition `Available`.
 *
 * Source: kube-aggregator `pkg/apiserver/{apiserver,handler_proxy}.go`, `pkg/controllers/status`.
 */

import { isDeepStrictEqual } from 'node:util'
import { toRfc3339 } from '#apiserver/deletion.ts'
import { hasReason, StatusError } from '#kit/api/status-error.ts'
import type { ApiRequest, ApiResponse, RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import type { Timer } from '#kit/contracts/clock.ts'
import type { KindRow, SubresourceRow, Verb } from '#kit/contracts/kinds.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { UnavailableVersion } from '../../documents/discovery.ts'
import { documentPath, sendDiscovery, sendIndex } from '../../documents/documents.ts'
import type { Exchange } from '../../http/answer.ts'
import { withCondition } from '../../kinds/conditions.ts'
import { proxySources } from '../../subresources/proxy-destination.ts'
import { statusStrategy } from '../../subresources/strategies.ts'
import type { ApiContext } from '../../verbs/context.ts'
import { updateObject } from '../../verbs/update.ts'
import { sendOpenApi } from '../openapi/extension.ts'
import {
  type Availability,
  addressOf,
  availabilityOf,
  extensionOf,
  type ProxyClient,
  type RemoteApiService,
} from './extension-server.ts'
import { apiServiceRow } from './kinds.ts'

/** Pauses after a failed check, and after a successful one. */
const RETRY_MS = 1_000
const PERIOD_MS = 30_000

interface Remote {
  readonly service: RemoteApiService
  availability?: Availability
  kinds: readonly KindRow[]
  timer?: Timer
}

export class Aggregator {
  readonly #context: ApiContext
  readonly #client: ProxyClient | undefined
  readonly #log: Log
  /** By group and version: "metrics.k8s.io/v1beta1". */
  readonly #remotes = new Map<string, Remote>()
  readonly #stopListening: () => void
  #discovered: { readonly own: readonly KindRow[]; readonly rows: readonly KindRow[] } | undefined

  constructor(context: ApiContext, client: ProxyClient | undefined, log: Log) {
    this.#context = context
    this.#client = client
    this.#log = log
    this.#stopListening = this.#cache.onChange('', () => this.#followServices())
  }

  get #cache() {
    return this.#context.caches.of(apiServiceRow)
  }

  /** Answers what concerns other servers: requests for their groups, and the documents that list them. */
  route(
    { path, method }: ApiRequest,
    { isResourceRequest }: RequestInfo,
    user: UserInfo,
  ): Promise<ApiResponse> | undefined {
    if (this.#remotes.size === 0) return undefined
    const remote = this.#remoteFor(path)
    if (remote) return this.#forward(remote, path, user)
    if (isResourceRequest || (method !== 'GET' && method !== 'HEAD')) return undefined
    const send = this.#documentAt(documentPath(path))
    return send && Promise.resolve({ kind: 'document', send })
  }

  async #forward({ service, availability }: Remote, path: string, user: UserInfo): Promise<ApiResponse> {
    if (availability?.status !== 'True') throw isUnavailable()
    const { address, port } = await addressOf(service, proxySources(this.#context), this.#client)
    const extension = { ...extensionOf(service.spec), user }
    return { kind: 'proxy', scheme: 'https', address, ...(port && { port }), path, toKubelet: false, extension }
  }

  #documentAt(path: string): ((exchange: Exchange) => Promise<void>) | undefined {
    const { rows } = this.#context.kinds
    if (path === '/') return (exchange) => sendIndex(exchange, this.#discoverable(rows))
    if (path === '/apis' || path.startsWith('/apis/'))
      return (exchange) => sendDiscovery(exchange, path, this.#discoverable(rows), '', this.#unavailable())
    if (path === '/openapi/v3')
      return (exchange) => sendOpenApi(exchange, { path, query: {} }, path, rows, this.#openApiPaths())
    return undefined
  }

  /** Everything that clients can discover: our own kinds, and those of the extension servers that are available. */
  #discoverable(own: readonly KindRow[]): readonly KindRow[] {
    if (this.#discovered?.own !== own) {
      const ours = own.filter(({ resource: { group, version } }) => !this.#remotes.has(`${group}/${version}`))
      this.#discovered = { own, rows: [...ours, ...[...this.#remotes.values()].flatMap(({ kinds }) => kinds)] }
    }
    return this.#discovered.rows
  }

  /** The versions of extension servers that cannot be reached now. */
  #unavailable(): readonly UnavailableVersion[] {
    return [...this.#remotes.values()]
      .filter(({ availability }) => availability?.status !== 'True')
      .map(({ service: { spec } }) => ({ group: spec.group, version: spec.version }))
  }

  /** For the index of OpenAPI: "apis/metrics.k8s.io/v1beta1" and where the document is. */
  #openApiPaths(): Readonly<Record<string, { readonly serverRelativeURL: string }>> {
    const entries = [...this.#remotes].flatMap(([name, { availability }]) =>
      availability?.openApi ? [[`apis/${name}`, { serverRelativeURL: availability.openApi }]] : [],
    )
    return Object.fromEntries(entries)
  }

  stop(): void {
    this.#stopListening()
    for (const { timer } of this.#remotes.values()) timer?.cancel()
    this.#remotes.clear()
  }

  #remoteFor(path: string): Remote | undefined {
    const [, group, version] = /^(?:\/openapi\/v3)?\/apis\/([^/]+)\/([^/]+)/.exec(path) ?? []
    return this.#remotes.get(`${group}/${version}`)
  }

  /** Starts to check new and changed APIServices, and stops for deleted ones. */
  #followServices(): void {
    if (this.#cache.stopped) {
      this.stop()
      return
    }
    const services = this.#cache.sortedEntries().map(([, object]) => object as unknown as RemoteApiService)
    const wanted = new Map(
      services
        .filter(({ spec }) => spec.service && spec.group)
        .map((one) => [`${one.spec.group}/${one.spec.version}`, one]),
    )
    for (const [name, remote] of this.#remotes) {
      const now = wanted.get(name)
      const isSame = now !== undefined && now.metadata?.uid === remote.service.metadata?.uid
      if (isSame && isDeepStrictEqual(now.spec, remote.service.spec)) continue
      remote.timer?.cancel()
      this.#remotes.delete(name)
      this.#discovered = undefined
      // After a change of the spec, the result of the last check holds until there is a new one.
      if (isSame) this.#follow(name, { service: now, availability: remote.availability, kinds: remote.kinds })
    }
    for (const [name, service] of wanted) {
      if (!this.#remotes.has(name)) this.#follow(name, { service, kinds: [] })
    }
  }

  #follow(name: string, remote: Remote): void {
    this.#remotes.set(name, remote)
    this.#discovered = undefined
    void this.#check(name, remote)
  }

  async #check(name: string, remote: Remote): Promise<void> {
    const { group, version } = remote.service.spec
    const isCurrent = () => this.#remotes.get(name) === remote
    try {
      const availability = await availabilityOf(remote.service, proxySources(this.#context), this.#client)
      if (!isCurrent()) return
      remote.availability = availability
      remote.kinds = discoveredKinds(availability.resources, group, version)
      this.#discovered = undefined
      await this.#writeStatus(remote.service, availability)
    } catch (error) {
      // Somebody has deleted the APIService, or the server stops.
      if (isCurrent() && !hasReason(error, 'NotFound')) this.#log.error(`API service ${name}`, error)
    }
    if (!isCurrent()) return
    const delayMs = remote.availability?.status === 'True' ? PERIOD_MS : RETRY_MS
    remote.timer = this.#context.clock.setTimer(delayMs, () => void this.#check(name, remote))
  }

  async #writeStatus({ metadata }: RemoteApiService, { status, reason, message }: Availability): Promise<void> {
    const now = toRfc3339(this.#context.clock.now())
    await updateObject(
      this.#context,
      { row: apiServiceRow, namespace: '', name: metadata?.name ?? '' },
      (current) => ({
        draft: {
          ...structuredClone(current),
          status: withCondition(current.status, { type: 'Available', status, reason, message }, now),
        },
        warnings: [],
      }),
      { dryRun: false, fieldValidation: 'Ignore' },
      statusStrategy(apiServiceRow),
    )
  }
}

function isUnavailable(): StatusError {
  return new StatusError(503, 'ServiceUnavailable', 'the server is currently unable to handle the request')
}

interface ResourceList {
  readonly resources?: readonly {
    /** "pods" or "pods/log" */
    readonly name: string
    readonly singularName?: string
    readonly namespaced?: boolean
    readonly group?: string
    readonly version?: string
    readonly kind: string
    readonly verbs?: readonly Verb[]
    readonly shortNames?: readonly string[]
    readonly categories?: readonly string[]
  }[]
}

/** The kinds of an extension API server, as rows for discovery. Nothing else uses these rows: requests are forwarded. */
function discoveredKinds(list: unknown, group: string, version: string): readonly KindRow[] {
  const { resources = [] } = (list ?? {}) as ResourceList
  const subresourcesOf = (plural: string): SubresourceRow[] =>
    resources
      .filter(({ name }) => name.startsWith(`${plural}/`))
      .map(({ name, verbs = [], kind, group: ofKind = group, version: inVersion = version }) => ({
        name: name.slice(plural.length + 1),
        verbs,
        kind: { group: ofKind, version: inVersion, kind },
      }))
  return resources
    .filter(({ name }) => !name.includes('/'))
    .map(({ name, singularName = '', namespaced = false, kind, verbs = [], shortNames = [], categories = [] }) => ({
      resource: { group, version, kind, plural: name, singular: singularName, namespaced, shortNames, categories },
      verbs,
      subresources: subresourcesOf(name),
      storagePrefix: `${group}/${name}`,
      virtual: true,
    }))
}
