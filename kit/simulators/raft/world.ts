/**
 * The environment of all members of a simulation: time, the network, random numbers and the judge.
 *
 * All events are in one queue, so they happen one after the other, and a seed always gives the same
 * events.
 */

import type { MemberId, Message, RaftCore } from '#etcd/given/raft/messages.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { EventQueue } from '../event-queue.ts'
import { createRandom, type Random } from '../random.ts'
import type { SimulatedDisk, StoredSnapshot } from './disk.ts'
import { RaftJudge } from './invariants.ts'
import { SimulatedMember } from './member.ts'
import { copyMessage, drawFates, SimulatedNetwork } from './network.ts'
import { CALM, type Compaction, type Faults, type SimulatorOptions, TICK_MS, TIMING } from './options.ts'
import { TraceRecorder } from './recorder.ts'
import { InvariantViolation, RULES } from './rules.ts'

/** The number of last events in an error message. */
const TOLD_EVENTS = 14

/** A message, with the content of its snapshot if it has one. */
export interface Packet {
  readonly message: Message
  readonly content?: StoredSnapshot | undefined
}

export class SimulatedWorld {
  /** The random numbers of this run, also for tests. */
  readonly random: Random
  readonly judge: RaftJudge
  readonly recorder: TraceRecorder
  readonly network = new SimulatedNetwork()
  readonly members = new Map<MemberId, SimulatedMember>()
  readonly disks = new Map<MemberId, SimulatedDisk>()
  readonly compaction: Compaction | undefined
  /** The number of sent messages, without duplicates. */
  messageCount = 0
  /** The size of all commands in AppendRequests so far. */
  bytesSent = 0
  /** The number of AppendRequests that followers have refused. */
  refusalCount = 0
  nowMs = 0
  /** Sees each message that is sent. If it returns true, the message does not arrive, unless it is given to `deliver`. */
  intercept: ((packet: Packet) => boolean) | undefined
  #faults: Faults
  readonly #options: SimulatorOptions
  readonly #queue = new EventQueue()
  #stopWhen: (() => boolean) | undefined
  #stopped = false

  constructor(options: SimulatorOptions, voters: readonly MemberId[]) {
    this.#options = options
    this.random = createRandom(options.seed)
    this.judge = new RaftJudge(voters)
    this.recorder = new TraceRecorder(options.keepEvents ?? Number.POSITIVE_INFINITY, () => this.nowMs)
    this.compaction = options.compaction
    this.#faults = { ...CALM, ...options.faults }
  }

  get faults(): Faults {
    return this.#faults
  }

  /** Faults that are not given do not happen. */
  set faults(faults: Partial<Faults>) {
    this.#faults = { ...CALM, ...faults }
  }

  run(ms: number): void {
    const untilMs = this.nowMs + ms
    this.#stopped = false
    while (!this.#stopped) {
      const event = this.#queue.takeDue(untilMs)
      if (!event) break
      this.nowMs = event.atMs
      this.watched(event.run)
    }
    if (!this.#stopped) this.nowMs = untilMs
  }

  /**
   * Advances the time until `condition` is true. Returns false if it is not within `limitMs`. It is checked after every event, before the
   * member has persisted or sent anything.
   */
  runUntil(condition: () => boolean, limitMs: number): boolean {
    this.#stopWhen = condition
    try {
      this.run(limitMs)
    } finally {
      this.#stopWhen = undefined
    }
    return this.#stopped
  }

  /** Runs an action. If it breaks a property, the error has the last events and the seed. */
  watched(act: () => void): void {
    try {
      act()
    } catch (error) {
      if (isNotImplemented(error) || !(error instanceof Error)) throw error
      if (!(error instanceof InvariantViolation)) {
        this.recorder.fail(RULES.neverThrows, error.message)
        throw error
      }
      this.recorder.fail(error.rule, error.violation)
      const lastEvents = this.recorder.lastLines(TOLD_EVENTS).join('\n')
      error.message += `\n  Seed ${this.random.seed}. Last events:\n${lastEvents}\n`
      throw error
    }
  }

  addMember(id: MemberId, voters: readonly MemberId[]): void {
    const member = new SimulatedMember(id, voters, this)
    this.members.set(id, member)
    this.disks.set(id, member.disk)
    member.start()
    this.#planTick(member)
  }

  // Called by members.

  createCore({ id, initialVoters, disk }: SimulatedMember): RaftCore {
    const { create, features, messageBytes, timing = TIMING } = this.#options
    const { hardState, snapshot } = disk
    const start = {
      id,
      voters: initialVoters,
      timing,
      seed: this.random.below(2 ** 31),
      features,
      messageBytes,
      hardState,
      snapshot: snapshot?.metadata,
      entries: disk.entriesAfter(snapshot?.metadata.index ?? 0),
    }
    return create(start, this)
  }

  plan(delayMs: number, run: () => void): void {
    this.#queue.plan(this.nowMs + delayMs, run)
  }

  /** True if the simulation runs until a condition holds. */
  get mayStop(): boolean {
    return this.#stopWhen !== undefined
  }

  /** True if the simulation stops after this input. */
  stops(): boolean {
    const stops = this.#stopWhen?.() ?? false
    if (stops) this.#stopped = true
    return stops
  }

  send(message: Message, content: StoredSnapshot | undefined): void {
    const id = this.recorder.nextMessage()
    this.messageCount += 1
    if (message.type === 'AppendRequest') for (const { data } of message.entries) this.bytesSent += data.length
    if (message.type === 'AppendResponse' && !message.accepted) this.refusalCount += 1
    this.recorder.note({ kind: 'send', id, message })
    const fates = this.intercept?.({ message, content }) ? (['lost'] as const) : drawFates(this.random, this.faults)
    for (const fate of fates) {
      if (fate === 'lost') this.recorder.note({ kind: 'lost', id, why: 'network' })
      else this.plan(fate, () => this.#arrive(id, message, content))
    }
  }

  /** Lets a late message arrive now. Only a partition can stop it. */
  deliver({ message, content }: Packet): void {
    const id = this.recorder.nextMessage()
    this.recorder.note({ kind: 'send', id, message })
    this.watched(() => this.#arrive(id, message, content))
  }

  /** The content of a snapshot is on the receiver's disk before it gets the message. */
  #arrive(id: number, message: Message, content: StoredSnapshot | undefined): void {
    const receiver = this.members.get(message.to)
    if (!receiver?.core) this.recorder.note({ kind: 'lost', id, why: 'receiver is down' })
    else if (!this.network.connects(message.from, message.to))
      this.recorder.note({ kind: 'lost', id, why: 'partition' })
    else {
      this.recorder.note({ kind: 'arrive', id })
      if (content) receiver.disk.receive(content)
      receiver.input((core) => core.step(copyMessage(message)))
    }
  }

  /** The ticks of different members come at different times. */
  #planTick(member: SimulatedMember): void {
    const tickMs = TICK_MS - 1 + this.random.below(3)
    this.plan(tickMs / member.clockSpeed, () => {
      member.input((core) => core.tick())
      this.#planTick(member)
    })
  }
}
