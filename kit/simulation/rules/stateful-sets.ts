/** Rules for StatefulSets: each ordinal runs once, in order, with the template of its set. */
import type { Pod, StatefulSet, Stored } from '#kit/api/objects.ts'
import { controllerOf } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { hasTemplate, isActive, isReady, namesOf } from './pod-state.ts'
import { beginsDeletion, changes, type EndRule, isLeaving, nameOf, objectOf, problem, type WriteRule } from './rule.ts'

const ordinalOf = ({ metadata }: Stored<Pod>) => Number(metadata.name.split('-').at(-1))

function ordinalsOf({ spec }: StatefulSet): number[] {
  return Array.from({ length: spec?.replicas ?? 1 }, (_, index) => (spec?.ordinals?.start ?? 0) + index)
}

export const ordinalRunsOnce: WriteRule<Pod> = {
  name: 'ordinal-runs-once',
  statement: 'No ordinal of a StatefulSet runs twice',
  exception: 'A pod that is deleted by force, or with its Node, may still run when its successor starts.',
  keptBy: ['05-kubelet/termination.ts#mayBeDeleted', '05-kubelet/termination.ts#planTermination'],
  resource: 'pods',
  check(write, { cluster, history }) {
    const pod = write.after
    if (pod?.status?.phase !== 'Running' || controllerOf(pod)?.kind !== 'StatefulSet') return undefined
    if (!changes<Pod>(write, ({ status }) => status?.phase)) return undefined
    return Promise.all(cluster.nodes.map(({ runtime }) => runtime.listContainers({}))).then((containers) => {
      for (const { state, labels } of containers.flat()) {
        const last = history.lastWrite(labels[criLabels.podUid] ?? '')
        if (state !== 'CONTAINER_RUNNING' || !last || last.after || !last.by.startsWith('kubelet')) continue
        if (last.name !== write.name || last.namespace !== write.namespace) continue
        return `${nameOf(pod)} runs, and so does its predecessor on ${objectOf<Pod>(last).spec?.nodeName}`
      }
      return undefined
    })
  },
}

export const orderedPods: WriteRule<Pod> = {
  name: 'ordered-pods',
  statement: 'With OrderedReady, a pod starts after the lower ordinals are ready, and healthy pods stop one at a time',
  keptBy: ['04-controllers/workloads/stateful-set.ts#orderedStep', '04-controllers/workloads/updates.ts#nextToReplace'],
  resource: 'pods',
  check(write, { history, faults }) {
    if (write.controller !== 'statefulset' || faults.isBehind(write.by)) return undefined
    const pod = objectOf<Pod>(write)
    const set = history.controllerOf<StatefulSet>(pod, 'StatefulSet')
    if (!set || set.spec?.podManagementPolicy === 'Parallel') return undefined
    const stopsHealthy = beginsDeletion(write) && isActive(write.before!) && isReady(write.before!)
    if (write.before && !stopsHealthy) return undefined
    const others = history.controlledBy<Pod>(set, 'Pod').filter(({ metadata }) => metadata.name !== write.name)
    const isUp = (ordinal: number) => others.some((one) => ordinalOf(one) === ordinal && isActive(one) && isReady(one))
    const needed = ordinalsOf(set).filter((one) => (stopsHealthy ? one !== ordinalOf(pod) : one < ordinalOf(pod)))
    const missing = needed.find((ordinal) => !isUp(ordinal))
    if (history.hasMissed(write, set, ({ spec }) => spec)) return undefined
    const higher = stopsHealthy && others.find((one) => ordinalOf(one) > ordinalOf(pod))
    if (higher && !ordinalsOf(set).includes(ordinalOf(pod)))
      return `${nameOf(pod)} was deleted before ${higher.metadata.name} had gone`
    if (missing === undefined) return undefined
    const name = `${set.metadata.name}-${missing}`
    // It may have been ready a moment ago.
    const wasReady = history
      .unseenBy(write)
      .some((other) => other.name === name && other.before && isReady(other.before))
    return wasReady
      ? undefined
      : `${nameOf(pod)} was ${stopsHealthy ? 'deleted' : 'created'} while ${name} was not ready`
  },
}

export const updateStrategy: WriteRule<Pod> = {
  name: 'update-strategy',
  statement:
    'A StatefulSet replaces its pods one by one from the highest, none below its partition, and none with OnDelete',
  keptBy: ['04-controllers/workloads/updates.ts#nextToReplace'],
  resource: 'pods',
  check(write, { history, faults }) {
    if (write.controller !== 'statefulset' || !beginsDeletion(write) || faults.isBehind(write.by)) return undefined
    const pod = write.before!
    const set = history.controllerOf<StatefulSet>(pod, 'StatefulSet')
    if (!set || !isActive(pod) || history.hasMissed(write, set, ({ spec }) => spec)) return undefined
    const { type, rollingUpdate } = set.spec?.updateStrategy ?? {}
    const kept = ordinalsOf(set).slice(0, type === 'OnDelete' ? undefined : (rollingUpdate?.partition ?? 0))
    if (kept.includes(ordinalOf(pod))) return `${nameOf(pod)} was replaced against the update strategy`
    if (!ordinalsOf(set).includes(ordinalOf(pod))) return undefined
    const isHigher = (one: Stored<Pod>) => ordinalOf(one) > ordinalOf(pod) && ordinalsOf(set).includes(ordinalOf(one))
    const isDone = (one: Stored<Pod>) => isActive(one) && isReady(one) && hasTemplate(one, set.spec?.template)
    const first = history
      .controlledBy<Pod>(set, 'Pod')
      .find((one) => isHigher(one) && !isDone(one) && !history.hasMissed(write, one, isDone))
    return first && `${nameOf(pod)} was replaced before ${first.metadata.name} was updated and ready`
  },
}

export const ownClaims: WriteRule<Pod> = {
  name: 'own-claims',
  statement: 'Each pod of a StatefulSet has claims of its own, which are named after it',
  keptBy: ['04-controllers/workloads/stateful-set.ts#claimsFor'],
  resource: 'pods',
  check({ before, after: pod, controller, name }, { history }) {
    if (before || !pod || controller !== 'statefulset') return undefined
    const templates = history.controllerOf<StatefulSet>(pod, 'StatefulSet')?.spec?.volumeClaimTemplates ?? []
    const used = pod.spec?.volumes?.map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName) ?? []
    const missing = templates.map(({ metadata }) => `${metadata?.name}-${name}`).find((claim) => !used.includes(claim))
    return missing && `${nameOf(pod)} does not use the claim ${missing}`
  },
}

export const statefulSetsAreComplete: EndRule = {
  name: 'statefulsets-are-complete',
  statement: 'A StatefulSet has one pod for each ordinal, updated down to its partition, unless a pod is not ready',
  keptBy: ['04-controllers/workloads/stateful-set.ts#orderedStep', '04-controllers/workloads/updates.ts#nextToReplace'],
  *check({ cluster, history }) {
    for (const set of cluster.list<StatefulSet>(resources.statefulSets)) {
      if (isLeaving(set, cluster)) continue
      const pods = history.controlledBy<Pod>(set, 'Pod').sort((a, b) => ordinalOf(a) - ordinalOf(b))
      const { updateStrategy: strategy, template } = set.spec!
      const ready = pods.filter(isReady).length
      if ((set.status?.readyReplicas ?? 0) !== ready) yield problem(set, `does not count its ${ready} ready pods`)
      const isWaiting = pods.some((pod) => isActive(pod) && !isReady(pod))
      if (isWaiting && set.spec?.podManagementPolicy !== 'Parallel') continue
      const old = pods.slice(strategy?.rollingUpdate?.partition).filter((pod) => !hasTemplate(pod, template))
      if (pods.filter(isActive).map(ordinalOf).join() !== ordinalsOf(set).join()) {
        yield problem(set, `wants ${set.spec?.replicas} pods, and has ${namesOf(pods)}`)
      } else if (!isWaiting && strategy?.type !== 'OnDelete' && old.length > 0) {
        yield problem(set, `has not updated ${namesOf(old)}`)
      }
    }
  },
}
