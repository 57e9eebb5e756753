/** Writes zip files, for tests also with links and bad paths. */
import { type Zippable, zipSync } from 'fflate'

export interface ZipEntry {
  readonly path: string
  readonly content?: string | Buffer
  /** Unix type and permissions. */
  readonly mode?: number
}

const REGULAR_FILE = 0o100644
const UNIX = 3
/** The same files make the same zip. */
const MODIFIED = new Date(2026, 0, 2, 3, 4)

export function zipOf(entries: readonly ZipEntry[]): Buffer {
  const files: Zippable = {}
  for (const { path, content = '', mode = REGULAR_FILE } of entries) {
    files[path] = [Buffer.from(content), { os: UNIX, attrs: mode << 16, mtime: MODIFIED }]
  }
  return Buffer.from(zipSync(files))
}
