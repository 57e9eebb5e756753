/**
 * One simulated member: its core, its disk and its state machine, and the driver loop between them. The state machine is a list of commands.
 *
 * The loop is the one that a real member has: take `ready`, write, sync, send, install a snapshot, apply, serve reads,
 * `advance`. The disk may be slow, and the core receives messages in the meantime. The member may crash between any two of these steps.
 */
import type { HardState, MemberId, Message, RaftCore, RaftStatus, ReadState, Ready } from '#etcd/given/raft/messages.ts'
import { sendEarly } from '#etcd/given/server/early-messages.ts'
import { SimulatedDisk, type StoredSnapshot } from './disk.ts'
import { InvariantViolation, RULES } from './rules.ts'
import type { SimulatedWorld } from './world.ts'

/** A read that a member has answered, with the entries that it had applied. */
export interface ServedRead {
  readonly context: string
  readonly index: number
  readonly appliedIndex: number
}

/** A core in another process, where each call takes long. */
interface DistantCore {
  /**
   * Announces the calls after the next one: `ready` and `advance` in turns, as long as there is a `Ready`, but at most for this many
   * rounds. So the core can answer all of them at once.
   */
  expectRounds?(rounds: number): void
}

const MAX_ROUNDS = 10

/** The points in the handling of a `Ready` at which a member can crash. */
type CrashPoint = (typeof CRASH_POINTS)[number]
const CRASH_POINTS = ['before sync', 'before sending', 'while sending', 'while applying'] as const

/** A `Ready` that is written, but not synced yet. */
interface UnsyncedWork {
  readonly core: RaftCore
  readonly ready: Ready
  /** The messages that are not sent yet. */
  readonly messages: readonly Message[]
  readonly crash: CrashPoint | undefined
}

export class SimulatedMember {
  readonly id: MemberId
  /** The voters at the first start, until its disk has others. */
  readonly initialVoters: readonly MemberId[]
  readonly disk = new SimulatedDisk()
  core: RaftCore | undefined
  /** The applied commands, without no-ops and membership changes. */
  commands: string[] = []
  reads: ServedRead[] = []
  /** 1: the normal speed. 2: twice as fast. */
  clockSpeed = 1
  /** True for a removed member, which never starts again. */
  isRetired = false
  readonly #world: SimulatedWorld
  #appliedIndex = 0
  #waitingReads: ReadState[] = []
  #isSyncing = false
  /** Counts the starts: events that were planned before a crash are ignored. */
  #life = 0

  constructor(id: MemberId, initialVoters: readonly MemberId[], world: SimulatedWorld) {
    this.id = id
    this.initialVoters = initialVoters
    this.#world = world
  }

  /** The last index that its state machine has applied. */
  get appliedIndex(): number {
    return this.#appliedIndex
  }

  start(): void {
    if (this.core || this.isRetired) return
    const { snapshot } = this.disk
    this.#world.recorder.note({ kind: 'start', member: this.id })
    this.commands = [...(snapshot?.content ?? [])]
    this.#appliedIndex = snapshot?.metadata.index ?? 0
    this.#world.judge.restarted(this.id, this.#appliedIndex)
    this.core = this.#world.createCore(this)
    this.#world.recorder.noteState(this.core.status())
  }

  /** Only the disk survives. A write that is not synced may be on it or not. */
  crash(): void {
    if (!this.core) return
    const { random } = this.#world
    if (this.disk.unsynced && random.chance(0.5)) this.#sync()
    this.disk.forgetUnsynced()
    this.#world.recorder.note({ kind: 'crash', member: this.id })
    this.#world.recorder.forget(this.id)
    this.core = undefined
    this.reads = []
    this.#waitingReads = []
    this.#isSyncing = false
    this.#life += 1
  }

  /** Gives the core an input, and handles its `Ready`. */
  input<Answer>(give: (core: RaftCore) => Answer): Answer | undefined {
    if (!this.core) return undefined
    if (!this.#world.mayStop) this.#announceRounds(this.core)
    const answer = give(this.core)
    this.#observe(this.core)
    if (!this.#world.stops()) this.#handleReady()
    return answer
  }

  #observe(core: RaftCore): void {
    const status = core.status()
    this.#world.recorder.noteState(status)
    this.#world.judge.observe(status, this.disk)
  }

  #handleReady(): void {
    while (this.core?.hasReady() && !this.#isSyncing) {
      const core = this.core
      this.#announceRounds(core)
      const ready = core.ready()
      const messages = sendEarly(ready, this.disk.hardState?.term, (message) => this.#send(message))
      this.disk.write(this.#writeOf(ready))
      const crash = this.#drawCrash()
      const { random, faults } = this.#world
      if (crash === 'before sync') this.#crashAndComeBack()
      else if (faults.maxSyncMs > 0) this.#finishLater({ core, ready, messages, crash }, random.below(faults.maxSyncMs))
      else this.#finish({ core, ready, messages, crash })
    }
    if (this.core && !this.#isSyncing) this.#checkDisk(this.core.status())
  }

  #announceRounds(core: RaftCore & DistantCore): void {
    const { faults, compaction } = this.#world
    // The log can be compacted after each round. While a slow disk writes, the core gets other inputs.
    if (!this.#isSyncing && faults.maxSyncMs === 0) core.expectRounds?.(compaction ? 1 : MAX_ROUNDS)
  }

  #finishLater(work: UnsyncedWork, delayMs: number): void {
    const life = this.#life
    this.#isSyncing = true
    this.#world.plan(delayMs, () => {
      if (life !== this.#life) return
      this.#isSyncing = false
      this.#finish(work)
      this.#handleReady()
    })
  }

  /** All steps from the sync on, up to the crash if there is one. */
  #finish({ core, ready, messages, crash }: UnsyncedWork): void {
    const { random } = this.#world
    const { committedEntries } = ready
    const sent = crash === 'while sending' ? random.below(messages.length) : messages.length
    const applied = crash === 'while applying' ? random.below(committedEntries.length) : committedEntries.length
    this.#sync()
    if (crash !== 'before sending') for (const message of messages.slice(0, sent)) this.#send(message)
    if (crash === 'before sending' || crash === 'while sending') {
      this.#crashAndComeBack()
      return
    }
    if (ready.snapshot) this.#install(this.disk.snapshot!)
    for (const entry of committedEntries.slice(0, applied)) this.#apply(entry)
    if (crash !== undefined) {
      this.#crashAndComeBack()
      return
    }
    this.#waitingReads.push(...ready.reads)
    this.#serveReads()
    core.advance(ready)
    this.#observe(core)
    this.#compactIfDue(core)
  }

  #writeOf({ hardState, snapshot, entries }: Ready) {
    return { hardState, entries, snapshot: snapshot && this.disk.takeReceived(snapshot) }
  }

  #sync(): void {
    const { disk } = this
    const write = disk.unsynced!
    const { snapshot, entries, hardState } = write
    if (snapshot) this.#world.judge.install(this.id, snapshot.metadata)
    if (!snapshot) this.#world.judge.persist(this.core!.status(), disk, entries)
    if (hardState) this.#world.judge.voted(this.id, hardState)
    disk.sync()
    if (!hardState && !snapshot && entries.length === 0) return
    this.#noteDisk(snapshot ? snapshot.metadata.index + 1 : entries[0]?.index, snapshot)
  }

  /** Records the entries on the disk from `from` on. */
  #noteDisk(from: number | undefined, snapshot: StoredSnapshot | undefined): void {
    const { term, votedFor }: Pick<HardState, 'term' | 'votedFor'> = this.disk.hardState ?? { term: 0, votedFor: null }
    const entries = from === undefined ? [] : this.disk.entriesAfter(from - 1)
    const member = this.id
    this.#world.recorder.note({ kind: 'persist', member, term, votedFor, entries, from, snapshot: snapshot?.metadata })
  }

  #send(message: Message): void {
    const isSnapshot = message.type === 'InstallSnapshot'
    const content = isSnapshot ? this.disk.contentOf(message.snapshot) : undefined
    if (isSnapshot && !content) return
    this.#world.send(message, content)
  }

  #install({ metadata, content }: StoredSnapshot): void {
    this.commands = [...content]
    this.#appliedIndex = metadata.index
    this.#world.judge.applied(this.id, metadata.index, this.commands.length)
  }

  #apply(entry: Ready['committedEntries'][number]): void {
    const { judge, disks } = this.#world
    judge.apply(this.id, entry, disks)
    if (entry.data !== '' && !entry.change) this.commands.push(entry.data)
    this.#appliedIndex = entry.index
    judge.applied(this.id, entry.index, this.commands.length)
    this.#world.recorder.note({ kind: 'apply', member: this.id, entry })
  }

  /** Answers the confirmed reads whose index is applied. */
  #serveReads(): void {
    const appliedIndex = this.#appliedIndex
    const waiting = this.#waitingReads
    this.#waitingReads = waiting.filter(({ index }) => index > appliedIndex)
    for (const { context, index } of waiting) {
      if (index > appliedIndex) continue
      const what = `serves the read (${context}) from its state of index ${appliedIndex}`
      this.#world.recorder.note({ kind: 'ask', member: this.id, what })
      this.#world.judge.served(this.id, context, appliedIndex)
      this.reads.push({ context, index, appliedIndex })
    }
  }

  #compactIfDue(core: RaftCore): void {
    const { compaction } = this.#world
    const last = this.disk.snapshot?.metadata.index ?? 0
    if (!compaction || this.#appliedIndex - last < compaction.everyEntries) return
    const snapshot = { metadata: core.snapshotMetadata(), content: [...this.commands] }
    const compactIndex = Math.max(this.disk.compactedIndex, snapshot.metadata.index - compaction.keepEntries)
    this.disk.compact(snapshot, compactIndex)
    this.#noteDisk(compactIndex + 1, snapshot)
    core.compact(snapshot.metadata, compactIndex)
    this.#observe(core)
  }

  #drawCrash(): CrashPoint | undefined {
    const { random, faults } = this.#world
    return random.chance(faults.crash) ? random.pick(CRASH_POINTS) : undefined
  }

  #crashAndComeBack(): void {
    this.crash()
    this.#world.plan(20 + this.#world.random.below(400), () => this.start())
  }

  #checkDisk({ lastIndex }: RaftStatus): void {
    if (this.disk.lastIndex === lastIndex) return
    throw new InvariantViolation(
      RULES.diskIsLog,
      `${this.id} says that its log ends at ${lastIndex} and that it has nothing to write; on its disk the log ends at ${this.disk.lastIndex}.`,
    )
  }
}
