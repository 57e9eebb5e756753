number: 1
title: etcd with Raft
core:
  steps: ["1.1", "1.2", "1.3", "1.9"]
  built: >-
    You have built Raft. Your members elect one leader, agree on one log although messages are lost or late, and never
    answer a read with old data.
steps:
  - id: "1.1"
    title: Leader election
    points: 10
    hours: 4.5
    files: [raft/election.ts]
    tests: [tests/step-1-elections.test.ts, tests/scenarios-step-1-elections.test.ts]
    hints:
      isUpToDate:
        question: >-
          One log is long, and ends in an old term. The other is short, and ends in a new term. Which of the two
          fields decides, and when does the other one count?
        recipe: >-
          If the last terms differ, compare them with `>`. Otherwise, compare the indexes with `>=`.
      decideVote:
        question: >-
          A member has one vote in each term. In which cases is that vote still free for this candidate? And what else
          must be true of the candidate?
        recipe: >-
          Return false for an older term. In a newer term every vote is free, and in the same one only if `votedFor`
          is null or the candidate itself. If the vote is free, ask `isUpToDate`.
      tallyVotes:
        question: >-
          Go through `voters`, and not through `votes`. How many votes are a majority of five? And of four?
        recipe: >-
          Count `true` and `false` among `voters`. The election is won at `floor(n / 2) + 1` votes, and lost when so
          many have refused that this number is no longer possible.
      becomeFollower:
        question: >-
          The given `resetRole` clears all that belongs to a role. What remains for you is the term, the vote, the
          role and the leader. When may the vote change?
        recipe: >-
          If the term is newer, set it and clear `votedFor`. Then set `role` and `leader`, and call `resetRole`.
      becomeCandidate:
        question: >-
          Read what `resetRole` clears. Which of the two places of your own vote must be filled after it?
        recipe: >-
          Set `term += 1`, `votedFor = id`, `role` and `leader = null`. Call `resetRole`, and after it set `votes = {
          [id]: true }`.
      becomeLeader:
        question: >-
          `freshProgress` takes the index of the next entry to send. Which index is that, if a member has the whole
          log? Remember that `resetRole` clears `progress`.
        recipe: >-
          Set `role` and `leader`, and call `resetRole`. Then each of `everyMember` gets `freshProgress(lastIndex(log)
          + 1)`, and our own `matchIndex` is `stableIndex`.
      tickElection:
        question: >-
          With a timeout of 12 ticks, the twelfth call starts the election, and the eleventh does not. So do you count
          first, or compare first?
        recipe: >-
          Add one to `electionElapsed`. If it has reached `electionTimeout`, call `campaign`.
      handleVoteRequest:
        question: >-
          You have written the decision already. What must a member remember after a yes, and who gets an answer after
          a no?
        recipe: >-
          Make the `Voter` from `raft`, and from `lastIndex` and `lastTerm` of `raft.log`. Call `decideVote`. On yes,
          set `votedFor` and `electionElapsed = 0`. In both cases, `send` a VoteResponse.
  - id: "1.2"
    title: Log replication
    points: 15
    hours: 5.5
    files: [raft/log.ts, raft/replication.ts]
    order:
      [
        holdsEntry, findConflict, describeConflict, nextIndexAfterConflict, handleAppendRequest,
        appendAsLeader, sendAppend, handleAppendResponse,
      ]
    tests: [tests/step-2-replication.test.ts, tests/step-2-flow-control.test.ts]
    hints:
      holdsEntry:
        question: >-
          What does `termAt` return where the log has no entry? And for index 0?
        recipe: >-
          Compare `termAt(log, index)` with `term`.
      findConflict:
        question: >-
          You can already tell whether the log has one entry. Which of the new entries is the first for which it does
          not?
        recipe: >-
          Find the first of `entries` for which `holdsEntry` is false. Return its `index`, or 0 if there is none.
      describeConflict:
        question: >-
          Has the log an entry at `prevLogIndex` at all? If so, how far back does the term of that entry reach?
        recipe: >-
          If `termAt` is undefined at `prevLogIndex`, return `lastIndex(log) + 1` and term 0. Otherwise, go back from
          `prevLogIndex` while the entry before has the same term. Return that index and the term.
      nextIndexAfterConflict:
        question: >-
          Entries with the same index and term are equal in both logs. So if the leader has entries of the conflicting
          term, up to where need it not send them again?
        recipe: >-
          Find the last of `log.entries` whose term is `conflict.term`. If there is one, return its index + 1.
          Otherwise, return `conflict.index`.
      handleAppendRequest:
        question: >-
          A follower replaces its log only from the index that `findConflict` returns. Which of the request's entries
          belong there? And are they on the disk yet?
        recipe: >-
          Set `electionElapsed = 0`. If not `holdsEntry`, `send` a refusal with `rejectedIndex: prevLogIndex` and the
          result of `describeConflict`, and return false. Otherwise, if `findConflict` returns an index above 0, call
          `replaceFrom` with it and `entries.slice(index - prevLogIndex - 1)`, and lower `stableIndex` to at most `index
          - 1`. Send an acceptance with `matchIndex: prevLogIndex + entries.length`, and return true. Both answers have
          the request's `readRound`, and 0 for all other numbers.
      appendAsLeader:
        question: >-
          Which index does the first new entry get, also in a log that does not begin at 1?
        recipe: >-
          For each command, push `{ term: raft.term, index: lastIndex(raft.log) + 1, data }` onto `raft.log.entries`.
      sendAppend:
        question: >-
          The follower must be able to check that the entries fit its log. Which entry do you name for that, and where
          do you find its term?
        recipe: >-
          `prevLogIndex` is the follower's `nextIndex - 1`, and `prevLogTerm` is `termAt` there. `send` an AppendRequest
          with these two, `entries`, and our `commitIndex` and `readRound`.
      handleAppendResponse:
        question: >-
          `matchIndex` is certain, and `nextIndex` is a guess. Which of the two does each kind of answer change? What
          must an answer that arrives late not do?
        recipe: >-
          Accepted: if its `matchIndex` is greater than the one in the follower's progress, store it and set
          `progressChanged`. Then always call `noteAccepted`. Refused: do nothing if `isOldRefusal`. Otherwise, call
          `probeFrom` with the result of `nextIndexAfterConflict`, but with at least `progress.matchIndex + 1`.
  - id: "1.3"
    title: Commit index
    points: 10
    hours: 2
    files: [raft/commit.ts]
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
        recipe: >-
          Copy the list, sort it with `(a, b) => b - a`, and take the element at `Math.floor(length / 2)`.
      leaderCommitIndex:
        question: >-
          In figure 8, an entry is on a majority, and is still overwritten. What must be true of the entry that a
          majority has, so that this cannot happen?
        recipe: >-
          Take `quorumIndex(matchIndexes)`. Return it if it is greater than `commitIndex`, and `termAt` there is the
          leader's term. Otherwise, return `commitIndex`.
      followerCommitIndex:
        question: >-
          Two of the three numbers are upper limits, and one is a lower limit. Which one wins if they disagree?
        recipe: >-
          Return `Math.max(commitIndex, Math.min(leaderCommit, lastConfirmed))`.
      entriesToApply:
        question: >-
          `entriesBetween` includes both of its ends. Is the entry at `appliedIndex` still to be applied?
        recipe: >-
          Return `entriesBetween(log, appliedIndex + 1, commitIndex)`.
  - id: "1.4"
    title: Write-ahead log
    points: 10
    hours: 3.5
    files: [wal/record.ts, wal/replay.ts, server/handle-ready.ts]
    tests: [tests/step-4-wal.test.ts, tests/scenarios-step-4-wal.test.ts, tests/scenarios-persistence.test.ts]
    hints:
      encodeRecord:
        question: >-
          The third number of the header is a checksum of the first two. So what must be in the buffer before you can
          compute it?
        recipe: >-
          Make a Buffer of `HEADER_BYTES + payload.length`. With `writeUInt32LE`, write the length at 0,
          `crc32(payload)` at 4, and `crc32(record.subarray(0, 8))` at 8. Then `set` the payload after them.
      readRecords:
        question: >-
          Three things can be wrong with a record: the checksum of its header, a file that ends too early, and the
          checksum of its payload. Which must you check before you may trust the length?
        recipe: >-
          `Buffer.from(file.buffer, file.byteOffset, file.byteLength)` has `readUInt32LE`. Loop while `offset +
          HEADER_BYTES <= file.length`. Check the header's checksum, then end the loop if the payload would end after
          the file, then check the payload's checksum. For a wrong checksum, ask `isBlank` from the end of the part that
          is wrong: true ends the loop, and false returns `{ ok: false, offset, reason }`. After the loop, `validBytes`
          is `offset`.
      replay:
        question: >-
          The log has entries 1 to 5, and the next record has entry 3. How long is the log afterwards? And what happens
          to the vote if that record has no hard state?
        recipe: >-
          For each record, keep `record.hardState ?? hardState`. For each of its entries, throw if `entry.index >
          entries.length + 1`. Otherwise, set `entries.length = entry.index - 1`, and push the entry.
      handleReady:
        question: >-
          The power may fail between any two of your lines. What may another member have heard by then? Which two parts
          of a `Ready` belong on the disk?
        recipe: >-
          If there is a hard state or an entry, `await ports.persist({ hardState, entries })`. Then write three loops:
          `send` each message, `apply` each committed entry, and `serve` each read.
  - id: "1.5"
    title: Snapshots
    points: 15
    hours: 6.5
    files: [raft/snapshot.ts, wal/replay-after.ts]
    tests:
      - tests/step-5-snapshots.test.ts
      - tests/step-5-snapshots-disk.test.ts
      - tests/scenarios-step-5-snapshots.test.ts
      - tests/scenarios-snapshots.test.ts
    hints:
      forgetUpTo:
        question: >-
          A log that begins at entry 5 must still answer for the term of entry 4. Where does it keep that term?
        recipe: >-
          Return `log` if `index <= log.compactedIndex`. Otherwise, make `emptyLog(index, termAt(log, index))`, and give
          it `entriesBetween(log, index + 1, lastIndex(log))` as its entries.
      compactLog:
        question: >-
          Three numbers limit how much of the log may go. Which are they? And may a snapshot that is reported late still
          shorten the log?
        recipe: >-
          Store `snapshot` if `raft.snapshot` is null or has a lower index. In any case, set `raft.log` to `forgetUpTo`
          with the smallest of `compactIndex`, `snapshot.index` and `appliedIndex`.
      withoutCovered:
        question: >-
          The follower can check only one deleted entry. Which one is that, and which entries of the request follow it?
        recipe: >-
          Copy the request. `prevLogIndex` and `prevLogTerm` are the log's `compactedIndex` and `compactedTerm`. Keep
          the entries whose index is above `compactedIndex`.
      handleInstallSnapshot:
        question: >-
          Think of a snapshot as one very long entry, with an index and a term. With which two things of your own do you
          compare it, and which comes first?
        recipe: >-
          Set `electionElapsed = 0`. If `snapshot.index > commitIndex`, ask `holdsEntry`: if it is true, raise
          `commitIndex` to `snapshot.index`, and otherwise call `replaceLog`. Then `send` an accepted AppendResponse
          with `matchIndex: raft.commitIndex`, and 0 for all other numbers.
      replaceLog:
        recipe: >-
          Set `log` to `emptyLog(snapshot.index, snapshot.term)`, `commitIndex` and `stableIndex` to `snapshot.index`,
          and `receivedSnapshot` to the snapshot.
      usableSnapshots:
        question: >-
          A crash can leave a file without its record, and not every record has a snapshot. Which files remain? `found`
          may be in any order.
        recipe: >-
          Filter `found`: some record must have a `snapshot` with the same index and term. Sort the result with `(a, b)
          => b.index - a.index`.
      replayAfter:
        question: >-
          This is `replay` for a log that begins after the snapshot. But the table asks about the entry at
          `snapshot.index`, too. So which entries must you keep until all records are read?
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
        recipe: >-
          Take `findLastIndex` of the segments with `firstIndex <= snapshotIndex`. Return `segments.slice(0, Math.max(0,
          found))`.
      dueSnapshot:
        recipe: >-
          Return undefined if `appliedIndex - lastSnapshotIndex < snapshotCount`. Otherwise, `compactIndex` is
          `Math.max(0, appliedIndex - catchUpEntries)`.
  - id: "1.6"
    title: MVCC and revisions
    points: 15
    hours: 4
    files: [mvcc/byte-range.ts, mvcc/versions.ts, mvcc/selection.ts, mvcc/operations.ts]
    tests: [tests/step-6-revisions.test.ts]
    hints:
      isInRange:
        question: >-
          Two values of `rangeEnd` are no keys, but have a meaning of their own. Which of the two bounds does each of
          them keep?
        recipe: >-
          If `rangeEnd` is empty, compare with `===`. Otherwise, `key >= range.key` must be true, and `rangeEnd` is
          `TO_THE_END` or `key < rangeEnd`.
      versionAt:
        question: >-
          A deletion is a version, too. If the newest version at that revision is a deletion, may you look at an older
          one?
        recipe: >-
          Take `findLast` of the versions with `version.revision <= revision`, and return its `kv`.
      nextKeyValue:
        question: >-
          Two fields depend on the key's past. Which are they, and what are they for a key without a past?
        recipe: >-
          Take `key`, `value` and `lease` from the put. `modRevision` is `revision`, `createRevision` is
          `previous?.createRevision ?? revision`, and `version` is `(previous?.version ?? 0) + 1`.
      selectKvs:
        question: >-
          Each of the five steps makes a new list from the one before. Which list does `count` measure, and which two
          does `more` compare?
        recipe: >-
          `filter` makes a copy, which you may sort. Compare the field `SORT_FIELDS[sortTarget]` with `<` and `>`, and
          return 0 for equal ones. For DESCEND, turn the sign round; do not reverse the list. `slice` if `limit > 0`.
          `more` is true if that made the list shorter. For `keysOnly`, map to `{ ...kv, value: '' }`. With `countOnly`,
          return `{ kvs: [], more: false, count }` at once.
      applyRange:
        question: >-
          `keysIn` knows nothing about revisions. How do you find out which of its keys exist at the revision that you
          read?
        recipe: >-
          The revision is `request.revision` if that is above 0, and otherwise `store.revision`. Throw if it is above
          `store.revision` or below `store.compactRevision`. Collect `store.get(key, revision)` for each of
          `store.keysIn(request)`, without those that are undefined, and return `selectKvs(found, request)`.
      applyPut:
        question: >-
          Three things depend on the key as it is before the put: an error, the new key-value, and the response. So what
          do you read first?
        recipe: >-
          Read `previous = store.get(key)`. Throw if there is none, and `ignoreValue` or `ignoreLease` is set. Take
          `value` and `lease` from the request, or from `previous` if they are ignored. `store.set` the result of
          `nextKeyValue` at `store.writeRevision`. Return `{ prevKv: previous }` if the request has `prevKv`, and
          otherwise `{}`.
      applyDeleteRange:
        question: >-
          `keysIn` also lists keys that are deleted already. How do you tell them from the others? And can you still
          read a key after you have deleted it?
        recipe: >-
          Collect `store.get(key)` for each of `store.keysIn(request)`, without those that are undefined. Call
          `store.delete` for each. Return their number as `deleted`. `prevKvs` is this list if the request has `prevKv`,
          and otherwise `[]`.
  - id: "1.7"
    title: Transactions and compaction
    points: 10
    hours: 4
    files: [mvcc/txn.ts, mvcc/versions.ts]
    tests: [tests/step-7-transactions.test.ts]
    hints:
      compareHolds:
        question: >-
          Five targets and four results make twenty cases. Can one function of your own compare any two values, so that
          the target only chooses them?
        recipe: >-
          Write a function that compares two values by EQUAL, NOT_EQUAL, GREATER or LESS. For VALUE, return false
          without a `kv`, and otherwise compare with `compare.value ?? ''`. For the other targets, take the field from
          `kv ?? ABSENT`, and compare it with the same field of `compare`, or 0. Convert both leases with `BigInt`.
      chooseBranch:
        question: >-
          A nested transaction is a transaction. Which function chooses its branch? And from which of the two lists do
          the nested ones come?
        recipe: >-
          `succeeded` is true if `rangeHolds` for every comparison. `operations` is `success` or `failure`. `nested` has
          `chooseBranch(store, requestTxn)` for each of these operations that has a `requestTxn`.
      checkWritesOnce:
        question: >-
          What must you remember of the operations so far to judge the next one? What does a nested transaction add to
          that, if you do not know which branch will run?
        recipe: >-
          Write a function that checks a list, and returns the keys that it puts and the ranges that it deletes. For
          each operation, find its own puts and deletes; for a nested transaction, call the function for each branch,
          and join the two results. Throw if a new put is among the earlier puts or in an earlier range, or if an
          earlier put is in a new range (`isInRange`). Only then add them to the earlier ones.
      checkCompaction:
        recipe: >-
          Throw `compacted` if `revision <= store.compactRevision`, and `futureRevision` if `revision > store.revision`.
      compactVersions:
        question: >-
          Which version answers a read at exactly `revision`? What can go before that one, and when can that one go,
          too?
        recipe: >-
          Take `findLastIndex` of the versions at or before `revision`. If there is none, keep all. Otherwise, `slice`
          from there, or from one later if that version has no `kv` and its revision is below `revision`.
  - id: "1.8"
    title: Watch
    points: 10
    hours: 1.5
    files: [watch/watcher.ts]
    tests: [tests/step-8-watch.test.ts]
    hints:
      openWatcher:
        question: >-
          A client that names no revision wants only what happens from now on. Has the store's current revision happened
          already?
        recipe: >-
          Return the request, and as `nextRevision` its `startRevision` if that is above 0, and otherwise `revision +
          1`.
      seenEvent:
        question: >-
          All watchers share the events of the history. How do you leave out `prevKv` for one of them? And at which
          revision would a client have to read, to see `prevKv` by itself?
        recipe: >-
          Return undefined unless `isInRange(event.kv.key, request)`, and if `request.filters` includes the filter for
          the event's type. Return the event itself if `request.prevKv` is set and `event.kv.modRevision - 1 >=
          compactRevision`. Otherwise, return `{ type: event.type, kv: event.kv }`.
      stepWatcher:
        question: >-
          A watcher is a bookmark in a book that others are still writing. You may get only the next few pages, or none.
          Where is the bookmark afterwards? And what if its page was torn out?
        recipe: >-
          If `nextRevision < compactRevision`, the result is `compacted`. Otherwise, keep the changes at or after
          `nextRevision`, and pass all their events through `seenEvent`, without the undefined results. `reached` is the
          revision of the last of `history.changes`, or `history.revision` if there is none. The new position is
          `Math.max(nextRevision, reached + 1)`.
  - id: "1.9"
    title: Linearizable reads
    points: 10
    hours: 2
    files: [raft/read-index.ts]
    tests: [tests/step-9-reads.test.ts, tests/scenarios-step-9-reads.test.ts]
    hints:
      beginRead:
        question: >-
          Answers that are already on their way prove nothing about this read. What lets you tell new answers from old
          ones? And who has answered at once?
        recipe: >-
          If not `knowsCommitted`, push `{ context, from }` onto `earlyReads`, and return. Otherwise, add one to
          `readRound`, and copy it into our own progress. Push `{ context, from, index: commitIndex, round: readRound }`
          onto `pendingReads`, and set `mustAnnounce`.
      noteReadRound:
        recipe: >-
          If `raft.progress[from]` exists, set its `readRound` to the greater of the old round and the new one.
      releaseReads:
        question: >-
          `quorumIndex` takes one number for each voter. Which numbers tell you the round that a majority has answered?
          Who waits for each read?
        recipe: >-
          `confirmed` is `quorumIndex` of the `readRound` in the progress of all `raft.voters`. Keep the reads with a
          greater round. For each other read, push `{ context, index }` onto `confirmedReads` if it is our own, and
          otherwise `send` a ReadIndexResponse with both to its `from`.
  - id: "1.10"
    title: Leases
    points: 10
    hours: 2.5
    files: [lease/lessor.ts]
    tests: [tests/step-10-leases.test.ts]
    hints:
      Lessor.grant:
        question: >-
          The TTL is in seconds, and the clock is in milliseconds. When does the lease end, and what must you check
          before you store it?
        recipe: >-
          Throw if `ttl > MAX_TTL_SECONDS`, or if `#leases` has the ID. Otherwise, store `{ id, ttl, keys: new Set(),
          expiresAtMs: nowMs + ttl * 1000 }`.
      Lessor.revoke:
        question: >-
          Two maps know about a lease. What must each of them forget?
        recipe: >-
          Throw if there is no such lease. Delete it from `#leases`, and its keys from `#leaseOf`. Return
          `[...lease.keys].sort()`.
      Lessor.follow:
        question: >-
          A key may move to another lease, lose its lease, or be deleted. What do all three have in common? An event
          does not tell the old lease: who does?
        recipe: >-
          For each event, look up the key in `#leaseOf`. Delete the key from the `keys` of that lease, if there is one,
          and from `#leaseOf`. Then, if the event is a PUT whose `kv.lease` is not "0", add the key to that lease and to
          `#leaseOf`.
      Lessor.renew:
        question: >-
          A lease whose time is over stays in `#leases` until it is revoked. How do you tell that it must not come back?
        recipe: >-
          Throw if the lease is missing, or if `expiresAtMs <= nowMs`. Set `expiresAtMs` to `nowMs + ttl * 1000`, and
          return `ttl`.
      Lessor.setLeader:
        question: >-
          If every call with `true` gave the leases their time again, when would one end? How do you recognize the call
          that is a change?
        recipe: >-
          If `isLeader` is true and `#isLeader` is false, set `expiresAtMs` of every lease to `nowMs + ttl * 1000`. In
          any case, store `isLeader` afterwards.
      Lessor.expired:
        question: >-
          A follower hears of no renewals. What can its clock say about a lease?
        recipe: >-
          Return `[]` unless `#isLeader`. Otherwise, return the IDs of all leases with `expiresAtMs <= nowMs`, and
          change nothing.
  - id: "1.11"
    title: Pre-vote and check-quorum
    points: 15
    hours: 3.5
    star: true
    files: [raft/pre-vote.ts, raft/check-quorum.ts, raft/lease-reads.ts]
    tests: [tests/step-11-pre-vote.test.ts, tests/scenarios-step-11-pre-vote.test.ts]
    hints:
      becomePreCandidate:
        question: >-
          A candidate changes two things that go to the disk. Which of them may a pre-candidate change? And what does
          `resetRole` do to `votes`?
        recipe: >-
          Set `role` to `'pre-candidate'` and `leader` to null. Call `resetRole`, and after it set `votes = { [raft.id]:
          true }`.
      decidePreVote:
        question: >-
          Which function of step 1.1 compares two logs? Which of the two is the candidate's?
        recipe: >-
          Return `!asked.hearsFromLeader && isUpToDate(request, asked)`.
      concludePreVote:
        recipe: >-
          Call `tallyVotes(raft.votes, raft.voters)`. For `won`, call `standForElection(raft, false)`. For `lost`, call
          `becomeFollower(raft, raft.term, null)`.
      hearsFromLeader:
        question: >-
          Which field counts the ticks since the leader was last heard? It is 0 on a member that has just started, too:
          what tells the two apart?
        recipe: >-
          Return true for a leader. Any other member must have a `leader`, and `electionElapsed < timing.electionTicks`.
      isDisturbance:
        question: >-
          Which requests would make a working leader step down if you answered them? Only then do the type of the
          request and the features matter.
        recipe: >-
          Return false unless `request.term > raft.term` and `hearsFromLeader`. For a PreVoteRequest, return
          `features.preVote`. For a VoteRequest, return `features.checkQuorum && !request.leadershipTransfer`.
      hasLostQuorum:
        question: >-
          Each voter has a tick at which it last answered. Which function finds the tick that a majority has reached?
        recipe: >-
          Map `raft.voters` to `heardAt[id] ?? 0`, and ourselves to `leaderTicks`. Return whether `leaderTicks -
          quorumIndex(ticks) >= timing.electionTicks`.
      holdsLease:
        question: >-
          Reads start rounds, too, and those are not in `leaseRounds`. If a majority has answered round 8, what do you
          know about round 7, and from when does its time count?
        recipe: >-
          Return false after `hasSentTimeoutNow`. `answered` is `quorumIndex` of the voters' `readRound`. Take
          `findLast` of `leaseRounds` with `round <= answered`, and return false without one. Otherwise, return
          `leaderTicks - sentAt < timing.electionTicks - 1`.
  - id: "1.12"
    title: Leadership transfer
    points: 10
    hours: 2.5
    star: true
    files: [raft/transfer.ts]
    tests: [tests/step-12-transfer.test.ts, tests/scenarios-step-12-transfer.test.ts]
    hints:
      transferLeadership:
        question: >-
          Who may hand over, and to whom? The transferee may have the whole log already: who notices that, if no further
          answer comes?
        recipe: >-
          Return false unless we are the leader and `otherVoters(raft)` includes `to`. Return true at once if `to` is
          the `transferee` already. Otherwise, set `transferee`, `transferElapsed = 0` and `mustAnnounce`, call
          `continueTransfer`, and return true.
      continueTransfer:
        question: >-
          Which number tells for certain how much of our log a member has? With what must it be equal, so that the
          transferee cannot lose?
        recipe: >-
          If there is a `transferee`, and the `matchIndex` in its progress is `lastIndex(raft.log)`, set
          `hasSentTimeoutNow`, and `send` it a TimeoutNow.
      tickTransfer:
        question: >-
          Which one field makes the leader refuse commands? When it gives up, can it take back a TimeoutNow that it has
          sent?
        recipe: >-
          Add one to `transferElapsed`. If it has reached `timing.electionTicks`, set `transferee` to null, and change
          nothing else.
      handleTimeoutNow:
        question: >-
          The others still hear from the leader. Which argument of `standForElection` makes them vote nevertheless?
        recipe: >-
          If `raft.voters` includes our ID, call `standForElection(raft, true)`.
  - id: "1.13"
    title: Membership changes
    points: 15
    hours: 3.5
    star: true
    files: [raft/membership.ts]
    tests: [tests/step-13-membership.test.ts, tests/scenarios-step-13-membership.test.ts]
    hints:
      membersAfter:
        question: >-
          No member may be in both lists, or twice in one. What remains to be done if you first take the member out of
          both?
        recipe: >-
          For Remove, filter the member out of both lists. Otherwise, return the old lists if it is a voter already. If
          it is not, filter it out of `learners`, and append it to `voters` or to `learners`.
      mayChangeMembers:
        question: >-
          Two changes at once could make two majorities that share no member. When is a change finished for the leader:
          when it is appended, committed or applied?
        recipe: >-
          All four must be true: `role === 'leader'`, `transferee === null`, `knowsCommitted(raft)`, and
          `pendingChangeIndex <= appliedIndex`.
      proposeChange:
        question: >-
          A change is an entry like any other, with one more field. What keeps a second change from starting? Do the
          members change now?
        recipe: >-
          Return false unless `mayChangeMembers`. With `index = lastIndex(raft.log) + 1`, push `{ term: raft.term,
          index, data, change }` onto `raft.log.entries`. Store `index` in `pendingChangeIndex`, and return true.
      expectUnfinishedChange:
        recipe: >-
          Set `pendingChangeIndex` to `lastIndex(raft.log)`.
      applyChange:
        question: >-
          Every member does one thing, and only a leader does more. For the leader, the member may be itself, a removed
          one, a new one, or a promoted learner. What happens to `progress` in each case?
        recipe: >-
          Set `voters` and `learners` from `membersAfter`, and return unless we are the leader. If we are no voter any
          more, call `becomeFollower(raft, raft.term, null)`, and return. For Remove, `delete` the member's progress,
          and set `progressChanged` and `mustAnnounce`. Otherwise, call `admitMember` if the member has no progress.
      mayCampaign:
        question: >-
          A candidate counts votes among `raft.voters`. In which two situations does it know already that this list may
          be out of date?
        recipe: >-
          Return false if `receivedSnapshot` is not null, or if `voters` does not include our ID. Otherwise, none of
          `entriesToApply(log, appliedIndex, commitIndex)` may have a `change`.
      hasCaughtUp:
        recipe: >-
          Return false if `raft.progress[id]` is missing. Otherwise, its `matchIndex` must be at least `CAUGHT_UP` times
          the `matchIndex` in our own progress.
  - id: "1.14"
    title: A whole etcd
    points: 30
    hours: 5
    whole: true
    files: [small-etcd.ts]
    tests: [tests/step-14-small-etcd.test.ts]
    hints:
      startMember:
        question: >-
          Begin with the first stage alone: ticks and messages go into Raft, and its work comes out. Then ask of each
          thing that a client is told: what do all three members agree on? Only the log. So where must a write be
          decided, and what must a member know before it answers a list?
        recipe: >-
          Have one loop that takes a `Ready`, awaits the disk, sends, applies and advances, while `hasReady()`. After
          each tick, message, `propose` and `readIndex`, start the loop unless it is running.


          A write proposes JSON with an id from `uniqueId()`, and waits until the entry with that id is applied. To
          apply an entry, store its index, and skip it if it is empty. Compare the key's `modRevision`, which is 0 if
          the key is missing. On success, change the Map of keys, push a change whose revision is the array's new
          length, and tell the watchers. Then give the outcome to the request with that id, if it waits here.


          A list calls `readIndex`, and waits until that index is applied. Its revision is the number of changes. If
          `propose` or `readIndex` returns false, reject the request. Otherwise, give it a timer of three seconds that
          rejects it.


          `watch` goes through the array of changes, and adds itself to a Set. It uses the same filter for both: the
          prefix, and a higher revision.
