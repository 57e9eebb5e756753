/**
 * One look at a StatefulSet: take the next step, replace old pods, write the status. Given; the decisions in it are
 * written in steps 4.14 and 4.15.
 *
 * Source: kubernetes `pkg/controller/statefulset/stateful_set_control.go` (updateStatefulSet).
 */
import { isDeepStrictEqual } from 'node:util'
import { claim, claimPatches, controllerReference } from '#controllers/claims.ts'
import { claimsFor, type OrderedStep, orderedStep, ordinalOf } from '#controllers/workloads/stateful-set.ts'
import type {
  ControllerRevision,
  OwnerReference,
  PersistentVolumeClaim,
  Pod,
  PodTemplateSpec,
  StatefulSet,
  StatefulSetStatus,
  Stored,
} from '#kit/api/objects.ts'
import type { Action, Decision, UpdateAction } from '#kit/contracts/controllers.ts'
import { REVISION_HASH } from '../daemon-set/pods.ts'
import type { Member } from '../pod-versions.ts'
import { isAvailable, isReady } from '../pods.ts'
import { nextAvailableMs } from '../replicaset/status.ts'
import { currentRevision, deleteOldRevisions, type RevisionStep } from '../revisions.ts'
import { writeStatus } from '../writes.ts'
import { membersToReplace } from './max-unavailable.ts'
import { createClaims, createMember, deleteMember, statefulPod } from './pods.ts'

/** As for ReplicaSets and Jobs. */
const MAX_AT_ONCE = 500

export interface StatefulSetWorld {
  readonly set: Stored<StatefulSet>
  /** All pods of the namespace. */
  readonly pods: readonly Stored<Pod>[]
  /** All claims of the namespace. */
  readonly claims: readonly Stored<PersistentVolumeClaim>[]
  /** All revisions of the namespace. */
  readonly revisions: readonly Stored<ControllerRevision>[]
  readonly nowMs: number
}

export function reconcileStatefulSet(world: StatefulSetWorld): Decision {
  const { set, claims, revisions, nowMs } = world
  const { spec, metadata, status } = set
  const named = world.pods.filter((pod) => ordinalOf(set, pod.metadata.name) !== undefined)
  const owned = claim(set, spec?.selector, named)
  const adoption = claimPatches('pods', set, owned)
  if (metadata.deletionTimestamp || !spec) return { actions: adoption }

  const update = currentRevision(set, revisions, (hash) => ({ 'controller.kubernetes.io/hash': hash }))
  const current = status?.currentRevision || update.name
  const members = owned.claimed.map(
    (pod): Member => ({
      pod,
      ordinal: ordinalOf(set, pod.metadata.name) ?? 0,
      isUpdated: revisionOf(pod) === update.name,
      isAvailable: pod.status?.phase === 'Running' && isAvailable(pod, spec.minReadySeconds ?? 0, nowMs),
    }),
  )
  const step = nextStep(set, members)
  const leaving = step.delete.filter((pod) => mayLeave(set, members, pod))
  const isBusy = step.create.length + step.delete.length > 0
  const wanted = members.filter((member) => isWanted(set, member.ordinal))
  const isComplete = wanted.length === (spec.replicas ?? 1) && members.length === wanted.length
  // With the policy OrderedReady, a pod that does not become ready also stops the update that would repair it.
  // So does a pod that is being deleted: it stays ready while it stops.
  const isMissing = ({ pod, isAvailable }: Member) => !isAvailable || pod.metadata.deletionTimestamp !== undefined
  const isWaiting = spec.podManagementPolicy !== 'Parallel' && wanted.some(isMissing)
  const replaced = isBusy || !isComplete || isWaiting ? [] : membersToReplace(set, members)

  /** Below the partition, new pods have the old template. */
  function newPod(ordinal: number): Pod {
    const isOld = ordinal < (spec?.ordinals?.start ?? 0) + (spec?.updateStrategy?.rollingUpdate?.partition ?? 0)
    const old = isOld ? update.own.find((revision) => revision.metadata.name === current) : undefined
    const template = old ? templateOf(old) : (spec?.template ?? {})
    return statefulPod(set, ordinal, template, old ? current : update.name)
  }
  // A pod whose claim was deleted before it got a node would wait forever.
  const pending = wanted.filter(({ pod }) => pod.status?.phase === 'Pending' && !pod.metadata.deletionTimestamp)
  const used = new Set([current, update.name, ...members.map(({ pod }) => revisionOf(pod))])
  const requeueAfterMs = nextAvailableMs(set, owned.claimed, nowMs)
  return {
    actions: [
      ...adoption,
      ...update.actions,
      ...members.flatMap((member) => updateOwners(set, member, isWanted(set, member.ordinal), claims)),
      ...step.create.flatMap((ordinal) => createMember(set, newPod(ordinal), missingClaims(world, ordinal))),
      ...[...leaving, ...replaced].map((pod) => deleteMember(set, pod)),
      ...deleteOldRevisions(set, update.own, (hash) => used.has(`${metadata.name}-${hash}`)),
      ...updateStatus(set, members, current, update),
      ...pending.flatMap(({ pod, ordinal }) => createClaims(set, pod, missingClaims(world, ordinal))),
    ],
    ...(requeueAfterMs !== undefined && { requeueAfterMs }),
  }
}

/**
 * `orderedStep` may list all wanted ordinals, and a user may ask for two billion. So it sees only the lowest ones, among
 * which at least `MAX_AT_ONCE` pods are missing. The higher ones get their turn when those pods exist.
 */
function nextStep(set: Stored<StatefulSet>, members: readonly Member[]): OrderedStep {
  const replicas = members.length + MAX_AT_ONCE
  if (!set.spec || (set.spec.replicas ?? 1) <= replicas) return orderedStep(set, members)
  const lowest = { ...set, spec: { ...set.spec, replicas } }
  // Wanted pods with higher ordinals must not look like surplus pods.
  const seen = members.filter(({ ordinal }) => isWanted(lowest, ordinal) || !isWanted(set, ordinal))
  return orderedStep(lowest, seen)
}

const revisionOf = (pod: Pod) => pod.metadata?.labels?.[REVISION_HASH]

function isWanted({ spec }: StatefulSet, ordinal: number): boolean {
  const start = spec?.ordinals?.start ?? 0
  return ordinal >= start && ordinal < start + (spec?.replicas ?? 1)
}

/**
 * Ordered pods leave one after the other, and each of them healthy: the members of a database hand over their data. A
 * surplus pod that is not available stays, unless it is the first of all pods that are not healthy.
 *
 * Source: `stateful_set_control.go` (processCondemned).
 */
function mayLeave(set: StatefulSet, members: readonly Member[], pod: Stored<Pod>): boolean {
  // We compare by name, because `orderedStep` may return copies of the pods.
  const leaving = members.find((member) => member.pod.metadata.name === pod.metadata.name)
  if (!leaving || leaving.isAvailable || isWanted(set, leaving.ordinal)) return true
  if (set.spec?.podManagementPolicy === 'Parallel') return true
  const isHealthy = ({ pod: { status, metadata }, pod }: Member) =>
    status?.phase === 'Running' && isReady(pod) && !metadata.deletionTimestamp
  const unhealthy = members.filter((member) => !isHealthy(member)).map(({ ordinal }) => ordinal)
  return Math.min(...unhealthy) === leaving.ordinal
}

function missingClaims({ set, claims }: StatefulSetWorld, ordinal: number): PersistentVolumeClaim[] {
  const names = new Set(claims.map(({ metadata }) => metadata.name))
  return claimsFor(set, ordinal).filter(({ metadata }) => !names.has(metadata?.name ?? ''))
}

function templateOf({ data }: ControllerRevision): PodTemplateSpec {
  const { template } = (data as { spec: { template: PodTemplateSpec & { $patch?: string } } }).spec
  const { $patch: _, ...rest } = template
  return rest
}

function updateStatus(
  set: Stored<StatefulSet>,
  members: readonly Member[],
  currentName: string,
  update: RevisionStep,
): Action[] {
  const { replicas = 1, updateStrategy } = set.spec ?? {}
  const staying = members.filter(({ pod }) => !pod.metadata.deletionTimestamp)
  const ready = members.filter(({ pod }) => pod.status?.phase === 'Running' && isReady(pod)).length
  const updated = staying.filter(({ isUpdated }) => isUpdated).length
  const isDone =
    updateStrategy?.type !== 'OnDelete' && updated === replicas && ready === replicas && members.length === replicas
  const current = isDone ? updated : staying.filter(({ pod }) => revisionOf(pod) === currentName).length
  const status: StatefulSetStatus = {
    ...(set.metadata.generation !== undefined && { observedGeneration: set.metadata.generation }),
    replicas: members.length,
    ...(ready > 0 && { readyReplicas: ready }),
    ...(current > 0 && { currentReplicas: current }),
    ...(updated > 0 && { updatedReplicas: updated }),
    currentRevision: isDone ? update.name : currentName,
    updateRevision: update.name,
    collisionCount: update.collisionCount,
    availableReplicas: members.filter(({ isAvailable: available }) => available).length,
  }
  return writeStatus('statefulSets', set, status)
}

/**
 * `spec.persistentVolumeClaimRetentionPolicy`: whether claims disappear with their pod or their StatefulSet. The garbage
 * collector deletes them, so the controller only has to name the right owner. Source: KEP-1847.
 *
 * The updates of claims whose owner is not the one that the policy asks for.
 */
function updateOwners(
  set: Stored<StatefulSet>,
  { ordinal, pod }: Member,
  isWanted: boolean,
  claims: readonly Stored<PersistentVolumeClaim>[],
): UpdateAction[] {
  const { whenDeleted, whenScaled } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {}
  const owner = !isWanted && whenScaled === 'Delete' ? pod : whenDeleted === 'Delete' ? set : undefined
  const ours = new Set([set.metadata.uid, pod.metadata.uid])
  const names = claimsFor(set, ordinal).map(({ metadata }) => metadata?.name)
  return claims
    .filter(({ metadata }) => names.includes(metadata.name))
    .flatMap((claim): UpdateAction[] => {
      const { ownerReferences: before = [], ...metadata } = claim.metadata
      const others = before.filter(({ uid }) => !ours.has(uid))
      // A claim has only one controller. That of a deleted StatefulSet or pod with the same name stays, and the claim
      // is collected.
      if (others.some(({ controller }) => controller)) return []
      const wanted: OwnerReference[] = owner ? [...others, referenceTo(owner)] : others
      if (isDeepStrictEqual(wanted, before)) return []
      const object = { ...claim, metadata: { ...metadata, ...(wanted.length > 0 && { ownerReferences: wanted }) } }
      return [{ do: 'update', resource: 'persistentVolumeClaims', object }]
    })
}

const referenceTo = (owner: Parameters<typeof controllerReference>[0]) =>
  owner.kind === 'StatefulSet'
    ? controllerReference(owner)
    : { ...controllerReference(owner), apiVersion: 'v1', kind: 'Pod' }
