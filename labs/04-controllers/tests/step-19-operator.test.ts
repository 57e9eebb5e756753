/** Step 4.19: an operator, judged from outside. */
import { startOperator } from '#controllers/operator.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './operator/stages.ts'

testScenes(stagesOf(startOperator))
