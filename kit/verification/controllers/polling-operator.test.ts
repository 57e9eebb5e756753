/** The tests of the operator's step accept another design. */
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { faultStages } from '../../../labs/04-controllers/tests/operator/faults.ts'
import { featureStages } from '../../../labs/04-controllers/tests/operator/features.ts'
import { startPollingOperator } from './polling-operator.ts'

testScenes({ ...featureStages(startPollingOperator), ...faultStages(startPollingOperator) })
