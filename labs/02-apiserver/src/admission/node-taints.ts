/**
 * TaintNodesByCondition: a new node gets no pods until it has reported that it is ready.
 *
 * The node has the taint from the beginning. If a controller added it later, the scheduler could be faster.
 *
 * Source: kubernetes `plugin/pkg/admission/nodetaint/admission.go`.
 */
import type { Taint } from '#kit/api/objects.ts'

const NOT_READY = 'node.kubernetes.io/not-ready'

/**
 * The taints of a new node. The last one is `NOT_READY` with the effect NoSchedule, unless the node has exactly this
 * taint already. Must not change `taints`.
 *
 * @written 2.12 Keep pods away from a node that is not ready
 */
export function withNotReadyTaint(taints: readonly Taint[]): Taint[] {
  const isThere = taints.some(({ key, effect }) => key === NOT_READY && effect === 'NoSchedule')
  return isThere ? [...taints] : [...taints, { key: NOT_READY, effect: 'NoSchedule' }]
}
