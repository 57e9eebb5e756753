/** Step 3.13: a small scheduler, judged from outside. */
import { runScheduler } from '#scheduler/small-scheduler.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './small-scenes.ts'

testScenes(stagesOf(runScheduler))
