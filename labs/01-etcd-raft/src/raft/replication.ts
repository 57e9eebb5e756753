/**
 * Log replication: the leader copies its log to all members.
 *
 * The leader only appends to its own log. Followers replace entries that conflict with the leader's, but never
 * committed ones. Each append request names the entry before the new ones, and a follower that lacks that entry
 * refuses. So by induction, a follower that accepts has the leader's log up to that point (Log Matching). A heartbeat
 * is an append request without entries.
 *
 * Once the leader knows where the logs agree, it does not wait for answers. If a message is lost, the next one is
 * refused, and the refusal says where to continue. `progress.ts` decides how much may be sent without an answer.
 * Source: Raft §5.3, figure 2 "AppendEntries RPC"; Ongaro's thesis §10.2.1; etcd 3.5 `raft/raft.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { AppendRequest, AppendResponse, Entry, MemberId } from '#etcd/given/raft/messages.ts'
import { mustWait, noteSent } from '#etcd/given/raft/progress.ts'
import { otherMembers, type RaftState, send } from '#etcd/given/raft/state.ts'
import type { ByteString } from '#kit/etcd-api/byte-string.ts'
import { entriesBetween, entryAt, lastIndex, replaceFrom, termAt } from './log.ts'
import { needsSnapshot, sendSnapshot } from './snapshot.ts'

/**
 * Appends commands to our own log, as entries of our term. That is all: the next `Raft.ready` sends them, and
 * `Raft.advance` raises our own `matchIndex` when they are on our disk. Raft §5.3.
 *
 * @written 1.2 Append commands to the leader's log
 */
export function appendAsLeader(raft: RaftState, commands: readonly ByteString[]): void {
  const first = lastIndex(raft.log) + 1
  const entries = commands.map((data, offset) => ({ term: raft.term, index: first + offset, data }))
  replaceFrom(raft.log, first, entries)
}

/** Sends every follower the entries that it lacks; after `mustAnnounce`, also a heartbeat to those that lack none. */
export function replicate(raft: RaftState): void {
  for (const id of otherMembers(raft)) {
    if (needsSnapshot(raft, id)) sendSnapshot(raft, id)
    else if (raft.mustAnnounce || hasMoreFor(raft, id)) sendNext(raft, id)
  }
  raft.mustAnnounce = false
}

function sendNext(raft: RaftState, id: MemberId): void {
  const entries = nextBatch(raft, id)
  sendAppend(raft, id, entries)
  noteSent(raft.progress[id]!, entries)
}

/** Whether there are entries that may go out to this follower now. */
export function hasMoreFor(raft: RaftState, id: MemberId): boolean {
  const progress = raft.progress[id]!
  return progress.nextIndex <= lastIndex(raft.log) && !mustWait(progress)
}

/**
 * Sends an `AppendRequest` to one follower. `entries` begin at its `nextIndex`, and may be empty. It changes no
 * progress: the caller moves `nextIndex` afterwards.
 *
 * @written 1.2 Send entries to a follower
 */
export function sendAppend(raft: RaftState, to: MemberId, entries: readonly Entry[]): void {
  const prevLogIndex = raft.progress[to]!.nextIndex - 1
  const prevLogTerm = termAt(raft.log, prevLogIndex)!
  send(raft, {
    type: 'AppendRequest',
    to,
    prevLogIndex,
    prevLogTerm,
    entries,
    commitIndex: raft.commitIndex,
    readRound: raft.readRound,
  })
}

/** The entries for the next message to this follower; none while the leader must wait for its answer. */
export function nextBatch(raft: RaftState, to: MemberId): Entry[] {
  if (!hasMoreFor(raft, to)) return []
  const from = raft.progress[to]!.nextIndex
  let bytes = 0
  let next = from
  while (next <= lastIndex(raft.log)) {
    bytes += entryAt(raft.log, next).data.length
    if (bytes > raft.messageBytes && next > from) break
    next += 1
  }
  return entriesBetween(raft.log, from, next - 1)
}

/**
 * Handles an append request from the leader of our term, and returns whether we accept it. We accept it if our log has
 * the entry before the new ones. Requests may arrive late, twice and in any order, and the leader relies on every
 * answer that we have given. Afterwards:
 *
 * - If we have accepted, our log is equal to the leader's up to the request's last entry. It keeps every entry that the
 *   leader may also have, and no entry that the leader certainly lacks. A refusal leaves the log alone.
 * - `stableIndex` is still correct: up to that index, the disk has the same entries as the log. Given code writes the
 *   entries after it, but only later, perhaps after several requests.
 * - `electionElapsed` is 0, because the leader is alive. The commit index is unchanged.
 * - The leader gets one `AppendResponse`, which repeats `readRound`. If we accept, `matchIndex` confirms as much as
 *   this request proves, and no more. A refusal has `rejectedIndex` and `conflict`. Numbers that do not apply are 0.
 *
 * Example: the leader sends entry 5, then entries 5 to 7, and the second request overtakes the first.
 *
 * @lab 1.2 Append the leader's entries
 */
export function handleAppendRequest(raft: RaftState, request: AppendRequest): boolean {
  throw new NotImplemented(
    '1.2',
    'handleAppendRequest',
    "Append the leader's entries",
    'labs/01-etcd-raft/src/raft/replication.ts',
  )
}

/**
 * Handles a follower's answer to an append request, and keeps its `Progress` up to date. Send nothing here: the next
 * `Raft.ready` sends the entries from `nextIndex` on.
 *
 * Answers may arrive late, twice and in any order. The leader must never forget what a follower has confirmed, and
 * never send it those entries again. If it learns that a follower has more, it sets `progressChanged`.
 *
 * Report every acceptance to `noteAccepted`, because the modes in `progress.ts` depend on it. A refusal makes the
 * leader probe at an earlier index (`probeFrom`), unless `isOldRefusal` says that this refusal was handled already.
 *
 * Example: b has confirmed entry 3. Now a refusal of entry 4 arrives, which has not been handled yet. b sent it long
 * ago, when its log ended at 1.
 *
 * @lab 1.2 Handle a follower's answer
 */
export function handleAppendResponse(raft: RaftState, response: AppendResponse): void {
  throw new NotImplemented(
    '1.2',
    'handleAppendResponse',
    "Handle a follower's answer",
    'labs/01-etcd-raft/src/raft/replication.ts',
  )
}
