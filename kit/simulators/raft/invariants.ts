/**
 * Checks Raft's safety properties after every event of a simulation.
 *
 * It sees all disks at once. It keeps a history of its own, so that each check is fast enough for thousands
 * of events per second. This file checks terms, votes and reads; `stored-entries.ts` checks the logs, and `decisions.ts` the committed and
 * applied entries.
 * Source: Raft figure 3, §6 to §8; Ongaro's thesis §4.
 */
import type { Entry, HardState, MemberId, RaftStatus } from '#etcd/given/raft/messages.ts'
import { Decisions } from './decisions.ts'
import type { SimulatedDisk } from './disk.ts'
import { InvariantViolation, RULES } from './rules.ts'
import { StoredEntries } from './stored-entries.ts'

/** A requested read. The member that answers it must have applied everything that was committed at the time of the request. */
interface AskedRead {
  readonly member: MemberId
  readonly decided: number
}

export class RaftJudge extends Decisions {
  readonly #stored: StoredEntries
  /** The newest vote of each member. */
  readonly #votes = new Map<MemberId, Pick<HardState, 'term' | 'votedFor'>>()
  readonly #leaders = new Map<number, MemberId>()
  /** The last observed state of each member. */
  readonly #last = new Map<MemberId, RaftStatus>()
  readonly #reads = new Map<string, AskedRead>()

  constructor(voters: readonly MemberId[]) {
    super(voters)
    this.#stored = new StoredEntries(this)
  }

  /** Call it after each input of a member, with its disk. */
  observe(status: RaftStatus, disk: SimulatedDisk): void {
    const { id, term, role } = status
    const last = this.#last.get(id)
    this.#last.set(id, status)
    if (last && term < last.term) {
      throw new InvariantViolation(RULES.monotonicTerm, `${id} went back from term ${last.term} to term ${term}.`)
    }
    if (last && status.commitIndex < last.commitIndex) {
      const went = `The commit index of ${id} went back from ${last.commitIndex} to ${status.commitIndex}.`
      throw new InvariantViolation(RULES.monotonicCommit, went)
    }
    if (last?.appliedIndex !== status.appliedIndex) this.checkConfiguration(status)
    if (role !== 'leader') return
    if (last?.role === 'leader' && last.term === term && status.lastIndex < last.lastIndex) {
      const shrank = `The log of ${id}, the leader of term ${term}, ended at ${last.lastIndex} and now ends at ${status.lastIndex}.`
      throw new InvariantViolation(RULES.leaderAppendOnly, shrank)
    }
    this.#observeLeader(id, term, disk)
  }

  #observeLeader(id: MemberId, term: number, disk: SimulatedDisk): void {
    const known = this.#leaders.get(term)
    if (known === id) return
    if (known !== undefined) {
      throw new InvariantViolation(RULES.electionSafety, `${known} and ${id} are both leaders in term ${term}.`)
    }
    this.#leaders.set(term, id)
    this.#stored.checkLeader(id, term, disk)
  }

  /** A member has restarted from its disk. It may have a lower term than before, if the newer one was never on disk and so in no message. */
  override restarted(id: MemberId, appliedIndex: number): void {
    this.#last.delete(id)
    super.restarted(id, appliedIndex)
  }

  /** A vote is on a member's disk. It stays valid after a crash. */
  voted(id: MemberId, { term, votedFor }: HardState): void {
    const last = this.#votes.get(id)
    if (votedFor === null) return
    if (last?.term === term && last.votedFor !== votedFor) {
      const twice = `${id} has voted for ${last.votedFor} in term ${term}, and now votes for ${votedFor}.`
      throw new InvariantViolation(RULES.oneVote, twice)
    }
    this.#votes.set(id, { term, votedFor })
  }

  /** Call it before a member applies an entry, and `applied` after it. `disks` are those of all members, running or not. */
  apply(id: MemberId, entry: Entry, disks: ReadonlyMap<MemberId, SimulatedDisk>): void {
    this.applyInTerm(id, this.#last.get(id)!.term, entry, disks)
  }

  /** Call it before entries are written to a member's disk. */
  persist(status: RaftStatus, disk: SimulatedDisk, entries: readonly Entry[]): void {
    this.#stored.persist(status, disk, entries)
  }

  /** A client sends a read to `member`. */
  asked(member: MemberId, context: string): void {
    if (!this.#reads.has(context)) this.#reads.set(context, { member, decided: this.committed.length })
  }

  /** `member` answers a read from its state at `appliedIndex`. */
  served(member: MemberId, context: string, appliedIndex: number): void {
    const asked = this.#reads.get(context)
    if (!asked || appliedIndex >= asked.decided) return
    throw new InvariantViolation(
      RULES.linearizableReads,
      `${member} answers the read (${context}) from its state at index ${appliedIndex}. But entry ${asked.decided} was committed before the read began.`,
    )
  }
}
