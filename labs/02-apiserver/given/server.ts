/**
 * The composition root: connects etcd, the core, its extensions and the HTTPS server.
 *
 * Source: kubernetes `cmd/kube-apiserver/app/server.go`.
 */

import { randomUUID } from 'node:crypto'
import { hostname } from 'node:os'
import type { TokenTable } from '#apiserver/auth/authenticate.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import type { EtcdClientOptions } from '#kit/etcd-api/client.ts'
import { startPostStartHooks } from './bootstrap/post-start-hooks.ts'
import { type ContextOptions, createContext } from './create-context.ts'
import type { Extension } from './extension.ts'
import { aggregation } from './extensions/aggregation/extension.ts'
import type { ProxyClient } from './extensions/aggregation/extension-server.ts'
import { type AuditLog, audit } from './extensions/audit/extension.ts'
import { customResources } from './extensions/custom-resources/extension.ts'
import { dynamicAdmission } from './extensions/dynamic-admission/extension.ts'
import { createWebhookClient } from './extensions/dynamic-admission/webhooks/client.ts'
import type { EncryptionRule } from './extensions/encryption/configuration.ts'
import { encryption } from './extensions/encryption/extension.ts'
import { forwarding } from './extensions/forwarding/extension.ts'
import { metrics } from './extensions/metrics/extension.ts'
import { openApi } from './extensions/openapi/extension.ts'
import { protobuf } from './extensions/protobuf/extension.ts'
import { usage } from './extensions/usage/extension.ts'
import { createRequestHandler } from './handle-request.ts'
import type { RequestHeaderOptions } from './http/credentials.ts'
import { startHttpServer } from './http/http-server.ts'
import type { HttpServer, HttpServerOptions, KubeletClientOptions } from './http/http-server-options.ts'
import { withKindsOf } from './kinds/registry.ts'
import { noNetworkPolicies, refuseStoredPolicies } from './no-network-policies.ts'
import { checkReadable } from './storage/check-readable.ts'
import { startCompactor } from './storage/compactor.ts'
import { connectToEtcd } from './storage/connect-to-etcd.ts'
import { storeAnswers } from './storage/store-health.ts'
import { traceStore } from './storage/trace-store.ts'

export interface ApiServerOptions
  extends Pick<HttpServerOptions, 'bindAddresses' | 'port' | 'tls'>,
    Pick<ContextOptions, 'log' | 'serviceClusterIpRange' | 'accountTokens' | 'disabledAdmissionPlugins'> {
  /** etcd's endpoints; or a store, for tests. */
  readonly etcd: EtcdClientOptions | KeyValueStore
  /** The endpoint of the Service `kubernetes`. */
  readonly advertiseAddress: string
  readonly tokens?: TokenTable
  /** Resources that nothing in the cluster acts on: "jobs.batch". Writes are answered with a warning. */
  readonly unservedResources?: readonly string[] | undefined
  /** The cluster's proxy does not enforce them. So the server refuses new ones, and does not start with stored ones. */
  readonly refusesNetworkPolicies?: boolean
  /** The front proxy whose headers about users are trusted. */
  readonly requestHeader?: RequestHeaderOptions | undefined
  readonly clock?: Clock

  /** The extensions of the core. Default: all. */
  readonly extensions?: readonly Extension[] | undefined
  /** Which values are encrypted in etcd. */
  readonly encryption?: readonly EncryptionRule[] | undefined
  /** The server does not start if it cannot decrypt a value whose key in etcd begins with this. */
  readonly readablePrefix?: string | undefined
  /** The options for connections to kubelets. */
  readonly kubelet?: KubeletClientOptions | undefined
  /** The client certificate for extension API servers. */
  readonly proxyClient?: ProxyClient | undefined
  readonly audit?: AuditLog | undefined
}

/** Everything that makes the server complete. The first one that answers a request wins. */
async function allExtensions(options: ApiServerOptions, clock: Clock): Promise<readonly Extension[]> {
  const { kubelet, proxyClient, log } = options
  return [
    aggregation(proxyClient),
    customResources,
    dynamicAdmission,
    forwarding(kubelet, proxyClient),
    metrics(),
    openApi(),
    protobuf,
    usage(kubelet),
    ...(options.refusesNetworkPolicies ? [noNetworkPolicies] : []),
    ...(options.audit ? [audit(options.audit)] : []),
    ...(options.encryption ? [await encryption(options.encryption, clock, log)] : []),
  ]
}

export async function startApiServer(options: ApiServerOptions): Promise<HttpServer> {
  const { clock = systemClock, log, tls, requestHeader } = options
  const extensions = options.extensions ?? (await allExtensions(options, clock))
  const store = await openStore(options.etcd, extensions, clock, log)
  if (options.readablePrefix) await checkReadable(store, options.readablePrefix)
  if (options.refusesNetworkPolicies) await refuseStoredPolicies(store)
  let setReady = () => {}
  const firstRoles = new Promise<void>((resolve) => {
    setReady = resolve
  })
  let isReady = false
  void firstRoles.then(() => {
    isReady = true
  })
  const context = createContext(traceStore(store), {
    ...options,
    clock,
    extensions,
    firstRoles,
    webhookClient: createWebhookClient,
  })
  const { tokens = new Map(), unservedResources } = options
  const server = await startHttpServer({
    handle: createRequestHandler({ context, extensions, tokens, unservedResources, log }),
    extensions,
    kinds: () => context.kinds.rows,
    bindAddresses: options.bindAddresses,
    port: options.port,
    tls,
    requestHeader,
    documentAt: (path, serverAddress) => context.accountTokens?.document(path, serverAddress),
    ready: () => isReady,
    storeAnswers: () => storeAnswers(store, clock),
    log,
  })
  const compactor = startCompactor(store, clock, log)
  const clientCertificateAuthority = tls?.clientCertificateAuthority
  const hooks = startPostStartHooks({
    context,
    cluster: { ...options, port: server.port },
    seed: { hostname: hostname(), serverUid: randomUUID(), clientCertificateAuthority, requestHeader },
    log,
  })
  void hooks.firstRound.then(setReady)
  log.info(`serving on port ${server.port}`)
  return {
    port: server.port,
    async stop() {
      const hooksStopped = hooks.stop()
      compactor.stop()
      context.caches.stop()
      await server.stop()
      await hooksStopped
      store.close()
      for (const extension of extensions) await extension.stop?.()
    },
  }
}

async function openStore(
  etcd: ApiServerOptions['etcd'],
  extensions: readonly Extension[],
  clock: Clock,
  log: ApiServerOptions['log'],
): Promise<KeyValueStore> {
  const kinds = withKindsOf(extensions)
  const transformer = extensions.find((extension) => extension.transformer)?.transformer?.(kinds)
  const connected = 'endpoints' in etcd ? await connectToEtcd(etcd, clock, log, transformer) : etcd
  return extensions.reduce((store, extension) => extension.wrapStore?.(store, kinds) ?? store, connected)
}
