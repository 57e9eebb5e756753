/**
 * An etcd that was written from the guide alone passes step 1.14.
 *
 * @module-tag slow
 */
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from '../../labs/01-etcd-raft/tests/small/stages.ts'
import { withSampledSeeds } from './sampled-seeds.ts'
import { startMember } from './second-etcd.ts'

testScenes(withSampledSeeds(stagesOf(startMember)))
