/**
 * The tests of the operator's step accept another design.
 *
 * @module-tag slow
 */
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from '../../labs/04-controllers/tests/operator/stages.ts'
import { startPollingOperator } from './polling-operator.ts'

testScenes(stagesOf(startPollingOperator))
