/**
 * Why a pod has no node. It is worked out from the pods and nodes, and not taken from the small scheduler, so it is also
 * true while that scheduler is half written. Source: kubernetes `pkg/scheduler/framework/types.go` (FitError).
 */
import type { Node, Pod } from '#kit/api/objects.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { needOfBigScheduler } from '#kit/api/small-pod-fields.ts'
import { type Amounts, allocatableOf, requestedBy } from './amounts.ts'
import { forbiddingTaintOf } from './safe-view.ts'

export interface Room {
  readonly node: Node
  /** What the pods on the node have not requested. */
  readonly free: Amounts
}

export function roomsOf(nodes: readonly Node[], pods: readonly Pod[]): Room[] {
  const running = pods.filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
  return nodes.map((node) => {
    const all = allocatableOf(node)
    const used = requestedBy(running.filter(({ spec }) => spec?.nodeName === node.metadata?.name))
    const free = {
      cpuMillicores: all.cpuMillicores - used.cpuMillicores,
      memoryBytes: all.memoryBytes - used.memoryBytes,
      pods: all.pods - used.pods,
    }
    return { node, free }
  })
}

/** "0/3 nodes are available: 3 Insufficient cpu." Undefined if the pod fits on some node. */
export function whyUnschedulable(pod: Pod, rooms: readonly Room[]): string | undefined {
  const field = needOfBigScheduler(pod)
  if (field)
    return `The pod needs ${field}, which the small scheduler does not support. Start the cluster without lab 3 in --small.`
  if (rooms.length === 0) return 'no nodes available to schedule pods'
  const ofNodes = rooms.map((room) => objections(pod, room))
  if (ofNodes.some((reasons) => reasons.length === 0)) return undefined
  const all = ofNodes.flat()
  const counted = [...new Set(all)].map((reason) => `${all.filter((each) => each === reason).length} ${reason}`)
  return `0/${rooms.length} nodes are available: ${counted.sort().join(', ')}.`
}

function objections(pod: Pod, { node, free }: Room): string[] {
  if (node.spec?.unschedulable) return ['node(s) were unschedulable']
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')
  if (ready?.status !== 'True') return ['node(s) were not ready']
  const taint = forbiddingTaintOf(node)
  if (taint) return [`node(s) had taint {${taint.key}: ${taint.value ?? ''}}`]
  if (!matchesLabels(pod.spec?.nodeSelector ?? {}, node.metadata?.labels)) {
    return ["node(s) didn't match Pod's node affinity/selector"]
  }
  const needed = requestedBy([pod])
  const reasons: string[] = []
  if (needed.pods > free.pods) reasons.push('Too many pods')
  if (needed.cpuMillicores > Math.max(0, free.cpuMillicores)) reasons.push('Insufficient cpu')
  if (needed.memoryBytes > Math.max(0, free.memoryBytes)) reasons.push('Insufficient memory')
  return reasons
}
