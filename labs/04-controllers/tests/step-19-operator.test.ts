import { startOperator } from '#controllers/operator.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { faultStages } from './operator/faults.ts'
import { featureStages } from './operator/features.ts'

testScenes({ ...featureStages(startOperator), ...faultStages(startOperator) })
