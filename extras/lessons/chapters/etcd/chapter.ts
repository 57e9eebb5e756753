/** What etcd's lessons run: the scenes of step 1.14, simpler ones with one or three members, and the picture. */

import { stagesOf } from '../../../../labs/01-etcd-raft/tests/small/stages.ts'
import type { EtcdWorld, StartMember } from '../../../../labs/01-etcd-raft/tests/small/world.ts'
import type { ChapterProgram } from '../../engine/play-lesson.ts'
import { cableScenes } from './cable-scenes.ts'
import { draw } from './draw.ts'
import { oneMemberScenes } from './one-member-scenes.ts'
import { raftScenes } from './raft-scenes.ts'

export const program: ChapterProgram<{ startMember: StartMember }, EtcdWorld> = {
  entry: 'startMember',
  stepScenes: ({ startMember }) => Object.values(stagesOf(startMember)).flat(),
  lessonScenes: ({ startMember }) =>
    [oneMemberScenes, raftScenes, cableScenes].flatMap((scenes) => scenes(startMember)),
  draw,
}
