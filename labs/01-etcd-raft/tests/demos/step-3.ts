import { leaderCommitIndex } from '#etcd/raft/commit.ts'
import { isUpToDate } from '#etcd/raft/election.ts'
import { lastIndex, lastTerm, type RaftLog } from '#etcd/raft/log.ts'
import { handleAppendRequest } from '#etcd/raft/replication.ts'
import type { Demo } from '#testing/demo.ts'
import { logText } from '#testing/simulators/raft/describe-log.ts'
import { appendRequest, entries, log, memberState } from '../fixtures.ts'

const endOf = (held: RaftLog) => ({ lastLogIndex: lastIndex(held), lastLogTerm: lastTerm(held) })

export const demo: Demo = {
  about:
    'a leads five members in term 4, with the log 1:x 2:old 4:y. It crashes, and e, which has 1:x 3:new, asks for votes. Is "old" safe?',
  play(tell) {
    for (const copied of ['1:x 2:old', '1:x 2:old 4:y']) {
      const b = memberState({ id: 'b', term: 5, log: copied })
      const held = lastIndex(b.log)
      const commitIndex = leaderCommitIndex({ log: log('1:x 2:old 4:y'), term: 4, commitIndex: 1 }, [
        3,
        held,
        held,
        1,
        1,
      ])
      tell(`b and c have ${copied}. The client of "old" ${commitIndex >= 2 ? 'is told "done"' : 'must wait'}.`)
      if (isUpToDate(endOf(log('1:x 3:new')), endOf(b.log))) {
        const request = { from: 'e', term: 5, prevLogIndex: 1, prevLogTerm: 1, entries: entries('3:new', 2) }
        handleAppendRequest(b, appendRequest(request))
        tell(`  b and c vote for e, and e overwrites "old". b now has ${logText(b.log.entries)}.`)
        tell(commitIndex >= 2 ? '  A confirmed write is lost.' : '  No confirmed write is lost.')
      } else tell('  b and c refuse e, so it cannot win. "old" stays.')
    }
  },
}
