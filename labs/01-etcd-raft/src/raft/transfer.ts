/**
 * Leadership transfer: a leader can stop without leaving the cluster leaderless for an election timeout.
 *
 * The leader accepts no more commands, and tells the *transferee* to start an election. The flag `leadershipTransfer`
 * in its vote requests tells the others that the leader wants this election, so that they do not ignore it.
 *
 * Safety depends only on the election, as always. If the transferee has not taken over within an election timeout, the
 * leader continues.
 * Source: Ongaro's thesis §3.10; etcd 3.5 `raft/raft.go` (`stepLeader`, `MsgTransferLeader`).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { MemberId } from '#etcd/given/raft/messages.ts'
import { standForElection } from '#etcd/given/raft/stand-for-election.ts'
import { otherVoters, type RaftState } from '#etcd/given/raft/state.ts'

/**
 * Starts a transfer of our leadership to `to`, in place of any other one, and returns true. If we are not the leader,
 * or if `to` cannot take over from us, returns false and does nothing.
 *
 * Nobody can write during a transfer, so it must waste no time: it waits neither for the next heartbeat
 * (`mustAnnounce`) nor for an answer that it does not need. Each transfer has the full time of `tickTransfer`, and no
 * more.
 *
 * Example: the transferee is down, and an impatient operator repeats the request at every tick. The transfer must still
 * end.
 *
 * @lab 1.12 Start a leadership transfer
 */
export function transferLeadership(raft: RaftState, to: MemberId): boolean {
  throw new NotImplemented(
    '1.12',
    'transferLeadership',
    'Start a leadership transfer',
    'labs/01-etcd-raft/src/raft/transfer.ts',
  )
}

/**
 * Sends `TimeoutNow` to the transferee if it is certain that no voter would refuse it because of its log, and notes
 * that in `hasSentTimeoutNow`. While a transfer is running, given code calls this function after each answer of the
 * transferee. Any message may get lost.
 *
 * Example: the transferee has all committed entries, and we have appended one more. It is too early.
 *
 * @lab 1.12 Tell the transferee to start an election
 */
export function continueTransfer(raft: RaftState): void {
  throw new NotImplemented(
    '1.12',
    'continueTransfer',
    'Tell the transferee to start an election',
    'labs/01-etcd-raft/src/raft/transfer.ts',
  )
}

/**
 * One tick has passed during a transfer. After `timing.electionTicks` ticks, the transferee has probably crashed. The
 * transfer ends, so that the leader accepts commands again. A `TimeoutNow` that was sent may still arrive.
 *
 * @written 1.12 End a transfer that takes too long
 */
export function tickTransfer(raft: RaftState): void {
  raft.transferElapsed += 1
  if (raft.transferElapsed >= raft.timing.electionTicks) raft.transferee = null
}

/**
 * The leader wants us to take over. A voter starts an election immediately, without pre-vote.
 *
 * @written 1.12 Start an election for the leader
 */
export function handleTimeoutNow(raft: RaftState): void {
  if (raft.role === 'leader' || !raft.voters.includes(raft.id)) return
  standForElection(raft, true)
}

/** The best member to take over: the voter with the most of our log, among those that have answered recently. Null if there is none. */
export function likelySuccessor(raft: RaftState): MemberId | null {
  const { leaderTicks, heardAt, timing, progress } = raft
  const matchIndex = (id: MemberId) => progress[id]?.matchIndex ?? 0
  const alive = otherVoters(raft).filter((id) => leaderTicks - (heardAt[id] ?? -Infinity) < timing.electionTicks)
  return alive.sort((a, b) => matchIndex(b) - matchIndex(a))[0] ?? null
}
