/**
 * The data that admission plugins can look up. It comes from the watch caches; only objects that are not there (yet)
 * are read from etcd.
 */
import type { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import { type Clock, whenLoaded } from '#kit/contracts/clock.ts'
import type { PolicyView } from '../auth/policy-view.ts'
import type { ServedKinds } from '../kinds/served-kinds.ts'
import { storageKey } from '../storage/keys.ts'
import type { KindCaches } from '../storage/kind-caches.ts'
import type { CacheEntry } from '../storage/sorted-entries.ts'
import { type ProxySources, proxySources } from '../subresources/proxy-destination.ts'
import { randomSuffix } from '../verbs/random-suffix.ts'
import type { AdmissionExtension, ClusterView } from './plugin.ts'
import { createQuotaKeeper } from './resource-quota.ts'

export interface ClusterViewOptions {
  readonly objects: ObjectStore
  readonly caches: KindCaches
  readonly kinds: ServedKinds
  readonly policy: PolicyView
  readonly clock: Clock
  readonly random: () => number
  readonly disabledPlugins: readonly string[]
  readonly extensions: readonly AdmissionExtension[]
  webhookClient(sources: ProxySources): ClusterView['askWebhook']
}

export function createClusterView(options: ClusterViewOptions): ClusterView {
  const { objects, caches, kinds, policy, clock, random, disabledPlugins, extensions } = options
  const lists = new WeakMap<readonly CacheEntry[], readonly Stored<ApiObject>[]>()
  return {
    namespace(name) {
      return this.find(resources.namespaces, name)
    },
    /** If the cache has the object, that is good enough. If not, the object may be new. */
    async find<T>({ plural: storagePrefix }: Pick<Resource, 'plural'>, name: string, namespace?: string) {
      const key = storageKey({ storagePrefix }, namespace, name)
      return (caches.of({ storagePrefix }).cache.get(key) ?? (await objects.get(key))) as Stored<T> | undefined
    },
    all<T>({ plural }: Pick<Resource, 'plural'>) {
      const entries = caches.of({ storagePrefix: plural }).sortedEntries()
      const list = lists.get(entries) ?? entries.map(([, object]) => object)
      lists.set(entries, list)
      return list as readonly Stored<T>[]
    },
    kinds: () => kinds.rows,
    kindNamed: (apiVersion, kind) =>
      kinds.rows.find(({ resource }) => resource.kind === kind && apiVersionOf(resource) === apiVersion),
    otherVersions: (row) =>
      kinds.rows.filter(({ storagePrefix }) => storagePrefix === row.storagePrefix).filter((one) => one !== row),
    askWebhook: options.webhookClient(proxySources(options)),
    policy,
    quotas: createQuotaKeeper(options),
    extensions,
    disabledPlugins,
    newSuffix: () => randomSuffix(random),
    now: () => clock.now(),
    pause: (ms) => new Promise((resolve) => clock.setTimer(ms, resolve)),
    whenLoaded: (module) => whenLoaded(clock, module),
  }
}
