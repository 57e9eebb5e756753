title: Why does a late message erase a confirmed write?
story: >-
  In the database **etcd**, a **leader** sends the entries of its log to the **followers**, which run this code. A
  follower may have **leftovers**: unconfirmed entries of an earlier leader. Each leader has a number, its **term** (t1
  in the figure). Two entries are the same if index and term are equal. Messages can arrive late, or twice.
hint: >-
  Delete only with proof. Look for the first entry of the request that the follower lacks, or has with another term.
  What if there is none?
found: >-
  A follower deletes only from a **conflict** onwards: an entry with the same index, but another term. So a late message
  does no harm. Raft, the algorithm inside etcd, calls this **log replication**, and the message **AppendEntries**.
task: Change these lines so that the follower removes leftovers, but keeps every entry that the leader relies on.
result: Change the log with `replaceFrom`.
names:
  entries: "`[{ index: 2, term: 1, data: 'v2' }, …]`. The list may be empty."
  prevLogIndex: "`1`. The follower has this entry, and `entries` come after it."
  termAt(raft.log, 2): "`1`, the term of the follower's entry 2, or `undefined` if it has no such entry."
  replaceFrom(raft.log, 2, entries): deletes entry 2 and all after it, and then appends `entries`.
situations: [demo, leftovers, repeatedEntry, partlyKnown, lateHeartbeat]
notes:
  leftovers: With the first two messages, A finds an entry that both have. Your lines handle the third.
call: "yourLines({ raft: { log: raft.log }, entries, prevLogIndex, termAt, replaceFrom })"
repair: |
  // Find the first entry that the follower lacks, or has with another term.
  const first = entries.findIndex(
    (entry) => termAt(raft.log, entry.index) !== entry.term,
  )
  // If there is none, nothing proves that the rest of the log is a leftover.
  if (first >= 0) {
    replaceFrom(raft.log, entries[first].index, entries.slice(first))
  }
secondDesign: |
  if (entries.every(({ index, term }) => termAt(raft.log, index) === term)) return
  replaceFrom(raft.log, prevLogIndex + 1, entries)
wrong:
  - harms: leftovers
    lines: if (prevLogIndex + entries.length > raft.log.entries.length) replaceFrom(raft.log, prevLogIndex + 1, entries)
  - harms: repeatedEntry
    lines: |
      const [first] = entries
      if (first && termAt(raft.log, first.index) !== first.term) replaceFrom(raft.log, first.index, entries)
  - harms: partlyKnown
    lines: |
      if (entries.some(({ index, term }) => (termAt(raft.log, index) ?? 0) < term)) replaceFrom(raft.log, prevLogIndex + 1, entries)
  - harms: lateHeartbeat
    lines: |
      const last = entries.at(-1)
      if (!last || termAt(raft.log, last.index) !== last.term) replaceFrom(raft.log, prevLogIndex + 1, entries)
