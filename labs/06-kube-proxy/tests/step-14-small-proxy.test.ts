/** Step 6.14: a small kube-proxy, judged from outside. */
import { runProxy } from '#proxy/small-proxy.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './small-scenes.ts'

testScenes(stagesOf(runProxy))
