/** Checks each change of a member's commit index. Source: Raft §5.3 and §5.4.2. */
import type { MemberId } from '#etcd/given/whole-raft/messages.ts'
import type { Settings } from '#etcd/given/whole-raft/recorded-raft.ts'
import type { SavedLog } from '#etcd/given/whole-raft/saved-log.ts'
import { describeEntry } from '../raft/describe-log.ts'
import { broken } from './rules.ts'
import { type Check, hasBecomeLeader, isFromLeader, isMajority } from './turn.ts'

/** Each entry that a leader has committed, as `index/term`. */
export type Commits = Set<string>

export function checkCommit({ id, members }: Settings, log: SavedLog, commits: Commits): Check {
  /** How far each follower has confirmed the log, since this member became the leader. */
  const confirmed = new Map<MemberId, number>()

  function checkAsLeader(index: number, term: number): void {
    const holders = [id, ...[...confirmed].flatMap(([member, reached]) => (reached >= index ? member : []))]
    const what = `${id} leads term ${term}, and commits ${describeEntry(log.entryAt(index))} at index ${index}`
    if (index > log.lastIndex) broken('commitByMajority', `${what}. Its saved log ends at ${log.lastIndex}.`)
    if (!isMajority(holders.length, members)) {
      broken(
        'commitByMajority',
        `${what}. Only ${holders.length} of ${members.length} members (${holders.join(', ')}) are known to have it.`,
      )
    }
    // An entry that all members have is safe in any case.
    if (log.termAt(index) !== term && holders.length < members.length) {
      broken('commitOwnTerm', `${what}, because ${holders.join(', ')} have it.`)
    }
  }

  return (turn) => {
    const { received, before, after } = turn
    if (hasBecomeLeader(turn)) confirmed.clear()
    if (received?.type === 'AppendResponse' && received.accepted && received.term === after.term) {
      confirmed.set(received.from, Math.max(received.matchIndex, confirmed.get(received.from) ?? 0))
    }
    const index = after.commitIndex
    if (turn.input.kind === 'start' && index !== log.snapshot.index) {
      broken('commitAtStart', `${id} starts with the commit index ${index}. Its snapshot has ${log.snapshot.index}.`)
    }
    if (!(index >= before.commitIndex)) {
      broken('followerCommit', `The commit index of ${id} goes from ${before.commitIndex} back to ${index}.`)
    }
    if (index === before.commitIndex || index <= log.snapshot.index) return
    const hasLed = before.role === 'leader' || after.role === 'leader'
    if (hasLed && !(received && isFromLeader(received))) {
      checkAsLeader(index, after.term)
      for (let each = before.commitIndex + 1; each <= index; each++) commits.add(`${each}/${log.termAt(each)}`)
    } else if (!commits.has(`${index}/${log.termAt(index)}`)) {
      const entry = describeEntry(log.entryAt(index))
      broken(
        'followerCommit',
        `${id} moves its commit index to ${index}, where its disk has ${entry}. No leader has committed that.`,
      )
    }
  }
}
