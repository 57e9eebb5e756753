/** The disk of a member of the small etcd: one file, with a line of JSON for each record. It is fenced as the big one is. */
import { join } from 'node:path'
import type { Disk, DiskRecord } from '#etcd/given/small/member.ts'
import { replaceWithCopy, systemDisk } from '#etcd/given/wal/disk.ts'
import { takeOver } from '#etcd/given/wal/fence.ts'

/**
 * @param onFailure is called if a record cannot be written, or another process has taken the directory over. No later
 * record is written then: it would follow a gap
 */
export async function openFileDisk(
  directory: string,
  onFailure: (error: unknown) => void,
  fileSystem = systemDisk,
): Promise<{ readonly records: DiskRecord[]; readonly disk: Disk; checkWriter(): void; close(): Promise<void> }> {
  const files = await takeOver(directory, onFailure, fileSystem)
  const path = join(directory, 'log.jsonl')
  const bytes = files.exists(path) ? await files.read(path) : Buffer.alloc(0)

  // A crash in the middle of a write leaves a line without its end. That record was never confirmed.
  let length = bytes.lastIndexOf('\n') + 1
  const lines = bytes.subarray(0, length)
  const records = parseLines(lines, path)
  await replaceWithCopy(files, path, lines)
  const file = await files.open(path)
  // If the disk had no room for the copy, that line is still there.
  await file.resize(length)

  let last: Promise<void> = Promise.resolve()
  function append({ hardState, entries }: DiskRecord): Promise<void> {
    const line = Buffer.from(`${JSON.stringify({ hardState, entries })}\n`)
    last = last.then(async () => {
      file.write(line, length)
      length += line.length
      await file.sync()
    })
    last.catch(onFailure)
    return last
  }
  return { records, disk: { append }, checkWriter: () => files.checkWriter?.(), close: () => file.close() }
}

function parseLines(lines: Buffer, path: string): DiskRecord[] {
  const records: DiskRecord[] = []
  for (let at = 0; at < lines.length;) {
    const end = lines.indexOf('\n', at)
    try {
      records.push(JSON.parse(lines.toString('utf8', at, end)))
    } catch {
      throw new Error(
        `Line ${records.length + 1} of ${path} is damaged. ` +
          'To delete all data of this cluster, put its name into: npm run cluster -- down --delete-data --name NAME',
      )
    }
    at = end + 1
  }
  return records
}
