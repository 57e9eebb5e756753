/**
 * Receives every message, compares its term with ours, and calls the function that handles it.
 *
 * If the message has a newer term, we adopt that term and become a follower. If it has an older term, we refuse it, so
 * that the sender learns about the newer one. All other messages are of our own term.
 * Source: Raft §5.1, figure 2 "Rules for Servers".
 */

import { isDisturbance, noteAnswer } from '#etcd/raft/check-quorum.ts'
import { followerCommitIndex } from '#etcd/raft/commit.ts'
import { becomeFollower, handleVoteRequest } from '#etcd/raft/election.ts'
import { abstains, takeRead } from '#etcd/raft/lease-reads.ts'
import { mayCampaign } from '#etcd/raft/membership.ts'
import { handlePreVoteRequest, handlePreVoteResponse } from '#etcd/raft/pre-vote.ts'
import { handleReadIndexResponse, noteReadRound, releaseReads } from '#etcd/raft/read-index.ts'
import { handleAppendRequest, handleAppendResponse } from '#etcd/raft/replication.ts'
import { handleInstallSnapshot, withoutCovered } from '#etcd/raft/snapshot.ts'
import { continueTransfer, handleTimeoutNow } from '#etcd/raft/transfer.ts'
import { takeForwarded } from './forwarding.ts'
import type { AppendRequest, AppendResponse, InstallSnapshot, Message, ReadIndexRequest } from './messages.ts'
import { isOldRefusal } from './progress.ts'
import { handleVoteResponse } from './stand-for-election.ts'
import { type RaftState, send } from './state.ts'

export function receive(raft: RaftState, message: Message): void {
  if (isToBeIgnored(raft, message)) return
  if (message.term > raft.term) {
    becomeFollower(raft, message.term, comesFromLeader(message) ? message.from : null)
  }
  if (message.term < raft.term && message.type !== 'ProposeRequest') refuseOldTerm(raft, message)
  else dispatch(raft, message)
}

/** Some vote requests are ignored, as if the network had lost them. */
function isToBeIgnored(raft: RaftState, message: Message): boolean {
  if (message.type !== 'VoteRequest' && message.type !== 'PreVoteRequest') return false
  const { preVote, checkQuorum } = raft.features
  return abstains(raft, message) || ((preVote || checkQuorum) && isDisturbance(raft, message))
}

function dispatch(raft: RaftState, message: Message): void {
  if (message.type === 'VoteRequest') handleVoteRequest(raft, message)
  else if (message.type === 'VoteResponse') handleVoteResponse(raft, message)
  else if (message.type === 'PreVoteRequest') handlePreVoteRequest(raft, message)
  else if (message.type === 'PreVoteResponse') handlePreVoteResponse(raft, message)
  else if (message.type === 'AppendRequest') follow(raft, message)
  else if (message.type === 'InstallSnapshot') install(raft, message)
  else if (message.type === 'TimeoutNow') campaignNow(raft)
  else if (message.type === 'ReadIndexResponse') handleReadIndexResponse(raft, message)
  else if (message.type === 'ProposeRequest') takeForwarded(raft, message.commands)
  else if (raft.role === 'leader') dispatchToLeader(raft, message)
}

function dispatchToLeader(raft: RaftState, message: AppendResponse | ReadIndexRequest): void {
  if (message.type === 'ReadIndexRequest') takeRead(raft, message.context, message.from)
  else {
    // The answer of a member that was removed may still have been on its way.
    if (!raft.progress[message.from]) return
    noteAnswer(raft, message.from)
    if (message.readRound > 0) noteReadRound(raft, message.from, message.readRound)
    if (raft.pendingReads.length > 0) releaseReads(raft)
    takeAppendResponse(raft, message)
    if (raft.transferee === message.from) continueTransfer(raft)
  }
}

/**
 * Handles an answer. `nextIndexAfterConflict` expects a conflict that does not begin before the leader's log. A
 * follower that needs deleted entries is moved back here, so that it gets the snapshot.
 */
function takeAppendResponse(raft: RaftState, response: AppendResponse): void {
  const { accepted, conflict, rejectedIndex } = response
  const firstIndex = raft.log.compactedIndex + 1
  if (accepted || conflict.index >= firstIndex) {
    handleAppendResponse(raft, response)
    return
  }
  const progress = raft.progress[response.from]!
  const isNew = !isOldRefusal(progress, rejectedIndex)
  handleAppendResponse(raft, { ...response, conflict: { ...conflict, index: firstIndex } })
  const hasDeletedEntries = conflict.term === raft.log.compactedTerm && rejectedIndex >= firstIndex
  if (isNew && progress.nextIndex <= firstIndex && !hasDeletedEntries) {
    progress.nextIndex = Math.max(progress.matchIndex + 1, conflict.index)
  }
}

/** Only a leader sends these two messages. */
function comesFromLeader(message: Message): boolean {
  return message.type === 'AppendRequest' || message.type === 'InstallSnapshot'
}

/** Remembers the leader. The message is of our own term, and a term has only one leader. */
function recognise(raft: RaftState, { term, from }: AppendRequest | InstallSnapshot): void {
  const isFirst = !raft.knowsCluster
  // From now on, silence means that the leader has failed. The election timeout so far may be much shorter: a new cluster has no leader to wait for.
  raft.knowsCluster = true
  if (isFirst || raft.role !== 'follower' || raft.leader !== from) becomeFollower(raft, term, from)
}

function follow(raft: RaftState, sent: AppendRequest): void {
  recognise(raft, sent)
  const request = sent.prevLogIndex < raft.log.compactedIndex ? withoutCovered(raft.log, sent) : sent
  const accepted = handleAppendRequest(raft, request)
  if (!accepted || request.commitIndex <= raft.commitIndex) return
  const lastConfirmed = request.prevLogIndex + request.entries.length
  raft.commitIndex = followerCommitIndex(raft.commitIndex, request.commitIndex, lastConfirmed)
}

function install(raft: RaftState, request: InstallSnapshot): void {
  recognise(raft, request)
  handleInstallSnapshot(raft, request)
}

function campaignNow(raft: RaftState): void {
  if (mayCampaign(raft)) handleTimeoutNow(raft)
}

/** Refuses a message of an older term. A leader or candidate learns about the newer term from the answer. Raft §5.1. */
function refuseOldTerm(raft: RaftState, message: Message): void {
  if (message.type === 'VoteRequest') send(raft, { type: 'VoteResponse', to: message.from, granted: false })
  if (message.type === 'PreVoteRequest') send(raft, { type: 'PreVoteResponse', to: message.from, granted: false })
  if (message.type !== 'AppendRequest' && message.type !== 'InstallSnapshot') return
  const rejectedIndex = message.type === 'AppendRequest' ? message.prevLogIndex : message.snapshot.index
  const answer = { type: 'AppendResponse', to: message.from, accepted: false, matchIndex: 0 } as const
  send(raft, { ...answer, rejectedIndex, conflict: { index: 0, term: 0 }, readRound: 0 })
}
