/**
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

const SAMPLED_SECTIONS = ['4.19 Predict']

testGuideCommands(4, ['docker', 'kubectl'], PROMISED_OUTPUTS[4], SAMPLED_SECTIONS)
