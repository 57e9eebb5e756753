/**
 * The picture of Deployments: each one sets the numbers of its ReplicaSets, which have the pods.
 *
 * A lesson can also show the `status`, what the `visitors` get, and the `room` that all pods share.
 */

import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { imageOf, type PlayedPod } from '../../../../labs/04-controllers/tests/deployments/replica-sets.ts'
import { type DeploymentsWorld, missingSetId } from '../../../../labs/04-controllers/tests/deployments/world.ts'
import type { Box, Chip, Picture } from '../../engine/picture.ts'
import { jsonFinder } from '../../engine/picture-parts.ts'

const DEPLOYMENTS = 'Deployments'
const REPLICA_SETS = 'ReplicaSets'
const STATUS_FIELDS = ['replicas', 'updatedReplicas', 'readyReplicas', 'availableReplicas'] as const

export function draw(world: DeploymentsWorld, shows: readonly string[]): Picture {
  const deployments = world.list<Deployment>(resources.deployments)
  const sets = deployments.flatMap((deployment) => drawReplicaSets(world, deployment))
  const effects = deployments.flatMap((deployment) => [
    ...(shows.includes('visitors') ? [drawVisitors(world, deployment)] : []),
    ...(shows.includes('room') ? [drawRoom(world, deployment)] : []),
  ])
  return [
    {
      id: DEPLOYMENTS,
      look: 'brain',
      grow: shows.includes('status') ? 2.1 : 1.2,
      boxes: deployments.map((each) => drawDeployment(world, each, shows)),
    },
    { from: DEPLOYMENTS, to: REPLICA_SETS, label: 'your controller', grow: 0.6 },
    { id: REPLICA_SETS, look: 'brain', grow: 2, boxes: sets },
    ...(effects.length > 0 ? [{ grow: 1.5, boxes: effects }] : []),
  ]
}

function drawDeployment(world: DeploymentsWorld, deployment: Stored<Deployment>, shows: readonly string[]): Box {
  const { metadata, spec, status } = deployment
  const wanted = [`spec.replicas: ${spec?.replicas}`, `image: ${imageOf(deployment)}`]
  const reported = STATUS_FIELDS.map((field) => `status.${field}: ${status?.[field] ?? 0}`)
  const about = world.judge.problem?.about
  return {
    id: metadata.uid,
    title: `Deployment ${metadata.namespace === 'default' ? '' : `${metadata.namespace}/`}${metadata.name}`,
    look: 'plain',
    code: shows.includes('status') ? [...wanted, ...reported] : wanted,
    ...(about?.id === metadata.uid && { state: 'wrong', caption: about.caption }),
    json: jsonFinder(world, resources.deployments)(deployment),
  }
}

function drawReplicaSets(world: DeploymentsWorld, deployment: Stored<Deployment>): Box[] {
  const blamedId = (world.wrong ?? world.judge.problem)?.about?.id
  const image = imageOf(deployment)
  const sets = setsInOrder(world, deployment)
  const boxes = sets.map(
    (set): Box => ({
      id: set.metadata.uid,
      title: `ReplicaSet for ${imageOf(set)}`,
      note: `wants ${set.spec?.replicas}, ${set.status?.readyReplicas ?? 0} ready`,
      look: 'plain',
      state: set.metadata.uid === blamedId ? 'wrong' : undefined,
      chips: world.replicaSets.podsOf(set.metadata.uid).map((pod) => drawPod(pod, set)),
      json: jsonFinder(world, resources.replicaSets)(set),
    }),
  )
  if (sets.some((set) => imageOf(set) === image)) return boxes
  const missing: Box = {
    id: missingSetId(deployment),
    title: `no ReplicaSet for ${image}`,
    look: 'plain',
    state: 'off',
  }
  return [
    ...boxes,
    missing.id === blamedId ? { ...missing, state: 'wrong', caption: `No pod runs ${image}.` } : missing,
  ]
}

/** It has a place for each ready pod that the Deployment wants. */
function drawVisitors(world: DeploymentsWorld, deployment: Stored<Deployment>): Box {
  const wanted = deployment.spec?.replicas ?? 1
  const ready = chipsOfAll(world, deployment).filter(({ state }) => state === 'ready')
  const isWrong = world.judge.problem !== undefined && ready.length < wanted
  const complaint = ready.length === 0 ? 'The site is down.' : 'Too few pods are ready.'
  return {
    id: 'visitors',
    title: 'Visitors reach',
    note: `${ready.length} of ${wanted} ready pods`,
    look: 'plain',
    state: isWrong ? 'wrong' : undefined,
    caption: isWrong ? complaint : undefined,
    share: Math.min(1, ready.length / (wanted || 1)),
  }
}

/** The pods that are more than the surge allows hang over its edge. */
function drawRoom(world: DeploymentsWorld, deployment: Stored<Deployment>): Box {
  const capacity = (deployment.spec?.replicas ?? 1) + 1
  const pods = chipsOfAll(world, deployment)
  const isWrong = world.wrong !== undefined && pods.length > capacity
  return {
    title: 'The cluster',
    note: `${pods.length} pods, room for ${capacity}`,
    look: 'node',
    state: isWrong ? 'wrong' : undefined,
    capacity,
    chips: pods.map(({ id, state }, at) => ({
      id,
      label: String(at + 1),
      size: 1,
      state: isWrong && at >= capacity ? 'wrong' : state,
    })),
  }
}

function chipsOfAll(world: DeploymentsWorld, deployment: Stored<Deployment>): Chip[] {
  return setsInOrder(world, deployment).flatMap((set) =>
    world.replicaSets.podsOf(set.metadata.uid).map((pod) => drawPod(pod, set)),
  )
}

function drawPod({ number, isReady }: PlayedPod, set: ReplicaSet): Chip {
  const chip = { id: `pod-${number}`, label: String(imageOf(set)) }
  return isReady ? { ...chip, state: 'ready' } : { ...chip, state: 'waiting' }
}

function setsInOrder(world: DeploymentsWorld, deployment: Stored<Deployment>): Stored<ReplicaSet>[] {
  return world.setsOf(deployment).sort((a, b) => String(imageOf(a)).localeCompare(String(imageOf(b))))
}
