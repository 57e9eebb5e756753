/**
 * One scheduling cycle: a pod and a snapshot of the nodes go in, a decision comes out. The decision depends on nothing
 * else, so the same input gives the same decision on every machine.
 *
 * Filters are rules: a node that passes all of them is *feasible*. Scores are preferences.
 *
 * Source: kube-scheduler `pkg/scheduler/schedule_one.go` (schedulePod, prioritizeNodes).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo, NodeRejection, SchedulingDecision, ScoreCard } from '#kit/contracts/scheduling.ts'
import { SCORES } from '#scheduler/given/registry.ts'

/**
 * Chooses the best node on which the pod may run. No score makes up for a broken rule, but a node that is not feasible
 * can still matter to the scores of the others.
 *
 * Scores are expensive, so a decision has them only if there was a choice. If the pod can run nowhere, the decision has
 * all rejections, and their `fitErrorMessage`.
 *
 * @param tieBreak a random number in [0, 1) from the caller, for `pickNode`
 *
 * @lab 3.7 Schedule one pod
 */
export function schedulePod(pod: Pod, nodes: readonly NodeInfo[], tieBreak: number): SchedulingDecision {
  throw new NotImplemented('3.7', 'schedulePod', 'Schedule one pod', 'labs/03-scheduler/src/scheduling-cycle.ts')
}

/**
 * Divides the nodes into those that all `FILTERS` accept, in their order, and one rejection for each other node. If
 * several filters would reject a node, the rejection is that of the first one in `FILTERS`.
 *
 * This runs for every pod, in clusters of 5,000 nodes, so no plugin may do the same work twice, or be asked about a
 * node that is rejected already. `FilterPlugin` says what each call costs. A rule can depend on nodes that other
 * filters reject: a pod on a full node can keep the new pod out of its whole zone.
 *
 * @lab 3.7 Run the filter plugins
 */
export function findFeasibleNodes(
  pod: Pod,
  nodes: readonly NodeInfo[],
): { feasible: NodeInfo[]; rejections: NodeRejection[] } {
  throw new NotImplemented(
    '3.7',
    'findFeasibleNodes',
    'Run the filter plugins',
    'labs/03-scheduler/src/scheduling-cycle.ts',
  )
}

/**
 * Runs the score plugins of the registry (`SCORES`) on the feasible nodes, multiplies each score by the weight of its
 * plugin, and adds up the total of each node. A plugin that returns undefined has no opinion about this pod: it does not
 * appear in `byPlugin`.
 *
 * @param all every node of the cluster, feasible or not: some plugins count the pods on all of them
 *
 * @written 3.7 Run the score plugins
 */
export function scoreNodes(pod: Pod, feasible: readonly NodeInfo[], all: readonly NodeInfo[]): ScoreCard {
  const byPlugin: Record<string, readonly number[]> = {}
  const totals = feasible.map(() => 0)
  for (const { plugin, weight } of SCORES) {
    const weighted = plugin.score(pod, feasible, all)?.map((score) => score * weight)
    if (!weighted) continue
    byPlugin[plugin.name] = weighted
    for (const [position, score] of weighted.entries()) totals[position]! += score
  }
  return { nodes: feasible.map(({ name }) => name), byPlugin, totals }
}

/**
 * One of the nodes with the highest total. In a new cluster, hundreds of nodes are equally good, and none of them may
 * be preferred: each gets an equal share of the range of `tieBreak`, [0, 1), in the order of `nodes`.
 *
 * Example: a, b and c have the totals 7, 9 and 9. With 0.4, the answer is b, and with 0.5 it is c.
 *
 * @lab 3.7 Choose among the best nodes
 */
export function pickNode({ nodes, totals }: ScoreCard, tieBreak: number): string {
  throw new NotImplemented(
    '3.7',
    'pickNode',
    'Choose among the best nodes',
    'labs/03-scheduler/src/scheduling-cycle.ts',
  )
}
