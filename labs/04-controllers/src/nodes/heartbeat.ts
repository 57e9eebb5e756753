/**
 * Heartbeats: the kubelet of each node renews a Lease every ten seconds. A node whose kubelet is silent for longer than
 * the grace period counts as dead.
 *
 * Guarantee: a wrong clock on a node does not make a living node look dead, or a dead node look alive.
 *
 * Source: kubernetes `pkg/controller/nodelifecycle/node_lifecycle_controller.go` (tryUpdateNodeHealth), KEP-589.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { toTime } from '#controllers/given/times.ts'
import type { Lease, Node, NodeCondition } from '#kit/api/objects.ts'

export interface Heartbeat {
  /** Your own note for the next check, in any format. No other code reads it. */
  readonly seen: string
  /** The `nowMs` of the last check that found a sign of life. The grace period counts from this time. */
  readonly sinceMs: number
}

/**
 * What the controller knows about a kubelet after one more check of its node. `before` is the result of the previous
 * check. A node that the controller sees for the first time gets the whole grace period.
 *
 * A living kubelet writes the time of its machine into two fields: `spec.renewTime` of its Lease, and
 * `lastHeartbeatTime` of the node's condition Ready (`nodeCondition`). Each such write is a sign of life. Others write
 * the rest of the node. The clock of the machine may be wrong by hours, and somebody may set it forward or back at any
 * time.
 *
 * Either field may be missing. If one disappears, you may count that as a sign of life, or not. Kubernetes misses
 * a `renewTime` that is not later than all before it. The tests accept that, too, but you can do better.
 *
 * Example: the controller checks at 0, 5, 10 and 15 s. The kubelet renews its Lease at 7 s, and then dies. `sinceMs` is
 * 0, 0, 10000 and 10000, whatever time the kubelet wrote.
 *
 * @lab 4.6 Notice heartbeats
 */
export function observeHeartbeat(
  before: Heartbeat | undefined,
  node: Node,
  lease: Lease | undefined,
  nowMs: number,
): Heartbeat {
  throw new NotImplemented('4.6', 'observeHeartbeat', 'Notice heartbeats', 'labs/04-controllers/src/nodes/heartbeat.ts')
}

/** The conditions that only the kubelet can report, in the order in which missing ones are added. */
const REPORTED_BY_KUBELET = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure']

/**
 * The conditions of a node whose last heartbeat is more than `graceMs` ago: those in `REPORTED_BY_KUBELET` become
 * Unknown, and missing ones are added at the end. Undefined if the node is not silent, or if nothing would change.
 *
 * @written 4.6 Set the conditions of a silent node to Unknown
 */
export function conditionsWhenSilent(
  node: Node,
  heartbeat: Heartbeat,
  nowMs: number,
  graceMs: number,
): NodeCondition[] | undefined {
  if (nowMs - heartbeat.sinceMs <= graceMs) return undefined
  const lastTransitionTime = toTime(nowMs)
  const unknown = { status: 'Unknown', lastTransitionTime }
  const current = node.status?.conditions ?? []
  const kept = current.map((condition) =>
    condition.status === 'Unknown' || !REPORTED_BY_KUBELET.includes(condition.type)
      ? condition
      : { ...condition, ...unknown, reason: 'NodeStatusUnknown', message: 'Kubelet stopped posting node status.' },
  )
  const added = REPORTED_BY_KUBELET.filter((type) => !nodeCondition(node, type)).map((type) => ({
    type,
    ...unknown,
    lastHeartbeatTime: node.metadata?.creationTimestamp ?? lastTransitionTime,
    reason: 'NodeStatusNeverUpdated',
    message: 'Kubelet never posted node status.',
  }))
  const changed = added.length > 0 || kept.some((condition, index) => condition !== current[index])
  return changed ? [...kept, ...added] : undefined
}

/** The condition of this type, if the node has it. Given. */
export function nodeCondition(node: Node, type: string): NodeCondition | undefined {
  return node.status?.conditions?.find((condition) => condition.type === type)
}
