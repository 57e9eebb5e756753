/**
 * A Raft cluster in one process, on virtual time. The seed decides the faults of its network, disks and clocks.
 *
 * Messages are lost, delayed, duplicated and reordered; connections are cut, in one direction or both; disks are slow; members crash between
 * any two steps of handling a `Ready`, lose everything that is not on disk, and restart; members are added, removed and need snapshots.
 * After every event, the judge checks Raft's safety properties. The same seed always gives the same events.
 *
 * This file has the methods for tests. `member.ts` simulates a member, and `world.ts` time and network.
 */
import type { Entry, HardState, MemberId, MembershipChange, RaftCore } from '#etcd/given/raft/messages.ts'
import type { RaftTrace } from '../raft-trace.ts'
import { logText } from './describe-log.ts'
import type { ServedRead, SimulatedMember } from './member.ts'
import type { SimulatorOptions } from './options.ts'
import { SimulatedWorld } from './world.ts'

/** The names of the members, in order. */
const NAMES = 'abcdefghijklmnopqrstuvwxyz'

export class RaftSimulator extends SimulatedWorld {
  readonly #initialVoters: readonly MemberId[]

  constructor(options: SimulatorOptions) {
    const voters = NAMES.slice(0, options.members).split('')
    super(options, voters)
    this.#initialVoters = voters
    for (const id of voters) this.addMember(id, voters)
  }

  /** All members that were ever started, in order. */
  get ids(): readonly MemberId[] {
    return [...this.members.keys()]
  }

  // Faults and changes of the members.

  crash(id: MemberId): void {
    this.watched(() => this.#member(id).crash())
  }

  restart(id: MemberId): void {
    this.watched(() => this.#member(id).start())
  }

  /**
   * Starts one more member, and returns its name. It knows the first voters, and gets the current ones from the log. It has no effect until
   * `proposeChange` adds it.
   */
  join(voters: readonly MemberId[] = this.#initialVoters): MemberId {
    const id = NAMES[this.members.size]!
    this.watched(() => this.addMember(id, voters))
    return id
  }

  /** Stops a removed member for good. */
  retire(id: MemberId): void {
    this.crash(id)
    this.#member(id).isRetired = true
  }

  isRetired(id: MemberId): boolean {
    return this.#member(id).isRetired
  }

  /** Only members of the same group can send messages to each other. A member without a group is alone. */
  partition(...groups: readonly (readonly MemberId[])[]): void {
    this.recorder.note({ kind: 'partition', groups })
    this.network.partition(groups)
  }

  /** Messages from `from` to `to` are lost. The other direction still works. */
  cut(from: MemberId, to: MemberId): void {
    this.recorder.note({ kind: 'ask', member: from, what: `can no longer reach ${to}, but still hears it` })
    this.network.cut(from, to)
  }

  heal(): void {
    this.recorder.note({ kind: 'heal' })
    this.network.heal()
  }

  /** 1: the normal speed. 0.5: half as fast. */
  setClockSpeed(id: MemberId, speed: number): void {
    this.recorder.note({ kind: 'ask', member: id, what: `has a clock that runs at ${speed} times its speed` })
    this.#member(id).clockSpeed = speed
  }

  // Requests of clients and operators. They return false if the member refuses them or is down.

  propose(id: MemberId, command: string): boolean {
    return this.#ask(id, `is asked for ${command}`, (core) => core.propose(command))
  }

  read(id: MemberId, context: string): boolean {
    this.judge.asked(id, context)
    return this.#ask(id, `is asked to read (${context})`, (core) => core.readIndex(context))
  }

  proposeChange(id: MemberId, change: MembershipChange): boolean {
    const what = `is asked to change the members: ${change.kind} ${change.member}`
    return this.#ask(id, what, (core) => core.proposeChange(change, ''))
  }

  transferLeadership(id: MemberId, to: MemberId): boolean {
    return this.#ask(id, `is asked to hand leadership to ${to}`, (core) => core.transferLeadership(to))
  }

  // The state of the cluster.

  isUp(id: MemberId): boolean {
    return this.#member(id).core !== undefined
  }

  /** The leader of the newest term among running members. */
  leader(): MemberId | undefined {
    const leaders = this.ids.flatMap((id) => this.status(id) ?? []).filter((status) => status.role === 'leader')
    return leaders.sort((a, b) => b.term - a.term)[0]?.id
  }

  status(id: MemberId) {
    return this.#member(id).core?.status()
  }

  /** The commands that a running member has applied, without no-ops. */
  applied(id: MemberId): readonly string[] {
    const { commands, core } = this.#member(id)
    return core ? commands : []
  }

  appliedIndex(id: MemberId): number {
    return this.#member(id).appliedIndex
  }

  /** The reads that a member has answered since its start. */
  reads(id: MemberId): readonly ServedRead[] {
    return this.#member(id).reads
  }

  /** The log on a member's disk: `1:a 1:b 2:c`. */
  disk(id: MemberId): string {
    return logText(this.#member(id).disk.entries)
  }

  /** The last entry that was removed from a member's log, because its snapshot covers it. */
  compactedIndex(id: MemberId): number {
    return this.#member(id).disk.compactedIndex
  }

  /** Replaces the log on the disk of a stopped member. */
  setDisk(id: MemberId, hardState: HardState, entries: readonly Entry[]): void {
    this.#member(id).disk.reset(hardState, entries)
    const { term, votedFor } = hardState
    this.recorder.note({ kind: 'persist', member: id, term, votedFor, from: 1, entries })
  }

  trace(title: string, replay: string): RaftTrace {
    return this.recorder.trace({ title, replay, seed: this.random.seed, members: this.ids })
  }

  #ask(id: MemberId, what: string, give: (core: RaftCore) => boolean): boolean {
    const member = this.#member(id)
    if (!member.core) return false
    this.recorder.note({ kind: 'ask', member: id, what })
    let answer = false
    this.watched(() => {
      answer = member.input(give) ?? false
    })
    return answer
  }

  #member(id: MemberId): SimulatedMember {
    const member = this.members.get(id)
    if (!member) throw new RangeError(`there is no member ${id}`)
    return member
  }
}
