/** What users do in the random stage. There are only a few names and values, so each of them returns. */
import { replicaSetFor } from '#controllers/given/small/deployment-parts.ts'
import { type Deployment, objectKey, type ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Change } from '#simulation/judge/random-stage.ts'
import type { Random } from '#simulators/random.ts'
import { BROKEN, imageOf, RESTARTED_AT } from './replica-sets.ts'
import type { DeploymentsWorld } from './world.ts'

/** `web` is only ever replaced, so it always exists. */
const KEYS = ['web', 'web', 'shop/web', 'blog']
export const WORKING_IMAGES = ['web:1', 'web:2', 'web:3']
const IMAGES = [...WORKING_IMAGES, BROKEN]
const REPLICAS = [0, 1, 2, 3, 4]

export function changesOf(world: DeploymentsWorld): Record<string, Change> {
  /** @param edit returns what the user does */
  function changeDeployment(random: Random, edit: (deployment: Deployment, key: string) => string) {
    const deployments = world.list(resources.deployments)
    if (deployments.length === 0) return undefined
    const key = objectKey(random.pick(deployments))
    let text = ''
    world.change<Deployment>(resources.deployments, key, (deployment) => {
      text = `a user ${edit(deployment, key)}`
    })
    return text
  }

  return {
    'new image': {
      make: (random) =>
        changeDeployment(random, (deployment, key) => {
          const image = random.pick(IMAGES.filter((each) => each !== imageOf(deployment)))
          deployment.spec!.template.spec!.containers[0]!.image = image
          return `sets the image of ${key} to ${image}`
        }),
    },
    restart: {
      make: (random) =>
        changeDeployment(random, ({ spec }, key) => {
          const metadata = spec!.template.metadata!
          const isUndone = metadata.annotations !== undefined
          if (isUndone) delete metadata.annotations
          else metadata.annotations = { [RESTARTED_AT]: '2025-01-01T00:00:00Z' }
          return `${isUndone ? 'removes the annotation from' : 'adds an annotation to'} the template of ${key}`
        }),
    },
    scale: {
      make: (random) =>
        changeDeployment(random, ({ spec }, key) => {
          spec!.replicas = random.pick(REPLICAS)
          return `scales ${key} to ${spec!.replicas}`
        }),
    },
    'new label': {
      canBeSteady: true,
      make: (random, repetition) =>
        changeDeployment(random, ({ metadata }, key) => {
          metadata!.labels = { round: String(repetition) }
          return `changes a label of the Deployment ${key}`
        }),
    },
    'Deployment comes or goes': { make: (random) => replaceDeployment(world, random) },
    'ReplicaSet is changed by hand': { make: (random) => disturbReplicaSet(world, random) },
  }
}

function replaceDeployment(world: DeploymentsWorld, random: Random): string {
  const key = random.pick(KEYS)
  const existed = world.get(resources.deployments, key) !== undefined
  if (existed) world.delete(resources.deployments, key)
  if (existed && key !== 'web' && random.chance(0.5)) return `a user deletes the Deployment ${key}`
  const image = random.pick(IMAGES)
  const replicas = random.pick(REPLICAS)
  world.addDeployment(key, replicas, image)
  const text = `a user ${existed ? 'replaces' : 'creates'} the Deployment ${key}, with ${image} and replicas ${replicas}`

  const earlier = structuredClone(world.deployment(key))
  earlier.spec!.template.spec!.containers[0]!.image = 'web:0'
  const set = replicaSetFor(earlier)
  if (random.chance(0.5) || world.get(resources.replicaSets, objectKey(set))) return text
  world.create<ReplicaSet>(resources.replicaSets, objectKey(set), set)
  return `${text}, and restores its ReplicaSet for web:0`
}

function disturbReplicaSet(world: DeploymentsWorld, random: Random): string | undefined {
  const sets = world.list<ReplicaSet>(resources.replicaSets)
  if (sets.length === 0) return undefined
  const set = random.pick(sets)
  const title = `the ReplicaSet ${objectKey(set)}, for ${imageOf(set)}`
  world.noteSurprise(set)
  if (random.chance(0.3)) {
    world.delete(resources.replicaSets, objectKey(set))
    return `a user deletes ${title}`
  }
  const replicas = random.below(3)
  world.change<ReplicaSet>(resources.replicaSets, objectKey(set), ({ spec }) => Object.assign(spec!, { replicas }))
  return `a user scales ${title}, to ${replicas}`
}
