/**
 * The core of the API server: its parts, and which of them needs which. A store goes in, and `createRequestHandler` answers requests with
 * the result.
 *
 * Guarantee: nothing here opens sockets or files or starts processes, so the core also runs inside a web page. What needs a network is
 * passed in.
 */
import { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { type Entropy, systemEntropy } from '#kit/contracts/entropy.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import type { Log } from '#kit/contracts/log.ts'
import { createClusterView } from './admission/cluster-view.ts'
import type { ClusterView } from './admission/plugin.ts'
import { type AccountTokenOptions, createAccountTokens } from './auth/account-tokens.ts'
import { createPolicyView } from './auth/policy-view.ts'
import { decodeObject } from './encoding/decode-object.ts'
import type { Extension } from './extension.ts'
import { withKindsOf } from './kinds/registry.ts'
import { ServedKinds } from './kinds/served-kinds.ts'
import { FieldManager } from './managed-fields/field-manager.ts'
import { fieldsOfKind } from './schemas/field-types.ts'
import { ServiceAddresses } from './services/addresses.ts'
import { KindCaches } from './storage/kind-caches.ts'
import { TtlLeases } from './storage/ttl-leases.ts'
import type { ProxySources } from './subresources/proxy-destination.ts'
import type { ApiContext } from './verbs/context.ts'

export interface ContextOptions {
  readonly clock: Clock
  /** For uids, generated names and addresses. */
  readonly entropy?: Entropy | undefined
  /** See `ApiContext`. Default: `entropy`, for every subject. */
  readonly entropyFor?: ApiContext['entropyFor'] | undefined
  readonly log: Log
  readonly serviceClusterIpRange: string
  /** Without it there are no service account tokens. */
  readonly accountTokens?: AccountTokenOptions | undefined
  /** How many changes of each kind are kept for watches that resume. */
  readonly watchHistory?: number | undefined
  /** `--disable-admission-plugins`. Example: without controllers that create default accounts and remove taints, pods cannot depend on them. */
  readonly disabledAdmissionPlugins?: readonly string[] | undefined
  /** Authorization waits for it: until then, the first roles do not exist. */
  readonly firstRoles?: Promise<void>
  /** Calls webhooks over the network. Without it, each call fails. */
  readonly webhookClient?: ((sources: ProxySources) => ClusterView['askWebhook']) | undefined
  readonly isRunning?: ApiContext['isRunning']
  /** The extensions of the core. */
  readonly extensions?: readonly Extension[] | undefined
}

/** Creates the parts of the core, and gives each part the others that it needs. */
export function createContext(store: KeyValueStore, options: ContextOptions): ApiContext {
  const {
    clock,
    log,
    accountTokens,
    serviceClusterIpRange,
    extensions = [],
    webhookClient = () => cannotCall,
  } = options
  const objects = new ObjectStore(store)
  const kinds = new ServedKinds(withKindsOf(extensions))
  const caches = new KindCaches(kinds.builtIn, { store, clock, log, maxChanges: options.watchHistory })
  const { entropy = systemEntropy, entropyFor = () => entropy } = options
  const { random, uuid: newUid } = entropy
  const policy = createPolicyView(caches, options.firstRoles)
  const disabledPlugins = options.disabledAdmissionPlugins ?? []
  const parts = { objects, caches, kinds, policy, clock, random, disabledPlugins }
  const admission = extensions.flatMap((extension) => extension.admission ?? [])
  const cluster = createClusterView({ ...parts, extensions: admission, webhookClient })
  const context: ApiContext = {
    store,
    kinds,
    objects,
    caches,
    leases: new TtlLeases(store, clock),
    addresses: new ServiceAddresses(objects, serviceClusterIpRange, entropyFor('the addresses of Services').random),
    clock,
    decode: decodeObject,
    cluster,
    policy,
    fields: new FieldManager({
      get kinds() {
        return kinds.rows
      },
      fieldsOf: fieldsOfKind,
      askWebhook: cluster.askWebhook,
      clock,
    }),
    accountTokens: accountTokens && createAccountTokens(accountTokens, { objects, caches, clock, newUid }),
    entropyFor,
    random,
    isRunning: options.isRunning,
  }
  for (const extension of extensions) extension.start?.(context, log)
  return context
}

const cannotCall: ClusterView['askWebhook'] = async () => {
  throw new Error('this API server has no network to call webhooks')
}
