import { startApiServer } from '#apiserver/small-api-server.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from './small/stages.ts'

testScenes(stagesOf(startApiServer), {
  ofClock: 'Take the time from `timestamp()`.',
  ofTimer: 'An API server needs no timer: `await` the store instead.',
})
