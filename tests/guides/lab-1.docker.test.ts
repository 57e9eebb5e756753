import { testGuideCommands } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'

testGuideCommands(1, ['docker', 'kubectl', 'etcd', 'etcdctl'], PROMISED_OUTPUTS[1])
