title: Why is a write lost although a majority has it?
story: >-
  The leader of the database **etcd** confirms the entries of its log up to the **commit index**, so these must never be
  lost. Each leader has a higher **term** than the last, and begins with an empty entry (–). It overwrites entries that
  differ from its own. In an election, a member refuses a candidate whose last entry has a lower term than its own last
  entry. If the terms are equal, it refuses a shorter log.
hint: >-
  B votes for C because B's log ends in term 1, and C's in term 2. Which of A's entries would have made B refuse?
found: >-
  A majority protects only an entry of the leader's own term, and with it all earlier entries. This is how **Raft**, the
  algorithm inside etcd, advances its **commit index**. It is also why a new leader begins with an empty entry.
task: Change these lines so that the leader commits an entry as soon as no later leader can overwrite it.
result: Return the new commit index.
names:
  leader: "`{ term: 3, commitIndex: 1, log }`"
  matchIndexes: "`[3, 2, 0]`, how many of the leader's entries each member has."
  quorumIndex(matchIndexes): "`2`, the last entry that a majority has."
  termAt(leader.log, 2): "`1`, the term in which entry 2 was created."
situations: [demo, later, busyLeader, newLeader, splitInHalf]
call: |
  const { term, commitIndex, log } = leader
  return required(yourLines({ leader: { term, commitIndex, log }, matchIndexes, quorumIndex, termAt }))
repair: |
  const onMajority = quorumIndex(matchIndexes)
  // Only an entry of our own term makes the majority refuse older logs.
  const isOurs = termAt(leader.log, onMajority) === leader.term
  if (onMajority > leader.commitIndex && isOurs) return onMajority
  return leader.commitIndex
secondDesign: |
  for (let index = Math.max(...matchIndexes); index > leader.commitIndex; index--) {
    const copies = matchIndexes.filter((match) => match >= index).length
    if (2 * copies > matchIndexes.length && termAt(leader.log, index) === leader.term) return index
  }
  return leader.commitIndex
wrong:
  - harms: demo
    lines: return Math.max(leader.commitIndex, Math.min(...matchIndexes))
  - harms: busyLeader
    lines: |
      const onMajority = quorumIndex(matchIndexes)
      if (onMajority > leader.commitIndex && onMajority === Math.max(...matchIndexes)) return onMajority
      return leader.commitIndex
  - harms: newLeader
    lines: |
      const onMajority = quorumIndex(matchIndexes)
      return termAt(leader.log, onMajority) === leader.term ? onMajority : 0
