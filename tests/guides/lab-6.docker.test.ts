/**
 * @module-tag slow
 * @module-tag own-process
 */
import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

const SAMPLED_SECTIONS = ['6.8 Check your work']

testGuideCommands(6, ['docker', 'kubectl'], PROMISED_OUTPUTS[6], SAMPLED_SECTIONS)
