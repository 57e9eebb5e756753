/** The picture of Deployments: each with its ReplicaSets, and their pods. A lesson can also show the `status`. */
import type { Box, Chip, Picture } from '#course/lessons/picture.ts'
import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { imageOf } from '../../tests/deployments/replica-sets.ts'
import type { DeploymentsWorld } from '../../tests/deployments/world.ts'

const STATUS_FIELDS = ['replicas', 'updatedReplicas', 'readyReplicas', 'availableReplicas'] as const

export function draw(world: DeploymentsWorld, shows: readonly string[]): Picture {
  const deployments = world.list<Deployment>(resources.deployments)
  return [{ title: 'What is true', boxes: deployments.flatMap((each) => drawDeployment(world, each, shows)) }]
}

function drawDeployment(world: DeploymentsWorld, deployment: Stored<Deployment>, shows: readonly string[]): Box[] {
  const { metadata, spec, status } = deployment
  const sets = world.setsOf(deployment).sort((a, b) => String(imageOf(a)).localeCompare(String(imageOf(b))))
  const pods = sets.flatMap((set) => world.replicaSets.podsOf(set.metadata.uid))
  const ready = pods.filter(({ isReady }) => isReady).length
  const statusLines = STATUS_FIELDS.map((field) => `status.${field}: ${status?.[field] ?? 0}`)
  return [
    {
      title: `Deployment ${metadata.namespace === 'default' ? '' : `${metadata.namespace}/`}${metadata.name}`,
      note: `wants ${spec?.replicas} of ${imageOf(deployment)}`,
      look: 'brain',
      code: shows.includes('status') ? statusLines : undefined,
      boxes: sets.length > 0 ? sets.map((set) => drawReplicaSet(world, set)) : [{ title: 'no ReplicaSet' }],
    },
    {
      title: 'Pods',
      note: `${pods.length} in all, ${ready} ready`,
      look: 'plain',
      share: Math.min(1, ready / (spec?.replicas || 1)),
    },
  ]
}

function drawReplicaSet(world: DeploymentsWorld, set: Stored<ReplicaSet>): Box {
  const { uid } = set.metadata
  const chips = world.replicaSets.podsOf(uid).map(({ number, isReady }): Chip => {
    const chip = { id: `pod-${number}`, label: `pod ${number}` }
    return isReady ? { ...chip, state: 'ready' } : { ...chip, note: 'not ready', state: 'waiting' }
  })
  return {
    title: `ReplicaSet for ${imageOf(set)}`,
    note: `wants ${set.spec?.replicas}`,
    look: 'plain',
    state: world.wrong?.uid === uid ? 'wrong' : undefined,
    chips,
  }
}
