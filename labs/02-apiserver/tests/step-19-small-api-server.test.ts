import { startApiServer } from '#apiserver/small-api-server.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './small/stages.ts'

testScenes(stagesOf(startApiServer))
