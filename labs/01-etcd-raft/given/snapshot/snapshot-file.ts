/**
 * Snapshot files. They are written to a temporary file and then renamed, and read in pieces.
 *
 * Guarantee: a file with the name of a snapshot is complete, unless the disk has damaged it later; then reading it
 * fails. Reading and writing never block the member for more than a few milliseconds.
 * Source: etcd `server/etcdserver/api/snap/snapshotter.go`.
 */

import { encodeRecord, readRecords } from '#etcd/wal/record.ts'
import type { SnapshotMetadata } from '../raft/messages.ts'
import { type Disk, type DiskFile, replaceFile } from '../wal/disk.ts'
import { hex16 } from '../wal/segment.ts'
import { type Block, decodeBlock, encodeBlocks, type MachineContents } from './content.ts'

/** After this time, other work gets its turn. */
const SLICE_MS = 4
const CHUNK_BYTES = 1 << 20

export class SnapshotDamage extends Error {
  override readonly name = 'SnapshotDamage'
}

export function snapshotName({ term, index }: Pick<SnapshotMetadata, 'term' | 'index'>): string {
  return `${hex16(term)}-${hex16(index)}.snap`
}

const SNAPSHOT_NAME = /^([0-9a-f]{16})-([0-9a-f]{16})\.snap$/

export function parseSnapshotName(name: string): { term: number; index: number } | undefined {
  const match = SNAPSHOT_NAME.exec(name)
  return match ? { term: Number.parseInt(match[1]!, 16), index: Number.parseInt(match[2]!, 16) } : undefined
}

/** `contents` must be a view that does not change while it is written. */
export async function writeSnapshot(
  disk: Disk,
  path: string,
  metadata: SnapshotMetadata,
  contents: MachineContents,
): Promise<void> {
  await replaceFile(disk, path, async (file) => {
    let position = 0
    const turn = createTurns(disk)
    for (const block of encodeBlocks(metadata, contents)) {
      const record = encodeRecord(block)
      file.write(record, position)
      position += record.length
      await turn()
    }
  })
}

/**
 * Returns the blocks of a file, and checks each one. Throws `SnapshotDamage` if the file is incomplete, at the latest
 * after the last block.
 */
export async function* readSnapshot(disk: Disk, path: string): AsyncGenerator<Block> {
  const file = await disk.open(path)
  try {
    let versions = 0
    let isEnded = false
    const turn = createTurns(disk)
    for await (const payload of payloadsOf(file, path)) {
      if (isEnded) throw new SnapshotDamage(`${path} continues after its end`)
      const block = decodeBlock(payload)
      versions += block.versions?.versions.length ?? 0
      isEnded = block.end?.versions === versions
      yield block
      await turn()
    }
    if (!isEnded) throw new SnapshotDamage(`${path} is truncated`)
  } finally {
    await file.close()
  }
}

/** Reads the whole file once, to check it. Throws `SnapshotDamage` if it is damaged. */
export async function checkSnapshot(disk: Disk, path: string): Promise<void> {
  for await (const _ of readSnapshot(disk, path));
}

async function* payloadsOf(file: DiskFile, path: string): AsyncGenerator<Uint8Array> {
  let chunkBytes = CHUNK_BYTES
  for (let position = 0; ;) {
    const chunk = await file.read(position, chunkBytes)
    if (chunk.length === 0) return
    const reading = readRecords(chunk)
    if (!reading.ok)
      throw new SnapshotDamage(`${path} is damaged at byte ${position + reading.offset}: ${reading.reason}`)
    yield* reading.payloads
    position += reading.validBytes
    if (reading.validBytes > 0) continue
    if (chunk.length < chunkBytes)
      throw new SnapshotDamage(`${path} is damaged at byte ${position}: it ends within a block`)
    // A block may be longer than a chunk.
    chunkBytes *= 2
  }
}

function createTurns(disk: Disk): () => Promise<void> {
  if (disk.isSimulated) return async () => {}
  let beganMs = performance.now()
  return async () => {
    if (performance.now() - beganMs < SLICE_MS) return
    await new Promise<void>((resolve) => setImmediate(resolve))
    beganMs = performance.now()
  }
}
