/** What the controllers' lessons run: the scenes of step 4.18, a few simpler ones, and the picture. */

import { scenesIn } from '#simulation/judge/scenes.ts'
import { stagesOf } from '../../../../labs/04-controllers/tests/small/stages.ts'
import type { Controllers, ControllersWorld } from '../../../../labs/04-controllers/tests/small/world.ts'
import type { ChapterProgram } from '../../engine/play-lesson.ts'
import { draw } from './draw.ts'
import { garbageScenes } from './garbage-scenes.ts'
import { LessonWorld } from './lesson-world.ts'
import { nodeScenes } from './node-scenes.ts'
import { replicaSetScenes } from './replica-set-scenes.ts'
import { serviceScenes } from './service-scenes.ts'

export const program: ChapterProgram<{ runControllers: Controllers }, ControllersWorld> = {
  entry: 'runControllers',
  stepScenes: ({ runControllers }) => Object.values(stagesOf(runControllers)).flat(),
  lessonScenes({ runControllers }) {
    const scene = scenesIn((judge) => new LessonWorld(judge, runControllers))
    return [...replicaSetScenes(scene), ...serviceScenes(scene), ...garbageScenes(scene), ...nodeScenes(scene)]
  },
  draw,
}
