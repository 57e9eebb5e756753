/** What the kubelet's lessons run: the scenes of step 5.15, a few simpler ones, and the picture. */
import type { ChapterProgram } from '#course/lessons/play-lesson.ts'
import { scenesIn } from '#simulation/judge/scenes.ts'
import { stagesOf } from '../../tests/small/stages.ts'
import { type Kubelet, KubeletWorld } from '../../tests/small/world.ts'
import { containerScenes } from './container-scenes.ts'
import { draw } from './draw.ts'
import { machineScenes } from './machine-scenes.ts'

export const program: ChapterProgram<{ runKubelet: Kubelet }, KubeletWorld> = {
  entry: 'runKubelet',
  stepScenes: ({ runKubelet }) => Object.values(stagesOf(runKubelet)).flat(),
  lessonScenes({ runKubelet }) {
    const scene = scenesIn((judge) => new KubeletWorld(judge, runKubelet))
    return [...containerScenes(scene), ...machineScenes(scene)]
  },
  draw,
}
