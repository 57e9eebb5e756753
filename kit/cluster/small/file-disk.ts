/** The disk of a member of the small etcd: one file, with a line of JSON for each record. */
import { mkdir, open, truncate } from 'node:fs/promises'
import { join } from 'node:path'
import type { Disk, DiskRecord } from '#etcd/given/small/member.ts'
import { syncDirectory } from '#kit/system/files.mjs'

/** @param onFailure is called if a record cannot be written. No later one is written then: it would follow a gap */
export async function openFileDisk(
  directory: string,
  onFailure: (error: unknown) => void,
): Promise<{ readonly records: DiskRecord[]; readonly disk: Disk; close(): Promise<void> }> {
  await mkdir(directory, { recursive: true, mode: 0o700 })
  const path = join(directory, 'log.jsonl')
  const file = await open(path, 'a+', 0o600)
  await syncDirectory(directory)

  // A crash in the middle of a write leaves a line without its end. That record was never confirmed.
  const bytes = await file.readFile()
  const length = bytes.lastIndexOf('\n') + 1
  // By its path, because not every system truncates a file through a handle that appends.
  await truncate(path, length)
  const records: DiskRecord[] = []
  for (let at = 0; at < length; ) {
    const end = bytes.indexOf('\n', at)
    try {
      records.push(JSON.parse(bytes.toString('utf8', at, end)))
    } catch {
      await file.close()
      throw new Error(
        `Line ${records.length + 1} of ${path} is damaged. ` +
          `"npm run cluster -- down --delete-data" with this cluster's --name deletes all its data.`,
      )
    }
    at = end + 1
  }

  let last: Promise<void> = Promise.resolve()
  function append({ hardState, entries }: DiskRecord): Promise<void> {
    const line = `${JSON.stringify({ hardState, entries })}\n`
    last = last.then(async () => {
      await file.appendFile(line)
      await file.datasync()
    })
    last.catch(onFailure)
    return last
  }
  return { records, disk: { append }, close: () => file.close() }
}
