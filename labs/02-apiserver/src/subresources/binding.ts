/**
 * The subresource `binding`: the scheduler assigns a pod to a node. It may do this once, and change nothing else of the
 * pod.
 *
 * Source: kubernetes `pkg/registry/core/pod/storage/storage.go` (BindingREST).
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { ApiObject, Binding, Stored } from '#kit/api/objects.ts'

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
  throw new NotImplemented('2.10', 'bindPod', 'Assign a pod to a node', 'labs/02-apiserver/src/subresources/binding.ts')
}
