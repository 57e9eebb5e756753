number: 1
title: etcd with Raft
core:
  steps: ["1.1", "1.2", "1.3", "1.9"]
  firstTask:
    part: tallyVotes
    goal: decide whether a candidate has won an election
    minutes: 15
  built: >-
    You have built the heart of Raft. Your members elect at most one leader in a term, and agree on one log although
    messages are lost or late. No election undoes a write that they have confirmed, and no read gets old data.
steps:
  - id: "1.1"
    title: Leader election
    points: 10
    hours: 4.5
    files: [raft/election.ts]
    size: { functions: 6, lines: 33 }
    order: [tallyVotes, isUpToDate, decideVote, becomeFollower, becomeCandidate, handleVoteRequest]
    tests: [tests/step-1-elections.test.ts, tests/scenarios-step-1-elections.test.ts]
    hints:
      tallyVotes:
        question: >-
          Go through `voters`, and not through `votes`. How many votes are a majority of five? And of four?
        plan: >-
          Count the voters that have said yes, and those that have said no. The election is lost when the others, all
          together, are no majority.
        recipe: >-
          Count `true` and `false` among `voters`. The election is won at `floor(n / 2) + 1` votes, and lost when so
          many have refused that this number is no longer possible.
      isUpToDate:
        question: >-
          One log is long, and ends in an old term. The other is short, and ends in a new term. Which of the two
          fields decides, and when does the other one count?
        plan: >-
          Look at the last terms first. The lengths decide only between logs whose last terms are equal.
        recipe: >-
          If the last terms differ, compare them with `>`. Otherwise, compare the indexes with `>=`.
      decideVote:
        question: >-
          Two candidates each need a majority, so some member is asked by both. What must that member do? And what must
          a member do that has a committed entry?
        plan: >-
          Any two majorities share a member, so give only one candidate your vote in each term. The same candidate may
          have it again, and in a newer term it is free. Vote only for a log that is at least as up to date as yours.
        recipe: >-
          Return false for an older term. In a newer term every vote is free, and in the same one only if `votedFor`
          is null or the candidate itself. If the vote is free, ask `isUpToDate`.
      becomeFollower:
        question: >-
          The given `resetRole` clears all that belongs to a role. What remains for you is the term, the vote, the
          role and the leader. When may the vote change?
        plan: >-
          A vote belongs to its term. It survives a change of role, and is free again only in a newer term.
        recipe: >-
          If the term is newer, set it and clear `votedFor`. Then set `role` and `leader`, and call `resetRole`.
      becomeCandidate:
        question: >-
          Which field keeps you from voting for a rival, and which one is counted? Read what `resetRole` clears.
        plan: >-
          Go to the next term, and change the role. Your own vote has two places: `votedFor` keeps you from voting
          again, and `votes` is what a candidate has received. `resetRole` clears the second one.
        recipe: >-
          Set `term += 1`, `votedFor = id`, `role` and `leader = null`. Call `resetRole`, and after it set `votes = {
          [id]: true }`.
      handleVoteRequest:
        question: >-
          You have written the decision already. What must a member remember after a yes, and who gets an answer after
          a no?
        plan: >-
          Ask `decideVote`, and send its result. After a yes, remember the candidate, and start your timeout again. A no
          changes nothing, so that a member with a better log gets its turn.
        recipe: >-
          Make the `Voter` from `raft`, and from `lastIndex` and `lastTerm` of `raft.log`. Call `decideVote`. On yes,
          set `votedFor` and `electionElapsed = 0`. In both cases, `send` a VoteResponse.
  - id: "1.2"
    title: Log replication
    points: 15
    hours: 5
    files: [raft/log.ts, raft/replication.ts]
    size: { functions: 5, lines: 38 }
    tests: [tests/step-2-replication.test.ts, tests/step-2-flow-control.test.ts]
    hints:
      holdsEntry:
        question: >-
          What does `termAt` return where the log has no entry? And for index 0?
        plan: >-
          The log has the entry if its own entry at this index has the same term. `termAt` handles all edges.
        recipe: >-
          Compare `termAt(log, index)` with `term`.
      findConflict:
        question: >-
          You can already tell whether the log has one entry. Which of the new entries is the first for which it does
          not?
        plan: >-
          Go through the new entries in order, and stop at the first one that the log does not hold.
        recipe: >-
          Find the first of `entries` for which `holdsEntry` is false. Return its `index`, or 0 if there is none.
      nextIndexAfterConflict:
        question: >-
          Entries with the same index and term are equal in both logs. So if the leader has entries of the conflicting
          term, up to where need it not send them again?
        plan: >-
          If the leader has entries of the follower's conflicting term, the follower has these, too: continue after the
          last of them. If it has none, all of the follower's entries of that term are wrong: continue at the first one.
        recipe: >-
          Find the last of `log.entries` whose term is `conflict.term`. If there is one, return its index + 1.
          Otherwise, return `conflict.index`.
      handleAppendRequest:
        question: >-
          An old request arrives, and your log has all its entries, and more. What may you delete, and what may you
          confirm? If you do replace an entry, what is on the disk?
        plan: >-
          Refuse if the log lacks the entry before. Otherwise, find the first new entry that the log does not have, and
          replace the log only from there on. If there is none, change nothing. The disk does not have what you have
          replaced. Confirm the log up to the last entry of the request, also if yours is longer.
        recipe: >-
          Set `electionElapsed = 0`. If not `holdsEntry`, `send` a refusal with `rejectedIndex: prevLogIndex` and the
          result of `describeConflict`, and return false. Otherwise, if `findConflict` returns an index above 0, call
          `replaceFrom` with it and `entries.slice(index - prevLogIndex - 1)`, and lower `stableIndex` to at most `index
          - 1`. Send an acceptance with `matchIndex: prevLogIndex + entries.length`, and return true. Both answers have
          the request's `readRound`, and 0 for all other numbers.
      handleAppendResponse:
        question: >-
          `matchIndex` is certain, and `nextIndex` is a guess. Which of the two does each kind of answer change? What
          must an answer that arrives late not do?
        plan: >-
          An acceptance can only raise `matchIndex`. Report it with `noteAccepted`, also if it says nothing new. After a
          refusal that is not old, probe where the conflict points, but never at an entry that is confirmed.
        recipe: >-
          Accepted: if its `matchIndex` is greater than the one in the follower's progress, store it and set
          `progressChanged`. Then always call `noteAccepted`. Refused: do nothing if `isOldRefusal`. Otherwise, call
          `probeFrom` with the result of `nextIndexAfterConflict`, but with at least `progress.matchIndex + 1`.
  - id: "1.3"
    title: Commit index
    points: 10
    hours: 2
    files: [raft/commit.ts]
    size: { functions: 3, lines: 9 }
    tests:
      - tests/step-3-commit.test.ts
      - tests/scenarios-step-3-commit.test.ts
      - tests/scenarios-elections.test.ts
      - tests/scenarios-agreement.test.ts
    hints:
      quorumIndex:
        question: >-
          Sort the numbers. Which place in the sorted list has a majority at or above it: with three numbers, and with
          four?
        plan: >-
          Sort a copy, the highest number first. Go down the list until you have passed more than half of the voters.
        recipe: >-
          Copy the list, sort it with `(a, b) => b - a`, and take the element at `Math.floor(length / 2)`.
      leaderCommitIndex:
        question: >-
          In figure 8, an entry is on a majority, and is still overwritten. What must be true of the entry that a
          majority has, so that this cannot happen?
        plan: >-
          Find the index that a majority has reached. It counts only if the entry there is of the leader's own term:
          then this majority refuses every candidate that lacks it. Otherwise, the commit index stays as it is.
        recipe: >-
          Take `quorumIndex(matchIndexes)`. Return it if it is greater than `commitIndex`, and `termAt` there is the
          leader's term. Otherwise, return `commitIndex`.
      followerCommitIndex:
        question: >-
          Two of the three numbers are upper limits, and one is a lower limit. Which one wins if they disagree?
        plan: >-
          Adopt the leader's commit index, but only up to the last entry that the message confirms. Never go back.
        recipe: >-
          Return `Math.max(commitIndex, Math.min(leaderCommit, lastConfirmed))`.
  - id: "1.4"
    title: Write-ahead log
    changed:
      2.0.0: >-
        `readRecords` reports a last record with a wrong payload as damage, unless the payload has a sector of zeros
        (`hasBlankSector`).
    points: 10
    hours: 3.5
    files: [wal/record.ts, wal/replay.ts, server/handle-ready.ts]
    size: { functions: 4, lines: 42 }
    tests: [tests/step-4-wal.test.ts, tests/scenarios-step-4-wal.test.ts, tests/scenarios-persistence.test.ts]
    hints:
      encodeRecord:
        question: >-
          The third number of the header is a checksum of the first two. So what must be in the buffer before you can
          compute it?
        plan: >-
          Make one buffer for header and payload. Fill the header from left to right, and copy the payload after it.
        recipe: >-
          Make a Buffer of `HEADER_BYTES + payload.length`. With `writeUInt32LE`, write the length at 0,
          `crc32(payload)` at 4, and `crc32(record.subarray(0, 8))` at 8. Then `set` the payload after them.
      readRecords:
        question: >-
          Three things can be wrong with a record: the checksum of its header, a file that ends too early, and the
          checksum of its payload. Which must you check before you may trust the length?
        plan: >-
          For each record, check the header first, because a damaged length looks like a file that ends too early. Then
          check that the payload is all there, and then its checksum. A wrong checksum is an interrupted write only if
          just zeros follow the part that is wrong. A wrong payload must also have a sector of zeros.
        recipe: >-
          `Buffer.from(file.buffer, file.byteOffset, file.byteLength)` has `readUInt32LE`. Loop while `offset +
          HEADER_BYTES <= file.length`. Check the header's checksum, then end the loop if the payload would end after
          the file, then check the payload's checksum. For a wrong checksum, ask `isBlank` from the end of the part that
          is wrong, and for a payload also `hasBlankSector`, from its start to its end. If they say yes, end the loop.
          Otherwise, return `{ ok: false, offset, reason }`. After the loop, `validBytes` is `offset`.
      replay:
        question: >-
          The log has entries 1 to 5, and the next record has entry 3. How long is the log afterwards? And what happens
          to the vote if that record has no hard state?
        plan: >-
          Read the records in order. Keep the newest hard state. Before you append an entry, cut the log so that the
          entry lands at its index.
        recipe: >-
          For each record, keep `record.hardState ?? hardState`. For each of its entries, throw if `entry.index >
          entries.length + 1`. Otherwise, set `entries.length = entry.index - 1`, and push the entry.
      handleReady:
        question: >-
          The power may fail between any two of your lines. What may another member have heard by then? Which two parts
          of a `Ready` belong on the disk?
        plan: >-
          Write one record if there is anything to write, and wait for it. Only then do the other three kinds of work,
          one kind after the other.
        recipe: >-
          If there is a hard state or an entry, `await ports.persist({ hardState, entries })`. Then write three loops:
          `send` each message, `apply` each committed entry, and `serve` each read.
  - id: "1.5"
    title: Snapshots
    points: 15
    hours: 6
    files: [raft/snapshot.ts, wal/replay-after.ts]
    size: { functions: 7, lines: 54 }
    tests:
      - tests/step-5-snapshots.test.ts
      - tests/step-5-snapshots-disk.test.ts
      - tests/scenarios-step-5-snapshots.test.ts
      - tests/scenarios-snapshots.test.ts
    hints:
      forgetUpTo:
        question: >-
          A log that begins at entry 5 must still answer for the term of entry 4. Where does it keep that term?
        plan: >-
          Make a new log that remembers the index and term of the last deleted entry, and has the entries after it.
        recipe: >-
          Return `log` if `index <= log.compactedIndex`. Otherwise, make `emptyLog(index, termAt(log, index))`, and give
          it `entriesBetween(log, index + 1, lastIndex(log))` as its entries.
      compactLog:
        question: >-
          Three numbers limit how much of the log may go. Which are they? And may a snapshot that is reported late still
          shorten the log?
        plan: >-
          Keep the newer of the two snapshots. Then delete as far as all three limits allow, whichever snapshot was
          newer.
        recipe: >-
          Store `snapshot` if `raft.snapshot` is null or has a lower index. In any case, set `raft.log` to `forgetUpTo`
          with the smallest of `compactIndex`, `snapshot.index` and `appliedIndex`.
      withoutCovered:
        question: >-
          The follower can check only one deleted entry. Which one is that, and which entries of the request follow it?
        plan: >-
          Let the request begin where the log begins: its entry before is the last deleted one, and it has only later
          entries.
        recipe: >-
          Copy the request. `prevLogIndex` and `prevLogTerm` are the log's `compactedIndex` and `compactedTerm`. Keep
          the entries whose index is above `compactedIndex`.
      handleInstallSnapshot:
        question: >-
          Think of a snapshot as one very long entry, with an index and a term. With which two things of your own do you
          compare it, and which comes first?
        plan: >-
          There are three cases. If you have committed as much already, change nothing. If your log has the snapshot's
          last entry, it has all before it, too: keep the log, and raise the commit index. Otherwise, replace the log.
        recipe: >-
          Set `electionElapsed = 0`. If `snapshot.index > commitIndex`, ask `holdsEntry`: if it is true, raise
          `commitIndex` to `snapshot.index`, and otherwise call `replaceLog`. Then `send` an accepted AppendResponse
          with `matchIndex: raft.commitIndex`, and 0 for all other numbers.
      usableSnapshots:
        question: >-
          A crash can leave a file without its record, and not every record has a snapshot. Which files remain? `found`
          may be in any order.
        plan: >-
          Keep the files that some record names, and sort them by their index, the highest first.
        recipe: >-
          Filter `found`: some record must have a `snapshot` with the same index and term. Sort the result with `(a, b)
          => b.index - a.index`.
      replayAfter:
        question: >-
          This is `replay` for a log that begins after the snapshot. When a snapshot record was written, what did the
          log look like for each of the two kinds? Which entries must you keep to see that?
        plan: >-
          A snapshot is the member's own if the entries read so far include the one that it names, and then it changes
          nothing. Otherwise, a leader sent it. If it is the one that you start from, forget all entries so far. If it
          is a newer one, its content is lost.
        recipe: >-
          Keep all entries that you read in one array. For each record, first keep `record.hardState ?? hardState`. If
          its snapshot's index is at least `snapshot.index`, and the array has no entry with that index and term, throw
          if the index is greater, and otherwise empty the array. Then take each of its entries: pop all entries whose
          index is not lower; throw if its index is more than one above both the last entry's and `snapshot.index`; push
          it. In the end, return the entries after `snapshot.index`.
      obsoleteSegments:
        question: >-
          After a leader has replaced entries, a later segment may begin with an earlier index. From which end do you
          search? What if you find nothing?
        plan: >-
          Find the last segment that begins at or before the snapshot's entry. Everything before it may go.
        recipe: >-
          Take `findLastIndex` of the segments with `firstIndex <= snapshotIndex`. Return `segments.slice(0, Math.max(0,
          found))`.
  - id: "1.6"
    title: MVCC and revisions
    points: 15
    hours: 3
    files: [mvcc/byte-range.ts, mvcc/versions.ts, mvcc/operations.ts, mvcc/selection.ts]
    size: { functions: 6, lines: 33 }
    tests: [tests/step-6-revisions.test.ts]
    hints:
      isInRange:
        question: >-
          Two values of `rangeEnd` are no keys, but have a meaning of their own. Which of the two bounds does each of
          them keep?
        plan: >-
          Handle the single key first. Every other range has a lower bound, and an upper one unless it goes to the end.
        recipe: >-
          If `rangeEnd` is empty, compare with `===`. Otherwise, `key >= range.key` must be true, and `rangeEnd` is
          `TO_THE_END` or `key < rangeEnd`.
      versionAt:
        question: >-
          A deletion is a version, too. If the newest version at that revision is a deletion, may you look at an older
          one?
        plan: >-
          Take the newest version at or before the revision, whether it is a put or a deletion. A deletion has no
          key-value.
        recipe: >-
          Take `findLast` of the versions with `version.revision <= revision`, and return its `kv`.
      nextKeyValue:
        question: >-
          Two fields depend on the key's past. Which are they, and what are they for a key without a past?
        plan: >-
          An existing key keeps its `createRevision`, and its `version` rises by one. A new key is created at this
          revision, with version 1. All else comes from the put.
        recipe: >-
          Take `key`, `value` and `lease` from the put. `modRevision` is `revision`, `createRevision` is
          `previous?.createRevision ?? revision`, and `version` is `(previous?.version ?? 0) + 1`.
      applyRange:
        question: >-
          `keysIn` knows nothing about revisions. How do you find out which of its keys exist at the revision that you
          read?
        plan: >-
          Settle the revision first. Refuse one that the store has not reached, because it may still change, and one
          below the compacted revision. Then get each key of the range at that revision, and leave out the missing ones.
        recipe: >-
          The revision is `request.revision` if that is above 0, and otherwise `store.revision`. Throw if it is above
          `store.revision` or below `store.compactRevision`. Collect `store.get(key, revision)` for each of
          `store.keysIn(request)`, without those that are undefined, and return `selectKvs(found, request)`.
      applyPut:
        question: >-
          Three things depend on the key as it is before the put: an error, the new key-value, and the response. So what
          do you read first?
        plan: >-
          Read the key as it is now. Choose the value and the lease, and store the next version at the revision of this
          write, which need not be the one after `store.revision`.
        recipe: >-
          Read `previous = store.get(key)`. Throw if there is none, and `ignoreValue` or `ignoreLease` is set. Take
          `value` and `lease` from the request, or from `previous` if they are ignored. `store.set` the result of
          `nextKeyValue` at `store.writeRevision`. Return `{ prevKv: previous }` if the request has `prevKv`, and
          otherwise `{}`.
      applyDeleteRange:
        question: >-
          `keysIn` also lists keys that are deleted already. How do you tell them from the others? And can you still
          read a key after you have deleted it?
        plan: >-
          First collect the key-values that exist now. Delete only these, and make the response from them.
        recipe: >-
          Collect `store.get(key)` for each of `store.keysIn(request)`, without those that are undefined. Call
          `store.delete` for each. Return their number as `deleted`. `prevKvs` is this list if the request has `prevKv`,
          and otherwise `[]`.
  - id: "1.7"
    title: Transactions and compaction
    points: 10
    hours: 2.5
    files: [mvcc/txn.ts, mvcc/versions.ts]
    size: { functions: 3, lines: 30 }
    tests: [tests/step-7-transactions.test.ts]
    hints:
      chooseBranch:
        question: >-
          A nested transaction is a transaction. Which function chooses its branch? And from which of the two lists do
          the nested ones come?
        plan: >-
          Check all comparisons, and pick one of the two lists. Do the same for each nested transaction in that list.
        recipe: >-
          `succeeded` is true if `rangeHolds` for every comparison. `operations` is `success` or `failure`. `nested` has
          `chooseBranch(store, requestTxn)` for each of these operations that has a `requestTxn`.
      checkWritesOnce:
        question: >-
          What must you remember of the operations so far to judge the next one? What does a nested transaction add to
          that, if you do not know which branch will run?
        plan: >-
          Go through the list, and remember the keys that were put and the ranges that were deleted. Compare each
          operation with these before you add it. A nested transaction is one operation, with the writes of both its
          branches.
        recipe: >-
          Write a function that checks a list, and returns the keys that it puts and the ranges that it deletes. For
          each operation, find its own puts and deletes; for a nested transaction, call the function for each branch,
          and join the two results. Throw if a new put is among the earlier puts or in an earlier range, or if an
          earlier put is in a new range (`isInRange`). Only then add them to the earlier ones.
      compactVersions:
        question: >-
          Which version answers a read at exactly `revision`? What can go before that one, and when can that one go,
          too?
        plan: >-
          Keep all versions after the revision, and the newest one at or before it, because reads still need that one.
          It can go, too, if it is a deletion from before the revision.
        recipe: >-
          Take `findLastIndex` of the versions at or before `revision`. If there is none, keep all. Otherwise, `slice`
          from there, or from one later if that version has no `kv` and its revision is below `revision`.
  - id: "1.8"
    title: Watch
    points: 10
    hours: 1.5
    files: [watch/watcher.ts]
    size: { functions: 2, lines: 14 }
    tests: [tests/step-8-watch.test.ts]
    hints:
      seenEvent:
        question: >-
          All watchers share the events of the history. How do you leave out `prevKv` for one of them? And at which
          revision would a client have to read, to see `prevKv` by itself?
        plan: >-
          Check the range and the filters. `prevKv` is what a read one revision before the event finds, so that revision
          must not be compacted. To leave `prevKv` out, make a new event.
        recipe: >-
          Return undefined unless `isInRange(event.kv.key, request)`, and if `request.filters` includes the filter for
          the event's type. Return the event itself if `request.prevKv` is set and `event.kv.modRevision - 1 >=
          compactRevision`. Otherwise, return `{ type: event.type, kv: event.kv }`.
      stepWatcher:
        question: >-
          A watcher is a bookmark in a book that others are still writing. You may get only the next few pages, or none.
          Where is the bookmark afterwards? And what if its page was torn out?
        plan: >-
          A position below the compacted revision ends the watch. Otherwise, send the events from the position on. Move
          the position past the last change that you were given, even if no event was for this watcher. Only without
          changes may it move past the revision of the store. It never moves back.
        recipe: >-
          If `nextRevision < compactRevision`, the result is `compacted`. Otherwise, keep the changes at or after
          `nextRevision`, and pass all their events through `seenEvent`, without the undefined results. `reached` is the
          revision of the last of `history.changes`, or `history.revision` if there is none. The new position is
          `Math.max(nextRevision, reached + 1)`.
  - id: "1.9"
    title: Linearizable reads
    points: 10
    hours: 2.5
    files: [raft/read-index.ts]
    size: { functions: 3, lines: 19 }
    tests: [tests/step-9-reads.test.ts, tests/scenarios-step-9-reads.test.ts]
    hints:
      beginRead:
        question: >-
          Answers that are already on their way prove nothing about this read. What lets you tell new answers from old
          ones? And who has answered at once?
        plan: >-
          A leader that does not know all that is committed cannot name an index, so the read is early. Otherwise, start
          a new round: only answers that are sent from now on can repeat its number. The leader has answered it already.
          The read waits with this round and the commit index. Ask for a message to every member.
        recipe: >-
          If not `knowsCommitted`, push `{ context, from }` onto `earlyReads`, and return. Otherwise, add one to
          `readRound`, and copy it into our own progress. Push `{ context, from, index: commitIndex, round: readRound }`
          onto `pendingReads`, and set `mustAnnounce`.
      noteReadRound:
        plan: >-
          An answer to a round also answers all earlier rounds. So keep the highest round of each member.
        recipe: >-
          Set the `readRound` of `raft.progress[from]` to the greater of the old round and the new one.
      releaseReads:
        question: >-
          Whose answers rule out that another member has won an election, and how many of them? To which requests must
          they be answers?
        plan: >-
          Find the highest round that a majority of the voters has answered, the leader included. Step 1.3 had the same
          problem with indexes. Every read up to this round leaves `pendingReads`.
        recipe: >-
          `confirmed` is `quorumIndex` of the `readRound` in the progress of all `raft.voters`. Keep the reads with a
          greater round. For each other read, push `{ context, index }` onto `confirmedReads` if it is our own, and
          otherwise `send` a ReadIndexResponse with both to its `from`.
  - id: "1.10"
    title: Leases
    points: 10
    hours: 2.5
    files: [lease/lessor.ts]
    size: { functions: 6, lines: 27 }
    tests: [tests/step-10-leases.test.ts]
    hints:
      Lessor.grant:
        question: >-
          The TTL is in seconds, and the clock is in milliseconds. When does the lease end, and what must you check
          before you store it?
        plan: >-
          Check both errors before you change anything. Then store a lease without keys, and with the time at which it
          ends.
        recipe: >-
          Throw if `ttl > MAX_TTL_SECONDS`, or if `#leases` has the ID. Otherwise, store `{ id, ttl, keys: new Set(),
          expiresAtMs: nowMs + ttl * 1000 }`.
      Lessor.revoke:
        question: >-
          Two maps know about a lease. What must each of them forget?
        plan: >-
          Remove the lease, and the note of each of its keys about it. Return the keys, sorted.
        recipe: >-
          Throw if there is no such lease. Delete it from `#leases`, and its keys from `#leaseOf`. Return
          `[...lease.keys].sort()`.
      Lessor.follow:
        question: >-
          A key may move to another lease, lose its lease, or be deleted. What do all three have in common? An event
          does not tell the old lease: who does?
        plan: >-
          For every event, first detach the key from the lease that it had. Then attach it to its new lease, if it has
          one.
        recipe: >-
          For each event, look up the key in `#leaseOf`. Delete the key from the `keys` of that lease, if there is one,
          and from `#leaseOf`. Then, if the event is a PUT whose `kv.lease` is not "0", add the key to that lease and to
          `#leaseOf`.
      Lessor.renew:
        question: >-
          A lease whose time is over stays in `#leases` until it is revoked. How do you tell that it must not come back?
        plan: >-
          Treat a lease whose time is over like one that does not exist. Any other lease ends one TTL from now.
        recipe: >-
          Throw if the lease is missing, or if `expiresAtMs <= nowMs`. Set `expiresAtMs` to `nowMs + ttl * 1000`, and
          return `ttl`.
      Lessor.setLeader:
        question: >-
          What does a new leader know about the last renewal of a lease? What must it assume, and how often?
        plan: >-
          A new leader must assume that every lease was renewed a moment ago. So give each its full time again, but only
          in the call in which this member becomes the leader.
        recipe: >-
          If `isLeader` is true and `#isLeader` is false, set `expiresAtMs` of every lease to `nowMs + ttl * 1000`. In
          any case, store `isLeader` afterwards.
      Lessor.expired:
        question: >-
          A follower hears of no renewals. What can its clock say about a lease?
        plan: >-
          Only the leader hears of renewals, so only it can know that a lease is over. It compares the end of each with
          its clock.
        recipe: >-
          Return `[]` unless `#isLeader`. Otherwise, return the IDs of all leases with `expiresAtMs <= nowMs`, and
          change nothing.
  - id: "1.11"
    title: Pre-vote and check-quorum
    points: 15
    hours: 2.5
    star: true
    files: [raft/pre-vote.ts, raft/check-quorum.ts, raft/lease-reads.ts]
    size: { functions: 4, lines: 9 }
    tests: [tests/step-11-pre-vote.test.ts, tests/scenarios-step-11-pre-vote.test.ts]
    hints:
      decidePreVote:
        question: >-
          Which function of step 1.1 compares two logs? Which of the two is the candidate's?
        plan: >-
          Say no while you hear from a leader. Otherwise, compare the logs as in an election. Your vote in this term
          does not matter.
        recipe: >-
          Return `!asked.hearsFromLeader && isUpToDate(request, asked)`.
      hearsFromLeader:
        question: >-
          Which field counts the ticks since the leader was last heard? It is 0 on a member that has just started, too:
          what tells the two apart?
        plan: >-
          A leader hears from itself. Any other member must know a leader, and have heard from it within the shortest
          election timeout, not within its own.
        recipe: >-
          Return true for a leader. Any other member must have a `leader`, and `electionElapsed < timing.electionTicks`.
      hasLostQuorum:
        question: >-
          Who can commit an entry together, and is the leader one of them? Which earlier function tells what such a
          group has reached?
        plan: >-
          Give each voter the tick of its last answer, and the leader the current tick. Find the tick that a majority
          has reached, and see how long ago it is.
        recipe: >-
          Map `raft.voters` to `heardAt[id] ?? 0`, and ourselves to `leaderTicks`. Return whether `leaderTicks -
          quorumIndex(ticks) >= timing.electionTicks`.
      holdsLease:
        question: >-
          When did a promise begin, at the earliest? If a majority has answered round 8, what do you know about round 7?
        plan: >-
          Find the highest round that a majority of the voters has answered. Their promises began no earlier than that
          round was sent. If `leaseRounds` lacks it, the newest round before it is a safe bound. Count the time from
          there.
        recipe: >-
          Return false after `hasSentTimeoutNow`. `answered` is `quorumIndex` of the voters' `readRound`. Take
          `findLast` of `leaseRounds` with `round <= answered`, and return false without one. Otherwise, return
          `leaderTicks - sentAt < timing.electionTicks - 1`.
  - id: "1.12"
    title: Leadership transfer
    points: 10
    hours: 2
    star: true
    files: [raft/transfer.ts]
    size: { functions: 2, lines: 11 }
    tests: [tests/step-12-transfer.test.ts, tests/scenarios-step-12-transfer.test.ts]
    hints:
      transferLeadership:
        question: >-
          Who may hand over, and to whom? The transferee may have the whole log already: who notices that, if no further
          answer comes?
        plan: >-
          Only a leader can hand over, and only to another voter. The same transfer again changes nothing. A new one
          starts its time at 0, asks for a message to everybody, and checks at once whether the transferee is ready.
        recipe: >-
          Return false unless we are the leader and `otherVoters(raft)` includes `to`. Return true at once if `to` is
          the `transferee` already. Otherwise, set `transferee`, `transferElapsed = 0` and `mustAnnounce`, call
          `continueTransfer`, and return true.
      continueTransfer:
        question: >-
          Which number tells for certain how much of our log a member has? With what must it be equal, so that the
          transferee cannot lose?
        plan: >-
          The transferee cannot be refused once it has confirmed the leader's whole log. Then send the message, at every
          call, because an earlier one may be lost.
        recipe: >-
          If there is a `transferee`, and the `matchIndex` in its progress is `lastIndex(raft.log)`, set
          `hasSentTimeoutNow`, and `send` it a TimeoutNow.
  - id: "1.13"
    title: Membership changes
    points: 15
    hours: 2
    star: true
    files: [raft/membership.ts]
    size: { functions: 3, lines: 17 }
    tests: [tests/step-13-membership.test.ts, tests/scenarios-step-13-membership.test.ts]
    hints:
      mayChangeMembers:
        question: >-
          Two changes at once could make two majorities that share no member. When is a change finished for the leader:
          when it is appended, committed or applied?
        plan: >-
          The leader counts with the voters of a change only once it has applied its entry. So the earlier change must
          be applied, and not only committed. The other conditions are in the comment.
        recipe: >-
          All four must be true: `role === 'leader'`, `transferee === null`, `knowsCommitted(raft)`, and
          `pendingChangeIndex <= appliedIndex`.
      applyChange:
        question: >-
          Every member does one thing, and only a leader does more. For the leader, the member may be itself, a removed
          one, a new one, or a promoted learner. What happens to `progress` in each case?
        plan: >-
          Every member takes the new lists. A leader that is no voter any more steps down. Any other leader drops the
          progress of a removed member, and admits a member that has none. After a removal, a majority may be smaller,
          so it counts again.
        recipe: >-
          Set `voters` and `learners` from `membersAfter`, and return unless we are the leader. If we are no voter any
          more, call `becomeFollower(raft, raft.term, null)`, and return. For Remove, `delete` the member's progress,
          and set `progressChanged` and `mustAnnounce`. Otherwise, call `admitMember` if the member has no progress.
      mayCampaign:
        question: >-
          A candidate counts votes among `raft.voters`. In which two situations does it know already that this list may
          be out of date?
        plan: >-
          The list is certain to be replaced if a snapshot waits to be installed, or if a change is committed and not
          yet applied. A change that is only in the log is no reason to hold back.
        recipe: >-
          Return false if `receivedSnapshot` is not null, or if `voters` does not include our ID. Otherwise, none of
          `entriesToApply(log, appliedIndex, commitIndex)` may have a `change`.
  - id: "1.14"
    title: A small etcd
    points: 30
    hours: 5
    whole: true
    changed:
      2.2.0: >-
        The last stage has longer and harder faults. A request must end in time while the disk hangs, a member can be
        paused, and the members' clocks can differ.
    files: [small-etcd.ts]
    size: { functions: 1, lines: 117 }
    tests: [tests/step-14-small-etcd.test.ts]
    hints:
      stage 1:
        question: >-
          Ticks and messages go into Raft, and its work comes out. Who notices that there is work, and in which order
          must it be done?
        plan: >-
          Have one loop that takes a `Ready`, waits for the disk, sends the messages, and tells Raft that it is done.
          Start it after each input. A timer fires only once.
        recipe: >-
          Write `async function run()`: while `hasReady()`, take `ready()`, await `disk.append` if it has a hard state
          or entries, `send` each message, and `advance`. After each `tick` and `step`, start it unless it is running.
          The tick sets its own timer again, with `TICK_MS`.
      stage 2:
        question: >-
          What do all three members agree on? Only the log. So where must a write be decided, and how does its client
          learn the result?
        plan: >-
          A write only proposes a command with an id. Every member compares and changes its copy when it applies the
          entry. The member whose client waits for that id answers. A list needs the keys, and the revision of the whole
          store.
        recipe: >-
          Propose JSON with an id from `uniqueId()`, and start the loop. To apply an entry, skip it if it is empty.
          Compare the key's `modRevision`, which is 0 if the key is missing. On success, change a Map of keys, and push
          a change whose revision is the array's new length. Give the outcome to the request with that id, if it waits
          here. A list's revision is the number of changes.
      stage 3:
        question: >-
          A watch may begin at any earlier revision. What must you keep for that, and when does a watcher hear of a new
          change?
        plan: >-
          Keep every change, in order. A new watch first gets the past ones, and then joins those that are told whenever
          a change is applied.
        recipe: >-
          `watch` goes through the array of changes, and adds a function of its own to a Set. It uses the same filter
          for both: the prefix, and a higher revision. It returns a function that deletes it from the Set.
      stage 4:
        question: >-
          Two writes arrive in the same moment, and a third while the disk is busy. Where are they put in order? How
          many `Ready`s may be open at a time?
        plan: >-
          Compare only when the entry is applied, never before the proposal. Find each waiting request by an id that no
          other member uses. Only one loop may run, also while it waits for the disk.
        recipe: >-
          Keep waiting requests in a Map by `uniqueId()`. Set a flag while the loop runs, and start no second one. The
          loop asks `hasReady()` again after each `advance`, and handles every item of a `Ready`.
      stage 5:
        question: >-
          A write is confirmed, and this follower has not heard of it yet. What must a member know before it answers a
          list?
        plan: >-
          Ask Raft how far the log is committed, and wait until your own copy has come that far. A watch may begin at a
          revision that this member has not reached yet.
        recipe: >-
          A list calls `readIndex(id)`, takes the index from `ready.reads`, and waits until that index is applied. Store
          the index of every applied entry, also of an empty one. Compare the revision of new changes with that of the
          watch, too.
      stage 6:
        question: >-
          The power may fail between any two of your lines. What has this member promised by then? And what does Raft
          hand out again after the restart?
        plan: >-
          A message leaves only when the hard state and the entries of its `Ready` are on disk. After a restart, old
          entries are applied again, so their ids must never match a new request.
        recipe: >-
          `await disk.append` before you send, also if there is only a hard state. Take every id from `uniqueId()`, and
          keep all state inside `startMember`.
      stage 7:
        question: >-
          A leader that is cut off still believes that it leads, and Raft tells you nothing about a request that gets
          lost. What does its client see?
        plan: >-
          The leader takes the same way as a follower, for lists and for writes. Each request has one deadline, which
          also covers any wait for a leader.
        recipe: >-
          If `propose` or `readIndex` returns false, reject the request. Otherwise, give it a timer of three seconds
          that rejects it. Match entries to requests by id, and never by index.
      stage 8:
        question: >-
          Find the first answer in the timeline that cannot be right. Which of the invariants does it break?
        plan: >-
          Look for a shortcut that the earlier tests have let pass: an answer that does not come from an applied entry, a
          list that relies on an earlier answer of Raft, a deadline that waits for the disk, or a time in an entry.
  - id: "1.15"
    title: A whole Raft
    points: 40
    hours: 13.5
    star: true
    whole: true
    small: false
    files: [whole-raft.ts]
    size: { functions: 1, lines: 319 }
    tests: [tests/step-15-whole-raft.test.ts]
    changed:
      2.1.0: >-
        The tests now check all rules of the guide and of `host.ts`, such as `compact`, `heartbeatTicks` and the leader
        that `status` names. Inputs are frozen, and a real clock or timer is refused.
    hints:
      stage 1:
        question: >-
          Time reaches your Raft only as ticks. What does each of the three roles count, and what does it do when the count
          runs out?
        plan: >-
          Begin every message with the comparison of terms, before you look at its type. Followers and candidates count
          towards an election, and a leader towards its next heartbeat. A candidate remembers which members have voted for
          it. A leader remembers when each follower last answered, and steps down if too few have done so lately.
      stage 2:
        question: >-
          An answer does not know its request, and may be late or repeated. What can a leader safely conclude from an
          answer alone?
        plan: >-
          A follower says up to which index this request has shown the logs to be equal. The leader keeps the highest such
          index for each follower, and commits what a majority has, if that entry is of its own term. After a refusal, it
          tries an earlier index. A follower deletes entries only from the first conflict on.
      stage 3:
        question: >-
          Which promises has a member made to others, and which of them would it break if it forgot everything now?
        plan: >-
          Change the term, the vote and the log in one place each, and save them there. Begin from what is stored. The
          commit index and the last applied index begin anew, because the store is empty after a restart.
      stage 4:
        question: >-
          A leader may have been replaced without knowing it, and a new one may not know what is committed. What rules out
          each of the two?
        plan: >-
          A new leader adds a no-op, and confirms no read before that is committed. Each read gets a number, and all later
          requests carry it. The read is safe when a majority has answered with that number or a higher one.
      stage 5:
        question: >-
          Where does your code assume that the log begins at index 1, and that the entry before another one still exists?
        plan: >-
          Let the snapshot's index and term stand for the entry before the log. A leader sends its snapshot if it lacks the
          entry before `nextIndex`. A follower installs it only if it is ahead of its commit index, and confirms its index in
          either case. It skips the entries of a late request that its own snapshot covers.
