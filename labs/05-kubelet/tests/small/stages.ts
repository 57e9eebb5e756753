/** The scenes of step 5.15. In all of them, every call of the runtime is checked when it happens: see `rules.ts`. */
import { type Stages, scenesIn } from '#simulation/judge/scenes.ts'
import { deletionScenes } from './deletion-scenes.ts'
import { exitScenes } from './exit-scenes.ts'
import { faultScenes } from './fault-scenes.ts'
import { nodeScenes } from './node-scenes.ts'
import { podScenes } from './pod-scenes.ts'
import { restartScenes } from './restart-scenes.ts'
import { workerScenes } from './worker-scenes.ts'
import { type Kubelet, KubeletWorld } from './world.ts'

export function stagesOf(kubelet: Kubelet): Stages {
  const scene = scenesIn((judge) => new KubeletWorld(judge, kubelet))
  return {
    'the node': nodeScenes(scene),
    'running pods': podScenes(scene),
    'containers that exit': exitScenes(scene),
    'deleting pods': deletionScenes(scene),
    'pods that are slow or broken': workerScenes(scene),
    restarts: restartScenes(scene),
    'all at once': faultScenes(scene),
  }
}
