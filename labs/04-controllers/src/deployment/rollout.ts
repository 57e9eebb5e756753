/**
 * A rollout: a Deployment and its ReplicaSets, divided into the one with the Deployment's template and the old ones.
 * All decisions of a rollout are based on this.
 *
 * Source: kubernetes `pkg/controller/deployment/util/deployment_util.go` (FindNewReplicaSet, EqualIgnoreHash).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Deployment, PodTemplateSpec, ReplicaSet, Stored } from '#kit/api/objects.ts'

/** This label separates the pods of one template from those of another. */
export const POD_TEMPLATE_HASH = 'pod-template-hash'

export interface Rollout {
  readonly deployment: Stored<Deployment>
  /** The ReplicaSet with the template of the Deployment, if it exists yet. */
  readonly newReplicaSet?: Stored<ReplicaSet> | undefined
  /** The others, oldest first. */
  readonly oldReplicaSets: readonly Stored<ReplicaSet>[]
}

/**
 * The next step of a strategy. Each step changes only a little. When the cluster has followed, the strategy is asked
 * again, so a rollout can be interrupted at any time.
 */
export interface RolloutStep {
  /** Create the new ReplicaSet with this many replicas. */
  readonly createWith?: number
  /** Names of ReplicaSets → how many replicas they get. */
  readonly scaleTo: Readonly<Record<string, number>>
}

/**
 * The ReplicaSet that has the template of the Deployment, or undefined. If you return undefined by mistake, the
 * controller keeps creating more ReplicaSets.
 *
 * The controller has added the label `POD_TEMPLATE_HASH` to the template of each ReplicaSet, and the server returns
 * fields in any order. Names prove nothing: an older controller may have used another hash. If several ReplicaSets
 * match, the oldest one counts, in whatever order they are listed.
 *
 * @lab 4.4 Find the ReplicaSet with the current template
 */
export function findNewReplicaSet(
  deployment: Deployment,
  replicaSets: readonly Stored<ReplicaSet>[],
): Stored<ReplicaSet> | undefined {
  throw new NotImplemented(
    '4.4',
    'findNewReplicaSet',
    'Find the ReplicaSet with the current template',
    'labs/04-controllers/src/deployment/rollout.ts',
  )
}

/** Divides the ReplicaSets of a Deployment into new and old. Given. */
export function rolloutOf(deployment: Stored<Deployment>, replicaSets: readonly Stored<ReplicaSet>[]): Rollout {
  const found = findNewReplicaSet(withoutTemplateTime(deployment), replicaSets.map(withoutTemplateTime))
  const newReplicaSet = replicaSets.find(({ metadata }) => metadata.uid === found?.metadata.uid)
  const oldReplicaSets = oldestFirst(replicaSets).filter(({ metadata }) => metadata.uid !== newReplicaSet?.metadata.uid)
  return { deployment, newReplicaSet, oldReplicaSets }
}

/**
 * Some clients write `creationTimestamp: null` into a template, and others do not. This must not count as a difference.
 * Given.
 */
function withoutTemplateTime<T extends Deployment | ReplicaSet>(object: T): T {
  const { creationTimestamp: _never, ...metadata } = object.spec?.template?.metadata ?? {}
  return { ...object, spec: { ...object.spec, template: { ...object.spec?.template, metadata } } }
}

/** The old ReplicaSets and the new one. Given. */
export function allReplicaSets({ newReplicaSet, oldReplicaSets }: Rollout): readonly Stored<ReplicaSet>[] {
  return newReplicaSet ? [...oldReplicaSets, newReplicaSet] : oldReplicaSets
}

/** How many replicas the spec asks for. Given. */
export function replicasOf(object: Deployment | ReplicaSet): number {
  return object.spec?.replicas ?? 1
}

/** How many replicas the specs ask for, all together. Given. */
export function totalReplicas(replicaSets: readonly Stored<ReplicaSet>[]): number {
  return replicaSets.reduce((sum, replicaSet) => sum + replicasOf(replicaSet), 0)
}

/** How many pods are available according to the statuses, all together. Given. */
export function totalAvailable(replicaSets: readonly Stored<ReplicaSet>[]): number {
  return replicaSets.reduce((sum, { status }) => sum + (status?.availableReplicas ?? 0), 0)
}

export function oldestFirst(replicaSets: readonly Stored<ReplicaSet>[]): Stored<ReplicaSet>[] {
  const createdAt = ({ metadata }: Stored<ReplicaSet>) => `${metadata.creationTimestamp} ${metadata.name}`
  return [...replicaSets].sort((one, other) => (createdAt(one) < createdAt(other) ? -1 : 1))
}

/**
 * The template without what the controller or the server adds to it. Two templates with equal results are the same
 * template. Given.
 */
export function withoutHash(template: PodTemplateSpec | undefined): PodTemplateSpec {
  const { [POD_TEMPLATE_HASH]: _hash, ...labels } = template?.metadata?.labels ?? {}
  const { creationTimestamp: _never, ...metadata } = template?.metadata ?? {}
  return { ...template, metadata: { ...metadata, labels } }
}
