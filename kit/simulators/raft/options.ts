/**
 * The options of a simulation: the number of members, their code, and the faults.
 */
import type { RaftOptions } from '#etcd/given/raft/create-state.ts'
import type { RaftCore } from '#etcd/given/raft/messages.ts'

/** With a small `messageBytes`, entries arrive one by one. */
export interface SimulatorOptions extends Pick<RaftOptions, 'features' | 'messageBytes'> {
  readonly members: number
  readonly seed: number
  /** The code under test. */
  readonly create: (start: RaftOptions, world: World) => RaftCore
  readonly timing?: RaftOptions['timing'] | undefined
  readonly faults?: Partial<Faults>
  /** Without it, logs are never compacted. */
  readonly compaction?: Compaction | undefined
  /** The number of last events to keep for a trace. Default: all. */
  readonly keepEvents?: number | undefined
}

/** What all members of one run share. */
export interface World {
  readonly nowMs: number
  readonly random: { readonly seed: number }
  /** An entry counts as committed once a member has applied it. */
  readonly judge: { readonly committed: readonly unknown[] }
}

/** When members take snapshots and compact their logs. */
export interface Compaction {
  /** A snapshot is taken after this many applied entries. */
  readonly everyEntries: number
  /** The number of entries before the snapshot that stay, for followers that are only a little behind. */
  readonly keepEntries: number
}

export interface Faults {
  /** Probability that a message never arrives. */
  readonly loss: number
  /** Probability that it arrives twice. */
  readonly duplication: number
  /** The longest delay. More than a few milliseconds reorder messages. */
  readonly maxDelayMs: number
  /** Probability that a message takes up to two seconds. */
  readonly straggling: number
  /** Probability, per `Ready`, that the member crashes in the middle of it. */
  readonly crash: number
  /** The longest duration of a sync. The member receives messages in the meantime. */
  readonly maxSyncMs: number
}

export const CALM: Faults = { loss: 0, duplication: 0, maxDelayMs: 5, straggling: 0, crash: 0, maxSyncMs: 0 }

/** One tick of a correct clock. */
export const TICK_MS = 10
export const TIMING = { heartbeatTicks: 2, electionTicks: 10 }
