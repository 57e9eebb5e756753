import { startMember } from '#etcd/small-etcd.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './small/stages.ts'

testScenes(stagesOf(startMember))
