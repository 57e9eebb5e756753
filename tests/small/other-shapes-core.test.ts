/** The tests of steps 1.14 and 2.19 pass solutions of another shape. */
import { describe, it } from 'vitest'
import type { Member } from '#etcd/given/small/member.ts'
import { Judge } from '#simulation/judge/judge.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf as stagesOfEtcd } from '../../labs/01-etcd-raft/tests/small/stages.ts'
import { stagesOf as stagesOfApiServer } from '../../labs/02-apiserver/tests/small/stages.ts'
import { startApiServer } from './other-api-server.ts'
import { startMember } from './other-etcd.ts'
import { withSampledSeeds } from './sampled-seeds.ts'

describe('another etcd', () => testScenes(withSampledSeeds(stagesOfEtcd(startMember))))
describe('another API server', () => testScenes(withSampledSeeds(stagesOfApiServer(startApiServer))))

let count = 0

it.each<[string, (member: Member) => string]>([
  ['a random text of the process', () => `f81d4fae-7dec-41d0-${++count}`],
  ['the name and the time', ({ raft, clock }) => `${raft.status().id}-${clock.now()}-${++count}`],
  ['a random start', () => String(735_120_884 + ++count)],
])('an etcd may make its ids of a counter of the file and %s', async (_, idOf) => {
  const scenes = Object.values(stagesOfEtcd((member) => startMember({ ...member, uniqueId: () => idOf(member) })))
  const scene = scenes.flat().find(({ title }) => title.includes('a counter outside startMember'))!
  const judge = Judge.ofSeed(1)
  await judge.oversee(() => scene.play(judge))
})
