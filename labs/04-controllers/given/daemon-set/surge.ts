/**
 * Updates of a DaemonSet with `maxSurge`: on some nodes, the new pod starts while the old one still runs. Given.
 *
 * Source: kubernetes `pkg/controller/daemon/update.go` (rollingUpdate), `daemon_controller.go` (podsShouldBeOnNode).
 */
import type { DaemonPlan } from '#controllers/workloads/daemon-set.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { PodVersion } from '../pod-versions.ts'
import { isFinished } from '../pods.ts'

export interface DaemonNode {
  readonly name: string
  readonly mayStart: boolean
  readonly mayStay: boolean
  readonly pods: readonly PodVersion[]
}

/** Every node needs a pod that stays. If all have one, the update continues. */
export function surgePlan(nodes: readonly DaemonNode[], maxSurge: number): DaemonPlan {
  const create: string[] = []
  const unwanted: PodVersion[] = []
  for (const { name, mayStart, mayStay, pods } of nodes) {
    const present = pods.filter(({ pod }) => !pod.metadata.deletionTimestamp)
    const { updated, old } = mayStay ? pairOf(present) : {}
    unwanted.push(...present.filter((one) => one !== updated && one !== old))
    if (mayStart && !updated && !old) create.push(name)
  }
  if (create.length + unwanted.length > 0) return { create, delete: unwanted.map(({ pod }) => pod) }
  return updatePlan(nodes, maxSurge)
}

/**
 * A node may have two pods, an old and an updated one, until the updated one is available. That also holds for a node
 * that takes no new pods any more, because it may have got its taint in the middle of the update.
 */
function updatePlan(nodes: readonly DaemonNode[], maxSurge: number): DaemonPlan {
  const broken: string[] = []
  const healthy: string[] = []
  const replaced: Stored<Pod>[] = []
  let surging = 0
  for (const { name, mayStart, pods } of nodes) {
    const { updated, old } = pairOf(pods.filter(({ pod }) => !pod.metadata.deletionTimestamp))
    if (!old) continue
    if (updated?.isAvailable) replaced.push(old.pod)
    else if (!mayStart) continue
    else if (updated) surging += 1
    else (old.isAvailable ? healthy : broken).push(name)
  }
  return { create: [...broken, ...healthy.slice(0, Math.max(0, maxSurge - surging))], delete: replaced }
}

function pairOf(pods: readonly PodVersion[]) {
  const living = pods.filter(({ pod }) => !isFinished(pod))
  return { updated: living.find(({ isUpdated }) => isUpdated), old: living.find(({ isUpdated }) => !isUpdated) }
}
