/**
 * Puts endpoints into EndpointSlices of at most 100, and changes as few slices as possible, because each changed slice
 * is sent to every node.
 *
 * Source: kubernetes `staging/src/k8s.io/endpointslice/reconciler.go` (reconcileByPortMapping), KEP-752.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Endpoint, EndpointPort, EndpointSlice, Stored } from '#kit/api/objects.ts'

export const MOST_PER_SLICE = 100

/** Endpoints that listen on the same ports. All endpoints of a slice belong to one such group. */
export interface PortGroup {
  readonly ports: readonly EndpointPort[]
  readonly endpoints: readonly Endpoint[]
}

export interface SlicePlan {
  readonly create: readonly PortGroup[]
  readonly update: readonly { readonly slice: Stored<EndpointSlice>; readonly content: PortGroup }[]
  readonly delete: readonly Stored<EndpointSlice>[]
}

/**
 * Plans the writes for these groups. Afterwards, each endpoint is in exactly one slice with its group's ports, and has
 * the content that the group gives it now. The slices contain no other endpoints. No endpoint moves unnecessarily, and
 * a slice that can stay as it is gets no write. Two endpoints are the same if they have the same `targetRef.uid`, the
 * uid of the pod.
 *
 * A group lists its endpoints in any order. The controller may have been killed between any two writes of a plan.
 *
 * A new endpoint goes into the fullest slice that has room, not counting the endpoints that are being removed from it.
 * (Kubernetes saves some writes with a longer rule, which the guide describes. You may use that one instead.) No slice is
 * empty, but a group without endpoints has exactly one: it says "this Service has no endpoints".
 *
 * Example: 200 endpoints fill two slices, and the first pod is deleted. The plan has one write, and not two.
 *
 * @lab 4.7 Pack endpoints into slices
 */
export function packSlices(groups: readonly PortGroup[], existing: readonly Stored<EndpointSlice>[]): SlicePlan {
  throw new NotImplemented(
    '4.7',
    'packSlices',
    'Pack endpoints into slices',
    'labs/04-controllers/src/endpoints/pack.ts',
  )
}

/**
 * If a plan deletes one slice and creates another, it updates the old one instead: that is one write less, and watchers
 * see no gap. The controller does this to the plan of `packSlices`. Given.
 */
export function recycle(plan: SlicePlan): SlicePlan {
  const count = Math.min(plan.create.length, plan.delete.length)
  const reused = plan.delete.slice(0, count).map((slice, index) => ({ slice, content: plan.create[index]! }))
  return { create: plan.create.slice(count), update: [...plan.update, ...reused], delete: plan.delete.slice(count) }
}
