/** Copies folders in the same way on every system. */
import { cpSync } from 'node:fs'
import { basename } from 'node:path'
import { isJunk } from './junk-files.ts'

/** Copies a file or a whole folder. */
export function copyWithoutJunk(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (path) => !isJunk(basename(path)) })
}
