/**
 * The shell around `reconcileQuota`. A quota is reconciled when its limits change, when a counted object is deleted or
 * changes its usage, some seconds after its status was written, and every five minutes. It is not reconciled when an object is created: the API server has charged
 * it already, and an old cache would undo that. Given.
 *
 * Source: kubernetes `pkg/controller/resourcequota/resource_quota_monitor.go`, `pkg/quota/v1/install/update_filter.go`.
 */
import { type ApiObject, objectKey, type ResourceQuota, type Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Decision, ResourceName } from '#kit/contracts/controllers.ts'
import { sameAmounts } from '#kit/counting/amounts.ts'
import { isCountedAs, totalUsage, usageOf } from '#kit/counting/usage.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import type { Informer } from '../framework/informer.ts'

const RECOUNT_MS = 300_000
/** The time between a write to the status and the next check. By then, the cache contains what the API server has charged. */
const CHECK_MS = 5_000

/** All namespaced kinds can be counted, except Events: they are numerous and expire by themselves. */
const COUNTED = (Object.keys(resources) as ResourceName[]).filter(
  (name) => resources[name].namespaced && name !== 'events' && name !== 'coreEvents',
)

type Quota = Stored<ResourceQuota>
type Objects = Informer<ApiObject>

export function startQuotaController(context: ControllerContext): Controller {
  const { informers, clock } = context
  const quotas = informers.of('resourceQuotas')
  const counted = COUNTED.map((name): [Resource, Objects] => [
    resources[name],
    informers.of(name) as unknown as Objects,
  ])
  const customKinds = informers.ofCustomKinds()
  const needs = [...counted.map(([, informer]) => informer), customKinds]

  const controller = createController(context, 'resourcequota-controller', needs, async (key) => {
    const quota = quotas.get(key)
    if (!quota) return undefined
    const objects = [...nearby(quota), ...(await customObjects(context, quota))]
    return { ...reconcileQuota(quota, objects, clock.now()), requeueAfterMs: RECOUNT_MS }
  })

  /** The objects that this quota counts, in its namespace. */
  function nearby({ metadata, spec }: Quota): (readonly [Resource, ApiObject])[] {
    const names = Object.keys(spec?.hard ?? {})
    return counted
      .filter(([resource]) => names.some((name) => isCountedAs(resource, name)))
      .flatMap(([resource, informer]) =>
        informer.byIndex('byNamespace', metadata.namespace ?? '').map((object) => [resource, object] as const),
      )
  }

  function enqueueThoseThatCount(resource: Resource, { metadata }: Stored<ApiObject>): void {
    for (const quota of quotas.byIndex('byNamespace', metadata.namespace ?? '')) {
      const names = Object.keys(quota.spec?.hard ?? {})
      if (names.some((name) => isCountedAs(resource, name))) controller.loop.enqueue(objectKey(quota))
    }
  }

  quotas.subscribe((delta) => {
    const hasOtherLimits = delta.type === 'updated' && !sameAmounts(delta.previous.spec?.hard, delta.object.spec?.hard)
    if (delta.type === 'added' || hasOtherLimits) controller.loop.enqueue(objectKey(delta.object))
    else if (delta.type === 'updated') controller.loop.enqueueAfter(objectKey(delta.object), CHECK_MS)
  })
  function watch(resource: Resource, informer: Objects): void {
    informer.subscribe((delta) => {
      if (delta.type === 'deleted') enqueueThoseThatCount(resource, delta.object)
      if (delta.type !== 'updated') return
      const usage = (object: Stored<ApiObject>) => usageOf(resource, object, clock.now())
      if (!sameAmounts(usage(delta.previous), usage(delta.object))) enqueueThoseThatCount(resource, delta.object)
    })
  }
  for (const [resource, informer] of counted) watch(resource, informer)
  customKinds.subscribe({ added: ({ resource, informer }) => watch(resource, informer as Objects) })
  return controller
}

/**
 * The objects of custom kinds that a quota counts: `count/widgets.example.com`.
 *
 * They are listed, not taken from the caches, which may not be complete yet.
 */
async function customObjects(
  { client, informers }: Pick<ControllerContext, 'client' | 'informers'>,
  { metadata, spec }: Stored<ResourceQuota>,
): Promise<readonly (readonly [Resource, ApiObject])[]> {
  const names = Object.keys(spec?.hard ?? {})
  const counted = informers
    .ofCustomKinds()
    .list()
    .map(({ resource }) => resource)
    .filter((resource) => resource.namespaced && names.some((name) => isCountedAs(resource, name)))
  const lists = counted.map(async (resource) => {
    const { items } = await client.list(resource, { namespace: metadata.namespace })
    return items.map((object) => [resource, object] as const)
  })
  return (await Promise.all(lists)).flat()
}

/**
 * The quota controller counts again. The API server charges a quota before it creates something, and never gives back: that
 * something is gone, or was never created after all, is only seen by looking at what there is.
 *
 * Source: kubernetes `pkg/controller/resourcequota/resource_quota_controller.go` (syncResourceQuota).
 */
function reconcileQuota(quota: Quota, objects: Iterable<readonly [Resource, ApiObject]>, nowMs: number): Decision {
  const hard = quota.spec?.hard ?? {}
  const used = totalUsage(quota, objects, nowMs)
  const isSettled =
    quota.status?.hard !== undefined && sameAmounts(quota.status.hard, hard) && sameAmounts(quota.status.used, used)
  if (isSettled) return { actions: [] }
  const object: Stored<ResourceQuota> = { ...quota, status: { hard, used: { ...used } } }
  return { actions: [{ do: 'update', resource: 'resourceQuotas', subresource: 'status', object }] }
}
