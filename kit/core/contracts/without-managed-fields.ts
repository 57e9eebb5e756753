/**
 * The big API server records in `metadata.managedFields` who has set which field. The small one does not, and neither
 * does that of the tests. This client removes the record, so a small component gets the same metadata from all three.
 *
 * Nothing is lost, because the API server keeps its record if an update lacks it.
 *
 * Source: kube-scheduler `pkg/scheduler/scheduler.go` (newPodInformer), which removes the same field.
 */
import type { ApiObject } from '../api/objects.ts'
import type { Resource } from '../api/resources.ts'
import type { ApiClient, ListOptions, WatchOptions } from './api-client.ts'

export function withoutManagedFields(client: ApiClient): ApiClient {
  return {
    ...client,
    get: async (...request) => trimmed(await client.get(...request)),
    create: async (...request) => trimmed(await client.create(...request)),
    update: async (...request) => trimmed(await client.update(...request)),
    patch: async (...request) => trimmed(await client.patch(...request)),
    async list<T>(resource: Resource, options?: ListOptions) {
      const list = await client.list<T>(resource, options)
      return { ...list, items: list.items.map(trimmed) }
    },
    async *watch<T>(resource: Resource, options: WatchOptions, signal: AbortSignal) {
      for await (const event of client.watch<T>(resource, options, signal)) {
        yield { ...event, object: trimmed(event.object) }
      }
    },
  }
}

function trimmed<T>(object: T): T {
  const { managedFields, ...metadata } = (object as ApiObject).metadata ?? {}
  return managedFields ? { ...object, metadata } : object
}
