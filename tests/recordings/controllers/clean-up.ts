/** Removes what a group of scenarios has left on an API server, because that is much faster than starting a new server. */
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { belongsToScenario, KINDS } from './outcome.ts'

/** No controllers may be running, because they would create some objects again. */
export async function cleanUp(client: ApiClient): Promise<void> {
  for (const kind of [...KINDS, 'services', 'storageClasses', 'leases', 'coreEvents'] as const) {
    const { items } = await client.list<ApiObject>(resources[kind])
    const isLeft = (object: Stored<ApiObject>) =>
      belongsToScenario(object) || ['Event', 'Lease'].includes(String(object.kind))
    await Promise.all(items.filter(isLeft).map((object) => remove(client, resources[kind], object)))
  }
  const finalized = { metadata: { name: 'live' }, spec: { finalizers: [] } }
  await unlessMissing(client.update(resources.namespaces, finalized, 'finalize'))
  await unlessMissing(client.delete(resources.namespaces, finalized.metadata))
}

async function remove(client: ApiClient, resource: Resource, { metadata }: Stored<ApiObject>): Promise<void> {
  if (metadata.finalizers) {
    await client.patch(resource, metadata, 'application/merge-patch+json', { metadata: { finalizers: null } })
  }
  await unlessMissing(client.delete(resource, metadata, { gracePeriodSeconds: 0, propagationPolicy: 'Background' }))
}
