/**
 * The snapshots in a data directory: our own and those from a leader. The newest two are kept.
 *
 * If the disk has damaged the newest one, the one before and the log after it contain the same data.
 * Source: etcd `server/etcdserver/api/snap`, `server/etcdserver/server.go` `purgeFile`.
 */
import { basename, join } from 'node:path'
import type { SnapshotMetadata } from '../raft/messages.ts'
import { type Disk, listWithoutTemporary, temporaryPath } from '../wal/disk.ts'
import type { Block, MachineContents } from './content.ts'
import { checkSnapshot, parseSnapshotName, readSnapshot, snapshotName, writeSnapshot } from './snapshot-file.ts'

export type SnapshotId = Pick<SnapshotMetadata, 'index' | 'term'>

const KEPT = 2

export class SnapshotDirectory {
  readonly path: string
  readonly #disk: Disk
  #found: readonly SnapshotId[]

  private constructor(disk: Disk, path: string, found: readonly SnapshotId[]) {
    this.#disk = disk
    this.path = path
    this.#found = found
  }

  /** Unfinished files are removed. */
  static async open(disk: Disk, dataDirectory: string): Promise<SnapshotDirectory> {
    const path = join(dataDirectory, 'snap')
    const names = await listWithoutTemporary(disk, path)
    return new SnapshotDirectory(
      disk,
      path,
      names.flatMap((name) => parseSnapshotName(name) ?? []),
    )
  }

  get found(): readonly SnapshotId[] {
    return this.#found
  }

  file(id: SnapshotId): string {
    return join(this.path, snapshotName(id))
  }

  async save(metadata: SnapshotMetadata, contents: MachineContents): Promise<void> {
    await writeSnapshot(this.#disk, this.file(metadata), metadata, contents)
    this.#note(metadata)
  }

  blocks(id: SnapshotId): AsyncGenerator<Block> {
    return readSnapshot(this.#disk, this.file(id))
  }

  /**
   * Receives a snapshot from a leader, and writes it to a temporary file. Throws if it is incomplete or cannot be
   * written.
   */
  async receive(id: SnapshotId, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const file = await this.#disk.create(this.#incoming(id))
    try {
      let position = 0
      for await (const chunk of chunks) {
        file.write(chunk, position)
        position += chunk.length
      }
      await file.sync()
    } finally {
      await file.close()
    }
    await checkSnapshot(this.#disk, this.#incoming(id))
  }

  /** Gives the received file its final name. */
  async accept(id: SnapshotId): Promise<void> {
    await this.#disk.rename(this.#incoming(id), this.file(id))
    await this.#disk.syncDirectory(this.path)
    this.#note(id)
  }

  /** Deletes a received file that is not needed. */
  async discardReceived(): Promise<void> {
    const names = await this.#disk.list(this.path)
    for (const name of names) if (name.includes('.incoming.')) await this.#disk.remove(join(this.path, name))
  }

  async remove(id: SnapshotId): Promise<void> {
    await this.#disk.remove(this.file(id))
    this.#found = this.#found.filter((other) => other.index !== id.index)
  }

  /** A damaged snapshot is renamed and kept, so that people can examine it. */
  async setAside(id: SnapshotId): Promise<void> {
    await this.#disk.rename(this.file(id), `${this.file(id)}.broken`)
    this.#found = this.#found.filter((other) => other.index !== id.index)
  }

  /** Removes old snapshots. Returns the index of the oldest one that is kept; 0 if there is only one. */
  async removeOld(): Promise<number> {
    const byIndex = [...this.#found].sort((a, b) => b.index - a.index)
    for (const id of byIndex.slice(KEPT)) await this.#disk.remove(this.file(id))
    this.#found = byIndex.slice(0, KEPT)
    return this.#found[KEPT - 1]?.index ?? 0
  }

  /** Removes files without a record in the log: the member crashed before it wrote the record. */
  async removeUnmarked(marked: readonly SnapshotId[]): Promise<void> {
    const isMarked = (id: SnapshotId) => marked.some(({ index, term }) => index === id.index && term === id.term)
    for (const id of this.#found) if (!isMarked(id)) await this.#disk.remove(this.file(id))
    this.#found = this.#found.filter(isMarked)
  }

  name(id: SnapshotId): string {
    return basename(this.file(id))
  }

  #incoming(id: SnapshotId): string {
    return temporaryPath(this.#disk, `${this.file(id)}.incoming`)
  }

  #note({ index, term }: SnapshotId): void {
    this.#found = [...this.#found.filter((other) => other.index !== index), { index, term }]
  }
}
