/** What the API server's lessons run: the scenes of step 2.19, a few simpler ones, and the picture. */
import type { ChapterProgram } from '#course/lessons/play-lesson.ts'
import { stagesOf, withWorld } from '../../tests/small/stages.ts'
import type { ApiServerWorld, StartApiServer } from '../../tests/small/world.ts'
import { CHANGE_SCENES } from './change-scenes.ts'
import { CREATE_SCENES } from './create-scenes.ts'
import { draw } from './draw.ts'
import { KIND_SCENES } from './kind-scenes.ts'
import { WATCH_SCENES } from './watch-scenes.ts'

export const program: ChapterProgram<{ startApiServer: StartApiServer }, ApiServerWorld> = {
  entry: 'startApiServer',
  stepScenes: ({ startApiServer }) => Object.values(stagesOf(startApiServer)).flat(),
  lessonScenes: ({ startApiServer }) =>
    [...CREATE_SCENES, ...CHANGE_SCENES, ...WATCH_SCENES, ...KIND_SCENES].map((scene) =>
      withWorld(scene, startApiServer),
    ),
  draw,
}
