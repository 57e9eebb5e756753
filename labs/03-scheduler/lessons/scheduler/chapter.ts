/** What the scheduler's lessons run: the scenes of step 3.13, a few simpler ones, and the picture. */
import type { ChapterProgram } from '#course/lessons/play-lesson.ts'
import { stagesOf } from '../../tests/small-scenes.ts'
import type { Scheduler, SchedulerWorld } from '../../tests/small-world.ts'
import { draw } from './draw.ts'
import { lessonScenes } from './scenes.ts'

export const program: ChapterProgram<{ runScheduler: Scheduler }, SchedulerWorld> = {
  entry: 'runScheduler',
  stepScenes: ({ runScheduler }) => Object.values(stagesOf(runScheduler)).flat(),
  lessonScenes: ({ runScheduler }) => lessonScenes(runScheduler),
  draw,
}
