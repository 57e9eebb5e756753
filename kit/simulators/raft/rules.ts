/**
 * The properties that the judge checks, as texts.
 */

/** Thrown when a property is broken. The message has the violation, the rule and its source. */
export class InvariantViolation extends Error {
  override readonly name = 'InvariantViolation'
  readonly rule: string
  /** The violation, without the rule. */
  readonly violation: string

  constructor(rule: string, violation: string) {
    super(`${violation}\n  Broken: ${rule}`)
    this.rule = rule
    this.violation = violation
  }
}

export const RULES = {
  electionSafety: 'Election Safety: at most one leader in a term (Raft §5.2)',
  oneVote: 'A member votes for at most one candidate in a term (Raft §5.2)',
  leaderAppendOnly: 'Leader Append-Only: a leader never overwrites or deletes entries of its log (Raft §5.3)',
  logMatching:
    'Log Matching: entries with the same index and term are equal, and so are all entries before them (Raft §5.3)',
  leaderCompleteness: 'Leader Completeness: a committed entry is in the log of every later leader (Raft §5.4)',
  stateMachineSafety: 'State Machine Safety: no two members apply different entries at the same index (Raft §5.4.3)',
  durability: 'Durability: a majority has an entry on disk before any member applies it, and keeps it (Raft §5.3)',
  monotonicTerm: 'A member’s term never decreases (Raft §5.1)',
  monotonicCommit: 'A commit index never decreases (Raft §5.3)',
  applyInOrder: 'Entries are applied in order, without gaps, each one once (Raft §5.3)',
  neverUnapply: 'A snapshot never undoes entries that a member has applied (Raft §7)',
  noGaps: 'A log has no gaps: every entry follows the one before it (Raft §5.3)',
  diskIsLog:
    'A member sends no message that relies on entries which are not on its disk yet (Raft figure 2, "Persistent state")',
  sameState: 'The same commands lead to the same state on every member, from a log or from a snapshot (Raft §7, §8)',
  configuration: "A membership change takes effect when its entry is applied, and not before (Ongaro's thesis §4.1)",
  linearizableReads: "A read sees everything that was committed before the read began (Raft §8; Ongaro's thesis §6.4)",
  neverThrows: 'A member handles every message without an error',
} as const
