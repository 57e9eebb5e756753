/** Step 4.18: a small controller manager, judged from outside. */
import { runControllers } from '#controllers/small-controllers.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './small/stages.ts'

testScenes(stagesOf(runControllers))
