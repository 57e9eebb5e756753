import { describe, expect, it } from 'vitest'
import type { Entry, RaftStatus } from '#etcd/given/raft/messages.ts'
import { SimulatedDisk } from './disk.ts'
import { RaftJudge } from './invariants.ts'

const VOTERS = ['a', 'b', 'c', 'd', 'e']
const OLD: Entry = { index: 1, term: 1, data: 'x' }
const COMMIT_TERM = 3

function statusOf(id: string, role: RaftStatus['role'], term: number): RaftStatus {
  return { id, role, term, commitIndex: 0, appliedIndex: 0, lastIndex: 0 } as RaftStatus
}

/** The leader of term 3 has committed an entry of term 1. All members but e have that entry. */
function afterCommit() {
  const judge = new RaftJudge(VOTERS)
  const disks = new Map(VOTERS.map((id) => [id, new SimulatedDisk()]))
  for (const id of ['a', 'b', 'c', 'd']) disks.get(id)!.entries = [OLD]
  judge.observe(statusOf('a', 'leader', COMMIT_TERM), disks.get('a')!)
  judge.apply('a', OLD, disks)
  return { judge, disks }
}

describe('a committed entry (Raft §5.4)', () => {
  const electWithoutEntry = (term: number) => () => {
    const { judge, disks } = afterCommit()
    judge.observe(statusOf('e', 'leader', term), disks.get('e')!)
  }
  const overwriteOnFollower = (term: number) => () => {
    const { judge, disks } = afterCommit()
    const disk = Object.assign(disks.get('d')!, { hardState: { term, votedFor: null, commitIndex: 0 } })
    judge.persist(statusOf('d', 'follower', term), disk, [{ index: 1, term: 2, data: 'y' }])
  }

  it('is demanded of the leader of a later term', () => {
    expect(electWithoutEntry(COMMIT_TERM + 1)).toThrow('e became leader of term 4, but its log has nothing at index 1')
  })

  it('is not demanded of a leader that a late vote has elected in an earlier term', () => {
    expect(electWithoutEntry(COMMIT_TERM - 1)).not.toThrow()
  })

  it('may be overwritten by such a leader, on a follower that is still in that term', () => {
    expect(overwriteOnFollower(COMMIT_TERM - 1)).not.toThrow()
  })

  it('must stay on a follower that has reached the term of the commit', () => {
    expect(overwriteOnFollower(COMMIT_TERM)).toThrow('which is committed, and no longer has it')
  })
})
