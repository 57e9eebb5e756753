/**
 * The rule for scores. It does not add them up: it judges only a pod with one preference, which weighs more than the
 * scores for free resources.
 */
import { controllerOf, type Node, type Pod, type Service, type Stored } from '#kit/api/objects.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { otherBoundPods, type Placement, selectsNode } from './fit.ts'
import { isNear, selects } from './neighbours.ts'
import { claimsOf, isWaiting } from './pod-state.ts'
import { EXCUSED, nameOf, type WriteRule } from './rule.ts'
import { fits, isBinding } from './scheduling.ts'
import { IMPOSSIBLE, judgeByViews, type View } from './views.ts'

const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution'

export const preferences: WriteRule<Pod> = {
  name: 'preferences',
  statement: 'A pod gets a node that it prefers, if it fits on one',
  exception:
    'The rule judges only a pod without a controller or a claim that has one preference, against which no spread, ' +
    'no PreferNoSchedule taint and no affinity of another pod can weigh. It does not judge a scheduler after a fault.',
  keptBy: ['03-scheduler/scheduling-cycle.ts#scoreNodes', '03-scheduler/scheduling-cycle.ts#pickNode'],
  resource: 'pods',
  appliesTo: (write) => isBinding(write) && !controllerOf(write.after!) && countPreferences(write.after!) === 1,
  check(write, evidence) {
    const bound = write.after!
    if (evidence.faults.wasHit(write.by) || claimsOf(bound).length > 0) return EXCUSED
    return judgeByViews(write, evidence, (view) => {
      const pod = view.versionOf(bound)
      const chosen = view.named<Node>('Node', bound.spec?.nodeName)
      if (!pod || !chosen) return IMPOSSIBLE
      if (hasOtherScores(pod, view)) return EXCUSED
      const nodes = view.list<Node>('Node')
      const pods = view.list<Pod>('Pod')
      const score = likingOf({ pod, node: chosen, nodes, pods })
      const scores = nodes.map((node) => likingOf({ pod, node, nodes, pods }))
      // Scores are scaled to their range, so only a choice between two values has the full weight.
      if (new Set(scores).size > 2) return EXCUSED
      const better = nodes.find(
        (node, index) => scores[index]! > score && fits({ pod, node, nodes, pods: withWaitingPodsOn(node, pods) }),
      )
      return better && `${nameOf(pod)} was bound to ${chosen.metadata.name}, and prefers ${better.metadata.name}`
    })
  },
}

function countPreferences({ spec }: Pod): number {
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec?.affinity ?? {}
  return [nodeAffinity, podAffinity, podAntiAffinity].reduce((sum, one) => sum + (one?.[PREFERRED]?.length ?? 0), 0)
}

function preferredPodTerms({ spec }: Pod) {
  const { podAffinity, podAntiAffinity } = spec?.affinity ?? {}
  return [podAffinity, podAntiAffinity].flatMap((one) => one?.[PREFERRED] ?? []).map((one) => one.podAffinityTerm)
}

/** The higher the number, the more the pod likes the node. */
function likingOf(placement: Placement): number {
  const { pod, node } = placement
  const { nodeAffinity, podAffinity } = pod.spec!.affinity!
  const [term] = preferredPodTerms(pod)
  if (term) {
    const near = otherBoundPods(placement).filter(
      (other) => selects(term, pod, other) && isNear(other, term.topologyKey, placement),
    )
    return podAffinity?.[PREFERRED]?.length ? near.length : -near.length
  }
  const nodeSelectorTerms = nodeAffinity![PREFERRED]!.map(({ preference }) => preference)
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } }
  return selectsNode({ spec: { containers: [], affinity } }, node) ? 1 : 0
}

function hasOtherScores(pod: Stored<Pod>, view: View): boolean {
  const { namespace, labels } = pod.metadata
  // The pods of a Service are spread by default.
  const isSpread = view
    .list<Service>('Service')
    .some(
      ({ metadata, spec }) =>
        metadata.namespace === namespace && spec?.selector && matchesLabels(spec.selector, labels),
    )
  const hasTaints = view
    .list<Node>('Node')
    .some(({ spec }) => spec?.taints?.some(({ effect }) => effect === 'PreferNoSchedule'))
  const weighsIn = (other: Pod) => {
    const required = other.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
    if ([...required, ...preferredPodTerms(other)].some((term) => selects(term, other, pod))) return true
    // The scheduler may know the node of a pod whose binding is on its way.
    return isWaiting(other) && preferredPodTerms(pod).some((term) => selects(term, pod, other))
  }
  const others = view.list<Pod>('Pod').filter((other) => other !== pod)
  return isSpread || hasTaints || !!pod.spec?.topologySpreadConstraints?.length || others.some(weighsIn)
}

/** The bindings of waiting pods can be on their way to any node. */
function withWaitingPodsOn({ metadata }: Stored<Node>, pods: readonly Stored<Pod>[]): Stored<Pod>[] {
  return pods.map((pod) => (isWaiting(pod) ? { ...pod, spec: { ...pod.spec!, nodeName: metadata.name } } : pod))
}
