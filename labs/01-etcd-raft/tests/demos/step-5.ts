import type { RaftState } from '#etcd/given/raft/state.ts'
import { isUpToDate } from '#etcd/raft/election.ts'
import { lastIndex, lastTerm } from '#etcd/raft/log.ts'
import { compactLog, handleInstallSnapshot } from '#etcd/raft/snapshot.ts'
import { replayAfter } from '#etcd/wal/replay-after.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import type { Demo } from '#testing/demo.ts'
import { installSnapshot, leaderState, memberState, snapshotOf } from '../fixtures.ts'

function describeLog({ log }: Pick<RaftState, 'log'>): string {
  const start = log.compactedIndex > 0 ? `[snapshot up to ${log.compactedIndex} of term ${log.compactedTerm}] ` : ''
  return start + logText(log.entries)
}

export const demo: Demo = {
  about:
    'A leader replaces four entries by a snapshot. A follower that was away needs them, so it gets the snapshot, and its old entries must never come back.',
  play(tell) {
    const leader = leaderState({ term: 3, log: '1:a 3:b 3:c 3:d 3:e 3:f', commitIndex: 6 })
    const follower = memberState({ term: 3, log: '1:a 2:v 2:w 2:x 2:y 2:z', commitIndex: 1 })
    const written = { entries: [...follower.log.entries] }
    const snapshot = snapshotOf(4, 3)
    tell(`leader                   ${describeLog(leader)}`)
    compactLog(leader, snapshot, 4)
    tell(`  after compaction       ${describeLog(leader)}`)
    tell(`follower                 ${describeLog(follower)}`)
    handleInstallSnapshot(follower, installSnapshot(snapshot, { term: 3 }))
    tell(`  with the snapshot      ${describeLog(follower)}`)
    const restored = replayAfter(snapshot, [written, { snapshot, entries: [] }])
    const log = { ...follower.log, entries: restored.entries }
    tell(`  after a power failure  ${describeLog({ log })}`)
    const end = { lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) }
    const isGranted = isUpToDate({ lastLogIndex: 6, lastLogTerm: 2 }, end)
    tell(`A candidate with ${logText(written.entries)} asks. If it wins, it overwrites the committed b, c and d.`)
    tell(`  The follower's log ends in term ${end.lastLogTerm}, so it ${isGranted ? 'votes for it' : 'refuses'}.`)
  },
}
