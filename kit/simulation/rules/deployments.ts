/** Rules for Deployments: a rollout stays within its limits, and ends. */
import type { Deployment, Pod, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive, isFinished, isReady, isRefusedPods, namesOf, podsOf } from './pod-state.ts'
import { replicasOf } from './replica-sets.ts'
import { type EndRule, EXCUSED, isLeaving, nameOf, objectOf, problem, type WriteOf, type WriteRule } from './rule.ts'
import { isMadeFrom, isSameTemplate } from './templates.ts'
import { IMPOSSIBLE, judgeByViews, type View } from './views.ts'

/** On a ReplicaSet: the replicas that its Deployment had when it last scaled the ReplicaSet. */
const DESIRED_REPLICAS = 'deployment.kubernetes.io/desired-replicas'
const REVISION = 'deployment.kubernetes.io/revision'
const CHANGE_CAUSE = 'kubernetes.io/change-cause'
/** The reason of the condition Progressing after a rollout. */
const COMPLETE = 'NewReplicaSetAvailable'
const DEFAULT_HISTORY_LIMIT = 10
const SCALING = 'A change of the replicas during a rollout is spread over the ReplicaSets, whatever the limits are.'

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0)
const availableOf = (set: ReplicaSet | undefined) => set?.status?.availableReplicas ?? 0
const isRecreate = ({ spec }: Deployment) => spec?.strategy?.type === 'Recreate'

export const maxSurge: WriteRule<ReplicaSet> = {
  name: 'max-surge',
  statement: 'A rolling update stays within maxSurge, and Recreate starts no pod beside an old one',
  exception: SCALING,
  keptBy: [
    '04-controllers/deployment/rolling-update.ts#newReplicaSetSize',
    '04-controllers/deployment/fenceposts.ts#resolveFenceposts',
    '04-controllers/deployment/recreate.ts#recreateStep',
  ],
  resource: 'replicasets',
  appliesTo: ({ controller, before, after }) => controller === 'deployment' && replicasOf(after) > replicasOf(before),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const rollout = rolloutOf(write, view)
      if (!rollout) return IMPOSSIBLE
      const { deployment, others, surge, isScaling } = rollout
      if (isRecreate(deployment) && !isScaling && replicasOf(write.before) === 0) {
        const old = others.flatMap((set) => view.controlledBy<Pod>(set, 'Pod')).filter((pod) => !isFinished(pod))
        if (old.length > 0) return `${nameOf(deployment)} starts new pods beside ${namesOf(old)}`
      }
      const total = replicasOf(write.after) + sum(others.map(replicasOf))
      const replicas = replicasOf(deployment)
      if (total <= replicas + surge) return undefined
      if (isScaling && others.some(replicasOf)) return EXCUSED
      return `${nameOf(deployment)} asks for ${total} pods, with ${replicas} replicas and a surge of ${surge}`
    }),
}

export const maxUnavailable: WriteRule<ReplicaSet> = {
  name: 'max-unavailable',
  statement: 'A rolling update stops no available pod if more than maxUnavailable would be missing',
  exception: `${SCALING} The status of the new ReplicaSet is trusted, also if it still counts pods that are stopping.`,
  keptBy: [
    '04-controllers/deployment/rolling-update.ts#oldReplicaSetSizes',
    '04-controllers/deployment/fenceposts.ts#resolveFenceposts',
  ],
  resource: 'replicasets',
  appliesTo: ({ controller, before, after }) =>
    controller === 'deployment' && !!after && replicasOf(after) < Math.min(replicasOf(before), availableOf(before)),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const rollout = rolloutOf(write, view)
      if (!rollout) return IMPOSSIBLE
      const { deployment, own, others, unavailable, isScaling } = rollout
      if (isRecreate(deployment) || availableOf(own) <= replicasOf(write.after)) return undefined
      const isNew = ({ spec }: ReplicaSet) => isSameTemplate(spec?.template, deployment.spec?.template)
      const staying = (set: ReplicaSet) => (isNew(set) ? availableOf(set) : Math.min(replicasOf(set), availableOf(set)))
      const left = replicasOf(write.after) + sum(others.map(staying))
      const replicas = replicasOf(deployment)
      if (left >= replicas - unavailable) return undefined
      if (isScaling && others.some(replicasOf)) return EXCUSED
      return `${nameOf(deployment)} keeps ${left} available pods of ${replicas}, and ${unavailable} may be missing`
    }),
}

interface Rollout {
  readonly deployment: Stored<Deployment>
  /** The ReplicaSet of the write, as the view shows it. A ReplicaSet that is being created is not there yet. */
  readonly own: Stored<ReplicaSet> | undefined
  readonly others: readonly Stored<ReplicaSet>[]
  readonly surge: number
  readonly unavailable: number
  /** Whether the Deployment's replicas have changed since it last scaled its ReplicaSets. */
  readonly isScaling: boolean
}

function rolloutOf(write: WriteOf<ReplicaSet>, view: View): Rollout | undefined {
  const deployment = view.controllerOf<Deployment>(objectOf(write), 'Deployment')
  if (!deployment) return undefined
  const sets = view.controlledBy<ReplicaSet>(deployment, 'ReplicaSet')
  const own = sets.find(({ metadata }) => metadata.name === write.name)
  // The update of a ReplicaSet carries its resourceVersion, so it succeeds only if the controller has seen that
  // version.
  if (own?.metadata.resourceVersion !== write.before?.metadata.resourceVersion) return undefined
  const replicas = replicasOf(deployment)
  const { maxSurge = 0, maxUnavailable = 0 } = deployment.spec?.strategy?.rollingUpdate ?? {}
  const surge = podsOf(maxSurge, replicas, Math.ceil)
  const isOutOfScale = ({ metadata }: Stored<ReplicaSet>) =>
    Number(metadata.annotations?.[DESIRED_REPLICAS] ?? replicas) !== replicas
  return {
    deployment,
    own,
    others: sets.filter((set) => set !== own),
    surge,
    // With no room in either direction, a rollout could not move.
    unavailable: podsOf(maxUnavailable, replicas, Math.floor) || (surge === 0 ? 1 : 0),
    isScaling: sets.filter(replicasOf).some(isOutOfScale),
  }
}

const progressOf = (deployment: Deployment | undefined) =>
  deployment?.status?.conditions?.find(({ type }) => type === 'Progressing')

export const rolloutStatus: WriteRule<Deployment> = {
  name: 'rollout-status',
  statement: 'A rollout counts as complete only without old pods, and as timed out only after its own deadline',
  keptBy: ['04-controllers/deployment/status.ts#progress'],
  resource: 'deployments',
  appliesTo: ({ controller, before, after }) =>
    controller === 'deployment' && !!after && progressOf(before)?.reason !== progressOf(after)?.reason,
  check({ before, after }, { cluster }) {
    const deployment = after!
    const { replicas = 0, updatedReplicas = 0 } = deployment.status ?? {}
    const { reason } = progressOf(deployment) ?? {}
    if (reason === COMPLETE && replicas > updatedReplicas) {
      return `${nameOf(deployment)} calls its rollout complete, with ${replicas - updatedReplicas} old pods`
    }
    if (reason !== 'ProgressDeadlineExceeded') return undefined
    const last = progressOf(before)
    const deadlineMs = Date.parse(last?.lastUpdateTime ?? '') + (deployment.spec?.progressDeadlineSeconds ?? 0) * 1000
    const isEarly = last?.reason === COMPLETE || cluster.clock.now() < deadlineMs
    return isEarly ? `${nameOf(deployment)} calls its rollout timed out before the deadline` : undefined
  },
}

export const rolloutsEnd: EndRule = {
  name: 'rollouts-end',
  statement: 'A Deployment has the pods of its template and no others, and its history ends with them',
  exception: 'A rollout stops while it is paused, a new pod is not ready, or the API server refuses its pods.',
  keptBy: [
    '04-controllers/deployment/rollout.ts#findNewReplicaSet',
    '04-controllers/deployment/rolling-update.ts#rollingUpdateStep',
    '04-controllers/deployment/recreate.ts#recreateStep',
    '04-controllers/deployment/revisions.ts#revisionAnnotations',
    '04-controllers/deployment/history.ts#obsoleteReplicaSets',
  ],
  *check({ cluster, history }) {
    for (const deployment of cluster.list<Deployment>(resources.deployments)) {
      if (isLeaving(deployment, cluster)) continue
      const { spec, status, metadata } = deployment
      const sets = history.controlledBy<ReplicaSet>(deployment, 'ReplicaSet')
      const pods = sets.flatMap((set) => history.controlledBy<Pod>(set, 'Pod')).filter(isActive)
      const updated = pods.filter((pod) => isMadeFrom(pod, spec?.template, history))
      const ready = pods.filter(isReady).length
      if (status?.observedGeneration !== metadata.generation || (status?.readyReplicas ?? 0) !== ready) {
        const facts = `${ready} pods are ready, and its generation is ${metadata.generation}`
        yield problem(deployment, `has an old status: ${facts}`)
      }
      if (spec?.paused || !updated.every(isReady) || sets.some((set) => isRefusedPods(set, cluster))) continue
      const replicas = replicasOf(deployment)
      if (pods.length !== replicas || updated.length !== pods.length) {
        const facts = `has ${pods.length}, of which ${updated.length} are updated`
        yield problem(deployment, `wants ${replicas} pods, and ${facts}`)
      } else if (sets.length - 1 > (spec?.revisionHistoryLimit ?? DEFAULT_HISTORY_LIMIT)) {
        yield problem(deployment, `keeps ${sets.length - 1} old ReplicaSets, above its revisionHistoryLimit`)
      } else {
        const wrong = wrongHistory(deployment, sets)
        if (wrong) yield problem(deployment, wrong)
      }
    }
  },
}

/** `kubectl rollout history` and `kubectl rollout undo` read these annotations. */
function wrongHistory({ metadata }: Stored<Deployment>, sets: readonly Stored<ReplicaSet>[]): string | undefined {
  const current = sets.find(replicasOf)
  if (!current) return undefined
  const revisionOf = (set: Stored<ReplicaSet>) => Number(set.metadata.annotations?.[REVISION] ?? 0)
  const later = sets.find((set) => set !== current && revisionOf(set) >= revisionOf(current))
  if (later) return `runs revision ${revisionOf(current)}, and an old ReplicaSet has revision ${revisionOf(later)}`
  const cause = metadata.annotations?.[CHANGE_CAUSE]
  const isPassedOn = cause === undefined || cause === current.metadata.annotations?.[CHANGE_CAUSE]
  return isPassedOn ? undefined : `has not passed its change cause on to ${current.metadata.name}`
}
