/** The tests of steps 1.14 and 2.19 pass solutions of another shape. */
import { describe } from 'vitest'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf as stagesOfEtcd } from '../../../labs/01-etcd-raft/tests/small/stages.ts'
import { stagesOf as stagesOfApiServer } from '../../../labs/02-apiserver/tests/small/stages.ts'
import { startApiServer } from './other-api-server.ts'
import { startMember } from './other-etcd.ts'

describe('another etcd', () => testScenes(stagesOfEtcd(startMember)))
describe('another API server', () => testScenes(stagesOfApiServer(startApiServer)))
