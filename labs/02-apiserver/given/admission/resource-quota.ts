/**
 * ResourceQuota: the last plugin. If it came earlier, a quota could be charged for an object that is then refused.
 *
 * It finds the quotas that count the object, checks that the object has the required fields, and computes what the
 * object adds. The counting is in `counting/quotas.ts`.
 *
 * Source: apiserver `pkg/admission/plugin/resourcequota`.
 */

import { addedBy, chargeAll, type QuotaStore } from '#apiserver/counting/quotas.ts'
import type { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject, ResourceQuota, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { type Amounts, negativeNames, onlyNamed } from '#kit/counting/amounts.ts'
import { isCountedAs, isInScopes, unspecifiedResources, usageOf } from '#kit/counting/usage.ts'
import { forbidden, notFound } from '../errors.ts'
import { storageKey } from '../storage/keys.ts'
import type { KindCaches } from '../storage/kind-caches.ts'
import type { AdmissionReview, QuotaKeeper } from './plugin.ts'

type Quota = Stored<ResourceQuota>

const QUOTAS = { storagePrefix: resources.resourceQuotas.plural }

export interface QuotaKeeperOptions {
  readonly objects: ObjectStore
  readonly caches: KindCaches
  readonly clock: Clock
}

export function createQuotaKeeper({ objects, caches, clock }: QuotaKeeperOptions): QuotaKeeper {
  return {
    async charge(review, dryRun) {
      const { draft, namespace } = review
      if (!draft || !namespace || !isCounted(review)) return
      const quotas = quotasOf(namespace, caches).filter((quota) => counts(quota, review, draft))
      if (quotas.length === 0) return
      const store = dryRun ? readOnly(quotaStoreOf(namespace, objects)) : quotaStoreOf(namespace, objects)
      await chargeEach(quotas, review, draft, store)
    },
  }

  async function chargeEach(quotas: readonly Quota[], review: AdmissionReview, draft: ApiObject, store: QuotaStore) {
    const charges = chargesOf(quotas, review, draft, clock.now())
    for (const quota of quotas) checkKnown(quota, review, draft)
    for (const { quotas: charged, added } of charges) {
      const names = charged.filter((quota) => concerns(quota, added)).map(({ metadata }) => metadata.name)
      const why = await chargeAll(names, added, store)
      if (why) throw refused(review, why)
    }
  }
}

/** The amounts to charge to each quota. A quota that did not count the object before is charged with the whole object. */
function chargesOf(quotas: readonly Quota[], review: AdmissionReview, draft: ApiObject, nowMs: number) {
  const { old, row } = review
  const usage = usageOf(row.resource, draft, nowMs)
  const negative = negativeNames(usage)
  if (negative.length > 0) {
    throw refused(review, `quota usage is negative for resource(s): ${negative.sort().join(',')}`)
  }
  const countedBefore = (quota: Quota) => old !== undefined && isInScopes(quota, row.resource, old)
  return [
    { quotas: quotas.filter(countedBefore), added: addedBy(usage, old && usageOf(row.resource, old, nowMs)) },
    { quotas: quotas.filter((quota) => !countedBefore(quota)), added: addedBy(usage) },
  ]
}

/** New objects, and updates that may increase the usage: of a Service, a claim, or a resized pod. */
function isCounted({ operation, subresource, row: { resource } }: AdmissionReview): boolean {
  if (operation === 'CREATE') return subresource === ''
  const canGrow = subresource === 'resize' ? ['Pod'] : ['Service', 'PersistentVolumeClaim']
  const isMain = subresource === '' || subresource === 'resize'
  return operation === 'UPDATE' && isMain && resource.group === '' && canGrow.includes(resource.kind)
}

function quotasOf(namespace: string, caches: KindCaches): Quota[] {
  const all = caches.of(QUOTAS).cache.entries().values() as Iterable<unknown> as Iterable<Quota>
  return [...all].filter(({ metadata }) => metadata.namespace === namespace)
}

/** A quota applies only when its controller has written the limits into its status. */
function counts(quota: Quota, { row }: AdmissionReview, draft: ApiObject): boolean {
  const names = Object.keys(quota.status?.hard ?? {})
  return names.some((name) => isCountedAs(row.resource, name)) && isInScopes(quota, row.resource, draft)
}

function checkKnown({ metadata, status }: Quota, review: AdmissionReview, draft: ApiObject): void {
  const { resource } = review.row
  const names = Object.keys(status?.hard ?? {}).filter((name) => isCountedAs(resource, name))
  const missing = review.operation === 'CREATE' ? unspecifiedResources(resource, draft, names) : undefined
  if (missing) throw refused(review, `failed quota: ${metadata.name}: ${missing}`)
  const unknown = names.filter((name) => status?.used?.[name] === undefined)
  if (unknown.length > 0) {
    throw refused(review, `status unknown for quota: ${metadata.name}, resources: ${names.sort().join(',')}`)
  }
}

function concerns({ status }: Quota, added: Amounts): boolean {
  return Object.keys(onlyNamed(added, Object.keys(status?.hard ?? {}))).length > 0
}

function refused({ row, name }: AdmissionReview, why: string): Error {
  return forbidden(row.resource, name, why)
}

function quotaStoreOf(namespace: string, objects: ObjectStore): QuotaStore {
  const keyOf = (name: string) => storageKey(QUOTAS, namespace, name)
  const found = (name: string, quota: Stored<ApiObject> | undefined): Quota => {
    if (!quota) throw notFound(resources.resourceQuotas, name)
    return quota as Quota
  }
  return {
    read: async (name) => found(name, await objects.get(keyOf(name))),
    async update(name, decide) {
      await objects.guaranteedUpdate(keyOf(name), async (current) => ({
        put: decide(found(name, current)) as Stored<ApiObject>,
      }))
    },
  }
}

/**
 * The store for a dry run. It charges nothing, but its `update` still calls `decide`, as `QuotaStore` promises.
 */
function readOnly({ read }: QuotaStore): QuotaStore {
  return {
    read,
    async update(name, decide) {
      decide(await read(name))
    },
  }
}
