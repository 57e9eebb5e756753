/**
 * Creates NodeInfo values. They are never changed: every change makes a new one. So the snapshot of a scheduling cycle stays as
 * it was, without copying.
 */
import { type Node, objectKey, type Pod } from '#kit/api/objects.ts'
import type { HostPort, NodeInfo } from '#kit/contracts/scheduling.ts'
import { hasPodAffinity } from '#scheduler/pod-affinity-terms.ts'
import { podRequests, SCORING_DEFAULTS } from '#scheduler/pod-requests.ts'
import { addAmounts, parseAmounts } from './resource-amounts.ts'

export function createNodeInfo(node: Node, pods: readonly Pod[] = []): NodeInfo {
  const empty: NodeInfo = {
    name: node.metadata?.name ?? '',
    node,
    pods: [],
    podsWithAffinity: [],
    allocatable: parseAmounts(node.status?.allocatable),
    requested: {},
    requestedForScoring: {},
    usedPorts: [],
  }
  return pods.reduce(withPod, empty)
}

export function withPod(info: NodeInfo, pod: Pod): NodeInfo {
  return {
    ...info,
    pods: [...info.pods, pod],
    podsWithAffinity: hasPodAffinity(pod) ? [...info.podsWithAffinity, pod] : info.podsWithAffinity,
    requested: addAmounts(info.requested, podRequests(pod)),
    requestedForScoring: addAmounts(info.requestedForScoring, podRequests(pod, SCORING_DEFAULTS)),
    usedPorts: [...info.usedPorts, ...hostPortsOf(pod)],
  }
}

/** Adds up the remaining pods again instead of subtracting, so that the sums are always right. */
export function withoutPod(info: NodeInfo, pod: Pod): NodeInfo {
  const remaining = info.pods.filter((other) => podIdentity(other) !== podIdentity(pod))
  return createNodeInfo(info.node, remaining)
}

/** The host ports of the containers that run as long as the pod: the app containers and the sidecars. */
export function hostPortsOf({ spec }: Pod): HostPort[] {
  const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? []
  const ports = [...sidecars, ...(spec?.containers ?? [])].flatMap((container) => container.ports ?? [])
  return ports
    .filter(({ hostPort }) => hostPort !== undefined && hostPort > 0)
    .map(({ hostIP, protocol, hostPort }) => ({
      hostIP: hostIP || '0.0.0.0',
      protocol: protocol || 'TCP',
      hostPort: hostPort!,
    }))
}

/** A key that is different for a newer pod with the same name: the uid. */
export function podIdentity(pod: Pod): string {
  return pod.metadata?.uid ?? objectKey(pod)
}
