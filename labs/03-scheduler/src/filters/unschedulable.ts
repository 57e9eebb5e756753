/**
 * `kubectl cordon` sets `spec.unschedulable` on a node: its pods keep running, but new pods should not come. Pods that
 * tolerate the matching taint, such as the pods of a DaemonSet, may still come.
 *
 * Source: kube-scheduler `plugins/nodeunschedulable`.
 */
import type { Pod, Taint } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'
import { FITS, unschedulableAndUnresolvable } from '#scheduler/given/filters/filter-result.ts'
import { tolerates } from '../tolerations.ts'

/** The taint that stands for a cordon. */
export const CORDON_TAINT: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }

export const nodeUnschedulableFilter: FilterPlugin = {
  name: 'NodeUnschedulable',
  forPod: (pod) => (node) => isOpenFor(pod, node),
}

/**
 * Whether the node takes new pods. A cordon is a taint in another form: `CORDON_TAINT`. The reason if not: "node(s) were
 * unschedulable".
 *
 * @written 3.4 Filter out cordoned nodes
 */
export function isOpenFor(pod: Pod, node: NodeInfo): FilterResult {
  const closed = node.node.spec?.unschedulable === true && !tolerates(pod, CORDON_TAINT)
  return closed ? unschedulableAndUnresolvable('node(s) were unschedulable') : FITS
}
