/** The rules for a whole Raft. Each has a hint, which is a question about the code, and gives no code. */
import { InvariantViolation, RULES } from '../raft/rules.ts'

export interface Rule {
  readonly text: string
  readonly source: string
  readonly hint: string
}

/** A leader without a majority steps down after at most this many times `electionTicks`. */
export const STEP_DOWN_TIMEOUTS = 4

export const WHOLE_RULES = {
  validMessage: {
    text: 'A message goes from this member to another one. Its fields have their types, and its numbers are whole numbers from 0 upward.',
    source: 'given/whole-raft/messages.ts',
    hint: 'Which value is missing here? Look at an empty log, and at the place before the first entry.',
  },
  fewMessages: {
    text: 'The number of messages stays in proportion to the time and to the requests of clients.',
    source: 'Raft §5.3',
    hint: 'Does an answer that tells the leader nothing new still cause another request?',
  },
  termGrows: {
    text: 'A term never decreases, also not by a restart, and each message has the term of its sender.',
    source: 'Raft §5.1',
    hint: 'Where do you assign the term? Can that value be older than the one that the member has, or has saved?',
  },
  newerTerm: {
    text: 'A member that sees a newer term adopts it, and becomes a follower.',
    source: 'Raft figure 2, "All Servers"',
    hint: 'Do you compare terms for every type of message, and in every role? Answers have a term, too.',
  },
  olderTerm: {
    text: 'A message of an older term changes nothing. A member refuses such a request, and its answer has its own term.',
    source: 'Raft §5.1',
    hint: 'What is the first thing that each receiver in figure 2 checks? And how does the sender learn that it is outdated?',
  },
  oneVote: {
    text: 'A member votes for at most one candidate in a term. A candidate has voted for itself.',
    source: 'Raft §5.2',
    hint: 'At which moments do you forget the vote? Only a new term allows that: a change of role or a restart does not.',
  },
  freeVote: {
    text: 'A member gives its vote to the first candidate of a term whose log is up to date, and repeats it if that one asks again.',
    source: 'Raft figure 2, "RequestVote RPC"',
    hint: 'Does the vote of an earlier term still count? And is a log with a later term up to date, even if it is shorter?',
  },
  majorityOfVotes: {
    text: 'A candidate becomes leader only with the votes of more than half of all members, in its present term.',
    source: 'Raft §5.2',
    hint: 'What do you count: messages or members? Can a repeated, a refused or an old vote get into that count, or one for another member?',
  },
  changeOfRole: {
    text: 'A member starts as a follower, becomes a candidate only in a new term, and becomes leader only as a candidate.',
    source: 'Raft figure 4',
    hint: 'In which roles do you count a vote? It can arrive when the election is long over.',
  },
  knownLeader: {
    text: "A leader's status names itself. Any other member names nobody, or the leader that it has heard in its present term.",
    source: 'given/whole-raft/host.ts',
    hint: 'When do you forget the leader? Look at a new term, at your own election, and at a leader that steps down.',
  },
  keptLeader: {
    text: 'Once a follower has heard the leader of its term, no message of that term or an older one makes it forget that leader.',
    source: 'given/whole-raft/host.ts',
    hint: 'When do you forget the leader? A late request or answer does not show that it is gone.',
  },
  heartbeats: {
    text: 'A leader sends something to each follower at least once in `heartbeatTicks`.',
    source: 'Raft figure 2, "Leaders"',
    hint: 'Does a message to one follower restart the timer of all? Does a follower get nothing while you wait for its answer?',
  },
  stepDown: {
    text: `A leader that gets no answers steps down at the latest ${STEP_DOWN_TIMEOUTS} times \`electionTicks\` after the last one.`,
    source: "Ongaro's thesis §6.2",
    hint: 'Nobody tells a leader that it is cut off. What can it count to notice that? If it counts the answers in periods, how long does it stay when the last answer arrives at the start of a period?',
  },
  followLeader: {
    text: 'A member that hears from the leader of its term follows it. Only that leader sends AppendRequests in the term.',
    source: 'Raft §5.2',
    hint: 'What does a candidate do when another candidate has won its term? And does a former leader stop sending?',
  },
  patientTimer: {
    text: 'A member waits for at least `electionTicks` after it has started, heard its leader, given its vote, or begun an election.',
    source: 'Raft figure 2, "Followers"',
    hint: 'Does the timer run from the start? Which three events restart it? A leader counts as heard even if its entries do not fit. And what is the smallest timeout that you can draw?',
  },
  timerEnds: {
    text: 'A member that hears no leader of its term begins an election within twice `electionTicks`.',
    source: 'Raft figure 2, "Followers" and "Candidates"',
    hint: 'Does the timer also run for a candidate? Does a message that you refuse, or a call of `compact`, restart it? And what is the largest timeout that you can draw?',
  },
  timeoutRange: {
    text: 'An election timeout is at least `electionTicks`, and less than twice as many ticks.',
    source: 'given/whole-raft/host.ts',
    hint: 'What is the largest timeout that you can draw? Look at how you round the random number.',
  },
  randomTimer: {
    text: 'Each election timeout is drawn anew.',
    source: 'Raft §5.2',
    hint: 'If two candidates have split the votes, what keeps them from doing that again?',
  },
  upToDate: {
    text: "A member votes only for a candidate whose log is at least as up to date as its own. A VoteRequest describes the sender's last entry.",
    source: 'Raft §5.4.1',
    hint: 'Which counts first, the term of the last entry or the length of the log? Is your log the one that you have saved?',
  },
  ownEntries: {
    text: "An AppendRequest has at most `maxEntries` entries of the leader's saved log, and names the entry before them.",
    source: 'Raft §5.3',
    hint: 'Have you saved these entries? Does each keep its own term? Check the step from an index to a place in your array.',
  },
  deleteOnlyConflicts: {
    text: 'A member deletes entries only from the first one that conflicts with its leader. A leader deletes none.',
    source: 'Raft figure 2, "AppendEntries RPC", rule 3',
    hint: 'What happens if an old AppendRequest arrives after a newer one? Remember that `saveEntries` replaces all later entries.',
  },
  noGaps: {
    text: 'Each entry follows the one before it. A leader adds entries of its own term, and a follower those of its leader.',
    source: 'Raft §5.3',
    hint: 'Do you check `prevLogIndex` and `prevLogTerm` before you take entries? Which index does a new entry get?',
  },
  changeOnlyIfAccepted: {
    text: 'A follower changes its log only when it accepts a request of its leader, and saves the entries as they have come.',
    source: 'Raft figure 2, "AppendEntries RPC"',
    hint: 'Do you touch the log before you have compared the term, `prevLogIndex` and `prevLogTerm`?',
  },
  honestAnswer: {
    text: "A follower confirms only entries that are on its disk, and that equal the leader's.",
    source: 'Raft figure 2, "AppendEntries RPC", rule 2',
    hint: 'What does this request prove about your log, and what does it leave open? Did you save what you confirm?',
  },
  fittingRequest: {
    text: 'A follower accepts a request of its leader if its disk has the entry before the new ones.',
    source: 'Raft figure 2, "AppendEntries RPC"',
    hint: 'Does the log in memory still equal the saved one? Look at index 0, at a restart, and at the index of a snapshot.',
  },
  commitByMajority: {
    text: 'A leader commits an entry only when a majority has confirmed it in the present term.',
    source: 'Raft figure 2, "Leaders"',
    hint: 'Where does `matchIndex` come from? Does it begin at 0 in each term, and follow only what an answer of this term says?',
  },
  commitOwnTerm: {
    text: 'A leader commits an entry of an earlier term only together with one of its own term.',
    source: 'Raft §5.4.2, figure 8',
    hint: 'Could a member without this entry still win an election? Compare the term of its last entry with that of this one.',
  },
  followerCommit: {
    text: 'A commit index never decreases, and a follower commits only entries that a leader has committed.',
    source: 'Raft figure 2, "AppendEntries RPC", rule 5',
    hint: "Up to which index has this request shown that your log equals the leader's? Can a late request lower the result? And does a former leader still count answers?",
  },
  commitAtStart: {
    text: 'After a start, the commit index is the index of the snapshot.',
    source: 'given/whole-raft/host.ts',
    hint: 'What does the disk tell you about which of its entries are committed, and what does it leave open?',
  },
  applyInOrder: {
    text: 'A member applies each committed entry of its saved log once, in order, beginning after its snapshot.',
    source: 'Raft figure 2, "All Servers"',
    hint: 'Which index was applied last: at the start, after a snapshot, and when several entries are committed at once?',
  },
  saveFirst: {
    text: 'A member saves its term and its vote no later than in the call that sends a message which depends on them.',
    source: 'Raft figure 2, "Persistent state"',
    hint: 'List all places that change the term or the vote. Does each of them save both?',
  },
  readAfterMajority: {
    text: 'A leader confirms a read only when a majority has answered a message that it sent after the read began.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'Another member may lead already. Which answers rule that out, and how do you tell them from late answers to older requests?',
  },
  readIndex: {
    text: 'The index of a read covers all that was committed when the read began, and lies within the log.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'A new leader has all committed entries. But from when on does it know which of its entries those are?',
  },
  newerSnapshot: {
    text: 'A member installs only the snapshot that its leader has just sent, and only if that does not undo applied entries.',
    source: 'Raft §7, figure 13',
    hint: 'What happens if an InstallSnapshot arrives late, or twice?',
  },
  ownSnapshot: {
    text: 'A leader sends its newest snapshot, because the disk has no other.',
    source: 'Raft §7',
    hint: 'A snapshot can come from `compact`, from a leader, or from the disk at the start. Do you remember it in all three cases?',
  },
  existingSnapshot: {
    text: 'A leader sends a snapshot only in the place of entries that it has deleted.',
    source: 'Raft §7',
    hint: 'When do you choose a snapshot instead of entries? Can repeated refusals take `nextIndex` below 1?',
  },
  simulatedTime: {
    text: 'A Raft has no clock and no timer. Time reaches it only as ticks.',
    source: 'given/whole-raft/host.ts',
    hint: 'Which counter could `tick` change in the place of this call?',
  },
  noPromises: {
    text: 'A Raft does all that follows from an input before its method returns. Nothing is asynchronous.',
    source: 'given/whole-raft/host.ts',
    hint: 'Where do you use `async`, `await` or `then`? No function of the host returns anything that you have to wait for.',
  },
} as const satisfies Record<string, Rule>

export function broken(rule: keyof typeof WHOLE_RULES, violation: string): never {
  throw new InvariantViolation(WHOLE_RULES[rule].text, violation)
}

/** Whether the run has ended with the input that broke this rule. The simulator's own judge may find a fault later. */
export function isCheckedInTurn(text: string): boolean {
  return text === RULES.neverThrows || Object.values(WHOLE_RULES).some((rule) => rule.text === text)
}

/** A rule of the simulator's own judge is seldom broken first, because the rules above are stricter. */
export function ruleOf(text: string): Rule {
  const own = Object.values(WHOLE_RULES).find((rule) => rule.text === text)
  if (own) return own
  if (text === RULES.neverThrows) {
    return {
      text,
      source: 'Raft figure 2',
      hint: 'Which entry or member does this line expect, and why is it missing?',
    }
  }
  return { text, source: 'Raft figure 3', hint: 'Does the log in memory always equal the one that you have saved?' }
}
