/** What the kubelet's lessons run: the scenes of step 5.15, a few simpler ones, and the picture. */

import { scenesIn } from '#simulation/judge/scenes.ts'
import { stagesOf } from '../../../../labs/05-kubelet/tests/small/stages.ts'
import { type Kubelet, KubeletWorld } from '../../../../labs/05-kubelet/tests/small/world.ts'
import type { ChapterProgram } from '../../engine/play-lesson.ts'
import { draw } from './draw.ts'
import { backOffScenes } from './scenes/back-off-scenes.ts'
import { machineScenes } from './scenes/machine-scenes.ts'
import { podEndScenes } from './scenes/pod-end-scenes.ts'
import { policyScenes } from './scenes/policy-scenes.ts'
import { startScenes } from './scenes/start-scenes.ts'
import { statusScenes } from './scenes/status-scenes.ts'
import { workerScenes } from './scenes/worker-scenes.ts'

export const program: ChapterProgram<{ runKubelet: Kubelet }, KubeletWorld> = {
  entry: 'runKubelet',
  stepScenes: ({ runKubelet }) => Object.values(stagesOf(runKubelet)).flat(),
  lessonScenes({ runKubelet }) {
    const scene = scenesIn((judge) => new KubeletWorld(judge, runKubelet))
    const groups = [startScenes, statusScenes, policyScenes, backOffScenes, podEndScenes, workerScenes, machineScenes]
    return groups.flatMap((scenesOf) => scenesOf(scene))
  },
  draw,
}
