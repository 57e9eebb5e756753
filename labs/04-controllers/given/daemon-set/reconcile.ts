/**
 * One look at a DaemonSet: create and delete pods, replace old ones, write the status. Given; the decisions in it are
 * written in steps 4.13 and 4.15.
 *
 * Source: kubernetes `pkg/controller/daemon/daemon_controller.go` (updateDaemonSet, updateDaemonSetStatus).
 */
import { claim, claimPatches } from '#controllers/claims.ts'
import { type DaemonPlan, daemonPlan, fitsNode } from '#controllers/workloads/daemon-set.ts'
import { daemonPodsToReplace } from '#controllers/workloads/updates.ts'
import type { ControllerRevision, DaemonSet, DaemonSetStatus, Node, Pod, Stored } from '#kit/api/objects.ts'
import type { Action, Decision, NoteAction } from '#kit/contracts/controllers.ts'
import type { PodVersion } from '../pod-versions.ts'
import { isAvailable, isFinished, isReady, shareOf } from '../pods.ts'
import { nextAvailableMs } from '../replicaset/status.ts'
import { currentRevision, deleteOldRevisions } from '../revisions.ts'
import { createPods, deletePods, note, writeStatus } from '../writes.ts'
import { daemonPod, nodeOfPod, REVISION_HASH } from './pods.ts'
import { type DaemonNode, surgePlan } from './surge.ts'

/** Upstream: BurstReplicas. */
const MAX_AT_ONCE = 250

export interface DaemonSetWorld {
  readonly daemonSet: Stored<DaemonSet>
  readonly nodes: readonly Stored<Node>[]
  /** All pods of the namespace. */
  readonly pods: readonly Stored<Pod>[]
  /** All revisions of the namespace. */
  readonly revisions: readonly Stored<ControllerRevision>[]
  /** False if the cache does not show the controller's last creations and deletions yet. */
  readonly expectationsMet: boolean
  /** The time that a failed pod has to stay on this node, so that pods that fail immediately do not follow each other immediately. */
  readonly backoffMs: (node: string) => number
  readonly nowMs: number
}

export function reconcileDaemonSet(world: DaemonSetWorld): Decision {
  const { daemonSet, revisions, nowMs } = world
  const { spec, metadata } = daemonSet
  const claims = claim(daemonSet, spec?.selector, world.pods)
  const adoption = claimPatches('pods', daemonSet, claims)
  if (metadata.deletionTimestamp || !spec) return { actions: adoption }

  const generation = metadata.annotations?.[GENERATION]
  const annotations = generation ? { [GENERATION]: generation } : undefined
  const revision = currentRevision(daemonSet, revisions, (hash) => ({ [REVISION_HASH]: hash }), annotations)
  // A pod that has ended and is being deleted will be gone in a moment: its successor need not wait.
  const pods = claims.claimed.filter((pod) => !(isFinished(pod) && pod.metadata.deletionTimestamp))
  const nodes = world.nodes.map((node): DaemonNode => {
    const own = pods.filter((pod) => nodeOfPod(pod) === node.metadata.name)
    const versions = own.map((pod) => versionOf(pod, revision.hash, spec.minReadySeconds ?? 0, nowMs))
    return { name: node.metadata.name, ...fitsNode(daemonSet, node), pods: versions }
  })
  const plan = world.expectationsMet ? planOf(world, nodes, pods) : NOTHING
  const waitsMs = new Map(plan.delete.filter(isFinished).map((pod) => [pod, world.backoffMs(nodeOfPod(pod))]))
  const deleted = plan.delete.filter((pod) => !waitsMs.get(pod)).slice(0, MAX_AT_ONCE)
  const created = plan.create.slice(0, MAX_AT_ONCE)
  const used = new Set([revision.hash, ...pods.map((pod) => pod.metadata.labels?.[REVISION_HASH])])
  const laterMs = [nextAvailableMs(daemonSet, pods, nowMs), ...waitsMs.values()].filter((ms) => ms)
  return {
    actions: [
      ...adoption,
      ...revision.actions,
      ...deleted.flatMap((pod) => noteOnEnded(daemonSet, pod)),
      ...createPods(
        daemonSet,
        created.map((node) => daemonPod(daemonSet, node, revision.hash)),
      ),
      ...deletePods(daemonSet, deleted),
      ...deleteOldRevisions(daemonSet, revision.own, (hash) => used.has(hash)),
      ...updateStatus(daemonSet, nodes, new Set(created), revision.collisionCount),
    ],
    ...(laterMs.length > 0 && { requeueAfterMs: Math.min(...(laterMs as number[])) }),
  }
}

const GENERATION = 'deprecated.daemonset.template.generation'
const NOTHING: DaemonPlan = { create: [], delete: [] }

/** First the nodes get what they need. Old pods are replaced when nothing else is to be done. */
function planOf(world: DaemonSetWorld, nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): DaemonPlan {
  const { daemonSet } = world
  const { type, rollingUpdate } = daemonSet.spec?.updateStrategy ?? {}
  const wanted = nodes.filter(({ mayStart }) => mayStart).length
  const maxSurge = shareOf(rollingUpdate?.maxSurge ?? 0, wanted)
  if (type === 'RollingUpdate' && maxSurge > 0) return surgePlan(nodes, maxSurge)
  const plan = daemonPlan(daemonSet, world.nodes, pods)
  if (plan.create.length + plan.delete.length > 0 || type !== 'RollingUpdate') return plan
  const versions = nodes.flatMap((node) => node.pods)
  return { create: [], delete: daemonPodsToReplace(versions, shareOf(rollingUpdate?.maxUnavailable ?? 1, wanted)) }
}

function versionOf(pod: Stored<Pod>, hash: string, minReadySeconds: number, nowMs: number): PodVersion {
  return {
    pod,
    isUpdated: pod.metadata.labels?.[REVISION_HASH] === hash,
    isAvailable: isAvailable(pod, minReadySeconds, nowMs),
  }
}

function noteOnEnded(about: Stored<DaemonSet>, pod: Stored<Pod>): NoteAction[] {
  const where = `${pod.metadata.namespace}/${pod.metadata.name} on node ${pod.spec?.nodeName}`
  if (pod.status?.phase === 'Failed') {
    return [note(about, 'Warning', 'FailedDaemonPod', `Found failed daemon pod ${where}, will try to kill it`)]
  }
  if (pod.status?.phase !== 'Succeeded') return []
  return [note(about, 'Normal', 'SucceededDaemonPod', `Found succeeded daemon pod ${where}, will try to delete it`)]
}

/** @param created nodes whose pods were created a moment ago, and are not in the cache yet */
function updateStatus(
  daemonSet: Stored<DaemonSet>,
  nodes: readonly DaemonNode[],
  created: ReadonlySet<string>,
  collisionCount: number,
): Action[] {
  const wanted = nodes.filter(({ mayStart }) => mayStart)
  /** Each node counts by its oldest pod. */
  const oldest = wanted.flatMap(({ pods }) =>
    pods
      .toSorted((a, b) => a.pod.metadata.creationTimestamp.localeCompare(b.pod.metadata.creationTimestamp))
      .slice(0, 1),
  )
  const fresh = wanted.filter(({ name, pods }) => created.has(name) && pods.length === 0).length
  const available = oldest.filter((one) => one.isAvailable).length
  const updated = oldest.filter(({ isUpdated }) => isUpdated).length + fresh
  const unavailable = wanted.length - available
  const conditions = daemonSet.status?.conditions
  const status: DaemonSetStatus = {
    currentNumberScheduled: oldest.length + fresh,
    numberMisscheduled: nodes.filter(({ mayStart, pods }) => !mayStart && pods.length > 0).length,
    desiredNumberScheduled: wanted.length,
    numberReady: oldest.filter(({ pod }) => isReady(pod)).length,
    ...(daemonSet.metadata.generation !== undefined && { observedGeneration: daemonSet.metadata.generation }),
    ...(updated > 0 && { updatedNumberScheduled: updated }),
    ...(available > 0 && { numberAvailable: available }),
    ...(unavailable > 0 && { numberUnavailable: unavailable }),
    ...(collisionCount > 0 && { collisionCount }),
    ...(conditions && { conditions }),
  }
  return writeStatus('daemonSets', daemonSet, status)
}
