/**
 * Checks that a leader has a proof for each read that it confirms.
 *
 * The proof is a majority of answers to messages that were sent after the read began. A design may recognize such answers
 * in any way, so this check puts a stamp of its own on each request, and on the answers that follow it.
 * Source: Ongaro's thesis §6.4.
 */
import type { MemberId, Message } from '#etcd/given/whole-raft/messages.ts'
import type { Settings } from '#etcd/given/whole-raft/recorded-raft.ts'
import type { SavedLog } from '#etcd/given/whole-raft/saved-log.ts'
import { broken } from './rules.ts'
import { type Check, isFromLeader, isMajority } from './turn.ts'

/** The stamp is the number of reads that had begun in the whole cluster when the request was sent. */
type Stamped = Message & { stamp?: number }

export interface ReadClock {
  begunReads: number
  /** The highest index that any member has applied. */
  committedIndex(): number
}

export function checkReads({ id, members }: Settings, log: SavedLog, clock: ReadClock): Check {
  const reads = new Map<string, { readonly stamp: number; readonly committedIndex: number }>()
  /** The newest stamp that has come from each member in the present term, on an answer. */
  const stamps = new Map<MemberId, number>()
  /** The same for the requests of the leader. */
  let leadersStamp = 0

  function checkConfirmation(readId: string, index: number): void {
    const read = reads.get(readId)
    if (!read) broken('readAfterMajority', `${id} confirms the read "${readId}", for which nobody has asked.`)
    const witnesses = [id, ...[...stamps].flatMap(([member, stamp]) => (stamp >= read.stamp ? member : []))]
    if (!isMajority(witnesses.length, members)) {
      const count = `${witnesses.length} of ${members.length} members (${witnesses.join(', ')})`
      broken(
        'readAfterMajority',
        `${id} confirms the read "${readId}". But only ${count} are known to have followed it since the read began.`,
      )
    }
    if (!(index >= read.committedIndex && index <= log.lastIndex)) {
      const facts = `Entry ${read.committedIndex} was committed when it began, and the log ends at ${log.lastIndex}`
      broken('readIndex', `${id} confirms the read "${readId}" with the index ${index}. ${facts}.`)
    }
  }

  return ({ input, received, before, after, calls, sent }) => {
    if (after.term !== before.term) {
      stamps.clear()
      leadersStamp = 0
    }
    // The network may repeat a follower's question. The first one is the earliest moment at which the read has begun.
    if (input.kind === 'read' && !reads.has(input.id)) {
      reads.set(input.id, { stamp: ++clock.begunReads, committedIndex: clock.committedIndex() })
    }
    const stamp = (received as Stamped | undefined)?.stamp
    if (received && stamp !== undefined && received.term === after.term) {
      if (isFromLeader(received)) leadersStamp = Math.max(stamp, leadersStamp)
      else stamps.set(received.from, Math.max(stamp, stamps.get(received.from) ?? 0))
    }
    for (const message of sent as Stamped[]) {
      if (isFromLeader(message)) message.stamp = clock.begunReads
      else if (message.type === 'AppendResponse') message.stamp = leadersStamp
    }
    for (const call of calls) if (call.kind === 'confirmRead') checkConfirmation(call.id, call.index)
  }
}
