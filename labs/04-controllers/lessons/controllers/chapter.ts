/** What the controllers' lessons run: the scenes of step 4.18, a few simpler ones, and the picture. */
import type { ChapterProgram } from '#course/lessons/play-lesson.ts'
import { scenesIn } from '#simulation/judge/scenes.ts'
import { stagesOf } from '../../tests/small/stages.ts'
import type { Controllers, ControllersWorld } from '../../tests/small/world.ts'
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
