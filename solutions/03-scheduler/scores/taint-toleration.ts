/**
 * Prefers nodes with fewer `PreferNoSchedule` taints that the pod does not tolerate.
 *
 * Source: kube-scheduler `plugins/tainttoleration` (Score).
 */
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo, ScorePlugin } from '#kit/contracts/scheduling.ts'
import { tolerates } from '../tolerations.ts'
import { normalizeScores } from './normalize.ts'

export const taintTolerationScore: ScorePlugin = {
  name: 'TaintToleration',
  score: (pod, feasible) =>
    normalizeScores(
      feasible.map((node) => untoleratedAdvice(pod, node)),
      true,
    ),
}

/**
 * The number of `PreferNoSchedule` taints of the node that the pod does not tolerate.
 *
 * @written 3.6 Count untolerated PreferNoSchedule taints
 */
export function untoleratedAdvice(pod: Pod, node: NodeInfo): number {
  const advice = (node.node.spec?.taints ?? []).filter(({ effect }) => effect === 'PreferNoSchedule')
  return advice.filter((taint) => !tolerates(pod, taint)).length
}
