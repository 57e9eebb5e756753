/** Rules for ReplicaSets and Deployments: the right number of pods, and rollouts within their limits. */
import type { Deployment, Pod, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { controllerOf } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { hasTemplate, isActive, isFinished, isReady, namesOf, podsOf } from './pod-state.ts'
import {
  beginsDeletion,
  changes,
  type EndRule,
  type Evidence,
  isLeaving,
  nameOf,
  objectOf,
  problem,
  type WriteOf,
  type WriteRule,
} from './rule.ts'

const sizeOf = (owner: { spec?: { replicas?: number } } | undefined) => owner?.spec?.replicas ?? 0
const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0)

export const replicaCount: WriteRule<Pod> = {
  name: 'replica-count',
  statement: 'A ReplicaSet creates no pod above its replicas, deletes none below, and keeps ready pods before others',
  exception: 'A request that is repeated, or whose answer is lost, can create a pod too many.',
  keptBy: [
    '04-controllers/replicaset/reconcile.ts#reconcileReplicaSet',
    '04-controllers/replicaset/expectations.ts#Expectations',
  ],
  resource: 'pods',
  check(write, { history, faults }) {
    if (write.controller !== 'replicaset' || (write.before && !beginsDeletion(write))) return undefined
    const set = history.controllerOf<ReplicaSet>(objectOf(write), 'ReplicaSet')
    if (!set || faults.isUnreliable(write.by)) return undefined
    const pods = history.controlledBy<Pod>(set, 'Pod').filter(isActive)
    const count = pods.length
    if (history.hasMissed(write, set, sizeOf)) return undefined
    const isNear = (pod: Stored<Pod> | undefined) => pod && (controllerOf(pod) ?? set.metadata).uid === set.metadata.uid
    const isNews = (other: WriteOf<Pod>) =>
      other.resource === 'pods' &&
      other.before &&
      (isNear(other.before) || isNear(other.after)) &&
      (other.controller === write.controller
        ? changes<Pod>(other, controllerOf)
        : changes<Pod>(other, (pod) => [isActive(pod), pod.metadata.labels, controllerOf(pod)]))
    const unseen = history.unseenBy(write) as WriteOf<Pod>[]
    if (unseen.some(isNews)) return undefined
    if (write.before ? count >= sizeOf(set) : count <= sizeOf(set)) {
      // Deletions run side by side, so only the last one shows which pods stay.
      const isLast = write.before && count === sizeOf(set) && isReady(write.before)
      const worse = isLast && pods.find((pod) => !isReady(pod))
      const isKnown = !unseen.some((other) => other.resource === 'pods' && changes<Pod>(other, isReady))
      return worse && isKnown ? `${nameOf(set)} deleted a ready pod, and kept ${worse.metadata.name}` : undefined
    }
    return `${nameOf(set)} wants ${sizeOf(set)} pods, and has ${count} after it ${write.before ? 'deleted' : 'created'} one`
  },
}

const STALE_SETS = 'A controller whose copy lacks its own last writes can count the ReplicaSets wrongly.'

export const maxSurge: WriteRule<ReplicaSet> = {
  name: 'max-surge',
  statement: 'A rolling update stays within maxSurge, and Recreate starts no pod beside an old one',
  exception: STALE_SETS,
  keptBy: [
    '04-controllers/deployment/rolling-update.ts#newReplicaSetSize',
    '04-controllers/deployment/fenceposts.ts#resolveFenceposts',
    '04-controllers/deployment/recreate.ts#recreateStep',
  ],
  resource: 'replicasets',
  check(write, evidence) {
    const rollout = sizeOf(write.after) > sizeOf(write.before) && rolloutOf(write, evidence)
    if (!rollout) return undefined
    const { deployment, sets, surge } = rollout
    if (deployment.spec?.strategy?.type === 'Recreate') {
      const others = sets.filter(({ metadata }) => metadata.name !== write.name)
      const old = others
        .flatMap((set) => evidence.history.controlledBy<Pod>(set, 'Pod'))
        .filter((pod) => !isFinished(pod))
      if (old.length === 0 || sizeOf(write.before) > 0) return undefined
      return `${nameOf(deployment)} starts new pods beside ${namesOf(old)}`
    }
    const total = sum(sets.map(sizeOf))
    if (total <= sizeOf(deployment) + surge) return undefined
    return `${nameOf(deployment)} asks for ${total} pods, with ${sizeOf(deployment)} replicas and a surge of ${surge}`
  },
}

export const maxUnavailable: WriteRule<ReplicaSet> = {
  name: 'max-unavailable',
  statement: 'A rolling update stops no available pod if more than maxUnavailable would be missing',
  exception: STALE_SETS,
  keptBy: [
    '04-controllers/deployment/rolling-update.ts#oldReplicaSetSizes',
    '04-controllers/deployment/fenceposts.ts#resolveFenceposts',
  ],
  resource: 'replicasets',
  check(write, evidence) {
    const available = (set: Stored<ReplicaSet>) => set.status?.availableReplicas ?? 0
    const staying = (set: Stored<ReplicaSet>) => Math.min(sizeOf(set), available(set))
    const rollout =
      write.before && write.after && staying(write.after) < staying(write.before) && rolloutOf(write, evidence)
    if (!rollout || rollout.deployment.spec?.strategy?.type === 'Recreate') return undefined
    const { deployment, sets, unavailable } = rollout
    const left = sum(sets.map(staying))
    if (left >= sizeOf(deployment) - unavailable) return undefined
    const unseen = evidence.history.unseenBy(write).filter(({ resource }) => resource === 'replicasets')
    const isLoss = ({ before, after }: WriteOf<ReplicaSet>) =>
      before && after && staying({ ...before, status: after.status! }) < staying(before)
    if ((unseen as WriteOf<ReplicaSet>[]).some(isLoss)) return undefined
    return `${nameOf(deployment)} keeps ${left} available pods of ${sizeOf(deployment)}, and ${unavailable} may be missing`
  },
}

export const replicaSetsAreComplete: EndRule = {
  name: 'replicasets-are-complete',
  statement: 'A ReplicaSet has as many pods as it asks for, and its status counts them',
  keptBy: [
    '04-controllers/replicaset/reconcile.ts#reconcileReplicaSet',
    '04-controllers/informer-store.ts#InformerStore',
    '04-controllers/workqueue.ts#Workqueue',
  ],
  part: {
    resources: ['pods', 'replicasets', 'replicationcontrollers'],
    components: ['kube-controller-manager'],
    quietMs: 8_000,
  },
  *check({ cluster, history }) {
    for (const resource of [resources.replicaSets, resources.replicationControllers]) {
      for (const set of cluster.list<ReplicaSet>(resource)) {
        if (isLeaving(set, cluster)) continue
        const pods = history.controlledBy<Pod>(set, 'Pod').filter(isActive)
        const { replicas = 0, readyReplicas = 0, availableReplicas = 0, conditions } = set.status ?? {}
        // The condition keeps the message of the first failure, also if a quota is the reason now.
        const hasQuota = cluster.list(resources.resourceQuotas, set.metadata.namespace).length > 0
        const isRefused = conditions?.some(({ message }) => hasQuota || message?.includes('forbidden'))
        const ready = pods.filter(isReady).length
        const isSelected = ({ metadata }: Stored<Pod>) =>
          resource !== resources.replicaSets || matchesLabelSelector(set.spec?.selector, metadata.labels)
        const strangers = pods.filter((pod) => !isSelected(pod))
        if (strangers.length > 0) yield problem(set, `keeps ${namesOf(strangers)}, which its selector does not match`)
        if (pods.length > sizeOf(set) || (pods.length < sizeOf(set) && !isRefused)) {
          yield problem(set, `wants ${sizeOf(set)} pods, and has ${pods.length}`)
        } else if (replicas !== pods.length || readyReplicas !== ready || availableReplicas !== ready) {
          const counted = `${replicas} pods, ${readyReplicas} ready and ${availableReplicas} available`
          yield problem(set, `counts ${counted}, and has ${pods.length}, of which ${ready} are ready`)
        }
      }
    }
  },
}

export const rolloutsEnd: EndRule = {
  name: 'rollouts-end',
  statement: 'A Deployment has the pods of its template and no others, unless it is paused or a new pod is not ready',
  keptBy: [
    '04-controllers/deployment/rollout.ts#findNewReplicaSet',
    '04-controllers/deployment/rolling-update.ts#rollingUpdateStep',
    '04-controllers/deployment/recreate.ts#recreateStep',
    '04-controllers/deployment/history.ts#obsoleteReplicaSets',
  ],
  *check({ cluster, history }) {
    for (const deployment of cluster.list<Deployment>(resources.deployments)) {
      const { spec, status, metadata } = deployment
      const sets = history.controlledBy<ReplicaSet>(deployment, 'ReplicaSet')
      const pods = sets.flatMap((set) => history.controlledBy<Pod>(set, 'Pod')).filter(isActive)
      const updated = pods.filter((pod) => hasTemplate(pod, spec?.template))
      const isRefused = status?.conditions?.some(({ type }) => type === 'ReplicaFailure')
      const ready = pods.filter(isReady).length
      if (status?.observedGeneration !== metadata.generation || (status?.readyReplicas ?? 0) !== ready) {
        yield problem(
          deployment,
          `has an old status: ${ready} pods are ready, and its generation is ${metadata.generation}`,
        )
      }
      if (spec?.paused || isRefused || !updated.every(isReady)) continue
      if (pods.length !== sizeOf(deployment) || updated.length !== pods.length) {
        yield problem(
          deployment,
          `wants ${sizeOf(deployment)} pods, and has ${pods.length}, of which ${updated.length} are updated`,
        )
      } else if (sets.length - 1 > (spec?.revisionHistoryLimit ?? 10)) {
        yield problem(deployment, `keeps ${sets.length - 1} old ReplicaSets, above its revisionHistoryLimit`)
      }
    }
  },
}

/** The Deployment that scaled this ReplicaSet, and its limits. Undefined if its controller may have had other facts. */
function rolloutOf(write: WriteOf<ReplicaSet>, { history, faults }: Evidence) {
  const deployment = history.controllerOf<Deployment>(objectOf(write), 'Deployment')
  if (!deployment || write.controller !== 'deployment' || faults.isBehind(write.by)) return undefined
  const isWish = ({ before, after }: WriteOf<Deployment>) =>
    after?.metadata.uid === deployment.metadata.uid && before?.metadata.generation !== after.metadata.generation
  // A change of the replicas is spread over the ReplicaSets, whatever the limits are.
  const wishes = (history.unseenBy(write) as WriteOf<Deployment>[]).filter(isWish)
  if (wishes.length > 1 || wishes.some((wish) => changes<Deployment>(wish, sizeOf))) return undefined
  const { maxSurge = 0, maxUnavailable = 0 } = deployment.spec?.strategy?.rollingUpdate ?? {}
  const surge = podsOf(maxSurge, sizeOf(deployment), Math.ceil)
  const unavailable = podsOf(maxUnavailable, sizeOf(deployment), Math.floor) || (surge === 0 ? 1 : 0)
  return { deployment, sets: history.controlledBy<ReplicaSet>(deployment, 'ReplicaSet'), surge, unavailable }
}
