/**
 * Puts endpoints into EndpointSlices of at most 100, and changes as few slices as possible, because each changed slice
 * is sent to every node.
 *
 * Source: kubernetes `staging/src/k8s.io/endpointslice/reconciler.go` (reconcileByPortMapping), KEP-752.
 */
import { isDeepStrictEqual } from 'node:util'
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
  const drafts = groups.flatMap((group) => draftSlices(group, existing))
  const kept = new Set(drafts.map(({ slice }) => slice))
  return {
    create: drafts.filter(({ slice }) => slice === undefined).map(({ ports, endpoints }) => ({ ports, endpoints })),
    update: drafts.flatMap(({ slice, ports, endpoints }) => {
      const unchanged = !slice || isDeepStrictEqual(slice.endpoints ?? [], endpoints)
      return unchanged ? [] : [{ slice, content: { ports, endpoints } }]
    }),
    delete: existing.filter((slice) => !kept.has(slice)),
  }
}

/**
 * A slice as it will be. Without `slice`, it is a new one.
 *
 * @solution-only
 */
interface Draft extends PortGroup {
  readonly slice?: Stored<EndpointSlice>
  readonly endpoints: Endpoint[]
}

/**
 * The slices of one group.
 *
 * @solution-only
 */
function draftSlices({ ports, endpoints }: PortGroup, existing: readonly Stored<EndpointSlice>[]): Draft[] {
  // Each slice takes its endpoints out of this Map. So no endpoint stays in two slices, and those that remain in the
  // Map are new.
  const arriving = new Map(endpoints.map((endpoint) => [endpoint.targetRef?.uid, endpoint]))
  const drafts: Draft[] = []
  for (const slice of existing.filter((candidate) => isDeepStrictEqual(candidate.ports ?? [], ports))) {
    const staying = (slice.endpoints ?? []).flatMap(({ targetRef }) => arriving.get(targetRef?.uid) ?? [])
    for (const { targetRef } of staying) arriving.delete(targetRef?.uid)
    drafts.push({ slice, ports, endpoints: staying })
  }
  for (const endpoint of arriving.values()) {
    const withRoom = drafts.filter((draft) => draft.endpoints.length < MOST_PER_SLICE)
    const [fullest] = withRoom.sort((one, other) => other.endpoints.length - one.endpoints.length)
    if (fullest) fullest.endpoints.push(endpoint)
    else drafts.push({ ports, endpoints: [endpoint] })
  }
  const filled = drafts.filter((draft) => draft.endpoints.length > 0)
  return filled.length > 0 ? filled : [drafts[0] ?? { ports, endpoints: [] }]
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
