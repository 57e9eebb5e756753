/**
 * Checks what a member saves and applies, and that its messages tell the truth about its saved log.
 * Source: Raft §5.3, §5.4.1 and §7.
 */
import type { AppendRequest, AppendResponse, Entry, Snapshot } from '#etcd/given/whole-raft/messages.ts'
import type { Settings } from '#etcd/given/whole-raft/recorded-raft.ts'
import type { SavedLog } from '#etcd/given/whole-raft/saved-log.ts'
import { describeEntry } from '../raft/describe-log.ts'
import { broken } from './rules.ts'
import { type Check, hasBecomeLeader, isFromLeader, type Turn } from './turn.ts'

/** For the leader of each term: the term of each entry in its log, by index. */
export type LeaderLogs = Map<number, Map<number, number>>

/** This check also keeps `log` and `leaderLogs` up to date, so it comes before the others that read them. */
export function checkWrites({ id }: Settings, log: SavedLog, leaderLogs: LeaderLogs): Check {
  let appliedIndex = log.snapshot.index

  function save(entries: readonly Entry[], turn: Turn): void {
    const { received, before, after } = turn
    const last = entries.at(-1)
    if (!last) return
    const problem = log.problemWith(entries)
    if (problem) broken('noGaps', `${id} ${problem}.`)
    const added = log.newIn(entries)
    const [first] = added
    if (!first && last.index < log.lastIndex) {
      const lost = `its entries after ${last.index}, up to ${log.lastIndex}`
      broken('deleteOnlyConflicts', `${id} saves only entries that it has already. That deletes ${lost}.`)
    }
    if (!first) return
    const isLeader = after.role === 'leader'
    if (first.index <= (isLeader ? log.lastIndex : before.commitIndex)) {
      const old = `${describeEntry(log.entryAt(first.index))} at index ${first.index}`
      broken('deleteOnlyConflicts', `${id} overwrites ${old}, although ${isLeader ? 'it leads' : 'that is committed'}.`)
    }
    if (isLeader && added.some(({ term }) => term !== after.term)) {
      broken('noGaps', `${id} leads term ${after.term}, and adds ${describeEntry(first)}.`)
    }
    if (!isLeader) checkTaken(added, turn)
    const theirs = received?.type === 'AppendRequest' && leaderLogs.get(received.term)?.get(first.index - 1)
    if (typeof theirs === 'number' && log.termAt(first.index - 1) !== theirs) {
      const ours = `an entry of term ${log.termAt(first.index - 1)}, where its leader has one of term ${theirs}`
      broken('noGaps', `${id} saves entry ${first.index} after ${ours}.`)
    }
    log.write(added)
    if (isLeader) for (const { index, term } of added) leaderLogs.get(after.term)?.set(index, term)
  }

  function checkTaken(added: readonly Entry[], { received, after, sent }: Turn): void {
    const isRefused = sent.some((message) => message.type === 'AppendResponse' && !message.accepted)
    const isAccepted = received?.type === 'AppendRequest' && received.term === after.term && !isRefused
    for (const entry of added) {
      const theirs = isAccepted ? received.entries[entry.index - received.prevLogIndex - 1] : undefined
      if (theirs?.term === entry.term && theirs.data === entry.data) continue
      const why = isAccepted ? `the request has ${describeEntry(theirs)} there` : 'it has accepted no request'
      broken('changeOnlyIfAccepted', `${id} saves ${describeEntry(entry)} at index ${entry.index}, but ${why}.`)
    }
  }

  function install(snapshot: Snapshot, { received, after }: Turn): void {
    const { index, term } = snapshot
    const sent = received?.type === 'InstallSnapshot' && received.term === after.term ? received.snapshot : undefined
    if (sent?.index !== index || sent.term !== term) {
      broken('newerSnapshot', `${id} installs a snapshot up to index ${index}, which its leader has not just sent.`)
    }
    if (index < appliedIndex) {
      broken(
        'newerSnapshot',
        `${id} has applied the entries up to ${appliedIndex}, and installs a snapshot up to ${index}.`,
      )
    }
    log.beginAfter(snapshot)
    appliedIndex = index
  }

  function checkApplied(entry: Entry, commitIndex: number): void {
    const saved = log.entryAt(entry.index)
    const what = `${id} applies ${describeEntry(entry)} at index ${entry.index}`
    if (entry.index > commitIndex) broken('applyInOrder', `${what}, but its commit index is ${commitIndex}.`)
    if (entry.index > log.snapshot.index && (saved?.term !== entry.term || saved.data !== entry.data)) {
      broken('applyInOrder', `${what}, but its disk has ${describeEntry(saved)} there.`)
    }
  }

  return (turn) => {
    const { input, after, calls } = turn
    if (input.kind === 'compact') log.beginAfter(input.snapshot)
    if (hasBecomeLeader(turn)) {
      const entries = [log.snapshot, ...log.entriesFrom(0)]
      leaderLogs.set(after.term, new Map(entries.map(({ index, term }) => [index, term])))
    }
    for (const call of calls) {
      if (call.kind === 'saveEntries') save(call.entries, turn)
      if (call.kind === 'installSnapshot') install(call.snapshot, turn)
      if (call.kind !== 'apply') continue
      if (call.entry.index !== appliedIndex + 1) {
        broken(
          'applyInOrder',
          `${id} applies entry ${call.entry.index}, but its store has reached index ${appliedIndex}.`,
        )
      }
      appliedIndex += 1
    }
    // A design may apply an entry first, and save it later in the same call.
    for (const call of calls) if (call.kind === 'apply') checkApplied(call.entry, after.commitIndex)
  }
}

export function checkLogInMessages({ id, maxEntries }: Settings, log: SavedLog, leaderLogs: LeaderLogs): Check {
  const describeEnd = () => `its saved log ends at index ${log.lastIndex} with term ${log.termAt(log.lastIndex)}`

  function checkRequest({ prevLogIndex, prevLogTerm, entries, commitIndex }: AppendRequest, { after }: Turn): void {
    if (entries.length > maxEntries)
      broken('ownEntries', `${id} sends ${entries.length} entries, and the limit is ${maxEntries}.`)
    if (commitIndex > after.commitIndex) {
      broken('commitByMajority', `${id} sends the commit index ${commitIndex}, but its own is ${after.commitIndex}.`)
    }
    // A design may keep entries in memory that a snapshot covers.
    if (prevLogIndex >= log.snapshot.index && log.termAt(prevLogIndex) !== prevLogTerm) {
      const saved = `its disk has ${describeTerm(log.termAt(prevLogIndex))} there`
      broken('ownEntries', `${id} sends prevLogIndex ${prevLogIndex} with prevLogTerm ${prevLogTerm}, but ${saved}.`)
    }
    if (prevLogIndex > 0 && prevLogTerm === 0) {
      broken('ownEntries', `${id} sends prevLogIndex ${prevLogIndex} with prevLogTerm 0, which no entry has.`)
    }
    for (const [place, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + place
      const saved = index > log.snapshot.index ? log.entryAt(index) : entry
      if (entry.index === index && saved?.term === entry.term && saved.data === entry.data) continue
      const what = `${describeEntry(entry)} with index ${entry.index} in the place of entry ${index}`
      broken('ownEntries', `${id} sends ${what}. Its disk has ${describeEntry(saved)} there.`)
    }
  }

  function checkAnswer({ accepted, matchIndex, term, to }: AppendResponse, { received }: Turn): void {
    if (accepted && matchIndex > log.snapshot.index) {
      const own = log.termAt(matchIndex)
      const leaderLog = leaderLogs.get(term)
      // The leader's entries before its snapshot are not known here.
      const isCovered = own !== undefined && matchIndex < (leaderLog?.keys().next().value ?? 0)
      const theirs = leaderLog?.get(matchIndex)
      if (isCovered || (own !== undefined && own === theirs)) return
      const there = `There, its disk has ${describeTerm(own)}, and ${to} has ${describeTerm(theirs)}`
      broken('honestAnswer', `${id} confirms ${to}'s log up to index ${matchIndex}. ${there}.`)
    }
    const isCurrent = received?.type === 'AppendRequest' && received.term === term && received.from === to
    if (!accepted && isCurrent && log.termAt(received.prevLogIndex) === received.prevLogTerm) {
      const entry = `index ${received.prevLogIndex} with term ${received.prevLogTerm}`
      broken('fittingRequest', `${id} refuses entries that follow ${entry}, although its disk has that.`)
    }
  }

  function checkVote({ received }: Turn): void {
    if (received?.type !== 'VoteRequest' || isUpToDate(received, log)) return
    const theirs = `whose log ends at index ${received.lastLogIndex} with term ${received.lastLogTerm}`
    broken('upToDate', `${id} votes for ${received.from}, ${theirs}. But ${describeEnd()}.`)
  }

  return (turn) => {
    for (const message of turn.sent) {
      if (message.type === 'AppendRequest') checkRequest(message, turn)
      else if (message.type === 'AppendResponse') checkAnswer(message, turn)
      else if (message.type === 'VoteResponse' && message.granted) checkVote(turn)
      else if (message.type === 'VoteRequest') {
        const { lastLogIndex, lastLogTerm } = message
        if (lastLogIndex === log.lastIndex && lastLogTerm === log.termAt(log.lastIndex)) continue
        broken(
          'upToDate',
          `${id} asks for votes with index ${lastLogIndex} and term ${lastLogTerm}, but ${describeEnd()}.`,
        )
      } else if (message.type === 'InstallSnapshot') {
        const { index, term } = message.snapshot
        if (log.snapshot.index === 0) broken('existingSnapshot', `${id} sends a snapshot, but its disk has none.`)
        if (index === log.snapshot.index && term === log.snapshot.term) continue
        const saved = `its disk has one up to index ${log.snapshot.index} with term ${log.snapshot.term}`
        broken('ownSnapshot', `${id} sends a snapshot up to index ${index} with term ${term}, but ${saved}.`)
      }
    }
  }
}

/** A member must not refuse a candidate, unless its own log is ahead, it has voted for another, or it has heard a leader. */
export function checkRefusedVotes({ id, stored }: Settings, log: SavedLog): Check {
  /** The candidate that has its vote. Once it has heard a leader, it may refuse all, as if it had voted for itself. */
  let bound = { term: stored.term, to: stored.votedFor }
  return ({ received, after, sent }) => {
    if (after.term !== bound.term) bound = { term: after.term, to: null }
    if (after.role !== 'follower') bound.to = id
    if (received?.term !== after.term) return
    if (isFromLeader(received)) bound.to = id
    if (received.type !== 'VoteRequest') return
    const { from, term, lastLogIndex, lastLogTerm } = received
    const answer = sent.find((message) => message.type === 'VoteResponse')
    if (answer?.granted) bound.to ??= from
    if (!answer || answer.granted || (bound.to ?? from) !== from || !isUpToDate(received, log)) return
    const own = `its own at ${log.lastIndex} with term ${log.termAt(log.lastIndex)}`
    const logs = `${from}'s log ends at index ${lastLogIndex} with term ${lastLogTerm}, and ${own}`
    broken('freeVote', `${id} refuses ${from} in term ${term}, although it has voted for nobody else. ${logs}.`)
  }
}

function isUpToDate(
  { lastLogIndex, lastLogTerm }: { lastLogIndex: number; lastLogTerm: number },
  log: SavedLog,
): boolean {
  const ownTerm = log.termAt(log.lastIndex)!
  return lastLogTerm === ownTerm ? lastLogIndex >= log.lastIndex : lastLogTerm > ownTerm
}

function describeTerm(term: number | undefined): string {
  return term === undefined ? 'no entry' : `an entry of term ${term}`
}
