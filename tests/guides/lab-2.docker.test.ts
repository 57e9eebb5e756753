/**
 * @module-tag slow
 * @module-tag own-process
 */
import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

const SAMPLED_SECTIONS = ['2.4 Predict', '2.10 Predict']

testGuideCommands(2, ['docker', 'kubectl'], PROMISED_OUTPUTS[2], SAMPLED_SECTIONS)
