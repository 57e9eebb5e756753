/**
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

const SAMPLED_SECTIONS = ['1.1 Predict', '1.6 Predict']

testGuideCommands(1, ['docker', 'kubectl', 'etcd', 'etcdctl'], PROMISED_OUTPUTS[1], SAMPLED_SECTIONS)
