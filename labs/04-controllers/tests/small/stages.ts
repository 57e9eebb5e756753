/** The scenes of step 4.18. In all of them, every write of a pod or node is checked at once: see `rules.ts`. */
import { type Stages, scenesIn } from '#simulation/judge/scenes.ts'
import { crashScenes } from './crash-scenes.ts'
import { lagScenes } from './lag-scenes.ts'
import { nodeScenes } from './node-scenes.ts'
import { randomScene } from './random-scene.ts'
import { replicaSetScenes } from './replica-set-scenes.ts'
import { requestScenes } from './request-scenes.ts'
import { sliceScenes } from './slice-scenes.ts'
import { type Controllers, ControllersWorld } from './world.ts'

export function stagesOf(controllers: Controllers): Stages {
  const scene = scenesIn((judge) => new ControllersWorld(judge, controllers))
  return {
    ReplicaSets: replicaSetScenes(scene),
    EndpointSlices: sliceScenes(scene),
    'dead nodes': nodeScenes(scene),
    'a cache that lags': lagScenes(scene),
    'requests that fail': requestScenes(scene),
    crashes: crashScenes(scene),
    'random faults': [randomScene(scene)],
  }
}
