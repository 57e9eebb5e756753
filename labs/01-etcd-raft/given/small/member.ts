/**
 * What a member of the small etcd is handed: a finished Raft, and a disk, a network and a clock for it.
 *
 * Raft does nothing by itself. It gets ticks, messages and requests as calls, and answers with a `Ready`: a list of
 * work for you. `../raft/messages.ts` has the types.
 */
import type { Clock } from '#kit/contracts/clock.ts'
import type { Entry, HardState, Message, RaftStatus, Ready } from '../raft/messages.ts'

/** Raft needs a tick this often. A follower that hears from no leader for 10 to 20 ticks starts an election. */
export const TICK_MS = 100

export interface Member {
  /**
   * Has read this member's disk already. After a restart, it hands out all committed entries again, from the first one
   * on.
   */
  readonly raft: SmallRaft
  readonly disk: Disk
  readonly network: Network
  /** The clocks of the members can differ by hours. */
  readonly clock: Clock
  /** A string that no other call returns, on any member, before or after a restart. */
  uniqueId(): string
}

export interface SmallRaft {
  /** `TICK_MS` have passed. */
  tick(): void
  /** A message from another member has arrived. */
  step(message: Message): void
  /**
   * Asks for a new entry in the log. Any member may ask: a follower passes it to the leader. False if no leader is
   * known, and then nothing has happened. True promises nothing: the entry either appears in `committedEntries` of all
   * members, or is lost without notice.
   */
  propose(data: string): boolean
  /**
   * Asks how far the log is committed. A majority confirms the answer, which appears in `reads` of this member, with
   * `id` as its `context`. False if no leader is known. Like a proposal, the question may be lost.
   */
  readIndex(id: string): boolean
  /** Whether there is work. Each of the calls above, and `advance`, may make some. */
  hasReady(): boolean
  /**
   * The work. Its `snapshot` is never set here. A committed entry whose `data` is empty is a new leader's own, and
   * means nothing.
   */
  ready(): Ready
  /**
   * The work is done. Call it once for each `ready`, before the next one. Ticks, messages and requests may come in
   * between.
   */
  advance(ready: Ready): void
  /** What this member believes. It may be out of date. */
  status(): RaftStatus
}

export interface Disk {
  /**
   * Resolves when the record would survive a power failure, which can take many seconds. Records are written in the
   * order of the calls. If the disk fails, given code ends the member, as a crash does.
   */
  append(record: DiskRecord): Promise<void>
}

/** These two fields of a `Ready`. */
export interface DiskRecord {
  readonly hardState?: HardState | undefined
  readonly entries: readonly Entry[]
}

export interface Network {
  /** To the member in `message.to`. A message may be lost, be late, or overtake another one. */
  send(message: Message): void
  onMessage(listener: (message: Message) => void): void
}
