/** What the controller has yet to do, at one moment of the random stage. */
import { controllerOf, type Deployment, objectKey, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Debt } from '#simulation/judge/random-stage.ts'
import { BROKEN, hasSameTemplate, imageOf } from './replica-sets.ts'
import { type DeploymentsWorld, REACTION_MS } from './world.ts'

/** The guide gives three pods a minute, and a Deployment has at most four here. */
export const LARGEST_ROLLOUT_MS = 80_000

export function debtsOf(world: DeploymentsWorld): Debt[] {
  const deployments = world.list<Deployment>(resources.deployments)
  const debts = deployments.flatMap((deployment) => [...rolloutDebts(world, deployment), statusDebt(world, deployment)])
  const garbage = world.list<ReplicaSet>(resources.replicaSets).filter((set) => {
    const owner = controllerOf(set)
    return owner?.kind === 'Deployment' && deployments.every(({ metadata }) => metadata.uid !== owner.uid)
  })
  return [...debts.filter((debt) => debt !== undefined), ...garbage.map(garbageDebt)]
}

/** One deadline is for the whole rollout, and one for its next write. */
function rolloutDebts(world: DeploymentsWorld, deployment: Stored<Deployment>): Debt[] {
  const { uid, generation } = deployment.metadata
  const current = world.setsOf(deployment).find((set) => hasSameTemplate(set, deployment))
  const canEnd = deployment.spec!.replicas === 0 || imageOf(deployment) !== BROKEN
  const finding = canEnd || !current ? world.whyNotRolledOut(deployment) : whyNotWaiting(world, deployment, current)
  if (!finding) return []
  const key = `rollout ${uid} ${generation} ${world.lastSurpriseMs(deployment)}`
  const wishes = world.setsOf(deployment).map(({ spec }) => spec!.replicas)
  return [
    { key, finding, withinMs: LARGEST_ROLLOUT_MS },
    { key: `${key} ${wishes}`, finding, withinMs: REACTION_MS },
  ]
}

/** A broken version never replaces a ready pod. But it gets the extra pod, and no more. */
function whyNotWaiting(
  world: DeploymentsWorld,
  deployment: Stored<Deployment>,
  current: Stored<ReplicaSet>,
): Finding | undefined {
  const { uid } = current.metadata
  if (!current.spec!.replicas) return about(uid, `The current ReplicaSet, for ${BROKEN}, wants no pod.`)
  const total = world.setsOf(deployment).reduce((sum, { spec }) => sum + spec!.replicas!, 0)
  const room = deployment.spec!.replicas! + 1
  if (total <= room) return undefined
  return about(uid, `The ReplicaSets of ${objectKey(deployment)} want ${total} pods, and there is room for ${room}.`)
}

function statusDebt(world: DeploymentsWorld, deployment: Stored<Deployment>): Debt | undefined {
  const sets = world.setsOf(deployment)
  const current = sets.find((set) => hasSameTemplate(set, deployment))
  const readyReplicas = sets.reduce((sum, { status }) => sum + (status?.readyReplicas ?? 0), 0)
  const counts = {
    replicas: sets.reduce((sum, { status }) => sum + (status?.replicas ?? 0), 0),
    updatedReplicas: current?.status?.replicas ?? 0,
    readyReplicas,
    availableReplicas: readyReplicas,
  }
  const finding = world.whyWrongStatus(deployment, counts)
  const key = `status ${deployment.metadata.uid} ${Object.values(counts)}`
  return finding ? { key, finding, withinMs: REACTION_MS } : undefined
}

function garbageDebt(set: Stored<ReplicaSet>): Debt {
  const { uid } = set.metadata
  const message = `The ReplicaSet ${objectKey(set)} has lost its Deployment, and is still there.`
  return { key: `garbage ${uid}`, finding: about(uid, message), withinMs: REACTION_MS }
}
