/**
 * A StatefulSet runs pods that are not alike: the members of a database, for example. Each has a name that stays, such as
 * `db-0`, and its own volumes. If a pod is replaced, the new one has the same name and finds the same data.
 *
 * Guarantee: there are never two pods with the same name, not even for a moment. And with the policy `OrderedReady`, a pod
 * starts when all pods before it are available, and stops when all pods after it are gone.
 *
 * Source: kubernetes `pkg/controller/statefulset/stateful_set_control.go` (updateStatefulSet), `stateful_set_utils.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Member } from '#controllers/given/pod-versions.ts'
import type { PersistentVolumeClaim, Pod, StatefulSet, Stored } from '#kit/api/objects.ts'

/**
 * The number at the end of the pod's name: 10 for the pod `web-10` of the StatefulSet `web`. Undefined if the name is not
 * the name of the StatefulSet, a hyphen, and a number. `web-api-0` belongs to `web-api`, not to `web`.
 *
 * @lab 4.14 Read the ordinal of a pod
 */
export function ordinalOf(set: Stored<StatefulSet>, podName: string): number | undefined {
  throw new NotImplemented(
    '4.14',
    'ordinalOf',
    'Read the ordinal of a pod',
    'labs/04-controllers/src/workloads/stateful-set.ts',
  )
}

export interface OrderedStep {
  /** Ordinals of the pods to create. */
  readonly create: readonly number[]
  readonly delete: readonly Stored<Pod>[]
}

/**
 * The next step towards the wanted pods. There are `spec.replicas` wanted pods (1 if it is missing), and their ordinals
 * begin at `spec.ordinals.start` (0 if it is missing). All other pods are surplus. `members` are in any order, and you
 * are called again after each change.
 *
 * A pod that has ended (`isFinished`) never runs again, and must be replaced. A name is taken until its pod is gone. No
 * pod is deleted twice.
 *
 * With the `podManagementPolicy` `Parallel`, no pod waits for another. With `OrderedReady`, the default, a step has at
 * most one write. Call a pod *healthy* if it is available and not being deleted:
 *
 * - A wanted pod is created or deleted only while all wanted pods below it are healthy.
 * - A surplus pod is deleted only while all wanted pods are healthy. Surplus pods leave one at a time, the highest
 *   first, whether it works or not. So wait while it is being deleted. If a user has deleted a lower one, you may wait
 *   for that one, too. As upstream, the caller postpones the deletion of a broken surplus pod while a lower one is broken.
 *
 * Example: 3 are wanted; `web-0` is starting, and `web-1` has failed. There is nothing to do yet.
 *
 * @lab 4.14 Take the next step in order
 */
export function orderedStep(set: StatefulSet, members: readonly Member[]): OrderedStep {
  throw new NotImplemented(
    '4.14',
    'orderedStep',
    'Take the next step in order',
    'labs/04-controllers/src/workloads/stateful-set.ts',
  )
}

/**
 * The claims for the volumes of one pod, made from `spec.volumeClaimTemplates`. The next pod with the same name must find
 * them again, so their names are made of the template's name and the pod's: `data-web-0`. Each has the spec and the
 * labels of its template, and the namespace of the StatefulSet. The labels of `spec.selector.matchLabels` are added,
 * so that users can find the claims like the pods.
 *
 * @written 4.14 Name the claims of a pod
 */
export function claimsFor(set: Stored<StatefulSet>, ordinal: number): PersistentVolumeClaim[] {
  const { volumeClaimTemplates = [], selector } = set.spec ?? {}
  return volumeClaimTemplates.map(({ metadata, spec }) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...metadata,
      name: `${metadata?.name}-${set.metadata.name}-${ordinal}`,
      ...(set.metadata.namespace && { namespace: set.metadata.namespace }),
      labels: { ...metadata?.labels, ...selector?.matchLabels },
    },
    ...(spec && { spec }),
  }))
}
