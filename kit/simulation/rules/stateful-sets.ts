/** Rules for StatefulSets: each ordinal runs once, in order, with the template of its set. */
import { isAvailable } from '#controllers/given/pods.ts'
import { maxUnavailableOf } from '#controllers/given/stateful-set/max-unavailable.ts'
import { controllerOf, type Pod, type StatefulSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { claimsOf, isActive, isReady, isRefusedPods, namesOf, REFUSED_PODS } from './pod-state.ts'
import {
  beginsDeletion,
  changes,
  type EndRule,
  isCreation,
  isLeaving,
  nameOf,
  objectOf,
  problem,
  type WriteRule,
} from './rule.ts'
import { isMadeFrom } from './templates.ts'
import { IMPOSSIBLE, judgeByViews } from './views.ts'

const ordinalOf = ({ metadata }: Stored<Pod>) => Number(metadata.name.split('-').at(-1))
const isHealthy = (pod: Pod) => isActive(pod) && isReady(pod)

function ordinalsOf({ spec }: StatefulSet): number[] {
  return Array.from({ length: spec?.replicas ?? 1 }, (_, index) => (spec?.ordinals?.start ?? 0) + index)
}

export const ordinalRunsOnce: WriteRule<Pod> = {
  name: 'ordinal-runs-once',
  statement: 'No ordinal of a StatefulSet runs twice',
  exception: 'A pod that is deleted by force, or with its Node, may still run when its successor starts.',
  keptBy: ['05-kubelet/termination.ts#mayBeDeleted', '05-kubelet/termination.ts#planTermination'],
  resource: 'pods',
  appliesTo(write) {
    const pod = write.after
    if (pod?.status?.phase !== 'Running' || controllerOf(pod)?.kind !== 'StatefulSet') return false
    return changes<Pod>(write, ({ status }) => status?.phase)
  },
  async check(write, { cluster, history }) {
    const containers = await Promise.all(cluster.nodes.map(({ runtime }) => runtime.listContainers({})))
    for (const { state, labels } of containers.flat()) {
      const last = history.lastWrite(labels[criLabels.podUid] ?? '')
      if (state !== 'CONTAINER_RUNNING' || !last || last.after || !last.by.startsWith('kubelet')) continue
      if (last.name !== write.name || last.namespace !== write.namespace) continue
      return `${nameOf(write.after!)} runs, and so does its predecessor on ${objectOf<Pod>(last).spec?.nodeName}`
    }
    return undefined
  },
}

export const orderedPods: WriteRule<Pod> = {
  name: 'ordered-pods',
  statement: 'With OrderedReady, a pod starts after the lower ordinals are ready, and healthy pods stop one at a time',
  keptBy: ['04-controllers/workloads/stateful-set.ts#orderedStep', '04-controllers/workloads/updates.ts#nextToReplace'],
  resource: 'pods',
  appliesTo: (write) =>
    write.controller === 'statefulset' && (isCreation(write) || (beginsDeletion(write) && isHealthy(write.before!))),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const pod = write.before ? view.versionOf(write.before) : write.after
      const set = view.writerOf<StatefulSet>(pod, write, 'StatefulSet')
      if (!pod || !set) return IMPOSSIBLE
      if (set.spec?.podManagementPolicy === 'Parallel') return undefined
      const others = view.controlledBy<Pod>(set, 'Pod').filter(({ metadata }) => metadata.name !== write.name)
      return write.before ? wrongStop(set, pod, others) : wrongStart(set, pod, others)
    }),
}

function wrongStart(set: Stored<StatefulSet>, pod: Stored<Pod>, others: readonly Stored<Pod>[]): string | undefined {
  const missing = unhealthyOrdinals(set, others).find((ordinal) => ordinal < ordinalOf(pod))
  if (missing === undefined) return undefined
  return `${nameOf(pod)} was created while ${set.metadata.name}-${missing} was not ready`
}

function wrongStop(set: Stored<StatefulSet>, pod: Stored<Pod>, others: readonly Stored<Pod>[]): string | undefined {
  if (!isHealthy(pod)) return undefined
  const isSurplus = !ordinalsOf(set).includes(ordinalOf(pod))
  const higher = others.find(
    (other) => ordinalOf(other) > ordinalOf(pod) && !ordinalsOf(set).includes(ordinalOf(other)),
  )
  if (isSurplus && higher) return `${nameOf(pod)} was deleted before ${higher.metadata.name} had gone`
  const missing = unhealthyOrdinals(set, others).find((ordinal) => ordinal !== ordinalOf(pod))
  if (missing === undefined) return undefined
  return `${nameOf(pod)} was deleted while ${set.metadata.name}-${missing} was not ready`
}

function unhealthyOrdinals(set: StatefulSet, pods: readonly Stored<Pod>[]): number[] {
  const healthy = pods.filter(isHealthy).map(ordinalOf)
  return ordinalsOf(set).filter((ordinal) => !healthy.includes(ordinal))
}

export const updateStrategy: WriteRule<Pod> = {
  name: 'update-strategy',
  statement:
    'A StatefulSet replaces working pods from the highest, within maxUnavailable, none below its partition, and none with OnDelete',
  keptBy: ['04-controllers/workloads/updates.ts#nextToReplace'],
  resource: 'pods',
  appliesTo: (write) => write.controller === 'statefulset' && beginsDeletion(write) && isActive(write.before!),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const pod = view.versionOf(write.before!)
      const set = view.writerOf<StatefulSet>(pod, write, 'StatefulSet')
      if (!pod || !set) return IMPOSSIBLE
      const ordinals = ordinalsOf(set)
      if (!isActive(pod) || !ordinals.includes(ordinalOf(pod))) return undefined
      const { type, rollingUpdate } = set.spec?.updateStrategy ?? {}
      const isKept = type === 'OnDelete' || ordinals.indexOf(ordinalOf(pod)) < (rollingUpdate?.partition ?? 0)
      if (isKept) return `${nameOf(pod)} was replaced against the update strategy`
      if (!isAvailable(pod, set.spec?.minReadySeconds ?? 0, write.atMs)) return undefined
      const unfinished = view
        .controlledBy<Pod>(set, 'Pod')
        .filter((other) => ordinalOf(other) > ordinalOf(pod) && ordinals.includes(ordinalOf(other)))
        .filter((other) => !isHealthy(other) || !isMadeFrom(other, set.spec?.template, evidence.history))
      if (unfinished.length < maxUnavailableOf(set)) return undefined
      return `${nameOf(pod)} was replaced before ${unfinished[0]!.metadata.name} was updated and ready`
    }),
}

export const ownClaims: WriteRule<Pod> = {
  name: 'own-claims',
  statement: 'Each pod of a StatefulSet has claims of its own, which are named after it',
  keptBy: ['04-controllers/workloads/stateful-set.ts#claimsFor'],
  resource: 'pods',
  appliesTo: (write) => write.controller === 'statefulset' && isCreation(write),
  check(write, { history }) {
    const pod = write.after!
    const templates = history.get<StatefulSet>(controllerOf(pod)?.uid)?.spec?.volumeClaimTemplates ?? []
    const claims = templates.map(({ metadata }) => `${metadata?.name}-${write.name}`)
    const missing = claims.find((claim) => !claimsOf(pod).includes(claim))
    return missing && `${nameOf(pod)} does not use the claim ${missing}`
  },
}

export const statefulSetsAreComplete: EndRule = {
  name: 'statefulsets-are-complete',
  statement: 'A StatefulSet has one pod for each ordinal, updated down to its partition, unless a pod is not ready',
  exception: REFUSED_PODS,
  keptBy: ['04-controllers/workloads/stateful-set.ts#orderedStep', '04-controllers/workloads/updates.ts#nextToReplace'],
  *check({ cluster, history }) {
    for (const set of cluster.list<StatefulSet>(resources.statefulSets)) {
      if (isLeaving(set, cluster) || isRefusedPods(set, cluster)) continue
      const pods = history.controlledBy<Pod>(set, 'Pod').sort((a, b) => ordinalOf(a) - ordinalOf(b))
      const { updateStrategy: strategy, template } = set.spec!
      const ready = pods.filter(isReady).length
      if ((set.status?.readyReplicas ?? 0) !== ready) yield problem(set, `does not count its ${ready} ready pods`)
      const isWaiting = pods.some((pod) => isActive(pod) && !isReady(pod))
      if (isWaiting && set.spec?.podManagementPolicy !== 'Parallel') continue
      const old = pods.slice(strategy?.rollingUpdate?.partition).filter((pod) => !isMadeFrom(pod, template, history))
      if (pods.filter(isActive).map(ordinalOf).join() !== ordinalsOf(set).join()) {
        yield problem(set, `wants ${set.spec?.replicas} pods, and has ${namesOf(pods)}`)
      } else if (!isWaiting && strategy?.type !== 'OnDelete' && old.length > 0) {
        yield problem(set, `has not updated ${namesOf(old)}`)
      }
    }
  },
}
