/** The rule for preemption: the scheduler deletes only the pods that keep a more important one from running. */
import type { Node, Pod, PodDisruptionBudget, Stored } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { DELIVERY_MS } from './fault-log.ts'
import { lackOfRoom, mismatch, scarceFor, sharedHostPort } from './fit.ts'
import { canRepel } from './neighbours.ts'
import { claimsOf, isWaiting, priorityOf } from './pod-state.ts'
import { beginsDeletion, type Evidence, nameOf, objectOf, type WriteRule } from './rule.ts'
import { IMPOSSIBLE, judgeByViews, type View } from './views.ts'

export const preemption: WriteRule<Pod> = {
  name: 'preemption',
  statement:
    'The scheduler deletes a pod only for a waiting pod with a higher priority, which it keeps from running, ' +
    'and not if less important victims would do',
  exception:
    'The rule does not judge whether other victims would do if several pods can preempt, ' +
    'or after a fault of the scheduler.',
  keptBy: ['03-scheduler/preemption.ts#selectVictims'],
  resource: 'pods',
  appliesTo: (write) => write.by === 'kube-scheduler' && beginsDeletion(write),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const victim = view.versionOf(write.before!)
      if (!victim) return IMPOSSIBLE
      const pods = view.list<Pod>('Pod')
      const stronger = pods.filter((pod) => isWaiting(pod) && priorityOf(pod) > priorityOf(victim))
      if (stronger.length === 0) return `${nameOf(victim)} was preempted, but no waiting pod has a higher priority`
      // The victim's own binding is still on its way, so its node is not known.
      if (!victim.spec?.nodeName) return undefined
      const node = view.named<Node>('Node', victim.spec.nodeName)
      if (!node) return IMPOSSIBLE
      const preemptors = stronger.filter((pod) => {
        const staying = pods.filter((other) => priorityOf(other) >= priorityOf(pod))
        return !mismatch({ pod, node }) && !lackOfRoom({ pod, node, nodes: [], pods: staying })
      })
      if (preemptors.length === 0) return `${nameOf(victim)} was preempted in vain: no waiting pod fits there`
      if (preemptors.some((pod) => excludeEachOther(pod, victim))) return undefined
      // A pod without a node can be on its way to this one.
      const rivals = pods.filter(
        (pod) => pod !== victim && (pod.spec?.nodeName ?? node.metadata.name) === node.metadata.name,
      )
      if (!scarceFor(victim, rivals, node))
        return `${nameOf(victim)} was preempted, although it holds nothing that is scarce`
      if (stronger.length > 1 || evidence.faults.wasHit(write.by)) return undefined
      const preemptor = stronger[0]!
      const left = withoutOtherVictims(rivals, preemptor, evidence)
      if (scarceFor(victim, rivalsThatComeFirst(victim, left, view), node)) return undefined
      return `${nameOf(victim)} was preempted, although ${nameOf(preemptor)} needs only less important victims`
    }),
}

function excludeEachOther(pod: Pod, other: Pod): boolean {
  const sharesClaim = claimsOf(pod).some((claim) => claimsOf(other).includes(claim))
  return sharesClaim || canRepel(pod, other) || sharedHostPort(pod, other) !== undefined
}

/** A pod that is as important as the preemptor was preempted for another pod, and keeps its room until it is gone. */
function withoutOtherVictims(rivals: readonly Stored<Pod>[], preemptor: Pod, evidence: Evidence): Stored<Pod>[] {
  const preempted = evidence.history
    .since(evidence.cluster.elapsedMs - DELIVERY_MS)
    .filter((write) => write.by === 'kube-scheduler' && write.resource === 'pods' && beginsDeletion(write))
    .map((write) => objectOf(write).metadata.uid)
  return rivals.filter((pod) => !preempted.includes(pod.metadata.uid) || priorityOf(pod) >= priorityOf(preemptor))
}

/** The pods that may keep their room before the victim: they are at least as important, or a budget protects them. */
function rivalsThatComeFirst(victim: Pod, rivals: readonly Stored<Pod>[], view: View): Pod[] {
  const budgets = view.list<PodDisruptionBudget>('PodDisruptionBudget')
  const isProtected = ({ metadata: { namespace, labels } }: Stored<Pod>) =>
    budgets.some(
      ({ metadata, spec }) => metadata.namespace === namespace && matchesLabelSelector(spec?.selector, labels),
    )
  return rivals.filter((pod) => priorityOf(pod) >= priorityOf(victim) || isProtected(pod))
}
