/** Endpoints are deleted with their Service, even if the controller's cache is out of date. */
import { expect, it } from 'vitest'
import { startEndpointsController } from '#controllers/given/endpoints/controllers.ts'
import type { ControllerContext } from '#controllers/given/framework/controller.ts'
import type { Informer } from '#controllers/given/framework/informer.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import type { ResourceName } from '#kit/contracts/controllers.ts'
import { silentLog } from '#kit/contracts/log.ts'

type Listener = Parameters<Informer<object>['subscribe']>[0]

/** Informers with given objects, and a client that records deletions. */
function stage(shown: Partial<Record<ResourceName, object[]>>) {
  const listeners = new Map<string, Listener[]>()
  const deleted: string[] = []
  const informerOf = (resource: ResourceName) => ({
    synced: Promise.resolve(),
    get: () => undefined,
    list: () => shown[resource] ?? [],
    byIndex: () => [],
    subscribe: (listener: Listener) => listeners.set(resource, [...(listeners.get(resource) ?? []), listener]),
  })
  const informers = { all: (...resources: ResourceName[]) => resources.map(informerOf), of: informerOf }
  const client = { delete: async (_resource: object, { name }: { name: string }) => void deleted.push(name) }
  const context = { client, informers, clock: systemClock, log: silentLog } as unknown as ControllerContext
  const tell = (resource: ResourceName, type: string, object: object) => {
    for (const listener of listeners.get(resource) ?? []) listener({ type, object } as never)
  }
  return { controller: startEndpointsController(context), deleted, tell }
}

const metadata = { namespace: 'default', name: 'web' }

it('deletes Endpoints that its informer does not show yet', async () => {
  const { controller, deleted, tell } = stage({})
  tell('services', 'deleted', { metadata })
  await expect.poll(() => deleted).toEqual(['web'])
  await controller.stop()
})

it('deletes at its start the Endpoints of Services that were deleted before, except leader election locks', async () => {
  const lock = { ...metadata, name: 'lock', annotations: { 'control-plane.alpha.kubernetes.io/leader': '{}' } }
  const { controller, deleted } = stage({ endpoints: [{ metadata: lock }, { metadata }] })
  await expect.poll(() => deleted).toEqual(['web'])
  await controller.stop()
})

it('keeps Endpoints that a user has written without a Service', async () => {
  const { controller, deleted, tell } = stage({})
  tell('endpoints', 'added', { metadata: { ...metadata, name: 'mine' } })
  tell('endpoints', 'updated', { metadata: { ...metadata, name: 'mine' } })
  tell('services', 'deleted', { metadata })
  await expect.poll(() => deleted).toEqual(['web'])
  await controller.stop()
})
