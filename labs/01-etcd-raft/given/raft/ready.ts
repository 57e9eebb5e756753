/**
 * Creates each `Ready`: the data to write to disk, send, apply and answer.
 *
 * A message is never sent before the data that it depends on is on disk. Messages wait in the outbox, and leave with
 * the `Ready` that also contains that data.
 * Source: etcd 3.5 `raft/doc.go`, `raft/rawnode.go`.
 */

import { advanceCommit, entriesToApply } from '#etcd/raft/commit.ts'
import { entriesBetween, lastIndex, termAt } from '#etcd/raft/log.ts'
import { applyChange } from '#etcd/raft/membership.ts'
import { beginEarlyReads, releaseReads } from '#etcd/raft/read-index.ts'
import { hasMoreFor, replicate } from '#etcd/raft/replication.ts'
import { canRelease, release } from './forwarding.ts'
import type { Entry, HardState, MembershipChange, ReadState, Ready, SnapshotMetadata } from './messages.ts'
import { otherMembers, type RaftState } from './state.ts'

export function hasWork(raft: RaftState): boolean {
  return (
    raft.outbox.length > 0 ||
    raft.stableIndex < lastIndex(raft.log) ||
    raft.appliedIndex < raft.commitIndex ||
    raft.confirmedReads.length > 0 ||
    raft.receivedSnapshot !== null ||
    hardStateChanged(raft) ||
    canRelease(raft) ||
    (raft.role === 'leader' && leaderHasWork(raft))
  )
}

export function takeReady(raft: RaftState): Ready {
  if (canRelease(raft)) release(raft)
  if (raft.role === 'leader') lead(raft)
  const committedEntries = entriesToHandOut(raft)
  const { outbox, confirmedReads, receivedSnapshot, log } = raft
  raft.confirmedReads = []
  if (mayGoAhead(raft, committedEntries, confirmedReads)) {
    return { entries: [], messages: [], committedEntries, reads: confirmedReads }
  }
  raft.outbox = []
  return {
    entries: entriesBetween(log, raft.stableIndex + 1, lastIndex(log)),
    messages: outbox,
    committedEntries,
    reads: confirmedReads,
    ...(hardStateChanged(raft) && { hardState: hardStateOf(raft) }),
    ...(receivedSnapshot && { snapshot: receivedSnapshot }),
  }
}

/** Everything in `ready` is done. */
export function noteDone(raft: RaftState, ready: Ready): void {
  if (ready.hardState) raft.persisted = ready.hardState
  if (ready.snapshot) noteInstalled(raft, ready.snapshot)
  const lastApplied = ready.committedEntries.at(-1)
  if (lastApplied) {
    raft.appliedIndex = lastApplied.index
    raft.appliedTerm = lastApplied.term
    for (const { change } of ready.committedEntries)
      if (change && changesMembers(raft, change)) applyChange(raft, change)
  }
  // While the disk was writing, a newer leader may have replaced some of these entries.
  const stable = ready.entries.findLast((entry) => termAt(raft.log, entry.index) === entry.term)
  if (!stable) return
  raft.stableIndex = Math.max(raft.stableIndex, stable.index)
  if (raft.role !== 'leader') return
  raft.progress[raft.id]!.matchIndex = raft.stableIndex
  raft.progressChanged = true
}

/**
 * Whether a change adds, promotes or removes a member. Only such a change goes to `applyChange`. The entry
 * that only gives a member a new address adds it again, in the role that it has.
 */
function changesMembers({ voters, learners }: RaftState, { kind, member }: MembershipChange): boolean {
  if (kind === 'Remove') return true
  return !voters.includes(member) && (kind === 'AddVoter' || !learners.includes(member))
}

/** A snapshot from the leader is on disk and has replaced the store. */
function noteInstalled(raft: RaftState, snapshot: SnapshotMetadata): void {
  raft.snapshot = snapshot
  raft.appliedIndex = snapshot.index
  raft.appliedTerm = snapshot.term
  raft.stableIndex = Math.max(raft.stableIndex, snapshot.index)
  raft.voters = snapshot.voters
  raft.learners = snapshot.learners
  // A newer one may have come while this one was written.
  if (raft.receivedSnapshot === snapshot) raft.receivedSnapshot = null
}

/** The entries that are committed and not applied. Throws if the log lacks them: otherwise, the loop around Raft would never end. */
function entriesToHandOut({ log, appliedIndex, commitIndex, receivedSnapshot }: RaftState): Entry[] {
  if (commitIndex <= appliedIndex) return []
  const entries = entriesToApply(log, Math.max(appliedIndex, log.compactedIndex), commitIndex)
  if (entries.length > 0 || receivedSnapshot) return entries
  throw new Error(
    `all up to ${commitIndex} is committed and only up to ${appliedIndex} applied, but there is nothing to apply; the log ends at ${lastIndex(log)}`,
  )
}

/** The work of a leader before each `Ready`. */
function lead(raft: RaftState): void {
  if (raft.progressChanged) advanceCommit(raft)
  beginEarlyReads(raft)
  if (raft.pendingReads.length > 0) releaseReads(raft)
  replicate(raft)
}

function leaderHasWork(raft: RaftState): boolean {
  return raft.mustAnnounce || raft.progressChanged || otherMembers(raft).some((id) => hasMoreFor(raft, id))
}

/**
 * Whether to return the committed entries and the reads alone. They are on our disk already. Together with new entries
 * they would have to wait until the disk has those, too.
 */
function mayGoAhead(raft: RaftState, committed: readonly Entry[], reads: readonly ReadState[]): boolean {
  const { stableIndex, log, receivedSnapshot } = raft
  const hasNewEntries = stableIndex < lastIndex(log) && receivedSnapshot === null
  const isOnDisk = (committed.at(-1)?.index ?? 0) <= stableIndex
  return hasNewEntries && isOnDisk && committed.length + reads.length > 0
}

function hardStateOf(raft: RaftState): HardState {
  return { term: raft.term, votedFor: raft.votedFor, commitIndex: raft.commitIndex }
}

function hardStateChanged({ term, votedFor, commitIndex, persisted }: RaftState): boolean {
  return term !== persisted.term || votedFor !== persisted.votedFor || commitIndex !== persisted.commitIndex
}
