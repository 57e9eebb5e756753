/**
 * What the small scheduler gets to see in a cluster, so that it puts no pod in a forbidden place. Step 3.13 knows
 * neither taints nor affinity.
 *
 * - A node with a taint that forbids new pods looks cordoned.
 * - A waiting pod that needs the big scheduler is hidden. `why-pending.ts` tells the user why it waits.
 */
import type { Node, Pod, Stored, Taint } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { needOfBigScheduler } from '#kit/api/small-pod-fields.ts'
import type { ApiClient, ObjectRef, WatchOptions } from '#kit/contracts/api-client.ts'

export function withSafeView(client: ApiClient): ApiClient {
  return {
    ...client,
    async get<T>(resource: Resource, ref: ObjectRef) {
      return shown(resource, await client.get<T>(resource, ref))
    },
    async list<T>(resource: Resource, options = {}) {
      const list = await client.list<T>(resource, options)
      const items = list.items.filter((object) => !isHidden(resource, object))
      return { ...list, items: items.map((object) => shown(resource, object)) }
    },
    async *watch<T>(resource: Resource, options: WatchOptions, signal: AbortSignal) {
      for await (const event of client.watch<T>(resource, options, signal)) {
        if (!isHidden(resource, event.object)) yield { ...event, object: shown(resource, event.object) }
      }
    },
  }
}

export function forbiddingTaintOf({ spec }: Node): Taint | undefined {
  return spec?.taints?.find(({ effect }) => effect !== 'PreferNoSchedule')
}

function isHidden(resource: Resource, object: unknown): boolean {
  const pod = object as Pod
  return resource === resources.pods && !pod.spec?.nodeName && needOfBigScheduler(pod) !== undefined
}

function shown<T>(resource: Resource, object: Stored<T>): Stored<T> {
  const node = object as Node
  const isTainted = resource === resources.nodes && forbiddingTaintOf(node)
  return isTainted ? { ...object, spec: { ...node.spec, unschedulable: true } } : object
}
