/**
 * Disruption budgets: a PodDisruptionBudget says how many pods of an application must keep running while nodes are
 * maintained. The disruption controller computes how many may be evicted now (`status.disruptionsAllowed`). Before a
 * pod is **evicted**, the server decreases this number.
 *
 * The controller sees the deletion only later. So the eviction also stores the name of the pod in
 * `status.disruptedPods`. This pod no longer counts as healthy, although it still looks so.
 *
 * Guarantee: no matter how many clients evict pods at the same moment, no more pods go than the budget allows.
 *
 * Source: kubernetes `pkg/registry/core/pod/storage/eviction.go` (Create, checkAndDecrement); KEP-3017 (unhealthy
 * pods).
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { budgetIsBusy, budgetIsUsedUp, forbidden } from '#apiserver/given/errors.ts'
import type { Pod, PodDisruptionBudget, Stored } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { withDisruptionCondition } from '#kit/counting/disruption-condition.ts'

/** The name of the resource in two error messages of Kubernetes. */
const BUDGET = { group: 'policy', plural: 'poddisruptionbudget' }
/** If the controller has not seen this many evictions yet, it is probably not running. */
const MAX_UNSEEN = 2000

/** The budgets that protect this pod. An empty selector selects all pods of the namespace; a missing one selects none. */
export function budgetsOf(
  pod: Stored<Pod>,
  budgets: Iterable<Stored<PodDisruptionBudget>>,
): Stored<PodDisruptionBudget>[] {
  const isNear = ({ metadata }: Stored<PodDisruptionBudget>) => metadata.namespace === pod.metadata.namespace
  return [...budgets].filter((one) => isNear(one) && matchesLabelSelector(one.spec?.selector, pod.metadata.labels))
}

/**
 * Whether a pod may be evicted without asking any budget, because it does not serve anybody: its phase is Pending,
 * Succeeded or Failed, or it is being deleted already.
 *
 * @written 2.16 Recognize pods that serve nobody
 */
export function servesNobody({ metadata, status }: Stored<Pod>): boolean {
  return metadata.deletionTimestamp !== undefined || ['Pending', 'Succeeded', 'Failed'].includes(status?.phase ?? '')
}

/**
 * Whether a running pod may be evicted without decreasing the budget, because it is not healthy:
 *
 * - The condition Ready of the pod is True: no. It is healthy.
 * - The budget has the `unhealthyPodEvictionPolicy` AlwaysAllow: yes.
 * - Otherwise yes only if enough other pods are healthy: `desiredHealthy` is above 0, and `currentHealthy` is at least
 *   `desiredHealthy`. If not, this pod may be the one that is just starting to help.
 *
 * @lab 2.16 Allow the eviction of unhealthy pods
 */
export function mayGoUnhealthy({ status }: Stored<Pod>, budget: Stored<PodDisruptionBudget>): boolean {
  throw new NotImplemented(
    '2.16',
    'mayGoUnhealthy',
    'Allow the eviction of unhealthy pods',
    'labs/02-apiserver/src/counting/disruptions.ts',
  )
}

/**
 * The budget after the eviction of one pod. Must not change `budget`. First check, in this order, and throw:
 *
 * - `budgetIsBusy`, if there is no status, or if it is about an older spec (`observedGeneration` is less than
 *   `metadata.generation`);
 * - `forbidden` for `BUDGET`, "pdb disruptions allowed is negative", if `disruptionsAllowed` is below 0;
 * - `forbidden` for `BUDGET`, "DisruptedPods map too big - too many evictions not confirmed by PDB controller", if
 *   `disruptedPods` has more than `MAX_UNSEEN` pods;
 * - `budgetIsUsedUp`, if `disruptionsAllowed` is 0.
 *
 * Then change the status: `disruptionsAllowed` is one less, and `disruptedPods` also has the pod's name with the time
 * `now` (RFC 3339). `withDisruptionCondition` updates the condition.
 *
 * @written 2.16 Take one disruption from the budget
 */
export function takeDisruption(
  budget: Stored<PodDisruptionBudget>,
  podName: string,
  now: string,
): Stored<PodDisruptionBudget> {
  const { metadata, status } = budget
  if (!status || (status.observedGeneration ?? 0) < (metadata.generation ?? 0)) throw budgetIsBusy(metadata.name)
  const { disruptionsAllowed, disruptedPods = {} } = status
  if (disruptionsAllowed < 0) throw forbidden(BUDGET, metadata.name, 'pdb disruptions allowed is negative')
  if (Object.keys(disruptedPods).length > MAX_UNSEEN) {
    const why = 'DisruptedPods map too big - too many evictions not confirmed by PDB controller'
    throw forbidden(BUDGET, metadata.name, why)
  }
  if (disruptionsAllowed === 0) throw budgetIsUsedUp(metadata.name, status)
  const taken = {
    ...status,
    disruptedPods: { ...disruptedPods, [podName]: now },
    disruptionsAllowed: disruptionsAllowed - 1,
  }
  return { ...budget, status: withDisruptionCondition(taken, now) }
}
