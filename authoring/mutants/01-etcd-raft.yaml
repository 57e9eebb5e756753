- step: "1.1"
  name: votes-twice-in-a-term
  hint: decideVote
  mistake: Grants its vote to every candidate of a term, so two candidates can win the same term.
  file: raft/election.ts
  find: voter.votedFor === null || voter.votedFor === request.from
  replace: voter.votedFor !== 'nobody'
- step: "1.1"
  name: refuses-the-same-candidate-again
  mistake: Refuses a second request of the candidate that has its vote, so a lost answer costs the candidate this vote.
  file: raft/election.ts
  find: voter.votedFor === null || voter.votedFor === request.from
  replace: voter.votedFor === null
- step: "1.1"
  name: ignores-how-complete-the-log-is
  hint: decideVote
  mistake: Votes for a candidate that lacks committed entries.
  file: raft/election.ts
  find: return isFree && isUpToDate(request, voter)
  replace: return isFree
- step: "1.1"
  name: longer-log-wins
  mistake: Compares lengths before terms, so a member with many uncommitted entries of an old term can win.
  file: raft/election.ts
  find: if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm
  replace: if (candidate.lastLogIndex !== voter.lastLogIndex) return candidate.lastLogIndex > voter.lastLogIndex
- step: "1.1"
  name: majority-of-answers
  mistake: Counts a majority of those who answered instead of all voters.
  file: raft/election.ts
  find: const majority = Math.floor(voters.length / 2) + 1
  replace: const majority = Math.floor(Object.keys(votes).length / 2) + 1
- step: "1.1"
  name: granting-does-not-reset-the-timer
  mistake: Granting a vote does not reset the election timer, so the member may soon start an election against its own candidate.
  file: raft/election.ts
  find: |-
    raft.votedFor = request.from
        raft.electionElapsed = 0
  replace: raft.votedFor = request.from
- step: "1.1"
  name: keeps-its-vote-in-a-new-term
  mistake: Keeps the vote of the old term in the new one, so members soon cannot vote at all.
  file: raft/election.ts
  find: |-
    raft.term = term
        raft.votedFor = null
  replace: raft.term = term
- step: "1.1"
  name: frees-its-vote-in-the-same-term
  mistake: Becoming a follower clears the vote even if the term stays the same, so a member can vote twice.
  file: raft/election.ts
  find: |-
    if (term > raft.term) {
        raft.term = term
        raft.votedFor = null
      }
  replace: |-
    raft.term = term
      raft.votedFor = null
- step: "1.1"
  name: campaigns-a-tick-early
  mistake: Starts an election one tick before the election timeout is over.
  file: raft/election.ts
  find: raft.electionElapsed >= raft.electionTimeout
  replace: raft.electionElapsed >= raft.electionTimeout - 1
- step: "1.1"
  name: keeps-what-leaders-know
  mistake: A leader that becomes a follower keeps the progress of its followers and its pending reads.
  file: raft/election.ts
  find: |-
    raft.role = 'follower'
      raft.leader = leader
      resetRole(raft)
  replace: |-
    raft.role = 'follower'
      raft.leader = leader
      raft.votes = {}
      raft.electionElapsed = 0
      raft.electionTimeout = drawElectionTimeout(raft)
- step: "1.1"
  name: follower-keeps-its-timeout
  mistake: A follower keeps its election timeout instead of drawing a new one, so the same members start elections at the same time again and again.
  file: raft/election.ts
  find: |-
    raft.role = 'follower'
      raft.leader = leader
      resetRole(raft)
  replace: |-
    raft.role = 'follower'
      raft.leader = leader
      const { electionTimeout } = raft
      resetRole(raft)
      raft.electionTimeout = electionTimeout
- step: "1.1"
  name: forgets-that-it-voted-for-itself
  mistake: A candidate counts its own vote but does not store it, so it may also vote for another candidate of the same term.
  file: raft/election.ts
  find: |-
    raft.term += 1
      raft.votedFor = raft.id
  replace: raft.term += 1
- step: "1.1"
  name: stands-again-in-the-same-term
  mistake: Starts an election without a new term, in which others have already voted.
  file: raft/election.ts
  find: |-
    raft.term += 1
      raft.votedFor = raft.id
  replace: raft.votedFor = raft.id
- step: "1.1"
  name: half-is-a-majority
  mistake: Two of four votes win, so two candidates can win at once.
  file: raft/election.ts
  find: const majority = Math.floor(voters.length / 2) + 1
  replace: const majority = Math.ceil(voters.length / 2)
- step: "1.1"
  name: refusing-resets-the-timer
  mistake: A candidate that can never win keeps all others from standing.
  file: raft/election.ts
  find: |-
    raft.votedFor = request.from
        raft.electionElapsed = 0
      }
  replace: |-
    raft.votedFor = request.from
      }
      raft.electionElapsed = 0
- step: "1.1"
  name: counts-itself-before-its-disk
  mistake: A new leader counts its next entry as stored before it has written it.
  file: raft/election.ts
  find: raft.progress[raft.id]!.matchIndex = raft.stableIndex
  replace: raft.progress[raft.id]!.matchIndex = nextIndex
- step: "1.1"
  name: new-leader-trusts-old-knowledge
  mistake: A new leader assumes that every member has its whole log.
  file: raft/election.ts
  find: |-
    raft.progress[raft.id]!.matchIndex = raft.stableIndex
  replace: |-
    for (const id of everyMember(raft)) raft.progress[id]!.matchIndex = raft.stableIndex
- step: "1.1"
  name: forgets-learners
  mistake: Keeps progress of those who vote only, so a learner never gets the log of a new leader.
  file: raft/election.ts
  find: for (const id of everyMember(raft)) raft.progress[id]
  replace: for (const id of everyMember(raft).filter((each) => raft.voters.includes(each))) raft.progress[id]
- step: "1.1"
  name: follows-its-candidate
  mistake: "Takes the candidate that it has voted for as the leader, and sends it commands although it may lose."
  file: raft/election.ts
  find: "raft.votedFor = request.from"
  replace: "raft.votedFor = request.from\n    raft.leader = request.from"
- step: "1.1"
  name: counts-entries-for-its-last-index
  mistake: Takes the number of entries for its last index, so after a snapshot it votes for a candidate that lacks committed entries.
  file: raft/election.ts
  find: "lastLogIndex: lastIndex(log)"
  replace: "lastLogIndex: log.entries.length"
- step: "1.1"
  name: votes-for-everybody
  demo: true
  mistake: Votes for every candidate whose term is not over.
  file: raft/election.ts
  find: |-
    if (request.term < voter.term) return false
      const isFree = request.term > voter.term || voter.votedFor === null || voter.votedFor === request.from
      return isFree && isUpToDate(request, voter)
  replace: |-
    const isOutdated = request.term < voter.term
      if (isOutdated) return false
      return true // any leader is better than none
- step: "1.1"
  name: old-vote-skips-the-log-check
  mistake: Votes for its candidate of an earlier term again, without looking at the log.
  file: raft/election.ts
  find: |-
    return isFree && isUpToDate(request, voter)
  replace: |-
    return voter.votedFor === request.from || (isFree && isUpToDate(request, voter))
- step: "1.2"
  name: truncates-matching-entries
  hint: handleAppendRequest
  mistake: A late message cuts off entries behind it that were already acknowledged.
  file: raft/replication.ts
  find: |-
    if (from > 0) {
        if (from <= raft.commitIndex)
  replace: |-
    replaceFrom(raft.log, prevLogIndex + entries.length + 1, [])
      if (from > 0) {
        if (from <= raft.commitIndex)
- step: "1.2"
  name: skips-the-consistency-check
  hint: holdsEntry
  mistake: Checks only that there is an entry before the new ones, and not its term.
  file: raft/log.ts
  find: return termAt(log, index) === term
  replace: return termAt(log, index) !== undefined && term >= 0
- step: "1.2"
  name: replaced-entries-still-count-as-stable
  mistake: Entries that replaced others are never written to disk, because the old ones were.
  file: raft/replication.ts
  find: raft.stableIndex = Math.min(raft.stableIndex, from - 1)
  replace: raft.stableIndex = Math.max(raft.stableIndex, from - 1)
- step: "1.2"
  name: match-index-goes-back
  mistake: A late answer lowers the matchIndex of a follower.
  file: raft/replication.ts
  find: if (response.matchIndex > progress.matchIndex) {
  replace: if (response.matchIndex !== progress.matchIndex) {
- step: "1.2"
  name: believes-old-refusals
  mistake: A refusal from long ago moves nextIndex back although the follower has caught up.
  file: raft/replication.ts
  find: "} else if (!isOldRefusal(progress, response.rejectedIndex)) {"
  replace: "} else {"
- step: "1.2"
  name: goes-back-one-by-one
  mistake: Moves nextIndex back by only one entry after each refusal, which takes one round trip per entry.
  file: raft/log.ts
  find: "if (term === undefined) return { index: lastIndex(log) + 1, term: 0 }"
  replace: "if (term === undefined) return { index: prevLogIndex - 1, term: 0 }"
- step: "1.2"
  name: accepts-beyond-what-was-sent
  mistake: Confirms its whole log, also entries after those of the request.
  file: raft/replication.ts
  find: const matchIndex = prevLogIndex + entries.length
  replace: const matchIndex = lastIndex(raft.log)
- step: "1.2"
  name: refusing-does-not-reset-the-timer
  mistake: A follower that refuses a request does not restart its election timeout, although it has heard from the leader.
  file: raft/replication.ts
  find: |-
    raft.electionElapsed = 0
      const { prevLogIndex
  replace: |-
    const { prevLogIndex
- step: "1.2"
  name: counts-itself-before-its-disk
  mistake: The leader counts itself among those who have an entry before its disk has it.
  file: raft/replication.ts
  find: |-
    replaceFrom(raft.log, first, entries)
    }
  replace: |-
    replaceFrom(raft.log, first, entries)
      raft.progress[raft.id]!.matchIndex = lastIndex(raft.log)
    }
- step: "1.2"
  name: goes-back-behind-what-matches
  mistake: An old refusal moves nextIndex back to entries that are known to match.
  file: raft/replication.ts
  find: "Math.max(progress.matchIndex + 1, Math.min(next, response.rejectedIndex))"
  replace: "Math.min(next, response.rejectedIndex)"
- step: "1.2"
  name: vouches-with-its-own-term
  mistake: Sends the leader's term instead of the term of the entry before, so no follower with older entries can accept.
  file: raft/replication.ts
  find: const prevLogTerm = termAt(raft.log, prevLogIndex)!
  replace: const prevLogTerm = Math.max(termAt(raft.log, prevLogIndex)!, raft.term)
- step: "1.2"
  name: never-finds-its-pace
  mistake: Waits for each answer before it sends the next append request, even if the logs match.
  file: raft/replication.ts
  find: |-
    noteAccepted(progress)
      } else
  replace: |-
    progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1)
        progress.isProbing = false
      } else
- step: "1.2"
  name: answers-free-nothing
  mistake: Answers do not free the window of append requests, so it stays full.
  file: raft/replication.ts
  find: |-
    noteAccepted(progress)
      } else
  replace: |-
    progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1)
      } else
- step: "1.2"
  name: repeats-for-every-refusal
  mistake: When one of many append requests is lost, sends all entries again for each later request that is refused.
  file: raft/replication.ts
  find: "} else if (!isOldRefusal(progress, response.rejectedIndex)) {"
  replace: "} else if (response.rejectedIndex > progress.matchIndex) {"
- step: "1.2"
  name: keeps-progress-to-itself
  mistake: Does not compute the commit index again after an answer.
  file: raft/replication.ts
  find: |-
    progress.matchIndex = response.matchIndex
          raft.progressChanged = true
  replace: progress.matchIndex = response.matchIndex
- step: "1.2"
  name: does-not-use-its-own-term
  mistake: Always moves nextIndex back to the first entry of the follower's term, and sends entries again that the follower has.
  file: raft/log.ts
  find: if (term === conflict.term) return index + 1
  replace: if (term === conflict.term) break
- step: "1.2"
  name: second-request-marks-the-first-as-stored
  mistake: The second of two requests raises stableIndex again, so the replaced entry is never written to disk.
  file: raft/replication.ts
  find: raft.stableIndex = Math.min(raft.stableIndex, from - 1)
  replace: raft.stableIndex = from - 1
- step: "1.2"
  name: guesses-what-is-committed
  mistake: "Sends the follower its own matchIndex as the commit index, so it applies too little or too much."
  file: raft/replication.ts
  find: "commitIndex: raft.commitIndex,"
  replace: "commitIndex: raft.progress[to]!.matchIndex,"
- step: "1.2"
  name: takes-the-leaders-commit-index
  mistake: "Takes over the leader's commit index, and commits entries of an older leader that are still in its own log."
  file: raft/replication.ts
  find: "const matchIndex = prevLogIndex + entries.length"
  replace: "const matchIndex = prevLogIndex + entries.length\n  raft.commitIndex = request.commitIndex"
- step: "1.2"
  name: never-appends-the-first-entry
  mistake: Treats a conflict at index 1 as none, and confirms entries that it does not have.
  file: raft/replication.ts
  find: "if (from > 0) {"
  replace: "if (from > 1) {"
- step: "1.2"
  name: cuts-and-appends
  demo: true
  mistake: Replaces everything after the previous entry, also for a request that arrives late.
  file: raft/replication.ts
  find: |-
    const from = findConflict(raft.log, entries)
      if (from > 0) {
        if (from <= raft.commitIndex) throw new Error(`entry ${from} is committed and must not be replaced`)
        replaceFrom(raft.log, from, entries.slice(from - prevLogIndex - 1))
        raft.stableIndex = Math.min(raft.stableIndex, from - 1)
      }
  replace: |-
    // Delete all that follows the previous entry, and append the new entries.
      replaceFrom(raft.log, prevLogIndex + 1, entries)
  prepare:
    - find: const matchIndex = prevLogIndex + entries.length
      replace: |-
        const matchIndex = prevLogIndex + entries.length
          // The new entries are not on disk yet.
          if (raft.stableIndex > prevLogIndex) raft.stableIndex = prevLogIndex
- step: "1.3"
  name: commits-an-older-term-by-counting
  hint: leaderCommitIndex
  mistake: Commits an entry of an earlier term because a majority has it; figure 8 shows how it is lost again.
  file: raft/commit.ts
  find: held > leader.commitIndex && termAt(leader.log, held) === leader.term
  replace: held > leader.commitIndex && termAt(leader.log, held) !== undefined
- step: "1.3"
  name: half-is-enough
  hint: quorumIndex
  mistake: Treats two of four members as a majority.
  file: raft/commit.ts
  find: descending[Math.floor(descending.length / 2)]
  replace: descending[Math.ceil(descending.length / 2) - 1]
- step: "1.3"
  name: commits-beyond-what-is-vouched-for
  mistake: A follower uses the leader's commit index also for entries that the request does not confirm.
  file: raft/commit.ts
  find: Math.max(commitIndex, Math.min(leaderCommit, lastConfirmed))
  replace: Math.max(commitIndex, leaderCommit, Math.min(0, lastConfirmed))
- step: "1.3"
  name: commit-index-goes-back
  mistake: A late message decreases the commit index.
  file: raft/commit.ts
  find: return Math.max(commitIndex, Math.min(leaderCommit, lastConfirmed))
  replace: "return commitIndex < 0 ? 0 : Math.min(leaderCommit, lastConfirmed)"
- step: "1.3"
  name: applies-twice
  mistake: Hands out the last applied entry again.
  file: raft/commit.ts
  find: entriesBetween(log, appliedIndex + 1, commitIndex)
  replace: entriesBetween(log, appliedIndex, commitIndex)
- step: "1.3"
  name: applies-before-commit
  mistake: Hands out everything that is in the log.
  file: raft/commit.ts
  find: entriesBetween(log, appliedIndex + 1, commitIndex)
  replace: entriesBetween(log, appliedIndex + 1, commitIndex + 1)
- step: "1.3"
  name: looks-at-the-last-term
  mistake: Looks at the term of the log's end instead of the term of the entry that a majority has.
  file: raft/commit.ts
  find: |-
    termAt(leader.log, held) === leader.term
  replace: |-
    leader.log.entries.at(-1)?.term === leader.term
- step: "1.3"
  name: sorts-numbers-as-text
  mistake: Sorts without a comparison, and so puts 10 before 2.
  file: raft/commit.ts
  find: |-
    sort((a, b) => b - a)
  replace: |-
    sort().reverse()
- step: "1.3"
  name: sorts-the-callers-list
  mistake: Sorts the list that it was given, so the caller's numbers no longer belong to their members.
  file: raft/commit.ts
  find: const descending = [...reached].sort((a, b) => b - a)
  replace: const descending = (reached as number[]).sort((a, b) => b - a)
- step: "1.3"
  name: commits-what-a-majority-has
  demo: true
  mistake: Commits every entry that a majority has.
  file: raft/commit.ts
  find: |-
    const held = quorumIndex(matchIndexes)
      const advances = held > leader.commitIndex && termAt(leader.log, held) === leader.term
      return advances ? held : leader.commitIndex
  replace: |-
    const onMajority = quorumIndex(matchIndexes)
      if (onMajority > leader.commitIndex) return onMajority
      return leader.commitIndex
- step: "1.3"
  name: equal-numbers-count-once
  mistake: Counts voters that have reached the same number as one.
  file: raft/commit.ts
  find: "[...reached]"
  replace: "[...new Set(reached)]"
- step: "1.3"
  name: leaves-out-silent-voters
  mistake: Looks for a majority only among the voters that have confirmed something.
  file: raft/commit.ts
  find: quorumIndex(matchIndexes)
  replace: quorumIndex(matchIndexes.filter(Boolean))
- step: "1.3"
  name: last-term-of-the-log-is-its-own
  mistake: Takes the term of the last entry for the leader's own term.
  file: raft/commit.ts
  find: "=== leader.term"
  replace: "=== leader.log.entries.at(-1)?.term"
- step: "1.3"
  name: leaders-commit-index-goes-back
  mistake: Lowers the commit index of a leader to what a majority has confirmed.
  file: raft/commit.ts
  find: held > leader.commitIndex && termAt
  replace: termAt
- step: "1.3"
  name: waits-for-the-first-voter
  mistake: Commits nothing that the first voter lacks, although a majority has it.
  file: raft/commit.ts
  find: quorumIndex(matchIndexes)
  replace: Math.min(quorumIndex(matchIndexes), matchIndexes[0]!)
- step: "1.3"
  name: commits-what-all-voters-have
  mistake: Makes an exception for an older entry that all voters have.
  file: raft/commit.ts
  find: return advances ?
  replace: return advances || (held > leader.commitIndex && held === Math.min(...matchIndexes)) ?
- step: "1.3"
  name: commits-the-previous-term
  mistake: Makes an exception for entries of the term just before its own.
  file: raft/commit.ts
  find: termAt(leader.log, held) === leader.term
  replace: termAt(leader.log, held)! >= leader.term - 1
- step: "1.3"
  name: finds-the-entry-by-position
  mistake: Looks at the wrong entry in a log that begins after a snapshot.
  file: raft/commit.ts
  find: termAt(leader.log, held)
  replace: leader.log.entries[held - 1]?.term
- step: "1.3"
  name: follower-commits-all-that-matches
  mistake: A follower commits entries that the leader has not committed.
  file: raft/commit.ts
  find: Math.min(leaderCommit, lastConfirmed)
  replace: lastConfirmed
- step: "1.3"
  name: follower-commits-all-or-nothing
  mistake: A follower commits nothing until it has all that the leader has committed.
  file: raft/commit.ts
  find: Math.min(leaderCommit, lastConfirmed)
  replace: "leaderCommit <= lastConfirmed ? leaderCommit : 0"
- step: "1.3"
  name: own-text-sort
  mistake: Sorts the match indexes as strings.
  file: raft/commit.ts
  find: "quorumIndex(matchIndexes)"
  replace: "[...matchIndexes].sort().reverse()[matchIndexes.length >> 1]!"
- step: "1.4"
  name: sends-before-the-disk
  mistake: Does not wait for the disk, so a crash loses votes and entries that were already confirmed to others.
  file: server/handle-ready.ts
  find: await ports.persist(
  replace: void ports.persist(
- step: "1.4"
  name: forgets-the-vote
  mistake: Writes only when there are entries, so a vote is forgotten in a crash.
  file: server/handle-ready.ts
  find: if (hardState || entries.length > 0)
  replace: if (entries.length > 0)
- step: "1.4"
  name: drops-what-follows-damage
  hint: readRecords
  mistake: Treats damage in the middle of the file as an incomplete last record, and silently loses everything after it.
  file: wal/record.ts
  find: if (isBlank(bytes, end) && hasBlankSector(bytes, offset + HEADER_BYTES, end)) break
  replace: if (end > 0) break
- step: "1.4"
  name: believes-a-damaged-length
  mistake: Does not check the header on its own, so a damaged length looks like an incomplete last record.
  file: wal/record.ts
  find: if (isBlank(bytes, offset + HEADER_BYTES)) break
  replace: if (offset >= 0) break
- step: "1.4"
  name: refuses-a-torn-end
  mistake: A crash while writing keeps the member from ever starting again.
  file: wal/record.ts
  find: if (end > bytes.length) break
  replace: "if (end > bytes.length) return { ok: false, offset, reason: 'cut off' }"
- step: "1.4"
  name: keeps-replaced-entries
  mistake: After a restart the log still has the end that a newer leader had replaced.
  file: wal/replay.ts
  find: |-
    entries.length = entry.index - 1
          entries.push(entry)
  replace: entries[entry.index - 1] = entry
- step: "1.4"
  name: forgets-the-hard-state-of-before
  demo: true
  mistake: After a restart only the very last record's term and vote count, and most records have none.
  file: wal/replay.ts
  find: hardState = record.hardState ?? hardState
  replace: hardState = record.hardState
- step: "1.4"
  name: starts-with-its-first-vote
  mistake: After a restart the member is back in the first term it ever wrote, and votes again.
  file: wal/replay.ts
  find: hardState = record.hardState ?? hardState
  replace: hardState = hardState ?? record.hardState
- step: "1.4"
  name: closes-over-a-hole
  mistake: An entry is missing from the log, and those behind it take its place.
  file: wal/replay.ts
  find: if (entry.index > entries.length + 1)
  replace: if (entry.index > entries.length + 1 && entries.length < 0)
- step: "1.4"
  name: forgets-its-vote-when-it-starts
  mistake: A member that starts ignores the vote on its disk, so it can vote twice in a term.
  file: given/raft/create-state.ts
  find: "votedFor: hardState.votedFor,"
  replace: "votedFor: null,"
- step: "1.4"
  name: serves-before-it-applies
  mistake: Answers a read before the entries up to its index are applied.
  file: server/handle-ready.ts
  find: |2-
      for (const entry of committedEntries) ports.apply(entry)
      for (const read of reads) ports.serve(read)
  replace: |2-
      for (const read of reads) ports.serve(read)
      for (const entry of committedEntries) ports.apply(entry)
- step: "1.4"
  name: sends-although-the-disk-failed
  mistake: "Logs an error of the disk and goes on, so a vote is sent that a restart forgets."
  file: server/handle-ready.ts
  find: "ports.persist(hardState ? { hardState, entries } : { entries })"
  replace: "ports.persist(hardState ? { hardState, entries } : { entries }).catch(() => {})"
- step: "1.4"
  name: drops-an-empty-last-record
  mistake: Stops one record early if the last one has no payload.
  file: wal/record.ts
  find: "offset + HEADER_BYTES <= bytes.length) {"
  replace: "offset + HEADER_BYTES < bytes.length) {"
- step: "1.4"
  name: writes-only-with-a-hard-state
  mistake: Does not write entries unless the hard state has changed, too.
  file: server/handle-ready.ts
  find: "if (hardState || entries.length > 0)"
  replace: "if (hardState)"
- step: "1.4"
  name: skips-a-byte-after-a-damaged-header
  mistake: Looks for zeros one byte too late, and drops a damaged record with a payload of one byte.
  file: wal/record.ts
  find: isBlank(bytes, offset + HEADER_BYTES)
  replace: isBlank(bytes, offset + HEADER_BYTES + 1)
- step: "1.4"
  name: drops-a-damaged-last-record
  mistake: Takes one wrong bit in the last record for an interrupted write, and silently loses a confirmed write.
  file: wal/record.ts
  find: " && hasBlankSector(bytes, offset + HEADER_BYTES, end)"
  replace: ""
- step: "1.4"
  name: drops-what-follows-a-blank-sector
  mistake: Takes a sector of zeros in the middle of the file for its end, and loses the records after it.
  file: wal/record.ts
  find: "isBlank(bytes, end) && "
  replace: ""
- step: "1.5"
  name: forgets-the-compacted-term
  hint: forgetUpTo
  mistake: Remembers the index of the last deleted entry, but not its term, so the next append request is always refused.
  file: raft/snapshot.ts
  find: emptyLog(index, termAt(log, index))
  replace: emptyLog(index)
- step: "1.5"
  name: forgets-one-too-many
  mistake: Drops the first entry behind the snapshot too, and all that follow move to a wrong index.
  file: raft/snapshot.ts
  find: entriesBetween(log, index + 1, lastIndex(log))
  replace: entriesBetween(log, index + 2, lastIndex(log))
- step: "1.5"
  name: remembers-what-it-forgot
  mistake: An older compaction moves the start of the log back, to entries that are deleted.
  file: raft/snapshot.ts
  find: if (index <= log.compactedIndex) return log
  replace: if (index < 0) return log
- step: "1.5"
  name: forgets-what-is-not-applied
  mistake: Drops entries that are not yet applied.
  file: raft/snapshot.ts
  find: Math.min(compactIndex, snapshot.index, raft.appliedIndex)
  replace: Math.min(compactIndex, snapshot.index)
- step: "1.5"
  name: forgets-beyond-the-snapshot
  mistake: Drops entries that no snapshot contains, so other members can never get them.
  file: raft/snapshot.ts
  find: Math.min(compactIndex, snapshot.index, raft.appliedIndex)
  replace: Math.min(compactIndex, raft.appliedIndex)
- step: "1.5"
  name: remembers-an-older-snapshot
  mistake: A report that comes late replaces the newest snapshot by an older one, behind which entries are missing.
  file: raft/snapshot.ts
  find: if (snapshot.index > (raft.snapshot?.index ?? 0)) raft.snapshot = snapshot
  replace: raft.snapshot = snapshot
- step: "1.5"
  name: refuses-what-it-has-forgotten
  mistake: Cannot compare an entry that its snapshot covers, and so refuses the whole append.
  file: raft/snapshot.ts
  find: |-
    prevLogIndex: log.compactedIndex,
        prevLogTerm: log.compactedTerm,
        entries: request.entries.filter((entry) => entry.index > log.compactedIndex),
  replace: "prevLogIndex: request.prevLogIndex,"
- step: "1.5"
  name: appends-what-a-snapshot-covers
  mistake: Treats the last entry of the snapshot as a new one, and tries to replace it.
  file: raft/snapshot.ts
  find: entry.index > log.compactedIndex)
  replace: entry.index >= log.compactedIndex)
- step: "1.5"
  name: installs-an-old-snapshot
  mistake: A snapshot that arrives late moves the commit index back.
  file: raft/snapshot.ts
  find: if (snapshot.index > raft.commitIndex) {
  replace: if (snapshot.index > 0) {
- step: "1.5"
  name: drops-what-follows-the-snapshot
  mistake: Cuts off entries that agree with the snapshot and may be acknowledged.
  file: raft/snapshot.ts
  find: if (holdsEntry(raft.log, snapshot.index, snapshot.term)) raft.commitIndex
  replace: if (holdsEntry(raft.log, snapshot.index, snapshot.term) && snapshot.index === lastIndex(raft.log)) raft.commitIndex
- step: "1.5"
  name: keeps-a-log-that-differs
  mistake: Checks only the length of its log, and commits entries of another leader that differ.
  file: raft/snapshot.ts
  find: if (holdsEntry(raft.log, snapshot.index, snapshot.term)) raft.commitIndex
  replace: if (lastIndex(raft.log) >= snapshot.index) raft.commitIndex
- step: "1.5"
  name: acknowledges-beyond-the-snapshot
  mistake: Answers that its whole log matches, also the entries after the snapshot, which may be from another leader.
  file: raft/snapshot.ts
  find: "matchIndex: raft.commitIndex"
  replace: "matchIndex: lastIndex(raft.log)"
- step: "1.5"
  name: believes-the-leader-dead-during-a-snapshot
  mistake: A snapshot does not reset the election timer, so a member that installs one soon starts an election.
  file: raft/snapshot.ts
  find: |-
    raft.electionElapsed = 0
      const { snapshot, from } = request
  replace: const { snapshot, from } = request
- step: "1.5"
  name: replaces-the-log-and-not-the-state
  mistake: The log begins after the snapshot, but the state machine never gets the content of the snapshot.
  file: raft/snapshot.ts
  find: |2-
      raft.stableIndex = snapshot.index
      raft.receivedSnapshot = snapshot
  replace: |2-
      raft.stableIndex = snapshot.index
- step: "1.5"
  name: disk-lags-behind-the-snapshot
  mistake: Does not update stableIndex after a snapshot.
  file: raft/snapshot.ts
  find: |2-
      raft.stableIndex = snapshot.index
      raft.receivedSnapshot = snapshot
  replace: |2-
      raft.receivedSnapshot = snapshot
- step: "1.5"
  name: takes-a-file-for-a-promise
  mistake: Starts from any snapshot file that it finds, also from one that a crash left without its snapshot record.
  file: wal/replay-after.ts
  find: marks.some((mark) => mark.index === index && mark.term === term)
  replace: marks.length >= 0 && index + term > 0
- step: "1.5"
  name: starts-from-the-oldest-snapshot
  mistake: Starts from the oldest usable snapshot, so the log that the newest one made unnecessary is missed.
  file: wal/replay-after.ts
  find: .sort((a, b) => b.index - a.index)
  replace: .sort((a, b) => a.index - b.index)
- step: "1.5"
  name: brings-void-entries-back
  demo: true
  mistake: After a restart, entries follow a leader's snapshot that it had made void, and the log ends in an old term.
  file: wal/replay-after.ts
  find: |2-
        entries.length = 0
  replace: "      hardState = record.hardState ?? hardState"
- step: "1.5"
  name: goes-back-behind-a-leaders-snapshot
  mistake: When the leader's snapshot cannot be read, starts from the log before it, and so loses entries that it has acknowledged.
  file: wal/replay-after.ts
  find: if (mark.index > snapshot.index) throw
  replace: if (mark.index < snapshot.index) throw
- step: "1.5"
  name: overlooks-a-missing-file
  mistake: Does not notice that the entries between snapshot and log are gone.
  file: wal/replay-after.ts
  find: if (entry.index > next) throw
  replace: if (entry.index < 0) throw
- step: "1.5"
  name: deletes-the-file-with-the-mark
  mistake: Deletes the file that ends with the snapshot's last entry, and with it the snapshot record.
  file: wal/replay-after.ts
  find: firstIndex <= snapshotIndex)
  replace: firstIndex <= snapshotIndex + 1)
- step: "1.5"
  name: keeps-nothing-for-those-who-lag
  mistake: Deletes all entries up to the snapshot, so a follower that lacks one entry gets the whole snapshot.
  file: wal/replay-after.ts
  find: appliedIndex - policy.catchUpEntries
  replace: appliedIndex
- step: "1.5"
  name: last-record-decides
  mistake: "Takes the hard state of the last record. If it has none, the member forgets its vote and can vote twice in a term."
  file: wal/replay-after.ts
  find: "hardState = record.hardState ?? hardState"
  replace: "hardState = record.hardState"
- step: "1.5"
  name: snapshot-replaces-the-vote
  mistake: "A leader's snapshot replaces not only the log but also the vote, so the member can vote twice in a term."
  file: wal/replay-after.ts
  find: "entries.length = 0\n"
  replace: "entries.length = 0\n      hardState = undefined\n"
- step: "1.5"
  name: skips-the-record-of-an-older-snapshot
  mistake: Skips the whole record of an older snapshot, with its vote and its entries.
  file: wal/replay-after.ts
  find: "hardState = record.hardState ?? hardState"
  replace: "if (record.snapshot && record.snapshot.index < snapshot.index) continue\n    hardState = record.hardState ?? hardState"
- step: "1.5"
  name: takes-the-files-for-sorted
  mistake: Reverses the snapshot files instead of sorting them.
  file: wal/replay-after.ts
  find: ".sort((a, b) => b.index - a.index)"
  replace: ".reverse()"
- step: "1.6"
  name: version-survives-deletion
  demo: true
  hint: versionAt
  mistake: Looks for the newest value and skips deletions, so a deleted key is still there.
  file: mvcc/versions.ts
  find: return versions.findLast((version) => version.revision <= revision)?.kv
  replace: return versions.findLast((version) => version.revision <= revision && version.kv)?.kv
- step: "1.6"
  name: reads-one-revision-late
  mistake: A read at a revision does not see that revision's own change.
  file: mvcc/versions.ts
  find: return versions.findLast((version) => version.revision <= revision)?.kv
  replace: return versions.findLast((version) => version.revision < revision)?.kv
- step: "1.6"
  name: create-revision-moves
  mistake: Every put counts as a creation.
  file: mvcc/versions.ts
  find: "createRevision: previous?.createRevision ?? revision"
  replace: "createRevision: revision"
- step: "1.6"
  name: limits-before-sorting
  mistake: Sorts after applying the limit, so the newest key is only the newest of the first few.
  file: mvcc/selection.ts
  find: const kept = sorted(found.filter(revisionFilter(selection)), selection)
  replace: const kept = sorted(found.filter(revisionFilter(selection)).slice(0, selection.limit || undefined), selection)
- step: "1.6"
  name: counts-what-is-left
  mistake: The count is of what is returned instead of what is there.
  file: mvcc/selection.ts
  find: "return { kvs, more: limited.length < kept.length, count }"
  replace: "return { kvs, more: limited.length < kept.length, count: kvs.length }"
- step: "1.6"
  name: range-end-included
  mistake: Includes the end of a range in the range.
  file: mvcc/byte-range.ts
  find: key < range.rangeEnd)
  replace: key <= range.rangeEnd)
- step: "1.6"
  name: future-is-the-present
  mistake: A read at a revision that is yet to come is answered from what is there now.
  file: mvcc/operations.ts
  find: if (revision > store.revision) throw etcdErrors.futureRevision()
  replace: if (Number.isNaN(revision)) throw etcdErrors.futureRevision()
- step: "1.6"
  name: shows-previous-unasked
  mistake: Returns the previous key-value to those who did not ask.
  file: mvcc/operations.ts
  find: "return request.prevKv && previous ? { prevKv: previous } : {}"
  replace: "return previous ? { prevKv: previous } : {}"
- step: "1.6"
  name: empties-stored-values
  mistake: Empties the values of the key-values it was given, which are those of the store.
  file: mvcc/selection.ts
  find: |-
    limited.map((kv) => ({ ...kv, value: '' }))
  replace: |-
    limited.map((kv) => Object.assign(kv, { value: '' }))
- step: "1.6"
  name: sorts-revisions-as-text
  mistake: Revision 17 comes before revision 3.
  file: mvcc/selection.ts
  find: |-
    a[field] < b[field] ? -sign : a[field] > b[field] ?
  replace: |-
    String(a[field]) < String(b[field]) ? -sign : String(a[field]) > String(b[field]) ?
- step: "1.6"
  name: compares-as-people-do
  mistake: Compares keys in the order of a dictionary, where capitals stand beside small letters.
  file: mvcc/byte-range.ts
  find: return key >= range.key &&
  replace: return key.localeCompare(range.key) >= 0 &&
- step: "1.6"
  name: reads-what-is-compacted
  mistake: A read below the compacted revision is answered from what is left of it.
  file: mvcc/operations.ts
  find: if (revision < store.compactRevision) throw etcdErrors.compacted()
  replace: ''
- step: "1.6"
  name: compacted-revision-itself
  mistake: Refuses the compacted revision itself.
  file: mvcc/operations.ts
  find: |-
    revision < store.compactRevision
  replace: |-
    revision <= store.compactRevision
- step: "1.6"
  name: ignored-lease-of-no-key
  mistake: Keeps the lease of a key that is not there.
  file: mvcc/operations.ts
  find: if ((request.ignoreValue || request.ignoreLease) && !previous)
  replace: if (request.ignoreValue && !previous)
- step: "1.6"
  name: more-counts-what-is-filtered
  mistake: Says that there is more if a filter, and not the limit, has removed keys.
  file: mvcc/selection.ts
  find: "more: limited.length < kept.length"
  replace: "more: selection.limit > 0 && count > selection.limit"
- step: "1.7"
  name: missing-key-satisfies-value
  mistake: A key that does not exist counts as having an empty value.
  file: mvcc/txn.ts
  find: return kv !== undefined && relates(kv.value, compare.result, compare.value ?? '')
  replace: return relates(kv?.value ?? '', compare.result, compare.value ?? '')
- step: "1.7"
  name: lease-ids-as-numbers
  mistake: Compares 64-bit ids as JavaScript numbers, which cannot tell neighbours apart.
  file: mvcc/txn.ts
  find: relates(BigInt(lease), compare.result, BigInt(compare.lease ?? 0))
  replace: relates(Number(lease), compare.result, Number(compare.lease ?? 0))
- step: "1.7"
  name: any-comparison-will-do
  mistake: Runs `success` when one of the comparisons holds.
  file: mvcc/txn.ts
  find: const succeeded = request.compare.every((compare) => rangeHolds(store, compare))
  replace: const succeeded = request.compare.length === 0 || request.compare.some((compare) => rangeHolds(store, compare))
- step: "1.7"
  name: put-and-delete-of-one-key
  hint: checkWritesOnce
  mistake: Looks only for two puts, not for a put inside a deleted range.
  file: mvcc/txn.ts
  find: if (isPutTwice || clash(all.puts, added.deletes) || clash(added.puts, all.deletes)) throw etcdErrors.duplicateKey()
  replace: if (isPutTwice) throw etcdErrors.duplicateKey()
- step: "1.7"
  name: compaction-takes-the-present
  demo: true
  mistake: Drops the version that still answers reads at the compacted revision.
  file: mvcc/versions.ts
  find: "return versions.slice(isGone ? newest + 1 : newest)"
  replace: return versions.slice(newest + 1)
- step: "1.7"
  name: deleted-keys-stay-forever
  mistake: Old deletions are kept, so the store grows with every key there ever was.
  file: mvcc/versions.ts
  find: const isGone = versions[newest]!.kv === undefined && versions[newest]!.revision < revision
  replace: const isGone = versions.length === 0
- step: "1.7"
  name: compacts-twice
  mistake: Compacting again at the same revision is not refused.
  file: mvcc/txn.ts
  find: if (revision <= store.compactRevision) throw etcdErrors.compacted()
  replace: if (revision < store.compactRevision) throw etcdErrors.compacted()
- step: "1.7"
  name: nested-lists-unchecked
  mistake: "Compares a nested transaction with the operations around it, but not with itself."
  file: mvcc/txn.ts
  find: "const branches = [collectWrites(requestTxn.success), collectWrites(requestTxn.failure)]"
  replace: "const branches = [...requestTxn.success, ...requestTxn.failure].map(writesOf)"
- step: "1.7"
  name: only-the-first-deletion-counts
  mistake: Compares a put only with the first range that is deleted.
  file: mvcc/txn.ts
  find: "deletes.some((range)"
  replace: "deletes.slice(0, 1).some((range)"
- step: "1.8"
  name: skips-a-revision-in-catch-up
  mistake: Moves one revision too far, so one change is never seen.
  file: watch/watcher.ts
  find: Math.max(watcher.nextRevision, reached + 1)
  replace: Math.max(watcher.nextRevision, reached + 2)
- step: "1.8"
  name: reports-a-revision-twice
  mistake: Stays at the last revision it reported.
  file: watch/watcher.ts
  find: Math.max(watcher.nextRevision, reached + 1)
  replace: Math.max(watcher.nextRevision, reached)
- step: "1.8"
  name: jumps-to-the-present
  mistake: Moves the position of the watcher to the store's revision, and skips events that it has not received.
  file: watch/watcher.ts
  find: const reached = changes.at(-1)?.revision ?? history.revision
  replace: const reached = history.revision
- step: "1.8"
  name: hides-compaction
  demo: true
  hint: stepWatcher
  mistake: A watch continues from the oldest revision that is left, and does not report the gap.
  file: watch/watcher.ts
  find: if (watcher.nextRevision < history.compactRevision) {
  replace: if (watcher.nextRevision < 0) {
- step: "1.8"
  name: filters-swapped
  mistake: Confuses the filters NOPUT and NODELETE.
  file: watch/watcher.ts
  find: "event.type === 'PUT' ? 'NOPUT' : 'NODELETE'"
  replace: "event.type === 'PUT' ? 'NODELETE' : 'NOPUT'"
- step: "1.8"
  name: now-is-included
  mistake: A watch without a start revision begins with the last change before it.
  file: watch/watcher.ts
  find: "request.startRevision : revision + 1"
  replace: "request.startRevision : revision"
- step: "1.9"
  name: reads-from-a-deposed-leader
  hint: releaseReads
  mistake: Answers from the leader's own commit index without asking anybody.
  file: raft/read-index.ts
  find: const confirmed = quorumIndex(raft.voters.map(roundOf))
  replace: const confirmed = quorumIndex([raft.readRound])
- step: "1.9"
  name: reads-before-the-first-commit
  mistake: A new leader reads at a commit index that may be old.
  file: raft/read-index.ts
  find: if (!knowsCommitted(raft)) {
  replace: if (raft.commitIndex < 0) {
- step: "1.9"
  name: shares-a-round-that-was-sent
  hint: beginRead
  mistake: A read joins the round of an earlier one, so an answer that was already on its way confirms it.
  file: raft/read-index.ts
  find: raft.readRound += 1
  replace: if (raft.pendingReads.length === 0 || !raft.mustAnnounce) raft.readRound += 1
- step: "1.9"
  name: old-answers-confirm
  mistake: A late answer to an old round replaces the answer to a newer one.
  file: raft/read-index.ts
  find: progress.readRound = Math.max(progress.readRound, round)
  replace: progress.readRound = round
- step: "1.9"
  name: releases-everything
  mistake: One confirmed round releases all reads, also those of later rounds.
  file: raft/read-index.ts
  find: |-
    raft.pendingReads = waiting.filter((read) => read.round > confirmed)
  replace: |-
    raft.pendingReads = []
- step: "1.9"
  name: forgets-to-ask
  mistake: The round begins, but nobody is told until the next heartbeat.
  file: raft/read-index.ts
  find: |-
    round: raft.readRound })
      raft.mustAnnounce = true
  replace: "round: raft.readRound })"
- step: "1.9"
  name: waits-for-the-whole-log
  mistake: Reads wait for entries that are not committed.
  file: raft/read-index.ts
  find: "index: raft.commitIndex, round"
  replace: "index: raft.log.entries.length, round"
- step: "1.9"
  name: answers-at-a-later-index
  mistake: Forgets the index that was noted when the read began.
  file: raft/read-index.ts
  find: "raft.confirmedReads.push({ context, index })"
  replace: "raft.confirmedReads.push({ context, index: raft.commitIndex })"
- step: "1.9"
  name: reads-that-wait-change-places
  mistake: Keeps the reads that still wait in the reverse order.
  file: raft/read-index.ts
  find: raft.pendingReads = waiting.filter((read) => read.round > confirmed)
  replace: raft.pendingReads = waiting.filter((read) => read.round > confirmed).reverse()
- step: "1.9"
  name: learners-confirm-reads
  mistake: Counts learners, too, so an old leader with two learners answers reads from old data.
  file: raft/read-index.ts
  find: quorumIndex(raft.voters.map(roundOf))
  replace: quorumIndex(Object.values(raft.progress).map((one) => one.readRound))
- step: "1.9"
  name: one-answer-is-enough
  mistake: The first answer releases a read, although a majority may already follow another leader.
  file: raft/read-index.ts
  find: const confirmed = quorumIndex(raft.voters.map(roundOf))
  replace: const confirmed = Math.max(...raft.voters.filter((id) => id !== raft.id).map((id) => raft.progress[id]!.readRound))
- step: "1.9"
  name: answers-at-once
  demo: true
  mistake: Releases a read at once, because the member believes that it leads.
  file: raft/read-index.ts
  find: |-
    raft.readRound += 1
      raft.progress[raft.id]!.readRound = raft.readRound
      raft.pendingReads.push({ context, from, index: raft.commitIndex, round: raft.readRound })
      raft.mustAnnounce = true
  replace: |-
    if (raft.role === 'leader') {
        raft.confirmedReads.push({ context, index: raft.commitIndex })
      }
- step: "1.9"
  name: any-answer-counts
  mistake: Uses one round for all reads, so an answer from before a read confirms it.
  file: raft/read-index.ts
  find: |-
    raft.readRound += 1
  replace: |-
    raft.readRound = 1
- step: "1.10"
  name: revives-the-dead
  mistake: A lease that has expired can be renewed until its revocation is committed.
  file: lease/lessor.ts
  find: if (!lease || lease.expiresAtMs <= nowMs) throw etcdErrors.leaseNotFound()
  replace: if (!lease) throw etcdErrors.leaseNotFound()
- step: "1.10"
  name: new-leader-knows-nothing-of-renewals
  mistake: With a new leader, leases expire that the old leader had just renewed.
  file: lease/lessor.ts
  find: if (isLeader && !this.#isLeader) {
  replace: if (isLeader && this.#leases.size < 0) {
- step: "1.10"
  name: leases-never-end-while-one-leads
  demo: true
  mistake: Every report that this member is still the leader gives all leases their full time again.
  file: lease/lessor.ts
  find: if (isLeader && !this.#isLeader) {
  replace: if (isLeader) {
- step: "1.10"
  name: followers-expire-leases
  hint: Lessor.expired
  mistake: Every member lets leases expire by its own clock, not only the leader.
  file: lease/lessor.ts
  find: if (!this.#isLeader) return []
  replace: if (nowMs < 0) return []
- step: "1.10"
  name: key-stays-on-its-old-lease
  hint: Lessor.follow
  mistake: A key that was put again without a lease is still deleted when the old lease expires.
  file: lease/lessor.ts
  find: if (before !== undefined) this.#leases.get(before)?.keys.delete(kv.key)
  replace: if (before === kv.lease) this.#leases.get(before)?.keys.delete(kv.key)
- step: "1.10"
  name: stops-at-a-key-without-a-lease
  mistake: Ignores the rest of a change after a key without a lease, so those keys outlive their lease.
  file: lease/lessor.ts
  find: "if (!lease) continue"
  replace: "if (!lease) return"
- step: "1.10"
  name: revokes-in-the-order-of-a-language
  mistake: Sorts the keys with localeCompare, so members with different locales delete them in different orders.
  file: lease/lessor.ts
  find: return [...lease.keys].sort()
  replace: return [...lease.keys].sort((a, b) => a.localeCompare(b))
- step: "1.11"
  name: asking-raises-the-term
  mistake: Increases the term before the pre-vote, so a member that was cut off forces a new election when it returns.
  file: raft/pre-vote.ts
  find: raft.role = 'pre-candidate'
  replace: |-
    raft.role = 'pre-candidate'
      raft.term += 1
- step: "1.11"
  name: asking-gives-the-vote-away
  mistake: A pre-candidate votes for itself in a term in which it has voted already.
  file: raft/pre-vote.ts
  find: |-
    raft.leader = null
      resetRole(raft)
  replace: |-
    raft.leader = null
      raft.votedFor = raft.id
      resetRole(raft)
- step: "1.11"
  name: says-yes-while-it-hears-a-leader
  mistake: Grants a pre-vote although it hears from a leader.
  file: raft/pre-vote.ts
  find: return !asked.hearsFromLeader && isUpToDate(request, asked)
  replace: return isUpToDate(request, asked)
- step: "1.11"
  name: says-yes-to-any-log
  mistake: Grants a pre-vote to a member whose log is not up to date.
  file: raft/pre-vote.ts
  find: return !asked.hearsFromLeader && isUpToDate(request, asked)
  replace: return !asked.hearsFromLeader
- step: "1.11"
  name: never-gives-up-asking
  mistake: Remains a pre-candidate although a majority has refused.
  file: raft/pre-vote.ts
  find: if (outcome === 'lost') becomeFollower(raft, raft.term, null)
  replace: ""
- step: "1.11"
  name: stands-without-a-majority
  mistake: Starts the election before a majority has granted the pre-vote.
  file: raft/pre-vote.ts
  find: if (outcome === 'won') standForElection(raft, false)
  replace: if (outcome !== 'lost') standForElection(raft, false)
- step: "1.11"
  name: faithful-for-its-own-patience
  mistake: Refuses votes until its own random timeout is over, instead of the shortest one, so elections take longer.
  file: raft/check-quorum.ts
  find: raft.electionElapsed < raft.timing.electionTicks
  replace: raft.electionElapsed < raft.electionTimeout
- step: "1.11"
  name: leader-hears-no-leader
  mistake: A leader does not count itself as a leader that it hears from, so it grants votes to others.
  file: raft/check-quorum.ts
  find: if (raft.role === 'leader') return true
  replace: if (raft.role === 'leader') return false
- step: "1.11"
  name: faithful-to-nobody
  mistake: A member that has just started refuses votes as if it had heard from a leader, so no election is possible.
  file: raft/check-quorum.ts
  find: return raft.leader !== null && raft.electionElapsed
  replace: return raft.electionElapsed
- step: "1.11"
  name: refuses-the-leaders-own-wish
  mistake: Refuses its vote also to the member to which the leader transfers its leadership.
  file: raft/check-quorum.ts
  find: return raft.features.checkQuorum && !request.leadershipTransfer
  replace: return raft.features.checkQuorum
- step: "1.11"
  name: never-steps-down
  demo: true
  mistake: A leader that gets no answers does not step down.
  file: raft/check-quorum.ts
  find: return raft.leaderTicks - quorumIndex(heardAt) >= raft.timing.electionTicks
  replace: return raft.leaderTicks < quorumIndex(heardAt)
- step: "1.11"
  name: one-answer-keeps-the-office
  mistake: A single answer keeps the leader in place, instead of those of a majority.
  file: raft/check-quorum.ts
  find: return raft.leaderTicks - quorumIndex(heardAt) >= raft.timing.electionTicks
  replace: return raft.leaderTicks - Math.max(...Object.values(raft.heardAt), 0) >= raft.timing.electionTicks
- step: "1.11"
  name: does-not-hear-itself
  hint: hasLostQuorum
  mistake: The leader does not count itself, so both other members of three must answer.
  file: raft/check-quorum.ts
  find: "id === raft.id ? raft.leaderTicks : (raft.heardAt[id] ?? 0)"
  replace: "raft.heardAt[id] ?? 0"
- step: "1.11"
  name: learners-count-as-voters
  mistake: Counts the answers of learners, so a leader stays although no majority of the voters answers.
  file: raft/check-quorum.ts
  find: const heardAt = raft.voters.map(
  replace: const heardAt = [...raft.voters, ...raft.learners].map(
- step: "1.11"
  name: learners-keep-a-leader-in-office
  mistake: Counts answers of members without a vote.
  file: raft/check-quorum.ts
  find: const heardAt = raft.voters.map(
  replace: const heardAt = [...new Set([...raft.voters, ...Object.keys(raft.heardAt)])].map(
- step: "1.11"
  name: lease-from-the-newest-round
  mistake: Uses heartbeats for the lease that no majority has answered.
  file: raft/lease-reads.ts
  find: raft.leaseRounds.findLast((one) => one.round <= answered)
  replace: raft.leaseRounds.at(-1 + Math.min(answered, 0))
- step: "1.11"
  name: lease-without-end
  mistake: The lease never expires once a round was answered.
  file: raft/lease-reads.ts
  find: return raft.leaderTicks - round.sentAt < raft.timing.electionTicks - 1
  replace: return raft.leaderTicks >= round.sentAt
- step: "1.11"
  name: lease-a-tick-too-long
  mistake: The lease lasts one tick too long, although members do not tick at the same time.
  file: raft/lease-reads.ts
  find: return raft.leaderTicks - round.sentAt < raft.timing.electionTicks - 1
  replace: return raft.leaderTicks - round.sentAt < raft.timing.electionTicks
- step: "1.11"
  name: lease-after-an-offer
  mistake: Uses its lease after it has sent TimeoutNow, although another member may start an election at any time.
  file: raft/lease-reads.ts
  find: if (!round || raft.hasSentTimeoutNow) return false
  replace: if (!round) return false
- step: "1.11"
  name: learners-renew-the-lease
  mistake: Answers of learners renew the lease, although learners do not vote.
  file: raft/lease-reads.ts
  find: quorumIndex(raft.voters.map((id) => raft.progress[id]!.readRound))
  replace: quorumIndex(Object.values(raft.progress).map((one) => one.readRound))
- step: "1.11"
  name: lease-needs-that-very-round
  mistake: Has no lease if the round that a majority has answered was started by a read.
  file: raft/lease-reads.ts
  find: "one.round <= answered"
  replace: "one.round === answered"
- step: "1.12"
  name: tells-it-too-early
  hint: continueTransfer
  mistake: The transferee starts its election without the whole log, and may lose it.
  file: raft/transfer.ts
  find: if (to === null || raft.progress[to]?.matchIndex !== lastIndex(raft.log)) return
  replace: if (to === null) return
- step: "1.12"
  name: hands-over-to-anybody
  mistake: Accepts a learner, or somebody unknown, as the next leader.
  file: raft/transfer.ts
  find: if (raft.role !== 'leader' || !otherVoters(raft).includes(to)) return false
  replace: if (raft.role !== 'leader' || to === raft.id) return false
- step: "1.12"
  name: hands-over-to-itself
  mistake: A leader transfers the leadership to itself, and accepts no proposals in the meantime.
  file: raft/transfer.ts
  find: "!otherVoters(raft).includes(to)"
  replace: "!raft.voters.includes(to)"
- step: "1.12"
  name: followers-hand-over-too
  mistake: A follower starts a transfer of leadership.
  file: raft/transfer.ts
  find: if (raft.role !== 'leader' || !otherVoters(raft).includes(to)) return false
  replace: if (!otherVoters(raft).includes(to)) return false
- step: "1.12"
  name: asking-again-starts-again
  mistake: Each repeated request starts the transfer again, so it may never end.
  file: raft/transfer.ts
  find: if (raft.transferee === to) return true
  replace: ""
- step: "1.12"
  name: first-transfer-wins
  mistake: A transfer to a dead member cannot be replaced by a better one.
  file: raft/transfer.ts
  find: if (raft.transferee === to) return true
  replace: if (raft.transferee !== null) return true
- step: "1.12"
  name: never-gives-up
  mistake: If the transferee is down, the cluster never accepts writes again.
  file: raft/transfer.ts
  find: if (raft.transferElapsed >= raft.timing.electionTicks) raft.transferee = null
  replace: ""
- step: "1.12"
  name: asks-before-taking-over
  demo: true
  mistake: The transferee starts with a pre-vote, which members refuse that hear from the leader.
  file: raft/transfer.ts
  find: standForElection(raft, true)
  replace: standForElection(raft, false)
- step: "1.12"
  name: learners-take-over
  mistake: A learner starts an election, and so increases the term.
  file: raft/transfer.ts
  find: if (raft.role === 'leader' || !raft.voters.includes(raft.id)) return
  replace: if (raft.role === 'leader') return
- step: "1.12"
  name: forgets-the-offer
  mistake: Does not note that it has sent TimeoutNow, so it still serves lease reads while another member may win an election.
  file: raft/transfer.ts
  find: raft.hasSentTimeoutNow = true
  replace: ""
- step: "1.12"
  name: takes-the-offer-back
  mistake: "When a transfer ends, forgets that it has sent TimeoutNow. The message may still arrive, and the leader serves lease reads while another member wins."
  file: raft/transfer.ts
  find: "if (raft.transferElapsed >= raft.timing.electionTicks) raft.transferee = null"
  replace: "if (raft.transferElapsed < raft.timing.electionTicks) return\n  raft.transferee = null\n  raft.hasSentTimeoutNow = false"
- step: "1.12"
  name: new-transfer-new-offer
  mistake: "When another transfer begins, forgets that the first transferee was told to start an election."
  file: raft/transfer.ts
  find: "raft.transferElapsed = 0"
  replace: "raft.transferElapsed = 0\n  raft.hasSentTimeoutNow = false"
- step: "1.13"
  name: changes-two-at-once
  demo: true
  hint: mayChangeMembers
  mistake: Begins a change before the last one is complete. Then two majorities may have no member in common, and one term may have two leaders.
  file: raft/membership.ts
  find: 'return knowsCommitted(raft) && raft.pendingChangeIndex <= raft.appliedIndex'
  replace: return knowsCommitted(raft)
- step: "1.13"
  name: committed-is-enough
  hint: mayChangeMembers
  mistake: Begins the next change when the last one is committed, but not yet applied.
  file: raft/membership.ts
  find: raft.pendingChangeIndex <= raft.appliedIndex
  replace: raft.pendingChangeIndex <= raft.commitIndex
- step: "1.13"
  name: forgets-the-pending-change
  mistake: Does not note the index of its own change, so it can begin another one at once.
  file: raft/membership.ts
  find: raft.pendingChangeIndex = index
  replace: ""
- step: "1.13"
  name: new-leader-forgets-the-pending-change
  mistake: A new leader ignores an unfinished change of the old leader.
  file: raft/membership.ts
  find: raft.pendingChangeIndex = lastIndex(raft.log)
  replace: raft.pendingChangeIndex = 0
- step: "1.13"
  name: changes-while-handing-over
  mistake: Appends while it hands over, so the transferee never has the whole log.
  file: raft/membership.ts
  find: "if (raft.role !== 'leader' || raft.transferee !== null) return false"
  replace: "if (raft.role !== 'leader') return false"
- step: "1.13"
  name: followers-change-members
  mistake: A member that does not lead appends to its log.
  file: raft/membership.ts
  find: "if (raft.role !== 'leader' || raft.transferee !== null) return false"
  replace: if (raft.transferee !== null) return false
- step: "1.13"
  name: takes-effect-when-appended
  mistake: The leader uses the new members before the change is committed.
  file: raft/membership.ts
  find: raft.pendingChangeIndex = index
  replace: |-
    raft.pendingChangeIndex = index
      applyChange(raft, change)
- step: "1.13"
  name: learner-counts-in-the-quorum
  mistake: A learner is made a voter at once.
  file: raft/membership.ts
  find: 'return { voters, learners: [...without(learners), member] }'
  replace: 'return { voters: [...voters, member], learners }'
- step: "1.13"
  name: promoted-learner-stays-one
  mistake: A learner that becomes a voter also stays in the list of learners, so it gets every message twice.
  file: raft/membership.ts
  find: "if (kind === 'AddVoter') return { voters: [...voters, member], learners: without(learners) }"
  replace: "if (kind === 'AddVoter') return { voters: [...voters, member], learners }"
- step: "1.13"
  name: counts-a-voter-twice
  mistake: A voter that is added again is counted twice.
  file: raft/membership.ts
  find: 'if (voters.includes(member)) return { voters, learners }'
  replace: ""
- step: "1.13"
  name: removes-only-voters
  mistake: A learner cannot be removed.
  file: raft/membership.ts
  find: "if (kind === 'Remove') return { voters: without(voters), learners: without(learners) }"
  replace: "if (kind === 'Remove') return { voters: without(voters), learners }"
- step: "1.13"
  name: removed-leader-goes-on
  mistake: A leader that was removed goes on leading.
  file: raft/membership.ts
  find: |-
    if (!voters.includes(raft.id)) {
        becomeFollower(raft, raft.term, null)
        return
      }
  replace: ""
- step: "1.13"
  name: remembers-who-was-removed
  mistake: Keeps the progress of a removed member.
  file: raft/membership.ts
  find: |-
    if (change.kind === 'Remove') delete raft.progress[change.member]
      else if (!raft.progress[change.member])
  replace: 'if (!raft.progress[change.member])'
- step: "1.13"
  name: forgets-what-a-learner-has
  mistake: The leader forgets the progress of a learner that becomes a voter.
  file: raft/membership.ts
  find: 'else if (!raft.progress[change.member]) admitMember(raft, change.member)'
  replace: else admitMember(raft, change.member)
- step: "1.13"
  name: forgets-to-count-again
  mistake: After a removal, entries that now have a majority are committed only after the next answer.
  file: raft/membership.ts
  find: raft.progressChanged = true
  replace: ""
- step: "1.13"
  name: learners-stand
  mistake: A learner or a removed member starts an election.
  file: raft/membership.ts
  find: 'if (raft.receivedSnapshot !== null || !raft.voters.includes(raft.id)) return false'
  replace: if (raft.receivedSnapshot !== null) return false
- step: "1.13"
  name: stands-with-a-change-unapplied
  mistake: Starts an election although it has a committed change that is not applied.
  file: raft/membership.ts
  find: 'return !entriesToApply(raft.log, raft.appliedIndex, raft.commitIndex).some((entry) => entry.change)'
  replace: return true
- step: "1.13"
  name: stands-with-a-snapshot-unapplied
  mistake: Starts an election although it is about to install a snapshot with other members.
  file: raft/membership.ts
  find: 'if (raft.receivedSnapshot !== null || !raft.voters.includes(raft.id)) return false'
  replace: if (!raft.voters.includes(raft.id)) return false
- step: "1.13"
  name: promotes-too-early
  mistake: Counts a learner as caught up when it has half of the log.
  file: raft/membership.ts
  find: CAUGHT_UP = 0.9
  replace: CAUGHT_UP = 0.5
- step: "1.13"
  name: strangers-have-caught-up
  mistake: Counts a member as caught up whose progress is unknown.
  file: raft/membership.ts
  find: 'return progress !== undefined && progress.matchIndex >='
  replace: 'return progress === undefined || progress.matchIndex >='
- step: "1.13"
  name: looks-only-at-the-next-entry
  mistake: Overlooks a committed change if a command waits before it.
  file: raft/membership.ts
  find: "raft.commitIndex).some("
  replace: "raft.commitIndex).slice(0, 1).some("
- step: "1.14"
  name: never-advances
  mistake: Does the work of a Ready, but does not tell Raft, which hands out the same work again.
  file: small-etcd.ts
  find: raft.advance(ready)
  replace: void ready
- step: "1.14"
  name: ticks-once
  mistake: Takes the clock's timer for an interval, so Raft gets one tick and never starts an election.
  file: small-etcd.ts
  find: clock.setTimer(TICK_MS, tick)
  replace: void TICK_MS
- step: "1.14"
  name: parses-the-empty-entry
  mistake: Takes a new leader's empty entry for a command, and the error ends the loop.
  file: small-etcd.ts
  find: if (data === '') return
  replace: if (data === undefined) return
- step: "1.14"
  name: sends-before-the-disk-has-it
  hint: stage 6
  mistake: Does not wait for the disk, so a follower confirms an entry that a power failure can still lose.
  file: small-etcd.ts
  find: await disk.append(
  replace: void disk.append(
- step: "1.14"
  name: stores-only-entries
  mistake: Writes to the disk only when there are entries, so a vote is forgotten in a crash.
  file: small-etcd.ts
  find: if (hardState || entries.length > 0)
  replace: if (entries.length > 0)
- step: "1.14"
  name: two-loops-at-once
  hint: stage 4
  mistake: Starts the loop for each message, also while another one waits for the disk.
  file: small-etcd.ts
  find: raft.step(message)
  replace: raft.step(message); if (raft.hasReady()) void run()
- step: "1.14"
  name: does-not-compare
  mistake: Lets every write succeed, so a client overwrites what it has never seen.
  file: small-etcd.ts
  find: (old?.modRevision ?? 0) !== modRevision
  replace: modRevision < 0
- step: "1.14"
  name: compares-before-proposing
  hint: stage 4
  mistake: Compares with its own copy before the proposal, so two writers of the same moment both succeed.
  file: small-etcd.ts
  find: return { compareAndPut, list, watch }
  replace: |-
    const present = (key: string) => keys.get(key)?.modRevision ?? 0
    async function put(key: string, value: string | undefined): Promise<Outcome> {
      const outcome = await compareAndPut(key, present(key), value)
      return outcome.succeeded ? outcome : put(key, value)
    }
    return { list, watch, compareAndPut: async (key, seen, value) => (present(key) === seen ? put(key, value) : { succeeded: false }) }
- step: "1.14"
  name: ids-from-a-counter
  mistake: Counts its requests from 0 on every member, and takes the outcome of another member's write for its own.
  file: small-etcd.ts
  find: |-
    const id = uniqueId()
        const command
  replace: |-
    const id = String(history.length + writes.size)
        const command
- step: "1.14"
  name: lists-its-own-copy
  hint: stage 5
  mistake: Answers a list from its own copy, which may be behind.
  file: small-etcd.ts
  find: reads.set(id, undefined)
  replace: reads.set(id, 0)
- step: "1.14"
  name: leader-lists-its-own-copy
  demo: true
  mistake: Trusts its copy while it believes that it is the leader, also when it has been replaced.
  file: small-etcd.ts
  find: reads.set(id, undefined)
  replace: "reads.set(id, raft.status().role === 'leader' ? 0 : undefined)"
- step: "1.14"
  name: lists-before-the-index-is-applied
  hint: stage 5
  mistake: Answers a list as soon as it knows how far the log is committed, although it has not applied that far.
  file: small-etcd.ts
  find: appliedIndex < reads.get(id)!
  replace: appliedIndex < 0
- step: "1.14"
  name: waits-forever
  mistake: Has no deadline, so the clients of a member that is cut off never hear anything.
  file: small-etcd.ts
  find: clock.now() >= deadline
  replace: deadline < 0
- step: "1.14"
  name: watches-from-now
  mistake: Reports only new changes, so those between a list and its watch are lost.
  file: small-etcd.ts
  find: of history.slice(revision))
  replace: of history.slice(history.length))
- step: "1.14"
  name: watch-repeats-on-a-slow-member
  mistake: Reports every new change, also one that the client has seen on a faster member.
  file: small-etcd.ts
  find: change.revision > revision && change.key
  replace: change.key
- step: "1.14"
  name: watch-never-stops
  mistake: Keeps reporting to a client that has stopped its watch.
  file: small-etcd.ts
  find: void watchers.delete(watcher)
  replace: undefined
- step: "1.14"
  name: forgets-old-changes
  mistake: Keeps only the last 1,000 changes for watches, so an old watch silently misses some.
  file: small-etcd.ts
  find: "of history.slice(revision))"
  replace: "of history.slice(revision).slice(-1_000))"
- step: "1.14"
  name: ids-begin-again-after-a-restart
  mistake: Makes ids of its name and a counter, and takes an entry from before its restart for a new request.
  file: small-etcd.ts
  find: "  let appliedIndex = 0\n"
  replace: "  let appliedIndex = 0\n  let count = 0\n  uniqueId = () => `${raft.status().id}-${++count}`\n"
- step: "1.14"
  name: waits-forever-for-a-leader
  mistake: Has a deadline only for the answer, and not for the wait for a leader.
  file: small-etcd.ts
  find: "(command))) await sleepOrGiveUp(deadline)"
  replace: "(command))) await sleep()"
- step: "1.14"
  name: list-has-the-revision-of-its-newest-key
  mistake: Gives a list the revision of its newest key, so a watch from there repeats a deletion.
  file: small-etcd.ts
  find: "revision: history.length, items"
  replace: "revision: Math.max(0, ...[...keys.values()].map((each) => each.modRevision)), items"
- step: "1.14"
  name: ids-from-a-counter-of-the-file
  mistake: Counts its requests outside startMember. In a cluster, each process counts from the same start.
  file: small-etcd.ts
  find: "export function startMember({ raft, disk, network, clock, uniqueId }: Member): Store {"
  replace: |-
    let count = 0
    const uniqueId = () => String(count++)
    export function startMember({ raft, disk, network, clock }: Member): Store {
- step: "1.14"
  name: same-value-skips-the-comparison
  mistake: A write with an old revision succeeds if the key has its value already.
  caughtBy: compares also if the value is the same
  file: small-etcd.ts
  find: "const old = keys.get(key)"
  replace: "const old = keys.get(key)\n    if (old && old.value === value) return { succeeded: true, revision: old.modRevision }"
- step: "1.14"
  name: one-watch-for-each-prefix
  mistake: A new watch replaces an earlier one with the same prefix.
  caughtBy: to every watch of its prefix
  file: small-etcd.ts
  find: "watchers.add(watcher)"
  replace: "for (const other of watchers) if (other.prefix === prefix) watchers.delete(other)\n    watchers.add(Object.assign(watcher, { prefix }))"
- step: "1.14"
  name: one-read-for-each-ready
  mistake: Looks only at the first read of a Ready, so other lists of the same moment time out.
  caughtBy: several lists of the same moment
  file: small-etcd.ts
  find: of ready.reads)
  replace: of ready.reads.slice(0, 1))
- step: "1.14"
  name: deletes-a-missing-key-with-any-revision
  mistake: Skips the comparison when it deletes a key that does not exist, so two deletions with one revision succeed.
  caughtBy: compares before it puts or deletes
  file: small-etcd.ts
  find: "(old?.modRevision ?? 0) !== modRevision"
  replace: "(old || value !== undefined) && (old?.modRevision ?? 0) !== modRevision"
- step: "1.14"
  name: ticks-at-each-message
  mistake: Ticks whenever a message arrives, so the time of Raft runs too fast.
  caughtBy: ticks at the pace
  file: small-etcd.ts
  find: raft.step(message)
  replace: raft.step(message); raft.tick()
- step: "1.14"
  name: advances-twice
  mistake: Calls advance twice for one Ready.
  caughtBy: elects a leader
  file: small-etcd.ts
  find: raft.advance(ready)
  replace: raft.advance(ready); raft.advance(ready)
- step: "1.14"
  name: changes-its-ready
  mistake: Takes the messages out of the Ready, which it may only read.
  caughtBy: elects a leader
  file: small-etcd.ts
  find: of ready.messages)
  replace: of (ready.messages as never[]).splice(0))
- step: "1.14"
  name: throws-in-a-timer
  mistake: Throws the error of a timeout in a timer, which ends the process in a cluster.
  caughtBy: confirms no write
  file: small-etcd.ts
  find: writes.set(id, undefined)
  replace: "writes.set(id, undefined)\n    clock.setTimer(TIMEOUT_MS - 1, () => { if (writes.has(id)) throw new Error('request timed out') })"
- step: "1.14"
  name: revision-of-a-change-is-a-string
  mistake: "Reports the revision of a change as a string, so a client takes \"10\" for less than \"9\"."
  caughtBy: reports new changes
  file: small-etcd.ts
  find: "onChange(change)\n"
  replace: "onChange({ ...change, revision: String(change.revision) as never })\n"
- step: "1.14"
  name: revision-of-a-key-is-a-string
  mistake: Lists the revision of a key as a string, which no later comparison matches.
  caughtBy: lists what was written
  file: small-etcd.ts
  find: history.length, items }
  replace: "history.length, items: items.map((each) => ({ ...each, modRevision: String(each.modRevision) as never })) }"
- step: "1.14"
  name: revisions-from-the-clock
  mistake: Takes revisions from its own clock, so they differ between the members.
  caughtBy: answers on every member
  file: small-etcd.ts
  find: const revision = history.length + 1
  replace: const revision = Math.max(clock.now(), (history.at(-1)?.revision ?? 0) + 1)
  prepare:
    - find: "revision: history.length, items"
      replace: "revision: history.at(-1)?.revision ?? 0, items"
- step: "1.14"
  name: deletion-has-no-new-revision
  mistake: Does not count a deletion as a change.
  caughtBy: the revision of the whole store
  file: small-etcd.ts
  find: "if (value === undefined) keys.delete(key)\n    else"
  replace: "if (value === undefined && keys.delete(key)) return { succeeded: true, revision: history.length }\n   "
- step: "1.14"
  name: empty-value-deletes
  mistake: Takes the empty string for a deletion.
  caughtBy: takes any string
  file: small-etcd.ts
  find: if (value === undefined) keys
  replace: if (!value) keys
- step: "1.14"
  name: list-finds-the-prefix-anywhere
  mistake: Lists keys that have the prefix in their middle.
  caughtBy: lists what was written
  file: small-etcd.ts
  find: "=> key.startsWith(prefix)"
  replace: "=> key.includes(prefix)"
- step: "1.14"
  name: watch-finds-the-prefix-anywhere
  mistake: Reports keys that have the prefix in their middle.
  caughtBy: keeps two watches apart
  file: small-etcd.ts
  find: change.key.startsWith(prefix)
  replace: change.key.includes(prefix)
- step: "1.14"
  name: change-without-previous
  mistake: Leaves the old value out of a change.
  caughtBy: reports new changes
  file: small-etcd.ts
  find: ", previous: old?.value }"
  replace: " }"
- step: "1.14"
  name: list-is-ahead-of-its-keys
  mistake: Gives a list the index of the log as its revision, so a watch from there skips a change.
  caughtBy: continues where a list has ended
  file: small-etcd.ts
  find: "revision: history.length, items"
  replace: "revision: appliedIndex, items"
- step: "1.14"
  name: advances-before-the-disk-has-it
  mistake: Tells Raft that a Ready is done while the disk still writes its entries.
  caughtBy: promises only what is on its disk
  file: small-etcd.ts
  find: "await doWork(ready)\n        raft.advance(ready)"
  replace: "raft.advance(ready)\n        await doWork(ready)"
- step: "1.14"
  name: timeout-is-a-refusal
  mistake: "Answers \"not succeeded\" after a timeout, although the write may still happen."
  caughtBy: confirms no write
  file: small-etcd.ts
  find: "return writes.get(id)!\n    }"
  replace: "return writes.get(id)!\n    } catch {\n      return { succeeded: false }\n    }"
- step: "1.14"
  name: write-gives-up-early
  mistake: Gives a write less than a second.
  caughtBy: at least a second
  file: small-etcd.ts
  find: "value }\n    const deadline = clock.now() + TIMEOUT_MS"
  replace: "value }\n    const deadline = clock.now() + 700"
- step: "1.14"
  name: list-gives-up-early
  mistake: Gives a list less than a second.
  caughtBy: at least a second
  file: small-etcd.ts
  find: "TIMEOUT_MS\n    reads"
  replace: "700\n    reads"
- step: "1.14"
  name: gives-up-after-six-seconds
  mistake: Lets a request wait longer than five seconds.
  caughtBy: confirms no write
  file: small-etcd.ts
  find: TIMEOUT_MS = 3_000
  replace: TIMEOUT_MS = 6_000
- step: "1.14"
  name: deadline-begins-again
  mistake: Starts a new deadline when a leader is known.
  caughtBy: counts the wait for a leader
  file: small-etcd.ts
  find: while (!writes.get(id)) await sleepOrGiveUp(deadline)
  replace: "const later = clock.now() + TIMEOUT_MS\n      while (!writes.get(id)) await sleepOrGiveUp(later)"
- step: "1.14"
  name: list-waits-forever-for-a-leader
  mistake: Has no deadline while a list waits for a leader.
  caughtBy: while there is no leader
  file: small-etcd.ts
  find: readIndex(id)) await sleepOrGiveUp(deadline)
  replace: readIndex(id)) await sleep()
- step: "1.14"
  name: list-waits-forever-for-its-entries
  mistake: Has no deadline while a list waits for the entries up to its index.
  caughtBy: entries never arrive
  file: small-etcd.ts
  find: reads.get(id)!) await sleepOrGiveUp(deadline)
  replace: reads.get(id)!) await sleep()
- step: "1.14"
  name: one-answer-for-all-lists
  mistake: Takes the answer to an earlier readIndex for all lists that wait, also for those that began later.
  caughtBy: answer to an earlier list
  file: small-etcd.ts
  find: if (reads.has(context)) reads.set(context, index)
  replace: for (const [id, known] of reads) reads.set(id, known ?? index)
- step: "1.14"
  name: trusts-a-recent-answer
  mistake: Skips readIndex if the last answer is less than 200 ms old.
  caughtBy: answer to an earlier list
  file: small-etcd.ts
  find: reads.set(id, undefined)
  replace: "reads.set(id, clock.now() - answeredMs < 200 ? 0 : undefined)"
  prepare:
    - find: if (reads.has(context)) reads.set(context, index)
      replace: if (reads.has(context) && reads.get(context) === undefined) { answeredMs = clock.now(); reads.set(context, index) }
    - find: "  let appliedIndex = 0\n"
      replace: "  let appliedIndex = 0\n  let answeredMs = 0\n"
- step: "1.14"
  name: proposes-again
  mistake: Proposes a write again after a second without an answer, so it can happen twice.
  caughtBy: carries out a write only once
  file: small-etcd.ts
  find: writes.set(id, undefined)
  replace: "writes.set(id, undefined)\n    clock.setTimer(1_000, () => writes.has(id) && raft.propose(JSON.stringify(command)))"
- step: "1.14"
  name: same-value-no-change
  mistake: Confirms a write of the same value without a new revision, so a second write with that revision succeeds.
  caughtBy: each write that has succeeded
  file: small-etcd.ts
  find: "    const revision = history.length + 1"
  replace: "    if (old && old.value === value) return { succeeded: true, revision: old.modRevision }\n    const revision = history.length + 1"
- step: "1.14"
  name: same-value-no-event
  mistake: Tells no watch of a write that keeps the value.
  caughtBy: each write that has succeeded
  file: small-etcd.ts
  find: "history.push(change)\n    for (const watcher of watchers) watcher(change)"
  replace: "history.push(change)\n if (change.previous !== value) for (const watcher of watchers) watcher(change)"
- step: "1.14"
  name: encodes-with-btoa
  mistake: Encodes its commands with btoa, which refuses most characters.
  caughtBy: any string as a key
  file: small-etcd.ts
  find: "raft.propose(JSON.stringify(command))"
  replace: "raft.propose(btoa(JSON.stringify(command)))"
  prepare:
    - find: "JSON.parse(data)"
      replace: "JSON.parse(atob(data))"
- step: "1.14"
  name: prefix-regexp
  mistake: Takes the prefix of a list for a regular expression.
  caughtBy: plain beginning of a key
  file: small-etcd.ts
  find: "key.startsWith(prefix))\n    return"
  replace: "new RegExp('^' + prefix).test(key))\n    return"
- step: "1.14"
  name: watch-prefix-regexp
  mistake: Takes the prefix of a watch for a regular expression.
  caughtBy: each key that begins with the prefix
  file: small-etcd.ts
  find: "change.key.startsWith(prefix)"
  replace: "new RegExp('^' + prefix).test(change.key)"
- step: "1.14"
  name: list-prefix-is-folder
  mistake: Takes the prefix of a list for a folder.
  caughtBy: plain beginning of a key
  file: small-etcd.ts
  find: "key.startsWith(prefix))\n    return"
  replace: "key === prefix || key.startsWith(prefix.endsWith('/') ? prefix : prefix + '/'))\n    return"
- step: "1.14"
  name: list-stops-at-the-exact-key
  mistake: Lists only one key if that key is the prefix.
  caughtBy: plain beginning of a key
  file: small-etcd.ts
  find: "const items = [...keys.values()]"
  replace: "const items = keys.has(prefix) ? [keys.get(prefix)] : [...keys.values()]"
- step: "1.14"
  name: watch-prefix-is-folder
  mistake: Takes the prefix of a watch for a folder.
  caughtBy: each key that begins with the prefix
  file: small-etcd.ts
  find: "change.key.startsWith(prefix)"
  replace: "(change.key === prefix || change.key.startsWith(prefix.endsWith('/') ? prefix : prefix + '/'))"
- step: "1.14"
  name: list-only-children
  mistake: Lists no key that has another slash after the prefix.
  caughtBy: plain beginning of a key
  file: small-etcd.ts
  find: "key.startsWith(prefix))\n    return"
  replace: "key.startsWith(prefix) && !key.slice(prefix.length + 1).includes('/'))\n    return"
- step: "1.14"
  name: watch-only-children
  mistake: Reports no key that has another slash after the prefix.
  caughtBy: each key that begins with the prefix
  file: small-etcd.ts
  find: "change.key.startsWith(prefix)"
  replace: "change.key.startsWith(prefix) && !change.key.slice(prefix.length + 1).includes('/')"
- step: "1.14"
  name: list-first-1000
  mistake: Lists at most 1,000 keys.
  caughtBy: a change from long ago
  file: small-etcd.ts
  find: "return { revision: history.length, items }"
  replace: "return { revision: history.length, items: items.slice(0, 1000) }"
- step: "1.14"
  name: list-revision-of-prefix
  mistake: Gives a list the revision of the last change below its prefix.
  caughtBy: revision of the whole store
  file: small-etcd.ts
  find: "revision: history.length, items"
  replace: "revision: history.findLast((c) => c.key.startsWith(prefix))?.revision ?? 0, items"
- step: "1.14"
  name: previous-after-delete
  mistake: Reports the value from before the deletion when a key is created again.
  caughtBy: each write that has succeeded
  file: small-etcd.ts
  find: "previous: old?.value }"
  replace: "previous: history.findLast((c) => c.key === key && c.value !== undefined)?.value }"
- step: "1.14"
  name: silent-replay
  mistake: Tells no watch of the changes that it applies again after a restart.
  caughtBy: right after a restart
  file: small-etcd.ts
  find: "for (const watcher of watchers) watcher(change)"
  replace: "if (appliedIndex > recovered) for (const watcher of watchers) watcher(change)"
  prepare:
    - find: "  let appliedIndex = 0"
      replace: "  let appliedIndex = 0\n const recovered = raft.status().commitIndex"
- step: "1.14"
  name: watch-subscribes-later
  mistake: Reports the past at once, but subscribes to new changes a moment later.
  caughtBy: in which a watch begins
  file: small-etcd.ts
  find: "    watchers.add(watcher)"
  replace: "    clock.setTimer(0, () => watchers.add(watcher))"
- step: "1.14"
  name: watch-ends-at-new-leader
  mistake: Forgets its watches when there is a new leader.
  caughtBy: right after a restart
  file: small-etcd.ts
  find: "appliedIndex = index"
  replace: "appliedIndex = index\n    if (data === '' && history.length > 0) watchers.clear()"
- step: "1.14"
  name: number-as-read-id
  mistake: Passes a number to readIndex. A whole Raft answers with a string.
  caughtBy: lists what was written
  file: small-etcd.ts
  find: "  async function list(prefix: string) {\n    const id = uniqueId()"
  replace: "  async function list(prefix: string) {\n    const id = parseInt(uniqueId().slice(0, 8), 16)"
- step: "1.14"
  name: object-as-data
  mistake: Proposes an object instead of a string.
  caughtBy: lists what was written
  file: small-etcd.ts
  find: "raft.propose(JSON.stringify(command))"
  replace: "raft.propose(command)"
  prepare:
    - find: "JSON.parse(data)"
      replace: "data"
- step: "1.14"
  name: refuses-existing-early
  mistake: Refuses to create a key that is in its own copy, which may be old.
  caughtBy: because of its own copy
  file: small-etcd.ts
  find: "    writes.set(id, undefined)"
  replace: "    if (modRevision === 0 && keys.has(key)) return { succeeded: false }\n    writes.set(id, undefined)"
- step: "1.14"
  name: skips-own-timed-out
  mistake: Does not apply a write of its own that has run out of time.
  caughtBy: after a request has ended
  file: small-etcd.ts
  find: "const outcome = execute(command)"
  replace: "if (gaveUp.has(command.id)) return\n const outcome = execute(command)"
  prepare:
    - find: "      writes.delete(id)"
      replace: "      if (!writes.get(id)) gaveUp.add(id)\n writes.delete(id)"
    - find: "  let appliedIndex = 0"
      replace: "  let appliedIndex = 0; const gaveUp = new Set()"
- step: "1.14"
  name: late-read-throws
  mistake: Throws if Raft answers a list that has run out of time.
  caughtBy: after a request has ended
  file: small-etcd.ts
  find: "if (reads.has(context)) reads.set(context, index)"
  replace: "if (!reads.has(context)) throw new TypeError('x'); reads.set(context, index)"
- step: "1.1"
  name: forgets-its-vote-after-a-refusal
  mistake: Forgets its vote when it refuses a candidate whose log is behind.
  file: raft/election.ts
  find: "  if (granted) {"
  replace: "  if (request.lastLogTerm < lastTerm(log)) raft.votedFor = null\n  if (granted) {"
- step: "1.1"
  name: equal-log-is-behind
  mistake: Refuses a candidate whose log is equal to its own.
  file: raft/election.ts
  find: candidate.lastLogIndex >= voter.lastLogIndex
  replace: candidate.lastLogIndex > voter.lastLogIndex
- step: "1.1"
  name: ignores-the-length-of-the-log
  mistake: Takes all logs with the same last term for equally up to date.
  file: raft/election.ts
  find: candidate.lastLogIndex >= voter.lastLogIndex
  replace: "true"
- step: "1.1"
  name: very-long-log-beats-a-term
  mistake: Makes one number of term and index, so a very long log beats a newer one.
  file: raft/election.ts
  find: candidate.lastLogTerm > voter.lastLogTerm
  replace: candidate.lastLogTerm * 1000 + candidate.lastLogIndex > voter.lastLogTerm * 1000 + voter.lastLogIndex
- step: "1.1"
  name: compares-terms-as-text
  mistake: Compares the last terms as strings, so term 9 is newer than term 10.
  file: raft/election.ts
  find: candidate.lastLogTerm > voter.lastLogTerm
  replace: String(candidate.lastLogTerm) > String(voter.lastLogTerm)
- step: "1.1"
  name: votes-in-an-older-term
  mistake: Grants a vote in a term that is over.
  file: raft/election.ts
  find: if (request.term < voter.term) return false
  replace: ""
- step: "1.1"
  name: old-vote-binds-in-a-newer-term
  mistake: Refuses a candidate of a newer term because of the vote in its own term.
  file: raft/election.ts
  find: request.term > voter.term || voter.votedFor
  replace: voter.votedFor
- step: "1.1"
  name: counts-votes-of-non-voters
  mistake: Counts the votes of members that are not voters.
  file: raft/election.ts
  find: voters.filter((id) => votes[id] === true)
  replace: Object.values(votes).filter(Boolean)
- step: "1.1"
  name: silence-is-a-refusal
  mistake: Counts a voter that has not answered as one that has refused.
  file: raft/election.ts
  find: votes[id] === false
  replace: "!votes[id]"
- step: "1.1"
  name: a-tie-is-not-lost
  mistake: Goes on waiting when exactly half of the voters have refused.
  file: raft/election.ts
  find: refused > voters.length - majority
  replace: refused >= majority
- step: "1.1"
  name: first-voter-never-refuses
  mistake: Takes the first voter for the candidate, and overlooks its refusal.
  file: raft/election.ts
  find: const refused = voters.
  replace: const refused = voters.slice(1).
- step: "1.1"
  name: keeps-the-old-leader
  mistake: Keeps the previous leader while the new one is not known.
  file: raft/election.ts
  find: raft.leader = leader
  replace: raft.leader = leader ?? raft.leader
- step: "1.1"
  name: follows-one-term-at-a-time
  mistake: Goes to the next term, however much newer the given term is.
  file: raft/election.ts
  find: raft.term = term
  replace: raft.term += 1
- step: "1.1"
  name: deposed-leader-frees-its-vote
  mistake: A leader that becomes a follower in its own term can vote again.
  file: raft/election.ts
  find: if (term > raft.term) {
  replace: if (term > raft.term || raft.role === 'leader') {
- step: "1.1"
  name: candidate-keeps-its-leader
  mistake: A candidate still names the leader of the previous term.
  file: raft/election.ts
  find: raft.leader = null
  replace: ""
- step: "1.1"
  name: own-vote-does-not-count
  mistake: A candidate does not count its own vote.
  file: raft/election.ts
  find: "raft.votes = { [raft.id]: true }"
  replace: ""
- step: "1.1"
  name: refuses-in-silence
  mistake: Sends no answer to a candidate that it refuses.
  file: raft/election.ts
  find: "send(raft, { type: 'VoteResponse'"
  replace: "if (granted) send(raft, { type: 'VoteResponse'"
- step: "1.1"
  name: silent-while-it-has-a-leader
  mistake: Does not answer a vote request if it knows the leader of the term.
  file: raft/election.ts
  find: const { term, votedFor, log } = raft
  replace: |-
    if (raft.leader) return
      const { term, votedFor, log } = raft
- step: "1.1"
  name: forgets-a-granted-vote
  mistake: Does not store the vote that it grants.
  file: raft/election.ts
  find: raft.votedFor = request.from
  replace: ""
- step: "1.2"
  name: a-refusal-clears-progress-changed
  mistake: Clears progressChanged after a refusal, although the commit index was not computed yet.
  file: raft/replication.ts
  find: "const next = nextIndexAfterConflict("
  replace: "raft.progressChanged = false\n    const next = nextIndexAfterConflict("
- step: "1.2"
  name: a-conflict-raises-the-stable-index
  mistake: Sets stableIndex to the entry before a conflict, even if that is not on the disk.
  file: raft/replication.ts
  find: "replaceFrom(raft.log, from, "
  replace: "if (from <= lastIndex(raft.log)) raft.stableIndex = from - 1\n    replaceFrom(raft.log, from, "
- step: "1.2"
  name: skips-a-late-acceptance
  mistake: Does not tell the modes of an acceptance that is older than matchIndex.
  file: raft/replication.ts
  find: "    noteAccepted(progress)"
  replace: "    if (response.matchIndex === progress.matchIndex) noteAccepted(progress)"
- step: "1.2"
  name: index-zero-is-in-no-log
  mistake: Does not find the place before the first entry.
  file: raft/log.ts
  find: return termAt(log, index) === term
  replace: return index > 0 && termAt(log, index) === term
- step: "1.2"
  name: finds-the-last-conflict
  mistake: Returns the last entry that the log lacks, instead of the first.
  file: raft/log.ts
  find: entries.find((entry)
  replace: entries.findLast((entry)
- step: "1.2"
  name: knows-entries-by-index
  mistake: Overlooks an entry that has the same index and another term.
  file: raft/log.ts
  find: "!holdsEntry(log, entry.index, entry.term)"
  replace: entry.index > lastIndex(log)
- step: "1.2"
  name: no-conflict-is-the-end-of-the-log
  mistake: Returns the index after the log, instead of 0, when the log has all entries.
  file: raft/log.ts
  find: conflict?.index ?? 0
  replace: conflict?.index ?? lastIndex(log) + 1
- step: "1.2"
  name: resends-the-last-shared-entry
  mistake: Continues at the last entry of the conflicting term, which the follower has.
  file: raft/log.ts
  find: return index + 1
  replace: return index
- step: "1.2"
  name: unknown-term-goes-back-to-the-snapshot
  mistake: Sends all entries after its snapshot again if it lacks the conflicting term.
  file: raft/log.ts
  find: if (term < conflict.term) break
  replace: "if (term < conflict.term) return log.compactedIndex ? log.compactedIndex + 1 : conflict.index"
- step: "1.2"
  name: refusal-cuts-the-log
  mistake: Deletes the conflicting entries although it refuses the request.
  file: raft/replication.ts
  find: const conflict = describeConflict(raft.log, prevLogIndex)
  replace: |-
    const conflict = describeConflict(raft.log, prevLogIndex)
        replaceFrom(raft.log, conflict.index, [])
- step: "1.2"
  name: keeps-entries-after-a-conflict
  mistake: Overwrites conflicting entries, and keeps those after them.
  file: raft/replication.ts
  find: entries.slice(from - prevLogIndex - 1))
  replace: "[...entries.slice(from - prevLogIndex - 1), ...entriesBetween(raft.log, prevLogIndex + entries.length + 1, lastIndex(raft.log))])"
- step: "1.2"
  name: refusal-drops-the-read-round
  mistake: A refusal does not repeat the read round.
  file: raft/replication.ts
  find: conflict, ...answer }
  replace: "conflict, ...answer, readRound: 0 }"
- step: "1.2"
  name: refusal-names-the-first-new-entry
  mistake: A refusal names the first new entry instead of the one before it.
  file: raft/replication.ts
  find: "rejectedIndex: prevLogIndex,"
  replace: "rejectedIndex: prevLogIndex + 1,"
- step: "1.2"
  name: refusal-claims-the-commit-index
  mistake: A refusal has the commit index as its matchIndex, instead of 0.
  file: raft/replication.ts
  find: "matchIndex: 0,"
  replace: "matchIndex: raft.commitIndex,"
- step: "1.2"
  name: heartbeat-counts-as-refused
  mistake: Returns false for a heartbeat that it has accepted.
  file: raft/replication.ts
  find: return true
  replace: return entries.length > 0
- step: "1.2"
  name: skips-requests-below-the-commit-index
  mistake: Confirms the new entries of a request that begins with committed ones, but does not append them.
  file: raft/replication.ts
  find: if (from > 0) {
  replace: if (from > 0 && prevLogIndex >= raft.commitIndex) {
- step: "1.2"
  name: late-request-lowers-the-commit-index
  mistake: A late request lowers the commit index to its last entry.
  file: raft/replication.ts
  find: return true
  replace: |-
    raft.commitIndex = Math.min(raft.commitIndex, matchIndex)
      return true
- step: "1.2"
  name: answer-counts-for-the-first-follower
  mistake: Stores every answer in the progress of the first follower.
  file: raft/replication.ts
  find: raft.progress[response.from]!
  replace: raft.progress[otherMembers(raft)[0]!]!
- step: "1.2"
  name: only-the-fastest-follower-is-news
  mistake: Sets progressChanged only if no other follower has more.
  file: raft/replication.ts
  find: raft.progressChanged = true
  replace: raft.progressChanged ||= otherMembers(raft).every((id) => raft.progress[id]!.matchIndex <= response.matchIndex)
- step: "1.2"
  name: ignores-answers-of-learners
  mistake: Ignores the answers of members without a vote.
  file: raft/replication.ts
  find: if (response.accepted) {
  replace: |-
    if (!raft.voters.includes(response.from)) return
      if (response.accepted) {
- step: "1.2"
  name: never-leaves-snapshot-mode
  mistake: Does not note an acceptance while a snapshot is on its way.
  file: raft/replication.ts
  find: noteAccepted(progress)
  replace: if (progress.mode !== 'snapshot') noteAccepted(progress)
- step: "1.2"
  name: sends-after-an-acceptance
  mistake: Sends a request itself when an answer arrives.
  file: raft/replication.ts
  find: noteAccepted(progress)
  replace: |-
    noteAccepted(progress)
        sendAppend(raft, response.from, [])
- step: "1.9"
  name: a-repeated-read-gets-an-old-round
  mistake: Gives a repeated read of a follower the round of its first arrival.
  file: raft/read-index.ts
  find: "raft.readRound += 1"
  replace: "raft.readRound = raft.pendingReads.find((read) => from !== raft.id && read.context === context)?.round ?? raft.readRound + 1"
- step: "1.9"
  name: one-early-read-for-each-member
  mistake: An early read replaces the earlier one of the same member.
  file: raft/read-index.ts
  find: raft.earlyReads.push({ context, from })
  replace: raft.earlyReads = [...raft.earlyReads.filter((read) => read.from !== from), { context, from }]
- step: "1.9"
  name: reads-at-the-applied-index
  mistake: A read misses writes that are committed, but that the leader has not applied yet.
  file: raft/read-index.ts
  find: "index: raft.commitIndex"
  replace: "index: raft.appliedIndex"
- step: "1.9"
  name: only-the-first-read-asks
  mistake: A read waits for the next heartbeat if another read is pending.
  file: raft/read-index.ts
  find: raft.mustAnnounce = true
  replace: if (raft.pendingReads.length === 1) raft.mustAnnounce = true
- step: "1.9"
  name: answer-counts-for-the-newest-round
  mistake: Stores the leader's round instead of the one that the answer repeats.
  file: raft/read-index.ts
  find: Math.max(progress.readRound, round)
  replace: raft.readRound
- step: "1.9"
  name: leader-does-not-count-itself
  mistake: Waits for a majority that does not include the leader.
  file: raft/read-index.ts
  find: id === raft.id ? raft.readRound
  replace: id === raft.id ? 0
- step: "1.9"
  name: first-voter-is-the-leader
  mistake: Takes the first voter for the leader, and counts it without an answer.
  file: raft/read-index.ts
  find: id === raft.id ? raft.readRound
  replace: id === raft.voters[0] ? raft.readRound
- step: "1.9"
  name: half-confirms-a-read
  mistake: Releases a read for which exactly half of the voters have answered.
  file: raft/read-index.ts
  find: quorumIndex(raft.voters.map(roundOf))
  replace: quorumIndex([raft.readRound, ...raft.voters.map(roundOf)])
- step: "1.9"
  name: sorts-rounds-as-text
  mistake: Sorts the rounds as strings, so round 9 is newer than round 10.
  file: raft/read-index.ts
  find: quorumIndex(raft.voters.map(roundOf))
  replace: raft.voters.map(roundOf).sort().reverse()[Math.floor(raft.voters.length / 2)]!
- step: "1.9"
  name: releases-only-the-answered-round
  mistake: Drops the reads of earlier rounds when an answer confirms several.
  file: raft/read-index.ts
  find: if (round > confirmed) continue
  replace: if (round !== confirmed) continue
- step: "1.9"
  name: releases-a-read-twice
  mistake: The newest released read stays pending, and is released again.
  file: raft/read-index.ts
  find: read.round > confirmed
  replace: read.round >= confirmed
- step: "1.9"
  name: keeps-the-reads-of-followers
  mistake: Gives the read of a follower to its own clients.
  file: raft/read-index.ts
  find: if (from === raft.id) raft.confirmedReads
  replace: if (from) raft.confirmedReads
- step: "1.9"
  name: learners-get-no-answer
  mistake: Does not answer the read of a member without a vote.
  file: raft/read-index.ts
  find: else send(raft
  replace: else if (raft.voters.includes(from)) send(raft

# Step 1.15. `source` names the public account or the rule that a mistake comes from. The code is our own.
- step: "1.15"
  name: counts-a-vote-twice
  mistake: Counts messages instead of voters, so a repeated vote counts twice.
  source: "ktoso/akka-raft#45"
  caughtBy: "Stage 1 of 5, elections: elects nobody without a majority, and goes on trying"
  demo: true
  file: whole-raft.ts
  find: "this.#votes.add(from)"
  replace: "this.#votes.add(`${from} ${this.#votes.size}`)"
- step: "1.15"
  name: counts-old-votes
  mistake: Counts a late vote from an earlier term.
  source: "ktoso/akka-raft#46"
  caughtBy: "Stage 1 of 5, elections: counts each voter once, and only in its term"
  file: whole-raft.ts
  find: "else if (message.term < this.#term) return"
  replace: "else if (message.term < this.#term && message.type !== 'VoteResponse') return"
- step: "1.15"
  name: keeps-votes-of-last-election
  mistake: Keeps the votes of its last election when it begins another.
  source: "ktoso/akka-raft#45"
  caughtBy: "Stage 1 of 5, elections: takes its times from the host"
  file: whole-raft.ts
  find: "this.#votes = new Set([this.#host.id])"
  replace: "this.#votes.add(this.#host.id)"
- step: "1.15"
  name: forgets-vote-when-it-follows
  mistake: Forgets its vote when it hears the leader, so it can vote again in the term.
  source: "camunda/camunda#5356"
  caughtBy: "Stage 1 of 5, elections: gives no second vote to a late request"
  file: whole-raft.ts
  find: "this.#leader = leader"
  replace: "this.#leader = leader\n    this.#votedFor = null"
- step: "1.15"
  name: candidate-forgets-own-vote
  mistake: Forgets its vote for itself when it steps down within the term.
  source: "ktoso/akka-raft#56"
  caughtBy: "Stage 1 of 5, elections: gives no second vote to a late request"
  file: whole-raft.ts
  find: "this.#role = 'follower'\n    this.#leader = null"
  replace: "if (this.#votedFor === this.#host.id) this.#votedFor = null\n    this.#role = 'follower'\n    this.#leader = null"
- step: "1.15"
  name: half-is-a-majority
  mistake: Takes half of an even number of members for a majority.
  source: Raft §5.2
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "Math.floor(this.#host.members.length / 2) + 1"
  replace: "Math.ceil(this.#host.members.length / 2)"
- step: "1.15"
  name: any-vote-request-restarts-timer
  mistake: Restarts its election timer even if it refuses the vote.
  source: Jon Gjengset, Students' Guide to Raft
  hint: stage 1
  caughtBy: "Stage 1 of 5, elections: restarts its election timer only for its leader and for its vote"
  file: whole-raft.ts
  find: "this.#host.send({ type: 'VoteResponse', granted, ...this.#envelope(request.from) })"
  replace: "this.#resetElectionTimer()\n    this.#host.send({ type: 'VoteResponse', granted, ...this.#envelope(request.from) })"
- step: "1.15"
  name: old-leader-restarts-timer
  mistake: Restarts its election timer for a leader of an older term.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 1 of 5, elections: restarts its election timer only for its leader and for its vote"
  file: whole-raft.ts
  find: "const { prevLogIndex, prevLogTerm } = request"
  replace: "const { prevLogIndex, prevLogTerm } = request\n    this.#resetElectionTimer()"
- step: "1.15"
  name: vote-does-not-restart-timer
  mistake: Does not restart its election timer when it gives its vote.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 1 of 5, elections: elects nobody without a majority, and goes on trying"
  file: whole-raft.ts
  find: "this.#setTerm(this.#term, request.from)\n      this.#resetElectionTimer()"
  replace: "this.#setTerm(this.#term, request.from)"
- step: "1.15"
  name: candidate-waits-for-ever
  mistake: Begins no second election after a split vote.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 1 of 5, elections: keeps and elects a leader with the smallest majority"
  file: whole-raft.ts
  find: "if (this.#ticksToElection <= 0) this.#startElection()"
  replace: "if (this.#ticksToElection <= 0 && this.#role === 'follower') this.#startElection()"
- step: "1.15"
  name: ignores-term-of-answers
  mistake: Compares the terms of requests, but not those of answers.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 1 of 5, elections: compares the term of every message, in every role"
  file: whole-raft.ts
  find: "if (message.term > this.#term) {"
  replace: "if (message.term > this.#term && !message.type.endsWith('Response')) {"
- step: "1.15"
  name: old-vote-blocks-new-term
  mistake: Keeps its vote when it adopts a newer term, so it refuses every later candidate.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 1 of 5, elections: replaces a leader that is cut off, and that leader steps down"
  file: whole-raft.ts
  find: "this.#setTerm(message.term, null)"
  replace: "this.#setTerm(message.term, this.#votedFor)"
- step: "1.15"
  name: follows-an-old-leader
  mistake: Accepts the requests of a leader of an older term.
  source: "ktoso/akka-raft#47"
  caughtBy: "Stage 1 of 5, elections: compares the term of every message, in every role"
  file: whole-raft.ts
  find: "const { prevLogIndex, prevLogTerm } = request\n    if (request.term < this.#term) {"
  replace: "const { prevLogIndex, prevLogTerm } = request\n    if (request.term < 0) {"
- step: "1.15"
  name: fixed-timeout
  mistake: Has the same election timeout each time.
  source: Raft §5.2
  caughtBy: "Stage 1 of 5, elections: elects nobody without a majority, and goes on trying"
  file: whole-raft.ts
  find: "Math.floor(random() * electionTicks)"
  replace: "this.#host.members.indexOf(this.#host.id)"
- step: "1.15"
  name: never-steps-down
  mistake: Goes on leading without a majority.
  source: Ongaro's thesis §6.2
  caughtBy: "Stage 1 of 5, elections: replaces a leader that is cut off, and that leader steps down"
  file: whole-raft.ts
  find: "if (heard < this.#majority) this.#stepDown()"
  replace: "if (heard < 1) this.#stepDown()"
- step: "1.15"
  name: does-not-count-itself
  mistake: Steps down although it forms a majority together with its followers.
  source: Ongaro's thesis §6.2
  caughtBy: "Stage 1 of 5, elections: keeps and elects a leader with the smallest majority"
  file: whole-raft.ts
  find: "let heard = 1"
  replace: "let heard = 0"
- step: "1.15"
  name: deposed-leader-names-itself
  mistake: Goes on naming itself as the leader after it has stepped down.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: replaces a leader that is cut off, and that leader steps down"
  file: whole-raft.ts
  find: "if (heard < this.#majority) this.#stepDown()"
  replace: "if (heard < this.#majority) {\n      this.#stepDown()\n      this.#leader = this.#host.id\n    }"
- step: "1.15"
  name: names-leader-of-earlier-term
  mistake: Keeps the name of its leader when it adopts a newer term.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: replaces a leader that is cut off, and that leader steps down"
  file: whole-raft.ts
  find: "this.#role = 'follower'\n    this.#leader = null"
  replace: "if (this.#role === 'leader') this.#leader = null\n    this.#role = 'follower'"
- step: "1.15"
  name: candidate-names-old-leader
  mistake: Keeps the name of its leader when it begins an election.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: replaces a leader that is cut off, and that leader steps down"
  file: whole-raft.ts
  find: "this.#role = 'candidate'\n    this.#leader = null"
  replace: "this.#role = 'candidate'"
- step: "1.15"
  name: names-the-candidate
  mistake: Names a candidate as the leader as soon as it has voted for it.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#setTerm(this.#term, request.from)"
  replace: "this.#setTerm(this.#term, request.from)\n      this.#leader = request.from"
- step: "1.15"
  name: leader-names-nobody
  mistake: Does not name itself while it leads.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#leader = this.#host.id"
  replace: ""
- step: "1.15"
  name: rare-heartbeats
  mistake: Sends heartbeats half as often as the host asks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#ticksToHeartbeat = this.#host.heartbeatTicks"
  replace: "this.#ticksToHeartbeat = 2 * this.#host.heartbeatTicks"
- step: "1.15"
  name: heartbeat-one-tick-late
  mistake: Sends each heartbeat one tick later than the host asks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#ticksToHeartbeat <= 0"
  replace: "this.#ticksToHeartbeat < 0"
- step: "1.15"
  name: own-heartbeat-ticks
  mistake: Has a number of its own in the place of the host's heartbeatTicks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: takes its times from the host"
  file: whole-raft.ts
  find: "this.#ticksToHeartbeat = this.#host.heartbeatTicks"
  replace: "this.#ticksToHeartbeat = 2"
- step: "1.15"
  name: own-election-ticks
  mistake: Has a number of its own in the place of the host's electionTicks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: takes its times from the host"
  file: whole-raft.ts
  find: "electionTicks + Math.floor(random() * electionTicks)"
  replace: "10 + Math.floor(random() * 10)"
- step: "1.15"
  name: short-timeouts
  mistake: Draws timeouts that can be shorter than electionTicks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: replaces a leader that is cut off, and that leader steps down"
  file: whole-raft.ts
  find: "electionTicks + Math.floor(random() * electionTicks)"
  replace: "Math.floor((0.5 + random()) * electionTicks)"
- step: "1.15"
  name: long-timeouts
  mistake: Draws timeouts of up to three times electionTicks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects nobody without a majority, and goes on trying"
  file: whole-raft.ts
  find: "Math.floor(random() * electionTicks)"
  replace: "Math.floor(random() * 2 * electionTicks)"
- step: "1.15"
  name: timeouts-one-tick-short
  mistake: Draws timeouts that can be one tick shorter than electionTicks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: keeps each election timeout within its bounds"
  file: whole-raft.ts
  find: "electionTicks + Math.floor(random() * electionTicks)"
  replace: "electionTicks - 1 + Math.floor(random() * electionTicks)"
- step: "1.15"
  name: timeouts-include-upper-bound
  mistake: Draws timeouts from electionTicks up to and including twice as many.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: keeps each election timeout within its bounds"
  file: whole-raft.ts
  find: "electionTicks + Math.floor(random() * electionTicks)"
  replace: "electionTicks + Math.floor(random() * (electionTicks + 1))"
- step: "1.15"
  name: timeouts-one-tick-long
  mistake: Can wait for one tick more than twice electionTicks.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: keeps each election timeout within its bounds"
  file: whole-raft.ts
  find: "electionTicks + Math.floor(random() * electionTicks)"
  replace: "electionTicks + 2 + Math.floor(random() * electionTicks)"
- step: "1.15"
  name: no-timer-at-start
  mistake: Begins an election with its first tick.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#lastApplied = snapshot.index\n    this.#resetElectionTimer()"
  replace: "this.#lastApplied = snapshot.index"
- step: "1.15"
  name: rival-restarts-timer
  mistake: Restarts its election timer when it refuses a rival of its present term.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 1 of 5, elections: restarts its election timer only for its leader and for its vote"
  file: whole-raft.ts
  find: "if (granted) {"
  replace: "if (request.term === this.#term) this.#resetElectionTimer()\n    if (granted) {"
- step: "1.15"
  name: answer-restarts-timer
  mistake: Restarts its election timer when a vote is refused.
  source: Raft figure 2
  caughtBy: "Stage 1 of 5, elections: restarts its election timer only for its leader and for its vote"
  file: whole-raft.ts
  find: "if (this.#role !== 'candidate' || !granted) return"
  replace: "if (this.#role === 'candidate') this.#resetElectionTimer()\n    if (this.#role !== 'candidate' || !granted) return"
- step: "1.15"
  name: counts-refused-votes
  mistake: Counts a refusal as a vote.
  source: Raft figure 2
  caughtBy: "Stage 1 of 5, elections: counts each voter once, and only in its term"
  file: whole-raft.ts
  find: "if (this.#role !== 'candidate' || !granted) return"
  replace: "if (this.#role !== 'candidate') return"
- step: "1.15"
  name: follower-counts-votes
  mistake: Counts a late vote although it is no longer a candidate.
  source: Raft figure 4
  caughtBy: "Stage 1 of 5, elections: is not kept in office by late answers"
  file: whole-raft.ts
  find: "if (this.#role !== 'candidate' || !granted) return"
  replace: "if (this.#role === 'leader' || !granted) return"
- step: "1.15"
  name: candidate-ignores-winner
  mistake: Stays a candidate when it hears the leader of its term.
  source: Raft figure 2
  caughtBy: "Stage 1 of 5, elections: gives no second vote to a late request"
  file: whole-raft.ts
  find: "this.#stepDown()\n    this.#leader = leader"
  replace: "this.#leader = leader"
- step: "1.15"
  name: old-request-deposes
  mistake: Steps down for a request of an older term.
  source: Raft §5.1
  caughtBy: "Stage 1 of 5, elections: compares the term of every message, in every role"
  file: whole-raft.ts
  find: "const { prevLogIndex, prevLogTerm } = request"
  replace: "const { prevLogIndex, prevLogTerm } = request\n    if (this.#role === 'leader') this.#stepDown()"
- step: "1.15"
  name: old-answers-are-signs-of-life
  mistake: Takes an answer from an earlier term as a sign that it still has its majority.
  source: Ongaro's thesis §6.2
  caughtBy: "Stage 1 of 5, elections: is not kept in office by late answers"
  file: whole-raft.ts
  find: "if (message.term > this.#term) {"
  replace: "const progress = this.#progress.get(message.from)\n    if (progress) progress.silentTicks = 0\n    if (message.term > this.#term) {"
- step: "1.15"
  name: answers-with-term-of-request
  mistake: Answers an old request with that request's term, so its sender learns nothing.
  source: given/whole-raft/messages.ts
  caughtBy: "Stage 1 of 5, elections: compares the term of every message, in every role"
  file: whole-raft.ts
  find: "granted, ...this.#envelope(request.from) })"
  replace: "granted, ...this.#envelope(request.from), term: request.term })"
- step: "1.15"
  name: asks-itself
  mistake: Sends its messages to itself, too.
  source: given/whole-raft/messages.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "host.members.filter((id) => id !== host.id)"
  replace: "host.members"
- step: "1.15"
  name: leaves-out-a-number
  mistake: Leaves out a number that it does not use.
  source: given/whole-raft/messages.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "rejectedIndex: 0,\n      conflict: NO_CONFLICT,"
  replace: "conflict: NO_CONFLICT,"
- step: "1.15"
  name: reads-the-clock
  mistake: Takes the time from Date.now.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#ticksToHeartbeat = this.#host.heartbeatTicks"
  replace: "this.#ticksToHeartbeat = Math.min(this.#host.heartbeatTicks, Date.now())"
- step: "1.15"
  name: saves-in-a-promise
  mistake: Saves its term and its vote in a promise, after its method has returned.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#host.saveTerm(term, votedFor)"
  replace: "void Promise.resolve().then(() => this.#host.saveTerm(term, votedFor))"
- step: "1.15"
  name: sets-a-timer
  mistake: Repeats its heartbeats with a real timer.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.propose('')"
  replace: "this.propose('')\n    setTimeout(() => this.#broadcast(), 20)"
- step: "1.15"
  name: changes-a-message
  mistake: Changes a message that it has received.
  source: given/whole-raft/messages.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "const { prevLogIndex, prevLogTerm } = request"
  replace: "const { prevLogIndex, prevLogTerm } = request\n    ;(request.entries as Entry[]).length = request.entries.length"
- step: "1.15"
  name: changes-stored-entries
  mistake: Uses the array of the stored entries as its log.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: elects a leader, and keeps it"
  file: whole-raft.ts
  find: "this.#log = [...entries]"
  replace: "this.#log = entries as Entry[]"
- step: "1.15"
  name: shares-votes-between-members
  mistake: Keeps the votes in a variable that all members of a process share.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: counts each voter once, and only in its term"
  file: whole-raft.ts
  prepare:
    - find: "const NO_CONFLICT ="
      replace: "const VOTES = new Set<MemberId>()\nconst NO_CONFLICT ="
  find: "this.#votes = new Set([this.#host.id])"
  replace: "VOTES.clear()\n    this.#votes = VOTES.add(this.#host.id)"
- step: "1.15"
  name: received-vote-restarts-timer
  mistake: Restarts the election timer of a candidate with each vote that it gets.
  source: Raft §5.2
  caughtBy: "Stage 1 of 5, elections: counts each voter once, and only in its term"
  file: whole-raft.ts
  find: "this.#votes.add(from)"
  replace: "this.#votes.add(from)\n    this.#resetElectionTimer()"
- step: "1.15"
  name: late-vote-elects-again
  mistake: Becomes the leader anew with each late vote, and so forgets which followers are silent.
  source: Raft figure 4
  caughtBy: "Stage 1 of 5, elections: is not kept in office by late answers"
  file: whole-raft.ts
  find: "this.#role !== 'candidate' || !granted"
  replace: "this.#role === 'follower' || !granted"
- step: "1.15"
  name: forgets-vote-when-it-steps-down
  mistake: Forgets its own vote when it steps down for lack of answers.
  source: Raft §5.2
  caughtBy: "Stage 1 of 5, elections: is not kept in office by late answers"
  file: whole-raft.ts
  find: "if (heard < this.#majority) this.#stepDown()"
  replace: "if (heard < this.#majority) this.#votedFor = null\n    if (heard < this.#majority) this.#stepDown()"
- step: "1.15"
  name: steps-down-after-one-heartbeat
  mistake: Steps down as soon as the answers to one heartbeat are late.
  source: Ongaro's thesis §6.2
  caughtBy: "Stage 1 of 5, elections: keeps its leader on a slow network"
  file: whole-raft.ts
  find: "progress.silentTicks <= this.#host.electionTicks"
  replace: "progress.silentTicks <= this.#host.heartbeatTicks + 1"
- step: "1.15"
  name: steps-down-two-ticks-late
  mistake: Steps down two ticks later than four times electionTicks.
  source: Ongaro's thesis §6.2
  caughtBy: "Stage 1 of 5, elections: a leader steps down in time, whenever its last answer arrives"
  file: whole-raft.ts
  find: "progress.silentTicks <= this.#host.electionTicks"
  replace: "progress.silentTicks < 4 * this.#host.electionTicks + 2"
- step: "1.15"
  name: counts-answers-in-long-periods
  mistake: Counts its answers in periods that are one tick longer than twice electionTicks, so it can step down too late.
  source: Ongaro's thesis §6.2
  caughtBy: "Stage 1 of 5, elections: a leader steps down in time, whenever its last answer arrives"
  file: whole-raft.ts
  prepare:
    - find: "#ticksToHeartbeat = 0"
      replace: "#ticksToHeartbeat = 0\n  #ticksAsLeader = 0"
    - find: "this.#role = 'leader'"
      replace: "this.#role = 'leader'\n    this.#ticksAsLeader = 0"
    - find: "let heard = 1"
      replace: "const period = 2 * this.#host.electionTicks + 1\n    let heard = 1"
    - find: "progress.silentTicks <= this.#host.electionTicks"
      replace: "progress.silentTicks <= period"
  find: "if (heard < this.#majority) this.#stepDown()"
  replace: "if (++this.#ticksAsLeader % period === 0 && heard < this.#majority) this.#stepDown()"
- step: "1.15"
  name: rival-makes-it-forget-its-leader
  mistake: Forgets its leader when a late candidate asks for its vote.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 1 of 5, elections: gives no second vote to a late request"
  file: whole-raft.ts
  find: "const isFree ="
  replace: "if (this.#role === 'follower') this.#leader = null\n    const isFree ="
- step: "1.15"
  name: heartbeat-skips-the-check
  mistake: Accepts a heartbeat without comparing the logs.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "if (!isCovered && this.#termAt(prevLogIndex) !== prevLogTerm) {"
  replace: "if (!isCovered && request.entries.length > 0 && this.#termAt(prevLogIndex) !== prevLogTerm) {"
- step: "1.15"
  name: always-truncates
  mistake: Deletes all entries after those of a request, although the request may be old.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "if (firstNew !== -1) this.#append(entries.slice(firstNew))"
  replace: "if (entries.length > 0) this.#append(entries)"
- step: "1.15"
  name: keeps-conflicting-entries
  mistake: Takes only the entries beyond the end of its log, and keeps those that conflict.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: replaces a former leader's entries that were never committed"
  file: whole-raft.ts
  find: "this.#termAt(index) !== term"
  replace: "this.#termAt(index) === undefined"
- step: "1.15"
  name: commits-to-end-of-own-log
  mistake: Limits the leader's commit index by its own last entry, instead of the last new one.
  source: "scylladb/scylladb#9965"
  caughtBy: "Stage 2 of 5, replication and commit: takes the leader's commit index only as far as a request has compared the logs"
  file: whole-raft.ts
  find: "Math.min(request.commitIndex, lastNew)"
  replace: "Math.min(request.commitIndex, this.#lastIndex)"
- step: "1.15"
  name: commits-beyond-own-log
  mistake: Takes the leader's commit index as it is, although it lacks those entries.
  source: "camunda/camunda#30354"
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "Math.min(request.commitIndex, lastNew)"
  replace: "request.commitIndex"
- step: "1.15"
  name: commit-index-goes-back
  mistake: Lets a late request lower its commit index.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "this.#commitIndex = Math.max(this.#commitIndex, index)"
  replace: "this.#commitIndex = index"
- step: "1.15"
  name: longer-log-wins
  mistake: Compares only the lengths of two logs before it votes.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: votes by the term of the last entry first, and then by the length of the log"
  file: whole-raft.ts
  find: "if (lastLogTerm !== this.#lastTerm) return lastLogTerm > this.#lastTerm"
  replace: "void lastLogTerm"
- step: "1.15"
  name: votes-by-commit-index
  mistake: Compares a candidate's last index with its own commit index.
  source: Raft §5.4.1
  caughtBy: "Stage 2 of 5, replication and commit: votes by the term of the last entry first, and then by the length of the log"
  file: whole-raft.ts
  find: "return lastLogIndex >= this.#lastIndex"
  replace: "return lastLogIndex >= this.#commitIndex"
- step: "1.15"
  name: needs-later-and-longer-log
  mistake: Refuses a candidate with a later term if its log is shorter.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: votes by the term of the last entry first, and then by the length of the log"
  file: whole-raft.ts
  find: "return lastLogTerm > this.#lastTerm"
  replace: "return lastLogTerm > this.#lastTerm && lastLogIndex >= this.#lastIndex"
- step: "1.15"
  name: commits-entry-of-earlier-term
  mistake: Commits an entry of an earlier term because a majority has it.
  source: Jon Gjengset, Students' Guide to Raft
  hint: stage 2
  caughtBy: "Stage 2 of 5, replication and commit: does not commit an entry of an earlier term because a majority has it"
  file: whole-raft.ts
  find: "if (this.#termAt(index) === this.#term) this.#commitTo(index)"
  replace: "this.#commitTo(index)"
- step: "1.15"
  name: match-index-from-own-log
  mistake: Takes an answer as a confirmation of all that the leader has by now.
  source: "adjoint-io/raft#86"
  caughtBy: "Stage 2 of 5, replication and commit: all members apply the commands, in order"
  file: whole-raft.ts
  find: "progress.matchIndex = matchIndex"
  replace: "progress.matchIndex = this.#lastIndex"
- step: "1.15"
  name: match-index-from-next-index
  mistake: Computes matchIndex from nextIndex, which has moved since the request.
  source: Jon Gjengset, Students' Guide to Raft
  hint: stage 2
  caughtBy: "Stage 2 of 5, replication and commit: all members apply the commands, in order"
  file: whole-raft.ts
  find: "progress.matchIndex = matchIndex"
  replace: "progress.matchIndex = progress.nextIndex - 1"
- step: "1.15"
  name: match-index-begins-at-the-end
  mistake: Assumes at its election that each follower has its whole log.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "matchIndex: 0,\n        readRound: 0,"
  replace: "matchIndex: this.#lastIndex,\n        readRound: 0,"
- step: "1.15"
  name: believes-old-answers
  mistake: Takes an answer from its earlier term for one about its present log.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: does not commit because of late answers"
  file: whole-raft.ts
  find: "else if (message.term < this.#term) return"
  replace: "else if (message.term < this.#term && message.type !== 'AppendResponse') return"
- step: "1.15"
  name: confirms-own-last-index
  mistake: Confirms its whole log, although its later entries may differ from the leader's.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: takes the leader's commit index only as far as a request has compared the logs"
  file: whole-raft.ts
  find: "this.#accept(request.from, lastNew, request.readRound)"
  replace: "this.#accept(request.from, this.#lastIndex, request.readRound)"
- step: "1.15"
  name: deposed-leader-appends
  mistake: Adds an entry in the new term while it steps down.
  source: "camunda/camunda#5360"
  caughtBy: "Stage 2 of 5, replication and commit: does not commit an entry of an earlier term because a majority has it"
  file: whole-raft.ts
  find: "this.#setTerm(message.term, null)"
  replace: "this.#setTerm(message.term, null)\n      if (this.#role === 'leader') this.#append([{ term: this.#term, index: this.#lastIndex + 1, data: '' }])"
- step: "1.15"
  name: renumbers-replacing-entries
  mistake: Adds the entries that should replace others to the end of its log, with new indexes.
  source: "andrewjstone/rafter#34"
  caughtBy: "Stage 2 of 5, replication and commit: replaces a former leader's entries that were never committed"
  file: whole-raft.ts
  find: "this.#append(entries.slice(firstNew))"
  replace: "this.#append(entries.slice(firstNew).map((entry, place) => ({ ...entry, index: this.#lastIndex + 1 + place })))"
- step: "1.15"
  name: answers-every-answer
  mistake: Sends another request after every answer, so the messages never stop.
  source: "mgodave/barge#74"
  caughtBy: "Stage 2 of 5, replication and commit: is not set back by late and repeated requests"
  file: whole-raft.ts
  find: "if (progress.nextIndex <= this.#lastIndex) this.#replicate(from, progress)\n    } else if (!accepted && rejectedIndex > progress.matchIndex) {"
  replace: "if (progress.nextIndex <= this.#lastIndex) this.#replicate(from, progress)\n    } else if (accepted && matchIndex > 1) this.#replicate(from, progress)\n    else if (!accepted && rejectedIndex > progress.matchIndex) {"
- step: "1.15"
  name: ignores-max-entries
  mistake: Sends all missing entries in one request.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "first + this.#host.maxEntries"
  replace: "first + 64"
- step: "1.15"
  name: drops-equal-commands
  mistake: Takes a command that equals the last one for a repetition.
  source: given/whole-raft/messages.ts
  caughtBy: "Stage 2 of 5, replication and commit: all members apply the commands, in order"
  file: whole-raft.ts
  find: "propose(command: string): void {"
  replace: "propose(command: string): void {\n    if (command !== '' && command === this.#log.at(-1)?.data) return"
- step: "1.15"
  name: skips-no-ops
  mistake: Does not hand a no-op to the store.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 2 of 5, replication and commit: all members apply the commands, in order"
  file: whole-raft.ts
  find: "this.#host.apply(this.#entryAt(this.#lastApplied)!)"
  replace: "if (this.#entryAt(this.#lastApplied)!.data !== '') this.#host.apply(this.#entryAt(this.#lastApplied)!)"
- step: "1.15"
  name: leader-does-not-save
  mistake: Does not save the entries that it adds as a leader.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 2 of 5, replication and commit: all members apply the commands, in order"
  file: whole-raft.ts
  find: "this.#host.saveEntries(entries)"
  replace: "if (this.#role !== 'leader') this.#host.saveEntries(entries)"
- step: "1.15"
  name: refusal-deletes-entries
  mistake: Deletes conflicting entries when it refuses a request, which its disk never hears of.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: takes the leader's commit index only as far as a request has compared the logs"
  file: whole-raft.ts
  find: "if (!isCovered && this.#termAt(prevLogIndex) !== prevLogTerm) {"
  replace: "if (!isCovered && this.#termAt(prevLogIndex) !== prevLogTerm) {\n      this.#log = this.#log.filter(({ index }) => index < prevLogIndex)"
- step: "1.15"
  name: follower-changes-term-of-entries
  mistake: Saves a leader's entries with its own term.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "this.#append(entries.slice(firstNew))"
  replace: "this.#append(entries.slice(firstNew).map((entry) => ({ ...entry, term: this.#term })))"
- step: "1.15"
  name: refuses-its-candidate-again
  mistake: Refuses a second request of the candidate that has its vote.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: votes by the term of the last entry first, and then by the length of the log"
  file: whole-raft.ts
  find: "this.#votedFor === null || this.#votedFor === request.from"
  replace: "this.#votedFor === null"
- step: "1.15"
  name: outdated-candidate-restarts-timer
  mistake: Restarts its election timer for a candidate whose log is behind.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 2 of 5, replication and commit: votes by the term of the last entry first, and then by the length of the log"
  file: whole-raft.ts
  find: "if (granted) {"
  replace: "if (request.term === this.#term && isFree) this.#resetElectionTimer()\n    if (granted) {"
- step: "1.15"
  name: sorts-indexes-as-strings
  mistake: Sorts the indexes without a comparison, so 10 comes before 9.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: commits without a minority, which catches up later"
  file: whole-raft.ts
  find: "values.sort((a, b) => b - a)"
  replace: "values.sort().reverse()"
- step: "1.15"
  name: median-from-wrong-end
  mistake: Takes the highest index that half of the members have.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: all members apply the commands, in order"
  file: whole-raft.ts
  find: "values.sort((a, b) => b - a)"
  replace: "values.sort((a, b) => a - b)"
- step: "1.15"
  name: keeps-match-index-of-earlier-term
  mistake: Keeps what it knew about its followers when it is elected again.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: forgets what it knew about its followers in an earlier term"
  file: whole-raft.ts
  find: "matchIndex: 0,\n        readRound: 0,"
  replace: "matchIndex: Math.min(this.#progress.get(peer)?.matchIndex ?? 0, this.#lastIndex + 2),\n        readRound: 0,"
- step: "1.15"
  name: election-saves-no-term
  mistake: Does not save its term and its vote when it begins an election.
  source: "wenweihu86/raft-java#57"
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its log when all members crash"
  file: whole-raft.ts
  find: "this.#setTerm(this.#term + 1, this.#host.id)"
  replace: "this.#term += 1\n    this.#votedFor = this.#host.id"
- step: "1.15"
  name: vote-is-not-saved
  mistake: Saves its term, but not the vote that it gives.
  source: "ktoso/akka-raft#62"
  hint: stage 3
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its log when all members crash"
  file: whole-raft.ts
  find: "this.#setTerm(this.#term, request.from)"
  replace: "this.#votedFor = request.from"
- step: "1.15"
  name: vote-is-not-restored
  mistake: Begins without a vote after a restart.
  source: "ktoso/akka-raft#62"
  caughtBy: "Stage 3 of 5, crashes and restarts: remembers its vote after a restart"
  file: whole-raft.ts
  find: "this.#votedFor = votedFor\n    this.#log = [...entries]"
  replace: "this.#votedFor = null\n    this.#log = [...entries]"
- step: "1.15"
  name: saves-no-vote-for-a-leader
  mistake: Overwrites its saved vote when it hears the leader.
  source: "xnnyygn/xraft#29"
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its log when all members crash"
  file: whole-raft.ts
  find: "this.#leader = leader"
  replace: "this.#leader = leader\n    this.#host.saveTerm(this.#term, null)"
- step: "1.15"
  name: adopted-term-is-not-saved
  mistake: Does not save a term that it adopts from a message.
  source: Raft figure 2
  caughtBy: "Stage 3 of 5, crashes and restarts: saves each new term and each vote"
  file: whole-raft.ts
  find: "this.#setTerm(message.term, null)"
  replace: "this.#term = message.term\n      this.#votedFor = null"
- step: "1.15"
  name: stored-log-counts-as-committed
  mistake: Takes all entries on its disk for committed after a restart.
  source: Raft figure 2
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its log when all members crash"
  file: whole-raft.ts
  find: "this.#commitIndex = snapshot.index\n    this.#lastApplied = snapshot.index\n    this.#resetElectionTimer()"
  replace: "this.#commitIndex = snapshot.index + entries.length\n    this.#lastApplied = snapshot.index\n    this.#resetElectionTimer()"
- step: "1.15"
  name: refusals-are-no-sign-of-life
  mistake: Steps down while a follower refuses its requests.
  source: Ongaro's thesis §6.2
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its leader while a follower refuses request after request"
  file: whole-raft.ts
  find: "progress.silentTicks = 0"
  replace: "if (accepted) progress.silentTicks = 0"
- step: "1.15"
  name: refusal-does-not-restart-timer
  mistake: Does not count a leader as heard if its entries do not fit.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: hears its leader in each request, also in one that it refuses"
  file: whole-raft.ts
  find: "this.#follow(request.from)\n    const isCovered"
  replace: "const ticks = this.#ticksToElection\n    this.#follow(request.from)\n    if (this.#termAt(prevLogIndex) !== prevLogTerm) this.#ticksToElection = ticks\n    const isCovered"
- step: "1.15"
  name: only-heartbeats-restart-timer
  mistake: Restarts the election timer only for requests without entries.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: hears its leader in each request, also in one that it refuses"
  file: whole-raft.ts
  find: "this.#follow(request.from)\n    const isCovered"
  replace: "this.#stepDown()\n    this.#leader = request.from\n    if (request.entries.length === 0) this.#resetElectionTimer()\n    const isCovered"
- step: "1.15"
  name: candidate-stays-if-it-refuses
  mistake: Stays a candidate if the request of the winner does not fit its log.
  source: Raft §5.2
  caughtBy: "Stage 2 of 5, replication and commit: hears its leader in each request, also in one that it refuses"
  file: whole-raft.ts
  find: "this.#follow(request.from)\n    const isCovered"
  replace: "if (this.#termAt(prevLogIndex) === prevLogTerm) this.#stepDown()\n    this.#leader = request.from\n    this.#resetElectionTimer()\n    const isCovered"
- step: "1.15"
  name: each-refusal-goes-further-back
  mistake: Goes back by one more entry with each copy of a refusal, also before the start of the log.
  source: Raft §5.3
  caughtBy: "Stage 2 of 5, replication and commit: is not set back by repeated refusals"
  file: whole-raft.ts
  find: "progress.nextIndex = Math.max(conflict.index, progress.matchIndex + 1)\n      this.#replicate(from, progress)"
  replace: "progress.nextIndex = Math.min(progress.nextIndex - 1, conflict.index)"
- step: "1.15"
  name: former-leader-counts-answers
  mistake: Goes on counting answers after it has stepped down.
  source: Raft figure 2
  caughtBy: "Stage 2 of 5, replication and commit: does not commit because of late answers"
  file: whole-raft.ts
  find: "if (this.#role !== 'leader') return"
  replace: "if (this.#progress.size === 0) return"
- step: "1.15"
  name: term-is-not-restored
  mistake: Begins with term 0 after a restart.
  source: Raft figure 2
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its log when all members crash"
  file: whole-raft.ts
  find: "this.#term = term\n    this.#votedFor = votedFor\n    this.#log = [...entries]"
  replace: "this.#term = 0\n    this.#votedFor = votedFor\n    this.#log = [...entries]"
- step: "1.15"
  name: own-vote-is-not-saved
  mistake: Saves the term of its election, but not its vote for itself.
  source: Raft figure 2
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its log when all members crash"
  file: whole-raft.ts
  find: "this.#setTerm(this.#term + 1, this.#host.id)"
  replace: "this.#setTerm(this.#term + 1, null)\n    this.#votedFor = this.#host.id"
- step: "1.15"
  name: stored-log-counts-as-applied
  mistake: Does not apply its stored entries again after a restart.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 3 of 5, crashes and restarts: keeps its log when all members crash"
  file: whole-raft.ts
  find: "this.#lastApplied = snapshot.index\n    this.#resetElectionTimer()"
  replace: "this.#lastApplied = snapshot.index + entries.length\n    this.#resetElectionTimer()"
- step: "1.15"
  name: refusal-saves-no-term
  mistake: Does not save the term of a candidate that it refuses.
  source: Raft figure 2
  caughtBy: "Stage 3 of 5, crashes and restarts: saves each new term and each vote"
  file: whole-raft.ts
  find: "this.#setTerm(message.term, null)"
  replace: "this.#term = message.term\n      this.#votedFor = null\n      if (message.type !== 'VoteRequest') this.#setTerm(message.term, null)"
- step: "1.15"
  name: reads-before-own-commit
  mistake: Confirms a read before it has committed an entry of its term.
  source: "etcd-io/etcd#7331"
  hint: stage 4
  caughtBy: "Stage 4 of 5, linearizable reads: a new leader waits until it knows what is committed"
  file: whole-raft.ts
  find: "if (this.#termAt(this.#commitIndex) !== this.#term) return"
  replace: ""
- step: "1.15"
  name: no-entry-at-election
  mistake: Adds no no-op when it is elected, so a read waits until a client writes.
  source: "RedisLabs/redisraft#22"
  caughtBy: "Stage 4 of 5, linearizable reads: answers reads, also without any write"
  file: whole-raft.ts
  find: "this.propose('')"
  replace: "this.#broadcast()"
- step: "1.15"
  name: reads-without-asking
  mistake: Confirms a read without asking whether it still leads.
  source: "adjoint-io/raft#41"
  caughtBy: "Stage 4 of 5, linearizable reads: answers reads, also without any write"
  file: whole-raft.ts
  find: "this.#reads[0].round <= answered"
  replace: "answered >= 0"
- step: "1.15"
  name: old-answers-confirm-a-read
  mistake: Lets the answers to earlier heartbeats confirm a read.
  source: "etcd-io/etcd#20418"
  caughtBy: "Stage 4 of 5, linearizable reads: answers reads, also without any write"
  file: whole-raft.ts
  find: "progress.readRound = Math.max(progress.readRound, response.readRound)"
  replace: "progress.readRound = this.#readRound"
- step: "1.15"
  name: loses-waiting-reads
  mistake: Confirms only the newest of several reads that the same answers prove.
  source: "tikv/tikv#4071"
  caughtBy: "Stage 4 of 5, linearizable reads: answers reads, also without any write"
  file: whole-raft.ts
  find: "this.#reads.push({ id, round: this.#readRound })"
  replace: "this.#reads = [{ id, round: this.#readRound }]"
- step: "1.15"
  name: read-joins-open-round
  mistake: Lets a read share the round of an earlier one, whose requests were sent before it began.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 4 of 5, linearizable reads: answers reads, also without any write"
  file: whole-raft.ts
  find: "this.#readRound += 1"
  replace: "if (this.#reads.length === 0) this.#readRound += 1"
- step: "1.15"
  name: one-answer-confirms-a-read
  mistake: Confirms a read when any one follower has answered.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 4 of 5, linearizable reads: answers reads, also without any write"
  file: whole-raft.ts
  find: "this.#reachedByMajority(this.#readRound, (each) => each.readRound)"
  replace: "Math.max(...[...this.#progress.values()].map((each) => each.readRound))"
- step: "1.15"
  name: stale-refusal-echoes-round
  mistake: Repeats the readRound of a request from an earlier term, which the present leader takes for one of its own.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 4 of 5, linearizable reads: confirms no read with the answers to requests of an earlier term"
  file: whole-raft.ts
  find: "isCurrent ? request.readRound : 0"
  replace: "request.type === 'AppendRequest' ? request.readRound : 0"
- step: "1.15"
  name: asks-only-once
  mistake: Sends the round of a read only once, so a lost message leaves the read waiting.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 4 of 5, linearizable reads: confirms a read only with answers to later requests"
  file: whole-raft.ts
  prepare:
    - find: "#readRound = 0"
      replace: "#readRound = 0\n  #isReading = false"
    - find: "this.#broadcast()\n    this.#confirmReads()"
      replace: "this.#isReading = true\n    this.#broadcast()\n    this.#isReading = false\n    this.#confirmReads()"
  find: "readRound: this.#readRound,"
  replace: "readRound: this.#isReading ? this.#readRound : 0,"
- step: "1.15"
  name: read-index-from-its-start
  mistake: Confirms a read with the commit index that it had when the read began, before it knew what is committed.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 4 of 5, linearizable reads: a new leader waits until it knows what is committed"
  file: whole-raft.ts
  prepare:
    - find: "this.#reads.push({ id, round: this.#readRound })"
      replace: "this.#reads.push({ id, round: this.#readRound, index: this.#commitIndex })"
  find: "this.#host.confirmRead(this.#reads.shift()!.id, this.#commitIndex)"
  replace: "const read = this.#reads.shift()!\n      this.#host.confirmRead(read.id, read.index)"
- step: "1.15"
  name: reads-by-lease
  mistake: Confirms a read at once if a majority has answered lately.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 4 of 5, linearizable reads: answers reads, also without any write"
  file: whole-raft.ts
  find: "this.#readRound += 1"
  replace: "if (this.#reachedByMajority(1, (each) => (each.silentTicks < 5 ? 1 : 0)) === 0) this.#readRound += 1"
- step: "1.15"
  name: keeps-read-rounds-of-earlier-term
  mistake: Counts its read rounds from 0 in each term, but keeps the rounds that its followers have answered.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 4 of 5, linearizable reads: confirms no read with the answers to requests of an earlier term"
  file: whole-raft.ts
  prepare:
    - find: "this.#leader = this.#host.id"
      replace: "this.#leader = this.#host.id\n    this.#readRound = 0"
  find: "readRound: 0,\n        silentTicks: 0,"
  replace: "readRound: this.#progress.get(peer)?.readRound ?? 0,\n        silentTicks: 0,"
- step: "1.15"
  name: installs-an-old-snapshot
  mistake: Installs a late snapshot, although it has applied more.
  source: "eBay/NuRaft#407"
  hint: stage 5
  caughtBy: "Stage 5 of 5, snapshots: is not set back by a late snapshot, or by late entries"
  file: whole-raft.ts
  find: "if (snapshot.index > this.#commitIndex) {"
  replace: "if (snapshot.index > this.#snapshot.index) {"
- step: "1.15"
  name: snapshot-keeps-conflicting-entries
  mistake: Keeps its later entries although its log conflicts with the snapshot.
  source: "hashicorp/raft#697"
  caughtBy: "Stage 5 of 5, snapshots: replaces a long log that conflicts with a snapshot"
  file: whole-raft.ts
  find: "if (this.#termAt(snapshot.index) !== snapshot.term) this.#log = []"
  replace: ""
- step: "1.15"
  name: snapshot-drops-confirmed-entries
  mistake: Drops the entries after a snapshot, although it may have confirmed them.
  source: Raft figure 13
  caughtBy: "Stage 5 of 5, snapshots: is not set back by a late snapshot, or by late entries"
  file: whole-raft.ts
  find: "if (this.#termAt(snapshot.index) !== snapshot.term) this.#log = []"
  replace: "this.#log = []"
- step: "1.15"
  name: refuses-snapshot-for-long-log
  mistake: Takes no snapshot while its own log is longer, although that log may conflict.
  source: "RedisLabs/raft#49"
  caughtBy: "Stage 5 of 5, snapshots: replaces a long log that conflicts with a snapshot"
  file: whole-raft.ts
  find: "if (snapshot.index > this.#commitIndex) {"
  replace: "if (snapshot.index > this.#lastIndex) {"
- step: "1.15"
  name: covered-entries-are-appended
  mistake: Appends the entries of a late request that its snapshot covers.
  source: "RedisLabs/raft#49"
  caughtBy: "Stage 5 of 5, snapshots: is not set back by a late snapshot, or by late entries"
  file: whole-raft.ts
  find: "request.entries.filter(({ index }) => index > this.#snapshot.index)"
  replace: "request.entries"
- step: "1.15"
  name: applies-covered-entries
  mistake: Applies entries from index 1 after a restart, although it starts from a snapshot.
  source: Jon Gjengset, Students' Guide to Raft
  caughtBy: "Stage 5 of 5, snapshots: goes on after a compaction, and after a restart from a snapshot"
  file: whole-raft.ts
  find: "this.#lastApplied = snapshot.index\n    this.#resetElectionTimer()"
  replace: "this.#lastApplied = 0\n    this.#resetElectionTimer()"
- step: "1.15"
  name: empty-log-has-term-zero
  mistake: Asks for votes with the term 0 when a snapshot has replaced its whole log.
  source: Raft §7
  caughtBy: "Stage 5 of 5, snapshots: sends a snapshot to a member that needs deleted entries"
  file: whole-raft.ts
  find: "return this.#termAt(this.#lastIndex)!"
  replace: "return this.#log.at(-1)?.term ?? 0"
- step: "1.15"
  name: never-sends-a-snapshot
  mistake: Sends its first entry to a follower that needs deleted ones.
  source: "camunda/camunda#4451"
  caughtBy: "Stage 5 of 5, snapshots: sends a snapshot to a member that needs deleted entries"
  file: whole-raft.ts
  find: "const prevLogIndex = progress.nextIndex - 1"
  replace: "const prevLogIndex = Math.max(progress.nextIndex - 1, this.#snapshot.index)"
- step: "1.15"
  name: empty-compact
  mistake: Does nothing in compact, and so later sends a snapshot that the disk no longer has.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 5 of 5, snapshots: sends its newest snapshot, wherever that has come from"
  file: whole-raft.ts
  prepare:
    - find: "this.compact(snapshot)"
      replace: "this.#cut(snapshot)"
  find: "compact(snapshot: Snapshot): void {"
  replace: "compact(): void {}\n\n  #cut(snapshot: Snapshot): void {"
- step: "1.15"
  name: compacts-to-last-applied
  mistake: Deletes all applied entries in compact, although the snapshot covers fewer.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 5 of 5, snapshots: keeps the entries after a snapshot that comes late"
  file: whole-raft.ts
  find: "this.#log.slice(snapshot.index - this.#snapshot.index)"
  replace: "this.#log.filter(({ index }) => index > Math.max(snapshot.index, this.#lastApplied))"
- step: "1.15"
  name: forgets-installed-snapshot
  mistake: Remembers only its own snapshots for sending, and not one that it has installed.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 5 of 5, snapshots: sends its newest snapshot, wherever that has come from"
  file: whole-raft.ts
  prepare:
    - find: "#readRound = 0"
      replace: "#readRound = 0\n  #ownSnapshot: Snapshot | undefined"
    - find: "this.compact(snapshot)"
      replace: "this.#cut(snapshot)"
    - find: "compact(snapshot: Snapshot): void {"
      replace: "compact(snapshot: Snapshot): void {\n    this.#ownSnapshot = snapshot\n    this.#cut(snapshot)\n  }\n\n  #cut(snapshot: Snapshot): void {"
  find: "const snapshot = this.#snapshot\n"
  replace: "const snapshot = this.#ownSnapshot ?? this.#host.stored.snapshot\n"
- step: "1.15"
  name: commit-index-starts-at-zero
  mistake: Starts with the commit index 0, although it has a snapshot.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 5 of 5, snapshots: goes on after a compaction, and after a restart from a snapshot"
  file: whole-raft.ts
  find: "this.#commitIndex = snapshot.index\n    this.#lastApplied = snapshot.index\n    this.#resetElectionTimer()"
  replace: "this.#commitIndex = 0\n    this.#lastApplied = snapshot.index\n    this.#resetElectionTimer()"
- step: "1.15"
  name: snapshot-does-not-restart-timer
  mistake: Does not count a snapshot as a message from its leader.
  source: Raft figure 13
  caughtBy: "Stage 5 of 5, snapshots: is not set back by a late snapshot, or by late entries"
  file: whole-raft.ts
  find: "this.#follow(request.from)\n    if (snapshot.index > this.#commitIndex) {"
  replace: "this.#stepDown()\n    this.#leader = request.from\n    if (snapshot.index > this.#commitIndex) {"
- step: "1.15"
  name: takes-snapshot-of-old-leader
  mistake: Follows the sender of a snapshot from an older term.
  source: Raft figure 13
  caughtBy: "Stage 5 of 5, snapshots: is not set back by a late snapshot, or by late entries"
  file: whole-raft.ts
  find: "const { snapshot } = request\n    if (request.term < this.#term) {"
  replace: "const { snapshot } = request\n    if (request.term < 0) {"
- step: "1.15"
  name: repeated-snapshot-gets-no-answer
  mistake: Does not answer a snapshot that it has already.
  source: Raft figure 13
  caughtBy: "Stage 5 of 5, snapshots: is not set back by a late snapshot, or by late entries"
  file: whole-raft.ts
  find: "this.#follow(request.from)\n    if (snapshot.index > this.#commitIndex) {"
  replace: "this.#follow(request.from)\n    if (snapshot.index <= this.#commitIndex) return\n    if (snapshot.index > this.#commitIndex) {"
- step: "1.15"
  name: snapshot-confirms-own-log
  mistake: Answers a snapshot with the end of its own log.
  source: Raft figure 13
  caughtBy: "Stage 5 of 5, snapshots: replaces a long log that conflicts with a snapshot"
  file: whole-raft.ts
  find: "this.#accept(request.from, snapshot.index, 0)"
  replace: "this.#accept(request.from, this.#lastIndex, 0)"
- step: "1.15"
  name: sent-snapshot-counts-as-arrived
  mistake: Takes a snapshot for confirmed as soon as it is sent.
  source: Raft §7
  caughtBy: "Stage 5 of 5, snapshots: goes on after a snapshot or its answer is lost"
  file: whole-raft.ts
  find: "progress.nextIndex = snapshot.index + 1"
  replace: "progress.nextIndex = snapshot.index + 1\n    progress.matchIndex = snapshot.index"
- step: "1.15"
  name: applies-after-snapshot-from-old-index
  mistake: Goes on applying from its old index after it has installed a snapshot.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 5 of 5, snapshots: sends a snapshot to a member that needs deleted entries"
  file: whole-raft.ts
  find: "this.#lastApplied = snapshot.index\n      this.#host.installSnapshot(snapshot)"
  replace: "this.#host.installSnapshot(snapshot)"
- step: "1.15"
  name: snapshot-never-reaches-the-store
  mistake: Takes a snapshot into its log, but does not hand it to the host.
  source: given/whole-raft/host.ts
  caughtBy: "Stage 5 of 5, snapshots: sends a snapshot to a member that needs deleted entries"
  file: whole-raft.ts
  find: "this.#host.installSnapshot(snapshot)"
  replace: ""
- step: "1.15"
  name: ignores-term-of-snapshot
  mistake: Does not adopt the newer term of an InstallSnapshot.
  source: Raft figure 2
  caughtBy: "Stage 5 of 5, snapshots: compares the term of a snapshot, in every role"
  file: whole-raft.ts
  find: "if (message.term > this.#term) {"
  replace: "if (message.term > this.#term && message.type !== 'InstallSnapshot') {"
- step: "1.15"
  name: candidate-stays-after-snapshot
  mistake: Stays a candidate when the winner of its term sends a snapshot.
  source: Raft §5.2
  caughtBy: "Stage 5 of 5, snapshots: compares the term of a snapshot, in every role"
  file: whole-raft.ts
  find: "this.#follow(request.from)\n    if (snapshot.index > this.#commitIndex)"
  replace: "this.#leader = request.from\n    this.#resetElectionTimer()\n    if (snapshot.index > this.#commitIndex)"
- step: "1.15"
  name: compact-restarts-timer
  mistake: Restarts its election timer when the host takes a snapshot.
  source: Raft figure 2
  caughtBy: "Stage 5 of 5, snapshots: does not restart its election timer for a compaction"
  file: whole-raft.ts
  find: "compact(snapshot: Snapshot): void {"
  replace: "compact(snapshot: Snapshot): void {\n    this.#resetElectionTimer()"
- step: "1.15"
  name: votes-by-length-of-array
  mistake: Compares a candidate's last index with the number of entries after its snapshot.
  source: Raft §5.4.1
  caughtBy: "Stage 5 of 5, snapshots: votes by its snapshot when its log is empty"
  file: whole-raft.ts
  find: "return lastLogIndex >= this.#lastIndex"
  replace: "return lastLogIndex >= this.#log.length"
- step: "1.15"
  name: empty-log-votes-for-anyone
  mistake: Votes for any candidate when its snapshot covers all its entries.
  source: Raft §5.4.1
  caughtBy: "Stage 5 of 5, snapshots: votes by its snapshot when its log is empty"
  file: whole-raft.ts
  find: "if (lastLogTerm !== this.#lastTerm) return"
  replace: "if (this.#log.length === 0) return true\n    if (lastLogTerm !== this.#lastTerm) return"
- step: "1.15"
  name: covered-request-confirms-own-log
  mistake: Answers a request from before its snapshot with the end of its own log.
  source: Raft §5.3
  caughtBy: "Stage 5 of 5, snapshots: compares the entries after its snapshot, wherever a request begins"
  file: whole-raft.ts
  find: "const isCovered = prevLogIndex < this.#snapshot.index"
  replace: "const isCovered = prevLogIndex < this.#snapshot.index\n    if (isCovered) return this.#accept(request.from, this.#lastIndex, request.readRound)"
- step: "1.15"
  name: covered-request-commits-own-log
  mistake: Commits up to the end of its own log if a request begins before its snapshot.
  source: Raft figure 2
  caughtBy: "Stage 5 of 5, snapshots: compares the entries after its snapshot, wherever a request begins"
  file: whole-raft.ts
  find: "const isCovered = prevLogIndex < this.#snapshot.index"
  replace: "const isCovered = prevLogIndex < this.#snapshot.index\n    if (isCovered) this.#commitTo(Math.min(request.commitIndex, this.#lastIndex))"
- step: "1.15"
  name: covered-request-is-not-saved
  mistake: Confirms a whole request that begins before its snapshot, without saving its later entries.
  source: Raft §5.3
  caughtBy: "Stage 5 of 5, snapshots: compares the entries after its snapshot, wherever a request begins"
  file: whole-raft.ts
  find: "const isCovered = prevLogIndex < this.#snapshot.index"
  replace: "const isCovered = prevLogIndex < this.#snapshot.index\n    if (isCovered) return this.#accept(request.from, prevLogIndex + request.entries.length, request.readRound)"
- step: "1.15"
  name: snapshot-answer-confirms-any-read
  mistake: Lets the answer to a snapshot count for reads that begin later.
  source: Ongaro's thesis §6.4
  caughtBy: "Stage 5 of 5, snapshots: goes on after a snapshot or its answer is lost"
  file: whole-raft.ts
  find: "this.#accept(request.from, snapshot.index, 0)"
  replace: "this.#accept(request.from, snapshot.index, Number.MAX_SAFE_INTEGER)"
- step: "1.14"
  name: lease-by-ticks
  caughtBy: gives answers that one history explains
  hint: stage 8
  mistake: A leader trusts an answer to readIndex for five ticks, so after a pause of its process it lists old keys.
  file: small-etcd.ts
  find: "      while (!raft.readIndex(id)) await sleepOrGiveUp(deadline)\n      wakeAll()\n      while (reads.get(id) === undefined) await sleepOrGiveUp(deadline)\n"
  replace: "      const lease = Object(list)\n      if (lease.isValid && raft.status().role === 'leader') return { revision: history.length, items: [...keys.values()].filter(({ key }) => key.startsWith(prefix)) }\n      while (!raft.readIndex(id)) await sleepOrGiveUp(deadline)\n      wakeAll()\n      while (reads.get(id) === undefined) await sleepOrGiveUp(deadline)\n      const countDown = (ticks: number): unknown => (ticks > 0 ? clock.setTimer(TICK_MS, () => countDown(ticks - 1)) : (lease.isValid = false))\n      lease.isValid = true\n      countDown(5)\n"
- step: "1.14"
  name: entry-expires
  caughtBy: gives answers that one history explains
  mistake: A member skips an entry that is a minute old by its own clock, so the members get different histories.
  file: small-etcd.ts
  find: "    const outcome = execute(command)\n"
  replace: "    if (Math.abs(clock.now() - (Object(startMember)[command.id] ??= clock.now())) > 60_000) return\n    const outcome = execute(command)\n"
- step: "1.14"
  name: deadline-waits-for-disk
  caughtBy: gives answers that one history explains
  mistake: A request gives up only when Raft has no work left, so a disk that hangs stops all deadlines.
  file: small-etcd.ts
  find: "if (clock.now() >= deadline)"
  replace: "if (!raft.hasReady() && clock.now() >= deadline)"
- step: "1.14"
  name: refuses-after-election
  caughtBy: gives answers that one history explains
  mistake: A write that waits during an election is answered as not succeeded, although the new leader may commit it.
  file: small-etcd.ts
  find: "      while (!writes.get(id)) await sleepOrGiveUp(deadline)\n"
  replace: "      const { term } = raft.status()\n      while (!writes.get(id)) {\n        if (raft.status().term > term) return { succeeded: false }\n        await sleepOrGiveUp(deadline)\n      }\n"
