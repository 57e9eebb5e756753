/**
 * Preemption: if an important pod fits on no node, less important pods are evicted to make room for it.
 *
 * The pods that must leave a node are its *victims*, and a node on which that makes enough room is a *candidate*. The
 * candidate that does the least harm is chosen.
 *
 * Nothing is evicted here: these functions only decide. `given/preemption/` runs them and sends the requests.
 *
 * Source: kube-scheduler `plugins/defaultpreemption/default_preemption.go`, `framework/preemption/preemption.go`.
 */
import type { Pod, PodDisruptionBudget } from '#kit/api/objects.ts'
import type { FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'
import { createNodeInfo, withPod } from '#scheduler/given/node-info.ts'
import {
  compareImportance,
  isBeingPreempted,
  priorityOf,
  protects,
  startedMs,
} from '#scheduler/given/preemption/importance.ts'

/** A node on which the new pod fits once the victims are gone. */
export interface Candidate {
  readonly nodeName: string
  /** At least one pod; the most important first. */
  readonly victims: readonly Pod[]
  /** How many of the victims are evicted although a PodDisruptionBudget does not allow it. */
  readonly violations: number
}

/**
 * Why the pod may not preempt others now; undefined if it may.
 *
 * - It has `preemptionPolicy: Never`: "not eligible due to preemptionPolicy=Never."
 * - It has preempted pods already, and one of them is still terminating (`isBeingPreempted`): "not eligible due to a
 *   terminating pod on the nominated node." Only pods with a lower priority than the new pod count.
 *
 * @param nominated the node on which the pod has preempted others before, if there is one
 *
 * @written 3.10 Decide whether the pod may preempt others
 */
export function whyNotEligible(pod: Pod, nominated: NodeInfo | undefined): string | undefined {
  if (pod.spec?.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.'
  const isMakingRoom = (other: Pod) => priorityOf(other) < priorityOf(pod) && isBeingPreempted(other)
  return nominated?.pods.some(isMakingRoom) ? 'not eligible due to a terminating pod on the nominated node.' : undefined
}

/**
 * Suppose that all of these pods are evicted in this order, whatever the budgets say. Returns the pods whose eviction
 * would violate a budget. A budget allows `status.disruptionsAllowed` evictions of the pods that it `protects`; a
 * missing number is 0. A pod may have several budgets, and its eviction counts for each of them.
 *
 * Example: a, b and c have one budget, which allows one eviction. The result is b and c.
 *
 * @lab 3.10 Find the pods whose eviction violates a budget
 */
export function violatingPods(pods: readonly Pod[], budgets: readonly PodDisruptionBudget[]): Pod[] {
  const allowed = new Map(budgets.map((budget) => [budget, budget.status?.disruptionsAllowed ?? 0]))
  return pods.filter((pod) => {
    const protecting = budgets.filter((budget) => protects(budget, pod))
    for (const budget of protecting) allowed.set(budget, allowed.get(budget)! - 1)
    return protecting.some((budget) => allowed.get(budget)! < 0)
  })
}

/**
 * The pods that must leave this node so that the new pod fits. Only pods with a lower priority than the new pod may be
 * victims. Undefined if the node has no such pod, or if evictions cannot make room.
 *
 * Often several sets of victims would make room. The *rank* of the possible victims decides: a pod is never evicted to
 * spare pods of a lower rank, however many they are. And no pod is evicted if it could have stayed.
 *
 * The more important pod has the higher rank (`compareImportance` sorts it first). But *guarded* pods rank above all
 * others: these are the `violatingPods` if all possible victims were evicted, in an order of your choice. Each guarded
 * victim is one violation.
 *
 * Examples, on a full node, for a new pod that requests 2 CPUs. The highest rank comes first:
 *
 *     A (2 CPUs), B (1), C (1)  → B and C, although A alone would be enough
 *     A (3 CPUs), B (1)         → only A
 *
 * @param check whether the new pod fits beside the pods of a NodeInfo. It runs all filters, not only the one for
 *   resources. You may assume that if the new pod fits, it still fits after another pod is removed. (That is not
 *   true of a pod to which it has a required affinity. As in kube-scheduler, you need not find room in that case.)
 *
 * @lab 3.10 Select the victims on a node
 */
export function selectVictims(
  pod: Pod,
  node: NodeInfo,
  budgets: readonly PodDisruptionBudget[],
  check: (node: NodeInfo) => FilterResult,
): Candidate | undefined {
  // Ask which pods can stay, and not which must go: remove all possible victims, and let them come back by rank.
  const isLess = (other: Pod) => priorityOf(other) < priorityOf(pod)
  const removed = node.pods.filter(isLess).sort(compareImportance)
  let remaining = createNodeInfo(
    node.node,
    node.pods.filter((other) => !isLess(other)),
  )
  if (removed.length === 0 || !check(remaining).fits) return undefined
  const violating = violatingPods(removed, budgets)
  const victims = new Set(removed)
  for (const other of new Set([...violating, ...removed])) {
    const fuller = withPod(remaining, other)
    if (!check(fuller).fits) continue
    remaining = fuller
    victims.delete(other)
  }
  return {
    nodeName: node.name,
    victims: [...victims],
    violations: violating.filter((other) => victims.has(other)).length,
  }
}

/**
 * The candidate that does the least harm. These rules are asked in order; each one only decides among the candidates that
 * all rules before it found equal:
 *
 * 1. the fewest violations
 * 2. the lowest priority of the most important victim
 * 3. the lowest sum of all victims' priorities. Priorities may be negative; so that more victims never make the sum smaller,
 *    2³¹ is added to each of them.
 * 4. the fewest victims
 * 5. the least work lost: look at the most important victim of each candidate. If several have this priority, it is the one
 *    that started first (`startedMs`). The candidate where it started latest wins.
 * 6. the first in the list
 *
 * @param candidates at least one
 *
 * @written 3.10 Choose the candidate that does the least harm
 */
export function pickCandidate(candidates: readonly Candidate[]): Candidate {
  const highest = ({ victims }: Candidate) => Math.max(...victims.map(priorityOf))
  const harms: ((candidate: Candidate) => number)[] = [
    ({ violations }) => violations,
    highest,
    ({ victims }) => victims.reduce((sum, victim) => sum + priorityOf(victim) + 2 ** 31, 0),
    ({ victims }) => victims.length,
    (one) => -Math.min(...one.victims.filter((victim) => priorityOf(victim) === highest(one)).map(startedMs)),
  ]
  let best = candidates
  for (const harm of harms) {
    const least = Math.min(...best.map(harm))
    best = best.filter((candidate) => harm(candidate) === least)
  }
  return best[0]!
}
