/**
 * The service controller of a cluster with a cloud provider: the shell around `syncLoadBalancer`. Given.
 *
 * Its keys are uids, because a Service that is deleted and created again is another one, with another load balancer.
 * Nobody reports changes in the cloud. So every ten seconds, it looks at all Services and all load balancers again.
 */
import type { Service, Stored } from '#kit/api/objects.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { Decision } from '#kit/contracts/controllers.ts'
import { describeError } from '#kit/contracts/log.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import type { Executor } from '../framework/executor.ts'
import { note } from '../writes.ts'
import { wantsLoadBalancer } from './balancer-spec.ts'
import { addressOf, hasFinalizer, isOfOurProvider } from './finalizer.ts'
import type { LoadBalancerProvider } from './provider.ts'
import { RepeatedEvents } from './repeated-events.ts'
import { type SyncContext, syncLoadBalancer } from './sync-load-balancer.ts'

/** A key that is not a uid. */
const RESYNC = 'all load balancers'
const RESYNC_MS = 10_000
const TURN_MS = 200

export function startProviderController(context: ControllerContext, provider: LoadBalancerProvider): Controller {
  const { informers, clock, log } = context
  const [services, nodes] = informers.all('services', 'nodes')
  const byUid = new Map<string, Stored<Service>>()
  /** Services that come with an address. They go first, so that no other Service takes their address or their quota. */
  const returning = new Set<string>()
  const repeatsOf = new Map<string, RepeatedEvents>()

  const controller = createController(context, 'service-controller', [services, nodes], async (key, executor) => {
    if (key === RESYNC) return resync()
    const service = byUid.get(key)
    if (service && returning.size > 0 && !returning.has(key)) return after(TURN_MS)
    try {
      if (service) await sync(service, executor)
      else await forget(key)
      return undefined
    } finally {
      returning.delete(key)
    }
  })

  services.subscribe(({ type, object }) => {
    const { uid } = object.metadata
    if (type === 'deleted') byUid.delete(uid)
    else byUid.set(uid, object)
    if (!concernsUs(object) && !repeatsOf.has(uid)) return
    if (type === 'added' && addressOf(object)) returning.add(uid)
    controller.loop.enqueue(uid)
  })
  nodes.subscribe(() => controller.loop.enqueue(RESYNC))
  controller.loop.enqueue(RESYNC)
  return controller

  async function resync(): Promise<Decision> {
    for (const [uid, service] of byUid) if (concernsUs(service)) controller.loop.enqueue(uid)
    try {
      for (const uid of await provider.list()) controller.loop.enqueue(uid)
    } catch (error) {
      log.warn(`service controller: the load balancers cannot be listed: ${describeError(error)}; will retry`)
    }
    return after(RESYNC_MS)
  }

  /** The Service is gone. It still has a load balancer if somebody has removed its finalizer. */
  async function forget(uid: string): Promise<void> {
    repeatsOf.delete(uid)
    await provider.delete(uid)
  }

  /** After a failure of the provider, the next resync tries again. */
  async function sync(service: Stored<Service>, executor: Executor): Promise<void> {
    const { uid } = service.metadata
    const repeats = repeatsOf.get(uid) ?? new RepeatedEvents()
    repeatsOf.set(uid, repeats)
    const record: SyncContext['record'] = (type, reason, message) => {
      if (repeats.isNews(type, message, clock.now())) void executor.perform([note(service, type, reason, message)])
    }
    try {
      await syncLoadBalancer(service, { provider, nodes: nodes.list(), record, perform: executor.perform })
      repeats.endSync('succeeded')
    } catch (error) {
      // After a Conflict, the newer Service is on its way to the cache, and causes the next sync.
      if (hasReason(error, 'Conflict')) return repeats.endSync('succeeded')
      record('Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${describeError(error)}`)
      repeats.endSync('failed')
    }
  }
}

function concernsUs(service: Stored<Service>): boolean {
  const showsAddress = Boolean(service.status?.loadBalancer?.ingress?.length) && !service.spec?.loadBalancerClass
  return wantsLoadBalancer(service) || hasFinalizer(service) || isOfOurProvider(service) || showsAddress
}

function after(requeueAfterMs: number): Decision {
  return { actions: [], requeueAfterMs }
}
