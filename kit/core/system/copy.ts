/** Copies folders in the same way on every system. */
import { chmodSync, copyFileSync, cpSync, existsSync, lstatSync, mkdirSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { isJunk } from './junk-files.ts'

/** Copies a file or a whole folder. */
export function copyWithoutJunk(from: string, to: string): void {
  copyTree(from, to, (path) => !isJunk(basename(path)))
}

/**
 * Does the same as `cpSync`. That function examines both paths of each file, which takes longer than the copy and is
 * needless in a new folder.
 *
 * @param filter says whether a path is copied. Without one, Node 22 on Windows would crash at an accent in the path.
 */
export function copyTree(from: string, to: string, filter: (path: string) => boolean): void {
  if (!filter(from)) return
  const stats = lstatSync(from)
  if (!stats.isDirectory() || existsSync(to)) {
    cpSync(from, to, { recursive: true, filter })
    return
  }
  const entries = readdirSync(from, { withFileTypes: true })
  mkdirSync(to, { recursive: true })
  for (const entry of entries) {
    const source = join(from, entry.name)
    if (!entry.isFile()) copyTree(source, join(to, entry.name), filter)
    else if (filter(source)) copyFileSync(source, join(to, entry.name))
  }
  chmodSync(to, stats.mode)
}
