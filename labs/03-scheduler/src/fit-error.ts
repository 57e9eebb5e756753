/**
 * The message that says why a pod fits on no node. `kubectl describe pod` shows it, on one line:
 *
 *     0/3 nodes are available: 1 Insufficient cpu, 2 node(s) had untolerated taint(s). preemption: 0/3 nodes are
 *     available: 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.
 *
 * Source: kube-scheduler `framework/types.go` (FitError), `framework/preemption/preemption.go`.
 */
import type { Pod } from '#kit/api/objects.ts'
import type { NodeRejection } from '#kit/contracts/scheduling.ts'

/**
 * The whole message: a summary of all reasons, then " preemption: ", then a summary of what preemption (evicting less
 * important pods) could do for each node.
 *
 * - `evictionMayHelp` is true: "No preemption victims found for incoming pod". Step 3.10 will look for victims.
 * - `evictionMayHelp` is false: "Preemption is not helpful for scheduling".
 * - The pod has `preemptionPolicy: Never`: instead of the second summary, "not eligible due to preemptionPolicy=Never."
 * - The cluster has no nodes: the whole message is "no nodes available to schedule pods".
 *
 * @param rejections one for each node of the cluster
 *
 * @written 3.7 Explain why no node fits
 */
export function fitErrorMessage(pod: Pod, rejections: readonly NodeRejection[]): string {
  if (rejections.length === 0) return 'no nodes available to schedule pods'
  const why = summarize(rejections.map(({ reasons }) => reasons))
  if (pod.spec?.preemptionPolicy === 'Never') return `${why} preemption: not eligible due to preemptionPolicy=Never.`
  const verdicts = rejections.map(({ evictionMayHelp }) =>
    evictionMayHelp ? 'No preemption victims found for incoming pod' : 'Preemption is not helpful for scheduling',
  )
  return `${why} preemption: ${summarize(verdicts.map((verdict) => [verdict]))}`
}

/**
 * "0/<nodes> nodes are available: <count> <reason>, <count> <reason>." Each reason appears once, with the number of nodes
 * that gave it. The finished "<count> <reason>" parts are sorted by character codes, as `sort()` does: "12 …" comes before
 * "2 …", and capitals come before small letters.
 *
 * @param reasonsByNode the reasons of each node; a node may have several
 *
 * @written 3.7 Count the reasons
 */
export function summarize(reasonsByNode: readonly (readonly string[])[]): string {
  const counts = new Map<string, number>()
  for (const reason of reasonsByNode.flat()) counts.set(reason, (counts.get(reason) ?? 0) + 1)
  const parts = [...counts].map(([reason, count]) => `${count} ${reason}`).sort()
  return `0/${reasonsByNode.length} nodes are available: ${parts.join(', ')}.`
}
