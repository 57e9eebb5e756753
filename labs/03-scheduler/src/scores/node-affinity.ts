/**
 * Prefers nodes that match the preferred node affinity of the pod. Has no opinion about pods without preferences.
 *
 * Source: kube-scheduler `plugins/nodeaffinity` (Score).
 */
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo, ScorePlugin } from '#kit/contracts/scheduling.ts'
import { termMatches } from '../node-selector.ts'
import { normalizeScores } from './normalize.ts'

export const nodeAffinityScore: ScorePlugin = {
  name: 'NodeAffinity',
  score(pod, feasible) {
    if (preferencesOf(pod).length === 0) return undefined
    return normalizeScores(feasible.map((node) => preferenceWeight(pod, node)))
  },
}

/**
 * The sum of the weights of those preferred terms (`preferredDuringSchedulingIgnoredDuringExecution`) that match the node.
 *
 * @written 3.6 Add up the weights of matching preferences
 */
export function preferenceWeight(pod: Pod, node: NodeInfo): number {
  const matching = preferencesOf(pod).filter(({ preference }) => termMatches(preference, node.node))
  return matching.reduce((sum, { weight }) => sum + weight, 0)
}

function preferencesOf(pod: Pod) {
  return pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
}
