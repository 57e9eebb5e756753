/**
 * Checks committed entries and the state machines. The checker sees all disks.
 *
 * An entry counts as committed when the first member applies it. At that moment, it must be on the disks of a majority, and no member
 * without it may be able to win an election. The voters follow from earlier membership changes.
 * Source: Raft §5.3, §5.4, figures 3 and 8; Ongaro's thesis §4.
 */
import type { Entry, MemberId, MembershipChange, RaftStatus, SnapshotMetadata } from '#etcd/given/raft/messages.ts'
import { describeEntry, listOf } from './describe-log.ts'
import type { SimulatedDisk } from './disk.ts'
import { InvariantViolation, RULES } from './rules.ts'

/** The members from an index on. */
type Configuration = Pick<SnapshotMetadata, 'index' | 'voters' | 'learners'>

export class Decisions {
  /** One for each applied membership change, after the first. */
  readonly #configurations: Configuration[]
  /** `#committed[i]` has index i + 1. */
  readonly #committed: Entry[] = []
  /** `#commitTerms[i]`: the term in which index i + 1 was committed. */
  readonly #commitTerms: number[] = []
  /** `#commandCounts[i]`: the number of commands in the state machine after index i + 1. */
  readonly #commandCounts: number[] = []
  /** The last index that each member has applied. */
  readonly #applied = new Map<MemberId, number>()

  constructor(voters: readonly MemberId[]) {
    this.#configurations = [{ index: 0, voters, learners: [] }]
  }

  get committed(): readonly Entry[] {
    return this.#committed
  }

  /**
   * The term of the member that first applied this index. It is later than the entry's own term if a later leader has
   * committed the entry.
   */
  commitTermOf(index: number): number {
    return this.#commitTerms[index - 1]!
  }

  /** The current voters, according to the changes that any member has applied. */
  get voters(): readonly MemberId[] {
    return this.#configurations.at(-1)!.voters
  }

  get learners(): readonly MemberId[] {
    return this.#configurations.at(-1)!.learners
  }

  restarted(id: MemberId, appliedIndex: number): void {
    this.#applied.set(id, appliedIndex)
  }

  /** @param term the member's current one */
  protected applyInTerm(id: MemberId, term: number, entry: Entry, disks: ReadonlyMap<MemberId, SimulatedDisk>): void {
    const expected = (this.#applied.get(id) ?? 0) + 1
    if (entry.index !== expected) {
      throw new InvariantViolation(
        RULES.applyInOrder,
        `${id} applies the entry at index ${entry.index}, but the last entry that it applied is ${expected - 1}.`,
      )
    }
    this.#applied.set(id, entry.index)
    const known = this.#committed[entry.index - 1]
    if (!known) this.#commit(id, term, entry, disks)
    else if (known.term !== entry.term || known.data !== entry.data) {
      throw new InvariantViolation(
        RULES.stateMachineSafety,
        `${id} applies ${describeEntry(entry)} at index ${entry.index}, where ${describeEntry(known)} was applied before.`,
      )
    }
  }

  #commit(id: MemberId, term: number, entry: Entry, disks: ReadonlyMap<MemberId, SimulatedDisk>): void {
    const holds = (member: MemberId) => {
      const disk = disks.get(member)
      return disk !== undefined && (disk.compactedIndex >= entry.index || disk.termAt(entry.index) === entry.term)
    }
    // The leader counts with its own applied configuration, which may lack a change just before this entry.
    const inForce = this.#configurations.slice(-2).reverse()
    const deciding = inForce.find(({ voters }) => voters.filter(holds).length * 2 > voters.length)
    if (!deciding) {
      const { voters } = inForce[0]!
      throw new InvariantViolation(
        RULES.durability,
        `${id} applies ${describeEntry(entry)} at index ${entry.index}, which only ${voters.filter(holds).length} of ${voters.length} members have on disk.`,
      )
    }
    this.#checkNobodyWithoutItCanWin(entry, deciding.voters, disks, holds)
    this.#committed[entry.index - 1] = entry
    this.#commitTerms[entry.index - 1] = term
    if (entry.change) this.#configurations.push(afterChange(inForce[0]!, entry.index, entry.change))
  }

  /** Figure 8: even with the entry on a majority, a member without it could get the votes of another majority. */
  #checkNobodyWithoutItCanWin(
    entry: Entry,
    voters: readonly MemberId[],
    disks: ReadonlyMap<MemberId, SimulatedDisk>,
    holds: (member: MemberId) => boolean,
  ): void {
    for (const candidate of voters) {
      if (holds(candidate)) continue
      const electors = voters.filter((voter) => isUpToDate(disks.get(candidate), disks.get(voter)))
      if (electors.length * 2 <= voters.length) continue
      throw new InvariantViolation(
        RULES.leaderCompleteness,
        `${describeEntry(entry)} is applied at index ${entry.index}. But ${candidate} does not have this entry, and could still become leader: ${listOf(electors)} would vote for it.`,
      )
    }
  }

  /**
   * The state machine of `id` has reached `index`, by entries or by a snapshot. Each command was checked when it was applied, so equal
   * numbers mean equal states.
   */
  applied(id: MemberId, index: number, commandCount: number): void {
    const known = this.#commandCounts[index - 1]
    if (known === undefined) this.#commandCounts[index - 1] = commandCount
    else if (known !== commandCount) {
      throw new InvariantViolation(
        RULES.sameState,
        `${id} has applied all entries up to index ${index}, but its state is different from that of the others at this index.`,
      )
    }
  }

  /** Before a member's state machine is replaced by a snapshot from the leader. */
  install(id: MemberId, snapshot: SnapshotMetadata): void {
    const { index, term, voters } = snapshot
    const before = this.#applied.get(id) ?? 0
    if (index < before) {
      throw new InvariantViolation(
        RULES.neverUnapply,
        `${id} has applied the entries up to ${before}, but installs a snapshot that ends at ${index}.`,
      )
    }
    const committed = this.#committed[index - 1]
    const decided = this.#configurationAt(index)
    if (committed?.term !== term || !hasSameMembers(decided, snapshot)) {
      throw new InvariantViolation(
        RULES.stateMachineSafety,
        `${id} installs a snapshot that ends at index ${index} of term ${term} with voters ${listOf(voters)}; there, ${describeEntry(committed)} was decided, with voters ${listOf(decided.voters)}.`,
      )
    }
    this.#applied.set(id, index)
  }

  /** The members that a member knows must be those of its applied changes. */
  checkConfiguration(status: RaftStatus): void {
    const { id, appliedIndex, voters, learners } = status
    const configuration = this.#configurationAt(appliedIndex)
    if (appliedIndex === 0 || hasSameMembers(configuration, status)) return
    throw new InvariantViolation(
      RULES.configuration,
      `${id} has applied up to ${appliedIndex}, and goes by voters ${listOf(voters)} and learners ${listOf(learners)}; as of there they are ${listOf(configuration.voters)} and ${listOf(configuration.learners)}.`,
    )
  }

  #configurationAt(index: number): Configuration {
    return this.#configurations.findLast((configuration) => configuration.index <= index)!
  }
}

/** Ongaro's thesis §4.1. */
function afterChange(before: Configuration, index: number, { kind, member }: MembershipChange): Configuration {
  // A voter cannot be added as a learner.
  if (kind === 'AddLearner' && before.voters.includes(member)) return { ...before, index }
  const without = (ids: readonly MemberId[]) => ids.filter((id) => id !== member)
  return {
    index,
    voters: [...without(before.voters), ...(kind === 'AddVoter' ? [member] : [])],
    learners: [...without(before.learners), ...(kind === 'AddLearner' ? [member] : [])],
  }
}

type Members = Pick<Configuration, 'voters' | 'learners'>

function hasSameMembers(one: Members, other: Members): boolean {
  const isSame = (some: readonly MemberId[], others: readonly MemberId[]) =>
    some.length === others.length && some.every((id) => others.includes(id))
  return isSame(one.voters, other.voters) && isSame(one.learners, other.learners)
}

/** Raft §5.4.1, for the logs on disk. */
function isUpToDate(candidate: SimulatedDisk | undefined, voter: SimulatedDisk | undefined): boolean {
  if (!candidate || !voter) return false
  const own = candidate.termAt(candidate.lastIndex)!
  const others = voter.termAt(voter.lastIndex)!
  return own === others ? candidate.lastIndex >= voter.lastIndex : own > others
}
