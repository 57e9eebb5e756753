/** Step 5.15: a small kubelet, judged from outside. */
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './small/stages.ts'

testScenes(stagesOf(runKubelet))
