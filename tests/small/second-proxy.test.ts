/**
 * A proxy that was written from the guide alone passes step 6.14.
 *
 * @module-tag slow
 */
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from '../../labs/06-kube-proxy/tests/small-scenes.ts'
import { withSampledSeeds } from './sampled-seeds.ts'
import { runProxy } from './second-proxy.ts'

testScenes(withSampledSeeds(stagesOf(runProxy)))
