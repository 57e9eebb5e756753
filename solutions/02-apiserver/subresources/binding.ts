/**
 * The subresource `binding`: the scheduler assigns a pod to a node. It may do this once, and change nothing else of the
 * pod.
 *
 * Source: kubernetes `pkg/registry/core/pod/storage/storage.go` (BindingREST).
 */

import { conflict } from '#apiserver/given/errors.ts'
import type { ApiObject, Binding, Pod, Stored } from '#kit/api/objects.ts'

/** The name of the subresource in error messages. */
const BINDING = { group: '', plural: 'pods/binding' }

/**
 * The pod after it was assigned to the `target` of the binding (`spec.nodeName`). Must not change `object`.
 *
 * Two schedulers may have chosen a node for the same pod, and a user may have deleted it since. Only one binding of a
 * pod ever succeeds, and no node starts a pod that should end. Throw a `conflict` for `BINDING`:
 * `pod web is already assigned to node "node-1"`, or `pod web is being deleted, cannot be assigned to a host`.
 *
 * The binding's annotations are added to those of the pod, and replace those with the same key. If there are no
 * annotations, the metadata stays as it is. `status.conditions` has at most one condition of each type. One of them is
 * now `{ type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: now }`.
 *
 * @lab 2.10 Assign a pod to a node
 */
export function bindPod(object: Stored<ApiObject>, binding: Binding, now: string): ApiObject {
  const { metadata, spec, status } = object as Stored<Pod>
  const { name } = metadata
  if (metadata.deletionTimestamp) {
    throw conflict(BINDING, name, `pod ${name} is being deleted, cannot be assigned to a host`)
  }
  if (spec?.nodeName) throw conflict(BINDING, name, `pod ${name} is already assigned to node "${spec.nodeName}"`)

  const scheduled = { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: now }
  const before = status?.conditions ?? []
  const conditions = before.map((condition) => (condition.type === 'PodScheduled' ? scheduled : condition))
  if (!conditions.includes(scheduled)) conditions.push(scheduled)
  const annotations = { ...metadata.annotations, ...binding.metadata?.annotations }
  return {
    ...object,
    metadata: Object.keys(annotations).length > 0 ? { ...metadata, annotations } : metadata,
    spec: { ...spec, nodeName: binding.target.name },
    status: { ...status, conditions },
  }
}
