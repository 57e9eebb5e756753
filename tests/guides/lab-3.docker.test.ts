/**
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

const SAMPLED_SECTIONS = ['3.2 Predict', '3.4 Predict']

testGuideCommands(3, ['docker', 'kubectl'], PROMISED_OUTPUTS[3], SAMPLED_SECTIONS)
