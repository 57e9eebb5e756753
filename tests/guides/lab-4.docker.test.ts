import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

testGuideCommands(4, ['docker', 'kubectl'], PROMISED_OUTPUTS[4])
