/**
 * Taints translate the conditions of a node for the scheduler and for eviction. A taint with the effect NoSchedule
 * keeps new pods away from the node. One with NoExecute evicts the pods that are there.
 *
 * Guarantees: taints of users and of other controllers stay as they are. The controller does not empty the whole
 * cluster because its own network is broken.
 *
 * Source: kubernetes `pkg/controller/nodelifecycle/node_lifecycle_controller.go` (doNoScheduleTaintingPass,
 * handleDisruption).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Node, Taint } from '#kit/api/objects.ts'
import { nodeCondition } from './heartbeat.ts'

export const NOT_READY = 'node.kubernetes.io/not-ready'
export const UNREACHABLE = 'node.kubernetes.io/unreachable'
export const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable'

/** Condition → its status → the taint's key. */
const KEY_BY_CONDITION: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: { False: NOT_READY, Unknown: UNREACHABLE },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
}

/** The keys of the taints that match the conditions and `spec.unschedulable` of the node. Given. */
export function conditionKeys(node: Node): string[] {
  const byCondition = Object.entries(KEY_BY_CONDITION).flatMap(
    ([type, byStatus]) => byStatus[nodeCondition(node, type)?.status ?? ''] ?? [],
  )
  return node.spec?.unschedulable ? [...byCondition, UNSCHEDULABLE] : byCondition
}

/** Whether this controller adds and removes taints with this key and effect. Given. */
export function isOurs({ key, effect }: Taint): boolean {
  if (effect === 'NoExecute') return key === NOT_READY || key === UNREACHABLE
  if (effect !== 'NoSchedule') return false
  return key === UNSCHEDULABLE || Object.values(KEY_BY_CONDITION).some((keys) => Object.values(keys).includes(key))
}

/**
 * All taints of the node after this check, or undefined if there is nothing to write. The controller checks every few
 * seconds and after each change of a node, and remembers nothing for you. Each key in `conditionKeys` is one problem
 * that the node has now.
 *
 * - While a problem lasts, no new pods come to the node. When the problem is over, the taints for that problem are
 *   removed.
 * - `NOT_READY` and `UNREACHABLE` also evict the node's pods, at the latest when a second check finds the same problem.
 * - If a node changes from one of these two problems to the other, its `NoExecute` taint is swapped in the same check,
 *   because a moment without such a taint would cancel the node's evictions.
 * - While `noneReady` is true, our taints evict no pod, not even one whose eviction is already on its way.
 * - Each new taint has a `timeAdded` of now (`toTime`). A taint that stays is not changed.
 * - Taints that are not ours (`isOurs`) stay. Taints keep their order, and new ones come last.
 *
 * Example: a node becomes unreachable. Three checks return `[NoSchedule]`, `[NoSchedule, NoExecute]` and undefined.
 * You may also add both taints at the first check, since Kubernetes does not wait for one before it adds the other.
 *
 * Given to use: `toTime` (#controllers/given/times.ts).
 *
 * @param noneReady true if no node of the cluster is ready
 *
 * @lab 4.6 Taint a node according to its conditions
 */
export function wantedTaints(node: Node, noneReady: boolean, nowMs: number): Taint[] | undefined {
  throw new NotImplemented(
    '4.6',
    'wantedTaints',
    'Taint a node according to its conditions',
    'labs/04-controllers/src/nodes/taints.ts',
  )
}
