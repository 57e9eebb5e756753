/**
 * A DaemonSet runs one pod on each node that fits: a log collector, for example, or the network of the node. Nobody says
 * how many pods there should be. The number follows from the nodes.
 *
 * Guarantee: a node gets its pod when it joins the cluster, and loses it when it no longer fits.
 *
 * Source: kubernetes `pkg/controller/daemon/daemon_controller.go` (NodeShouldRunDaemonPod, podsShouldBeOnNode).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { DaemonSet, Node, Pod, Stored } from '#kit/api/objects.ts'

export interface NodeFit {
  /** A pod may be created for this node. */
  readonly mayStart: boolean
  /** A pod that is there already may stay. */
  readonly mayStay: boolean
}

/**
 * Whether the pods of a DaemonSet fit on a node. They belong only on nodes that match their node selector and node
 * affinity. Taints that they do not tolerate have the same effects as for any pod: `NoSchedule` keeps new pods away,
 * `NoExecute` also evicts, and `PreferNoSchedule` is only advice.
 *
 * Given to use: `matchesNode` and `daemonTolerations` (#controllers/given/daemon-set/pods.ts), and `tolerates`
 * (../nodes/eviction.ts). These tolerations include some that each pod of a DaemonSet has: drained nodes need their
 * network, too.
 *
 * @lab 4.13 Decide whether a node fits
 */
export function fitsNode(daemonSet: DaemonSet, node: Stored<Node>): NodeFit {
  throw new NotImplemented(
    '4.13',
    'fitsNode',
    'Decide whether a node fits',
    'labs/04-controllers/src/workloads/daemon-set.ts',
  )
}

export interface DaemonPlan {
  /** Names of nodes that need a pod. */
  readonly create: readonly string[]
  readonly delete: readonly Stored<Pod>[]
}

/**
 * What to create and delete now, so that in the end each node has one working pod, as far as `fitsNode` allows, and
 * there are no others. You are called again after each change.
 *
 * - A node never gets a pod while it has another one. (If that one has ended and is also being deleted, you need not
 *   wait for it.) A new pod has no `spec.nodeName` until the scheduler has bound it, but `nodeOfPod` knows its node.
 * - A pod that has ended (`isFinished`) never works again, and neither does one that is being deleted.
 * - If a node has several pods that could stay, a bound pod comes before one that still waits. Otherwise, the oldest
 *   one stays.
 * - Nodes are deleted at any time. Pods that were bound to them are not your task, but nobody else removes a pod that
 *   still waits for such a node.
 * - No pod is deleted twice.
 *
 * Example: the only pod of a node has failed. This plan deletes it, and a later plan creates its successor.
 *
 * @lab 4.13 Compare nodes and pods
 */
export function daemonPlan(
  daemonSet: DaemonSet,
  nodes: readonly Stored<Node>[],
  pods: readonly Stored<Pod>[],
): DaemonPlan {
  throw new NotImplemented(
    '4.13',
    'daemonPlan',
    'Compare nodes and pods',
    'labs/04-controllers/src/workloads/daemon-set.ts',
  )
}

const createdMs = ({ metadata }: Stored<Pod>) => Date.parse(metadata.creationTimestamp)
