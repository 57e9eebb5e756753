/**
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

const SAMPLED_SECTIONS = ['5.6 Predict']

testGuideCommands(5, ['docker', 'kubectl'], PROMISED_OUTPUTS[5], SAMPLED_SECTIONS)
