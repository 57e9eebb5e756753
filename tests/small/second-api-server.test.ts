/**
 * An API server that was written from the guide alone passes step 2.19.
 *
 * @module-tag slow
 */
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from '../../labs/02-apiserver/tests/small/stages.ts'
import { withSampledSeeds } from './sampled-seeds.ts'
import { startApiServer } from './second-api-server.ts'

testScenes(withSampledSeeds(stagesOf(startApiServer)))
