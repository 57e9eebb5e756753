/** What the scheduler's lessons run: the scenes of step 3.13, some simpler ones, and the picture. */

import { scenesIn } from '#simulation/judge/scenes.ts'
import { stagesOf } from '../../../../labs/03-scheduler/tests/small-scenes.ts'
import type { Scheduler, SchedulerWorld } from '../../../../labs/03-scheduler/tests/small-world.ts'
import type { ChapterProgram } from '../../engine/play-lesson.ts'
import { cacheScenes } from './cache-scenes.ts'
import { choiceScenes } from './choice-scenes.ts'
import { draw } from './draw.ts'
import { LessonWorld } from './lesson-world.ts'
import { loopScenes } from './loop-scenes.ts'

export const program: ChapterProgram<{ runScheduler: Scheduler }, SchedulerWorld> = {
  entry: 'runScheduler',
  stepScenes: ({ runScheduler }) => Object.values(stagesOf(runScheduler)).flat(),
  lessonScenes({ runScheduler }) {
    const scene = scenesIn((judge) => new LessonWorld(judge, runScheduler))
    return [...loopScenes(scene), ...choiceScenes(scene), ...cacheScenes(scene)]
  },
  draw,
}
