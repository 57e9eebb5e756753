/**
 * Rolling updates in place. A Deployment starts new pods beside the old ones. But the pods of a StatefulSet have names, and
 * the pods of a DaemonSet have their nodes: an old pod must go before the new one can come. So an update only decides which
 * old pod to delete next. Its successor is created by the steps before this one, from the new template.
 *
 * Source: kubernetes `pkg/controller/daemon/update.go` (rollingUpdate), `pkg/controller/statefulset/stateful_set_control.go`
 * (updateStatefulSetAfterInvariantEstablished).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Member, PodVersion } from '#controllers/given/pod-versions.ts'
import type { Pod, StatefulSet, Stored } from '#kit/api/objects.ts'

/**
 * The old pods of a DaemonSet to delete now: as many as possible, and each only once.
 *
 * Deleting a working pod must not leave more than `maxUnavailable` nodes without one. Every pod that is not available or
 * is being deleted counts as such a node, whatever its version and whatever the cause. An old pod that is broken is
 * always replaced, because nobody would miss it.
 *
 * Example: 1 may be unavailable. Of three old pods, two are broken. These two are deleted, and the third one stays.
 *
 * @param pods all pods of the DaemonSet, also those that are being deleted
 *
 * @lab 4.15 Choose the daemon pods to replace
 */
export function daemonPodsToReplace(pods: readonly PodVersion[], maxUnavailable: number): Stored<Pod>[] {
  throw new NotImplemented(
    '4.15',
    'daemonPodsToReplace',
    'Choose the daemon pods to replace',
    'labs/04-controllers/src/workloads/updates.ts',
  )
}

/**
 * The old pod of a StatefulSet to delete now; undefined if there is none, or if it is too early. `members` are in any
 * order. You are called only while each wanted ordinal has a pod, and no other pod exists.
 *
 * The pod with the highest ordinal goes first. A bad version must break at most one pod, so the rule is that of a
 * DaemonSet with `maxUnavailable` 1: a working pod is replaced only while all pods are available and none is being
 * deleted. An old pod that is broken is replaced at once. No pod is deleted twice.
 *
 * The tests also accept a simpler rule: a pod is replaced when each pod with a higher ordinal is updated, available,
 * and not being deleted.
 *
 * Rules of the API, in `spec.updateStrategy`: with `rollingUpdate.partition`, a pod is updated only if its ordinal is
 * at least `partition` above the first one (`spec.ordinals.start`, usually 0). So a user can try a new version on
 * `db-2` alone. With the type `OnDelete`, users delete the pods themselves.
 *
 * @lab 4.15 Choose the next pod of a StatefulSet to replace
 */
export function nextToReplace(set: StatefulSet, members: readonly Member[]): Stored<Pod> | undefined {
  throw new NotImplemented(
    '4.15',
    'nextToReplace',
    'Choose the next pod of a StatefulSet to replace',
    'labs/04-controllers/src/workloads/updates.ts',
  )
}
