/** The condition behind `knowsCommitted`. It is not in `commit.ts`, because it gives away the rule of step 1.3. */
import { termAt } from '#etcd/raft/log.ts'
import type { RaftState } from './state.ts'

/** With an entry of its own term, a leader has committed all entries of earlier leaders, too. Raft §8. */
export function coversEarlierLeaders(raft: RaftState): boolean {
  return termAt(raft.log, raft.commitIndex) === raft.term
}
