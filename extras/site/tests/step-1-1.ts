/** Step 1.1 as it is written into the editor, with each body on one line. */

/** The bodies by part. A `^` stands where a completion is accepted, which adds an import. */
export const ELECTION: Readonly<Record<string, string>> = {
  isUpToDate: 'return (candidate.lastLogTerm - voter.lastLogTerm || candidate.lastLogIndex - voter.lastLogIndex) >= 0',
  decideVote:
    'const r = request, v = voter; return (r.term > v.term || r.term === v.term && (v.votedFor ?? ' +
    'r.from) === r.from) && isUpToDate(r, v)',
  tallyVotes:
    'const n = (v: boolean) => 2 * voters.filter((id) => votes[id] === v).length - voters.length; ' +
    "return n(true) > 0 ? 'won' : n(false) >= 0 ? 'lost' : 'pending'",
  becomeFollower:
    "if (term > raft.term) raft.votedFor = null; Object.assign(raft, { term, leader, role: 'follower' }); " +
    'resetRole(raft)',
  becomeCandidate:
    "const r = raft; becomeFollower(r, r.term + 1, null); r.role = 'candidate'; r.votes[r.votedFor = r.id] = true;",
  handleVoteRequest:
    'const r = raft, granted = decideVote({ ...r, lastLogIndex: lastIndex(r.log), lastLogTerm: ' +
    'lastTer^(r.log) }, request); if (granted) r.votedFor = request.from, r.electionElapsed = 0; ' +
    "send^(r, { type: 'VoteResponse', to: request.from, granted })",
}
