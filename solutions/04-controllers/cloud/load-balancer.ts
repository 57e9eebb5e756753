/**
 * Services of type LoadBalancer. In a cloud, this controller would order a load balancer. In this kit every node is
 * one, because kube-proxy accepts traffic for the Service on each node.
 *
 * Guarantee: for a Service of type LoadBalancer, `status.loadBalancer.ingress` lists the InternalIP of each node that
 * may get traffic. For other types it is empty.
 *
 * Source: cloud-provider `controllers/service/controller.go` (needsCleanup, stableNodeSetPredicates).
 */
import { isDeepStrictEqual } from 'node:util'
import type { Node, Service, Stored } from '#kit/api/objects.ts'
import type { Action, Decision, EventNote } from '#kit/contracts/controllers.ts'

/** A node with this label gets no traffic from load balancers. */
export const EXCLUDE_NODE = 'node.kubernetes.io/exclude-from-external-load-balancers'

export interface LoadBalancerWorld {
  readonly service: Stored<Service>
  readonly nodes: readonly Stored<Node>[]
}

/**
 * The InternalIPs of the nodes that may get traffic, sorted. A node may get traffic if it is Ready, is not being
 * deleted, and does not have the label `EXCLUDE_NODE`, whatever its value.
 *
 * @written 4.9 Choose the nodes that get traffic
 */
export function ingressAddresses(nodes: readonly Stored<Node>[]): string[] {
  const taking = nodes.filter(
    ({ metadata, status }) =>
      metadata.deletionTimestamp === undefined &&
      metadata.labels?.[EXCLUDE_NODE] === undefined &&
      status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'),
  )
  const addresses = taking.flatMap(({ status }) => status?.addresses ?? [])
  return addresses
    .filter(({ type }) => type === 'InternalIP')
    .map(({ address }) => address)
    .sort()
}

/**
 * Keeps `status.loadBalancer.ingress` up to date. For a Service of type LoadBalancer, it has `{ ip, ipMode: 'VIP' }`
 * for each of the `ingressAddresses`. A Service with a `loadBalancerClass` belongs to another controller, and one that
 * is being deleted is left alone, too.
 *
 * - You are not told what has changed: a node, the type of the Service, or nothing at all.
 * - Each write causes an event, and so another call.
 * - Other controllers write other fields of the status. An update replaces the whole status.
 *
 * A status is written with `{ do: 'update', resource: 'services', subresource: 'status', object }`. If the update gives
 * a Service its first addresses, put the `note` `ensuring` before it, and `ensured` after it. If it removes the last
 * addresses, use `deleting` and `deleted` in the same way.
 *
 * @lab 4.9 Set the addresses of a Service
 */
export function reconcileLoadBalancer({ service, nodes }: LoadBalancerWorld): Decision {
  const { spec, status, metadata } = service
  if (metadata.deletionTimestamp) return { actions: [] }
  const wants = spec?.type === 'LoadBalancer' && !spec.loadBalancerClass
  const before = status?.loadBalancer?.ingress ?? []
  // Services of other types want no addresses. So the same comparison also cleans up after a change of the type.
  const after = wants ? ingressAddresses(nodes).map((ip) => ({ ip, ipMode: 'VIP' })) : []
  if (isDeepStrictEqual(before, after) || (spec?.loadBalancerClass && spec.type === 'LoadBalancer'))
    return { actions: [] }

  const update: Action = {
    do: 'update',
    resource: 'services',
    subresource: 'status',
    object: { ...service, status: { ...status, loadBalancer: after.length > 0 ? { ingress: after } : {} } } as Service,
  }
  if (before.length === 0) return { actions: [note(service, 'ensuring'), update, note(service, 'ensured')] }
  if (after.length === 0) return { actions: [note(service, 'deleting'), update, note(service, 'deleted')] }
  return { actions: [update] }
}

const WORDS: Record<'ensuring' | 'ensured' | 'deleting' | 'deleted', Pick<EventNote, 'reason' | 'message'>> = {
  ensuring: { reason: 'EnsuringLoadBalancer', message: 'Ensuring load balancer' },
  ensured: { reason: 'EnsuredLoadBalancer', message: 'Ensured load balancer' },
  deleting: { reason: 'DeletingLoadBalancer', message: 'Deleting load balancer' },
  deleted: { reason: 'DeletedLoadBalancer', message: 'Deleted load balancer' },
}

/** An Event for `kubectl describe service`. Given. */
export function note(service: Stored<Service>, happening: keyof typeof WORDS): Action {
  return { do: 'note', note: { about: service, type: 'Normal', ...WORDS[happening] } }
}
