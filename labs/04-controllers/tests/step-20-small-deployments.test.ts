/** Step 4.20: a Deployment controller, judged from outside. */
import { runDeployments } from '#controllers/small-deployments.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './deployments/stages.ts'

testScenes(stagesOf(runDeployments))
