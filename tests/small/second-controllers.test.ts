/**
 * The scenes of step 4.18 accept controllers that were written from the guide alone.
 *
 * @module-tag slow
 */
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from '../../labs/04-controllers/tests/small/stages.ts'
import { withSampledSeeds } from './sampled-seeds.ts'
import { runControllers } from './second-controllers.ts'

testScenes(withSampledSeeds(stagesOf(runControllers)))
