/** What a Deployment controller must never do. Each write of a ReplicaSet is judged at once. */
import { hasFields } from '#kit/api/has-fields.ts'
import { controllerOf, type Deployment, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Change } from '#simulation/judge/fake-cluster.ts'
import { hasSameTemplate, imageOf } from './replica-sets.ts'
import type { DeploymentsWorld } from './world.ts'

export type Limit = 'no gap' | 'one extra pod'

export function writeProblem(world: DeploymentsWorld, { before, after }: Change<ReplicaSet>): string | undefined {
  const set = (after ?? before)!
  const owner = controllerOf(set)
  if (owner?.kind !== 'Deployment') {
    return `You have written the ReplicaSet ${set.metadata.name}, whose owner is no Deployment.`
  }
  const deployment = world.list<Deployment>(resources.deployments).find(({ metadata }) => metadata.uid === owner.uid)
  // Its ReplicaSets are garbage now.
  if (!deployment) return undefined
  if (!after)
    return `You have deleted the ReplicaSet for ${imageOf(set)}. Its Deployment exists, and may need it again.`
  if (before && !hasFields(after.spec?.template, before.spec?.template)) {
    return 'You have changed the template of a ReplicaSet. That replaces no pod: create a new ReplicaSet.'
  }
  return (
    (before ? undefined : creationProblem(world, deployment, after)) ?? limitProblem(world, deployment, after, before)
  )
}

function creationProblem(world: DeploymentsWorld, deployment: Stored<Deployment>, set: Stored<ReplicaSet>) {
  const { namespace } = deployment.metadata
  const labels = deployment.spec!.template.metadata!.labels
  if (set.metadata.namespace !== namespace) return `Your new ReplicaSet is not in the namespace ${namespace}.`
  if (!imageOf(set) || !hasFields(set.spec?.template?.metadata?.labels, labels)) {
    return "Your new ReplicaSet lacks the labels or the spec of the Deployment's template."
  }
  const twins = world.setsOf(deployment).filter((other) => hasSameTemplate(other, set))
  return twins.length > 1 ? `You have created a second ReplicaSet for ${imageOf(set)}.` : undefined
}

function limitProblem(
  world: DeploymentsWorld,
  deployment: Stored<Deployment>,
  after: Stored<ReplicaSet>,
  before: Stored<ReplicaSet> | undefined,
): string | undefined {
  const { past } = world
  const wishOf = (set: Stored<ReplicaSet> | undefined) => set?.spec?.replicas ?? 0
  const readyPodsOf = (set: Stored<ReplicaSet>) =>
    world.replicaSets.podsOf(set.metadata.uid).filter(({ isReady }) => isReady)
  const stayingOf = (set: Stored<ReplicaSet>) => Math.min(wishOf(set), readyPodsOf(set).length)
  const total = (count: (set: Stored<ReplicaSet>) => number) =>
    world.setsOf(deployment).reduce((sum, set) => sum + count(set), 0)

  // A precondition stops a late write only if its own ReplicaSet has changed. Nothing can stop the others.
  const isOvertaken = past.isLate && world.lastScaledMs(after) > past.sentMs
  if (!isOvertaken && (past.isLate || past.canHaveMissed(world.lastSurpriseMs(deployment)))) return undefined
  const knownReady = readyPodsOf(after).filter(({ readyMs }) => isOvertaken || !past.canHaveMissed(readyMs)).length
  const losesReadyPods = wishOf(after) < Math.min(wishOf(before), knownReady)
  const wanted = deployment.spec!.replicas!
  const everWanted = past.versionsOf(deployment).map(({ spec }) => spec!.replicas!)

  const scaled = `You have scaled the ReplicaSet for ${imageOf(after)} to ${wishOf(after)}.`
  const late = isOvertaken ? ' Your request has arrived late, after a newer change of this ReplicaSet.' : ''
  if (world.limits.includes('no gap') && losesReadyPods && total(stayingOf) < Math.min(...everWanted)) {
    return `${scaled} That leaves ${total(stayingOf)} ready pods, and the Deployment wants ${wanted}.${late}`
  }
  const grows = wishOf(after) > wishOf(before)
  if (world.limits.includes('one extra pod') && grows && total(wishOf) > Math.max(...everWanted) + 1) {
    const together = `Now the ReplicaSets want ${total(wishOf)} pods together`
    return `${scaled} ${together}, and there is room for ${wanted + 1}.${late}`
  }
  return undefined
}
