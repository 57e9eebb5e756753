title: Why does the database have two leaders?
story: >-
  Kubernetes keeps its data in **etcd**, which here has the members A, B and C. They elect a **leader**, which adds all
  writes, such as v2, to a list, the **log**. Each election begins a numbered **term**, and a candidate wins with two of
  the three votes, including its own. This code decides whether a member grants its vote.
hint: >-
  A member has one vote per term, but the same candidate may ask twice. For the second problem, compare the last entries
  of the logs: first by term, and then by index.
found: >-
  Any two majorities share a member. So one vote per term prevents two leaders, or **split brain**, and refusing older
  logs protects confirmed writes. These are the rules for **leader election** in **Raft**, the algorithm inside etcd.
task: Change these lines so that a term cannot have two leaders. After that, a second problem appears.
result: Return `true` to grant the vote, and `false` to refuse it.
names:
  request: "`{ from: 'C', term: 2, lastLogIndex: 1, lastLogTerm: 1 }`"
  voter: "`{ term: 2, votedFor: 'A', lastLogIndex: 1, lastLogTerm: 1 }`. If the request's term was newer, `voter.term` has been raised to it."
  voter.votedFor: is `null` at the start of each term. When you return `true`, the member stores the candidate there.
situations: [demo, lateRequest, lostAnswer, outdatedRequest, missedWrite, shorterLog]
notes:
  missedWrite: >-
    This is the second problem: a candidate that lacks a confirmed write must not win. C's log is longer, but x, y
    and z are unconfirmed writes of an older term. In the figure, t2 means term 2, and a dash is an empty entry.
    `lastLogIndex` and `lastLogTerm` describe the last entry of a log.
# The voter is a copy. If it were not sealed, a new field would be forgotten without an error.
call: "return required(yourLines({ request, voter: Object.seal(voter) }))"
repair: |
  const isOutdated = request.term < voter.term
  if (isOutdated) return false
  // One vote per term, but the same candidate may ask again.
  if (voter.votedFor !== null && voter.votedFor !== request.from) return false
  // The candidate's log must be at least as up to date as ours.
  if (request.lastLogTerm !== voter.lastLogTerm) {
    return request.lastLogTerm > voter.lastLogTerm
  }
  return request.lastLogIndex >= voter.lastLogIndex
secondDesign: |
  const lead = request.lastLogTerm - voter.lastLogTerm || request.lastLogIndex - voter.lastLogIndex
  if (request.term < voter.term || lead < 0) return false
  voter.votedFor ??= request.from
  return voter.votedFor === request.from
wrong:
  - harms: demo
    lines: return false
  - harms: lostAnswer
    lines: |
      const lead = request.lastLogTerm - voter.lastLogTerm || request.lastLogIndex - voter.lastLogIndex
      return voter.votedFor === null && lead >= 0
  - harms: outdatedRequest
    lines: return (voter.votedFor ?? request.from) === request.from
  - harms: missedWrite
    lines: |
      if (request.term < voter.term) return false
      return (voter.votedFor ?? request.from) === request.from && request.lastLogIndex >= voter.lastLogIndex
  - harms: shorterLog
    lines: |
      if (request.term < voter.term) return false
      return (voter.votedFor ?? request.from) === request.from && request.lastLogTerm >= voter.lastLogTerm
