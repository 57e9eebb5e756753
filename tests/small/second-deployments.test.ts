/**
 * The scenes of step 4.20 accept a Deployment controller that was written from the guide alone.
 *
 * @module-tag slow
 */
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from '../../labs/04-controllers/tests/deployments/stages.ts'
import { withSampledSeeds } from './sampled-seeds.ts'
import { runDeployments } from './second-deployments.ts'

testScenes(withSampledSeeds(stagesOf(runDeployments)))
