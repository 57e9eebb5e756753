/** What the lessons about Deployments run: the scenes of step 4.20, some more, and the picture. */
import type { ChapterProgram } from '#course/lessons/play-lesson.ts'
import { stagesOf } from '../../tests/deployments/stages.ts'
import type { DeploymentController, DeploymentsWorld } from '../../tests/deployments/world.ts'
import { draw } from './draw.ts'
import { lessonScenes } from './scenes.ts'

export const program: ChapterProgram<{ runDeployments: DeploymentController }, DeploymentsWorld> = {
  entry: 'runDeployments',
  stepScenes: ({ runDeployments }) => Object.values(stagesOf(runDeployments)).flat(),
  lessonScenes: ({ runDeployments }) => lessonScenes(runDeployments),
  draw,
}
