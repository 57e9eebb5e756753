# The files of the core steps, as a model wrote them that had seen no solution. The stubs' comments are left out.
# authoring/gate/figures.test.ts checks that no demo shows harm with them.
raft/election.ts: |
  import { freshProgress } from '#etcd/given/raft/progress.ts'
  import { lastIndex, lastTerm } from './log.ts'
  import type { MemberId, VoteRequest } from '#etcd/given/raft/messages.ts'
  import { drawElectionTimeout, everyMember, type RaftState, send } from '#etcd/given/raft/state.ts'

  export interface LogEnd {
    readonly lastLogIndex: number
    readonly lastLogTerm: number
  }

  export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
    if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm
    return candidate.lastLogIndex >= voter.lastLogIndex
  }

  export interface Voter extends LogEnd {
    readonly term: number
    readonly votedFor: MemberId | null
  }

  export function decideVote(voter: Voter, request: Pick<VoteRequest, 'from' | 'term' | keyof LogEnd>): boolean {
    if (request.term < voter.term) return false
    const votedForOther = request.term === voter.term && voter.votedFor !== null && voter.votedFor !== request.from
    return !votedForOther && isUpToDate(request, voter)
  }

  export function tallyVotes(
    votes: Readonly<Record<MemberId, boolean>>,
    voters: readonly MemberId[],
  ): 'won' | 'lost' | 'pending' {
    const majority = Math.floor(voters.length / 2) + 1
    const yes = voters.filter((id) => votes[id] === true).length
    const no = voters.filter((id) => votes[id] === false).length
    if (yes >= majority) return 'won'
    return voters.length - no < majority ? 'lost' : 'pending'
  }

  export function becomeFollower(raft: RaftState, term: number, leader: MemberId | null): void {
    if (term > raft.term) raft.votedFor = null
    raft.term = term
    raft.role = 'follower'
    raft.leader = leader
    resetRole(raft)
  }

  export function becomeCandidate(raft: RaftState): void {
    resetRole(raft)
    raft.term += 1
    raft.role = 'candidate'
    raft.leader = null
    raft.votedFor = raft.id
    raft.votes = { [raft.id]: true }
  }

  export function becomeLeader(raft: RaftState): void {
    resetRole(raft)
    raft.role = 'leader'
    raft.leader = raft.id
    for (const id of everyMember(raft)) raft.progress[id] = freshProgress(lastIndex(raft.log) + 1)
    raft.progress[raft.id]!.matchIndex = raft.stableIndex
  }

  export function resetRole(raft: RaftState): void {
    raft.votes = {}
    raft.progress = {}
    raft.pendingReads = []
    raft.earlyReads = []
    raft.readRound = 0
    raft.mustAnnounce = false
    raft.progressChanged = false
    raft.leaderTicks = 0
    raft.heardAt = {}
    raft.leaseRounds = []
    raft.transferee = null
    raft.transferElapsed = 0
    raft.hasSentTimeoutNow = false
    raft.heartbeatElapsed = 0
    raft.electionElapsed = 0
    raft.electionTimeout = drawElectionTimeout(raft)
  }

  export function tickElection(raft: RaftState): void {
    raft.electionElapsed += 1
    if (raft.electionElapsed >= raft.electionTimeout) campaign(raft)
  }

  export function campaign(raft: RaftState): void {
    raft.mustCampaign = true
  }

  export function handleVoteRequest(raft: RaftState, request: VoteRequest): void {
    const { term, votedFor, log } = raft
    const granted = decideVote({ term, votedFor, lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) }, request)
    if (granted) {
      raft.votedFor = request.from
      raft.electionElapsed = 0
    }
    send(raft, { type: 'VoteResponse', to: request.from, granted })
  }
raft/log.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Conflict, Entry } from '#etcd/given/raft/messages.ts'

  export interface RaftLog {
    readonly compactedIndex: number
    readonly compactedTerm: number
    entries: Entry[]
  }

  export function emptyLog(compactedIndex = 0, compactedTerm = 0): RaftLog {
    return { compactedIndex, compactedTerm, entries: [] }
  }

  export function lastIndex(log: RaftLog): number {
    return log.compactedIndex + log.entries.length
  }

  export function lastTerm(log: RaftLog): number {
    return log.entries.at(-1)?.term ?? log.compactedTerm
  }

  export function termAt(log: RaftLog, index: number): number | undefined {
    if (index === log.compactedIndex) return log.compactedTerm
    return log.entries[index - log.compactedIndex - 1]?.term
  }

  export function entryAt(log: RaftLog, index: number): Entry {
    return log.entries[index - log.compactedIndex - 1]!
  }

  export function entriesBetween(log: RaftLog, from: number, to: number): Entry[] {
    return log.entries.slice(Math.max(0, from - log.compactedIndex - 1), Math.max(0, to - log.compactedIndex))
  }

  export function replaceFrom(log: RaftLog, index: number, entries: readonly Entry[]): void {
    log.entries.length = index - log.compactedIndex - 1
    for (const entry of entries) log.entries.push(entry)
  }

  export function holdsEntry(log: RaftLog, index: number, term: number): boolean {
    return termAt(log, index) === term
  }

  export function findConflict(log: RaftLog, entries: readonly Entry[]): number {
    const bad = entries.find((e) => !holdsEntry(log, e.index, e.term))
    return bad ? bad.index : 0
  }

  export function describeConflict(log: RaftLog, prevLogIndex: number): Conflict {
    const term = termAt(log, prevLogIndex)
    if (term === undefined) return { index: lastIndex(log) + 1, term: 0 }
    let first = prevLogIndex
    while (termAt(log, first - 1) === term) first--
    return { index: first, term }
  }

  export function nextIndexAfterConflict(log: RaftLog, conflict: Conflict): number {
    const last = log.entries.findLast((e) => e.term === conflict.term)
    return last ? last.index + 1 : conflict.index
  }
raft/replication.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { AppendRequest, AppendResponse, Entry, MemberId } from '#etcd/given/raft/messages.ts'
  import { isOldRefusal, mustWait, noteAccepted, noteSent, probeFrom } from '#etcd/given/raft/progress.ts'
  import { otherMembers, send, type RaftState } from '#etcd/given/raft/state.ts'
  import type { ByteString } from '#kit/etcd-api/byte-string.ts'
  import { describeConflict, entriesBetween, entryAt, findConflict, holdsEntry, lastIndex, nextIndexAfterConflict, replaceFrom, termAt } from './log.ts'
  import { needsSnapshot, sendSnapshot } from './snapshot.ts'

  export function appendAsLeader(raft: RaftState, commands: readonly ByteString[]): void {
    for (const data of commands) raft.log.entries.push({ term: raft.term, index: lastIndex(raft.log) + 1, data })
  }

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

  export function hasMoreFor(raft: RaftState, id: MemberId): boolean {
    const progress = raft.progress[id]!
    return progress.nextIndex <= lastIndex(raft.log) && !mustWait(progress)
  }

  export function sendAppend(raft: RaftState, to: MemberId, entries: readonly Entry[]): void {
    const prevLogIndex = raft.progress[to]!.nextIndex - 1
    const prevLogTerm = termAt(raft.log, prevLogIndex)!
    send(raft, { type: 'AppendRequest', to, prevLogIndex, prevLogTerm, entries, commitIndex: raft.commitIndex, readRound: raft.readRound })
  }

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

  export function handleAppendRequest(raft: RaftState, request: AppendRequest): boolean {
    raft.electionElapsed = 0
    const base = { type: 'AppendResponse', to: request.from, readRound: request.readRound } as const
    if (!holdsEntry(raft.log, request.prevLogIndex, request.prevLogTerm)) {
      const conflict = describeConflict(raft.log, request.prevLogIndex)
      send(raft, { ...base, accepted: false, matchIndex: 0, rejectedIndex: request.prevLogIndex, conflict })
      return false
    }
    const at = findConflict(raft.log, request.entries)
    if (at !== 0) {
      replaceFrom(raft.log, at, request.entries.filter((e) => e.index >= at))
      raft.stableIndex = Math.min(raft.stableIndex, at - 1)
    }
    const matchIndex = request.prevLogIndex + request.entries.length
    send(raft, { ...base, accepted: true, matchIndex, rejectedIndex: 0, conflict: { index: 0, term: 0 } })
    return true
  }

  export function handleAppendResponse(raft: RaftState, response: AppendResponse): void {
    const p = raft.progress[response.from]!
    if (response.accepted) {
      if (response.matchIndex > p.matchIndex) {
        p.matchIndex = response.matchIndex
        raft.progressChanged = true
      }
      noteAccepted(p)
    } else if (!isOldRefusal(p, response.rejectedIndex)) {
      probeFrom(p, Math.max(p.matchIndex + 1, nextIndexAfterConflict(raft.log, response.conflict)))
    }
  }
raft/commit.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Entry } from '#etcd/given/raft/messages.ts'
  import type { RaftState } from '#etcd/given/raft/state.ts'
  import { entriesBetween, type RaftLog, termAt } from './log.ts'

  export function quorumIndex(reached: readonly number[]): number {
    const sorted = [...reached].sort((a, b) => b - a)
    return sorted[Math.floor(sorted.length / 2)]!
  }

  export function leaderCommitIndex(
    leader: { readonly log: RaftLog; readonly term: number; readonly commitIndex: number },
    matchIndexes: readonly number[],
  ): number {
    const n = quorumIndex(matchIndexes)
    return n > leader.commitIndex && termAt(leader.log, n) === leader.term ? n : leader.commitIndex
  }

  export function followerCommitIndex(commitIndex: number, leaderCommit: number, lastConfirmed: number): number {
    return Math.max(commitIndex, Math.min(leaderCommit, lastConfirmed))
  }

  export function entriesToApply(log: RaftLog, appliedIndex: number, commitIndex: number): Entry[] {
    return entriesBetween(log, appliedIndex + 1, commitIndex)
  }

  export function advanceCommit(raft: RaftState): void {
    raft.progressChanged = false
    const matchIndexes = raft.voters.map((id) => raft.progress[id]!.matchIndex)
    const commitIndex = leaderCommitIndex(raft, matchIndexes)
    if (commitIndex === raft.commitIndex) return
    raft.commitIndex = commitIndex
    raft.mustAnnounce = true
  }

  export function knowsCommitted(raft: RaftState): boolean {
    return termAt(raft.log, raft.commitIndex) === raft.term
  }
raft/read-index.ts: |
  import type { MemberId, ReadIndexResponse } from '#etcd/given/raft/messages.ts'
  import { type RaftState, send } from '#etcd/given/raft/state.ts'
  import { knowsCommitted, quorumIndex } from './commit.ts'

  export function beginRead(raft: RaftState, context: string, from: MemberId): void {
    if (!knowsCommitted(raft)) {
      raft.earlyReads.push({ context, from })
      return
    }
    const round = ++raft.readRound
    raft.progress[raft.id]!.readRound = round
    raft.pendingReads.push({ context, from, index: raft.commitIndex, round })
    raft.mustAnnounce = true
  }

  export function noteReadRound(raft: RaftState, from: MemberId, round: number): void {
    const progress = raft.progress[from]
    if (progress) progress.readRound = Math.max(progress.readRound, round)
  }

  export function releaseReads(raft: RaftState): void {
    const answered = quorumIndex(raft.voters.map((id) => raft.progress[id]?.readRound ?? 0))
    const released = raft.pendingReads.filter((read) => read.round <= answered)
    raft.pendingReads = raft.pendingReads.filter((read) => read.round > answered)
    for (const { context, from, index } of released) {
      if (from === raft.id) raft.confirmedReads.push({ context, index })
      else send(raft, { type: 'ReadIndexResponse', to: from, context, index })
    }
  }

  export function beginEarlyReads(raft: RaftState): void {
    if (raft.earlyReads.length === 0 || !knowsCommitted(raft)) return
    const early = raft.earlyReads
    raft.earlyReads = []
    for (const { context, from } of early) beginRead(raft, context, from)
  }

  export function handleReadIndexResponse(raft: RaftState, response: ReadIndexResponse): void {
    raft.confirmedReads.push({ context: response.context, index: response.index })
  }
