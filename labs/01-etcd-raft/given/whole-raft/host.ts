/**
 * The interface between a whole Raft (step 1.15) and the program that runs it, which we call its *host*.
 *
 * The host has the clock, the disk, the network and the store. It calls your Raft with one input at a time, and your
 * Raft does all that follows from that input before it returns. Nothing is asynchronous: each function of the host only
 * notes what you ask for. Afterwards the host writes to the disk, then sends the messages, and then applies the entries.
 * So a message never promises something that you have saved in the same call, and that a crash can still lose.
 *
 * All that the host hands you is frozen. Copy an array before you change it.
 *
 * Source: Raft figures 2 and 13.
 */
import type { Entry, MemberId, Message, Snapshot } from './messages.ts'

/** What you write. No method is called again before it has returned. */
export interface WholeRaft {
  /** One unit of time has passed. */
  tick(): void
  /** A message from another member has arrived. It may be old, or a copy of an earlier one. */
  receive(message: Message): void
  /** A client wants this command in the log. The host calls this only while `status` says that you are the leader. */
  propose(command: string): void
  /**
   * A client wants to read. The host calls this only while you are the leader, and waits for `confirmRead`. If you stop
   * being the leader first, you may forget the read.
   */
  read(id: string): void
  /**
   * The host has saved a snapshot of its store, and deleted the entries up to its index from the disk. You have applied
   * these entries. From now on, this is the snapshot to send.
   */
  compact(snapshot: Snapshot): void
  /** The host asks after every input. */
  status(): Status
}

export interface Status {
  readonly role: 'follower' | 'candidate' | 'leader'
  readonly term: number
  /** The leader of `term`, once this member has heard from it. A leader names itself, until it steps down. */
  readonly leader: MemberId | null
  /** After a start, this is the index of the snapshot. */
  readonly commitIndex: number
}

/** What we give you. */
export interface Host {
  readonly id: MemberId
  /** All members, including this one. There are three to five, and they never change. */
  readonly members: readonly MemberId[]
  /** A leader sends something to each follower at least once in this many ticks. */
  readonly heartbeatTicks: number
  /** An election timeout is at least this many ticks, and less than twice as many. */
  readonly electionTicks: number
  /** An AppendRequest may have at most this many entries. */
  readonly maxEntries: number
  /** The content of the disk when this member started. It does not change afterwards. */
  readonly stored: Stored
  /** Returns a number from 0 up to, but not including, 1. It comes from a seed, so that a run can be repeated. */
  random(): number

  /** Writes the term, and the member that has got this member's vote in it. */
  saveTerm(term: number, votedFor: MemberId | null): void
  /**
   * Writes entries with consecutive indexes. They replace *all* entries on the disk from the first of these indexes on.
   * An empty list changes nothing.
   */
  saveEntries(entries: readonly Entry[]): void
  /**
   * Replaces the store by the snapshot that has come with the present InstallSnapshot. The next entry to apply is the
   * one after the snapshot's index. The disk keeps its later entries if it has the snapshot's last entry, with the same
   * term. Otherwise, it deletes all entries.
   */
  installSnapshot(snapshot: Snapshot): void
  /** Sends a message, which the network may lose, delay, repeat or reorder. */
  send(message: Message): void
  /** Hands a committed entry to the store. Each entry must come once, in the order of the log, even if it is a no-op. */
  apply(entry: Entry): void
  /** Allows the read with this id. The host answers it from a store that has applied at least the entries up to `index`. */
  confirmRead(id: string, index: number): void
}

export interface Stored {
  /** The term is 0 on a new disk. */
  readonly term: number
  readonly votedFor: MemberId | null
  /** The store begins with this snapshot. Without one, index and term are 0. */
  readonly snapshot: Snapshot
  /** The entries after the snapshot. None of them has been applied since the start. */
  readonly entries: readonly Entry[]
}
