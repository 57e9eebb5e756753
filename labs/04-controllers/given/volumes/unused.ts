/**
 * The condition `Unused` of a bound claim says whether any pod needs it, and since when. It helps to find storage that
 * costs money although nobody uses it. Given.
 *
 * Source: kubernetes `pkg/controller/volume/pvcprotection` (updateUnusedCondition), KEP-5541.
 */
import type { PersistentVolumeClaim, Pod, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { isFinished } from '../pods.ts'
import { toTime } from '../times.ts'
import { writeStatus } from '../writes.ts'
import { claimNames } from './ephemeral.ts'

const USED = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' }
const UNUSED = { status: 'True', reason: 'NoPodsUsingPVC', message: 'No pods are currently referencing this PVC' }

/** @param pods all pods of the claim's namespace. A pod that still waits for a node counts, too. */
export function updateUnused(claim: Stored<PersistentVolumeClaim>, pods: readonly Pod[], nowMs: number): Action[] {
  const { metadata, status } = claim
  if (metadata.deletionTimestamp || status?.phase !== 'Bound') return []
  const isUsed = pods.some((pod) => !isFinished(pod) && claimNames(pod).includes(metadata.name))
  const wanted = { type: 'Unused', ...(isUsed ? USED : UNUSED), lastTransitionTime: toTime(nowMs) }
  const present = status.conditions?.find(({ type }) => type === wanted.type)
  if (present?.status === wanted.status) return []
  const others = status.conditions?.filter((condition) => condition !== present) ?? []
  return writeStatus('persistentVolumeClaims', claim, { ...status, conditions: [...others, wanted] })
}
