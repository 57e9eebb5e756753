/** What the API server's lessons run: the scenes of step 2.19, a few simpler ones, and the picture. */

import { stagesOf, withWorld } from '../../../../labs/02-apiserver/tests/small/stages.ts'
import type { ApiServerWorld, StartApiServer } from '../../../../labs/02-apiserver/tests/small/world.ts'
import type { ChapterProgram } from '../../engine/play-lesson.ts'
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
