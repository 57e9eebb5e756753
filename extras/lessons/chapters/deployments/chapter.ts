/** What the lessons about Deployments run: the scenes of step 4.20, some more, and the picture. */

import { stagesOf } from '../../../../labs/04-controllers/tests/deployments/stages.ts'
import type { DeploymentController, DeploymentsWorld } from '../../../../labs/04-controllers/tests/deployments/world.ts'
import type { ChapterProgram } from '../../engine/play-lesson.ts'
import { draw } from './draw.ts'
import { lessonScenes } from './scenes.ts'

export const program: ChapterProgram<{ runDeployments: DeploymentController }, DeploymentsWorld> = {
  entry: 'runDeployments',
  stepScenes: ({ runDeployments }) => Object.values(stagesOf(runDeployments)).flat(),
  lessonScenes: ({ runDeployments }) => lessonScenes(runDeployments),
  draw,
}
