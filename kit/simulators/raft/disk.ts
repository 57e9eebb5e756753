/**
 * The disk of a simulated member, which survives its crashes.
 *
 * A write is on disk only after a sync. After a crash before the sync, each write is complete or missing: half a record is found by its
 * checksum and dropped when the log is read again, which step 1.4 tests byte by byte.
 */
import type { Entry, HardState, SnapshotMetadata } from '#etcd/given/raft/messages.ts'

export interface StoredSnapshot {
  readonly metadata: SnapshotMetadata
  /** All applied commands. */
  readonly content: readonly string[]
}

/** The data that one `Ready` writes to disk. */
export interface DiskWrite {
  readonly hardState?: HardState | undefined
  readonly snapshot?: StoredSnapshot | undefined
  readonly entries: readonly Entry[]
}

export class SimulatedDisk {
  hardState: HardState | undefined
  snapshot: StoredSnapshot | undefined
  /** The index of the last entry that was removed, because a snapshot covers it. */
  compactedIndex = 0
  #compactedTerm = 0
  /** `entries[i].index === compactedIndex + 1 + i`. */
  entries: Entry[] = []
  #unsynced: DiskWrite | undefined
  /** Contents of snapshots that came from others and are not installed yet, by index and term. */
  readonly #received = new Map<string, readonly string[]>()

  get lastIndex(): number {
    return this.compactedIndex + this.entries.length
  }

  /** Undefined if the log has no such entry, or no longer. */
  termAt(index: number): number | undefined {
    if (index === this.compactedIndex) return this.#compactedTerm
    return this.entries[index - this.compactedIndex - 1]?.term
  }

  /** The entries after `index`. */
  entriesAfter(index: number): Entry[] {
    return this.entries.slice(Math.max(0, index - this.compactedIndex))
  }

  get unsynced(): DiskWrite | undefined {
    return this.#unsynced
  }

  write(write: DiskWrite): void {
    this.#unsynced = write
  }

  sync(): void {
    const write = this.#unsynced
    this.#unsynced = undefined
    if (!write) return
    if (write.hardState) this.hardState = write.hardState
    if (write.snapshot) this.#install(write.snapshot)
    if (write.entries.length === 0) return
    this.entries.length = write.entries[0]!.index - this.compactedIndex - 1
    this.entries.push(...write.entries)
  }

  /** Writes without a sync are lost. */
  forgetUnsynced(): void {
    this.#unsynced = undefined
  }

  /** The content of a snapshot arrives before its InstallSnapshot message. */
  receive({ metadata, content }: StoredSnapshot): void {
    this.#received.set(keyOf(metadata), content)
  }

  takeReceived(metadata: SnapshotMetadata): StoredSnapshot {
    const key = keyOf(metadata)
    const content = this.#received.get(key)
    if (!content) throw new Error(`no snapshot of index ${metadata.index} has arrived`)
    this.#received.clear()
    return { metadata, content }
  }

  /** The newest snapshot, if it has this metadata. */
  contentOf({ index, term }: SnapshotMetadata): StoredSnapshot | undefined {
    const held = this.snapshot?.metadata
    return held?.index === index && held.term === term ? this.snapshot : undefined
  }

  /** Stores the member's own snapshot, and removes the entries up to `compactIndex`. */
  compact(snapshot: StoredSnapshot, compactIndex: number): void {
    this.snapshot = snapshot
    if (compactIndex > this.compactedIndex) this.#dropTo(compactIndex, this.termAt(compactIndex) ?? 0)
  }

  /** Installs a snapshot from the leader. Later entries stay only if the log has the snapshot's last entry. Raft §7. */
  #install(snapshot: StoredSnapshot): void {
    const { index, term } = snapshot.metadata
    this.snapshot = snapshot
    if (this.termAt(index) !== term) this.entries = []
    if (index > this.compactedIndex) this.#dropTo(index, term)
  }

  #dropTo(index: number, term: number): void {
    this.entries = this.entriesAfter(index)
    this.compactedIndex = index
    this.#compactedTerm = term
  }

  /** Replaces all content, for a test that begins with a given log. */
  reset(hardState: HardState, entries: readonly Entry[]): void {
    this.hardState = hardState
    this.snapshot = undefined
    this.compactedIndex = 0
    this.#compactedTerm = 0
    this.entries = [...entries]
    this.#unsynced = undefined
  }
}

function keyOf({ index, term }: SnapshotMetadata): string {
  return `${index}/${term}`
}
