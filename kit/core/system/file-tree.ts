/** Lists, reads and writes all files below a folder. Paths are relative to it, and have `/` on every system. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isJunk } from './junk-files.ts'

/** The sorted paths, without junk files. Test files are left out unless `withTests` is set. */
export function listFiles(folder: string, withTests = false): string[] {
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && (withTests || !entry.name.endsWith('.test.ts')))
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll('\\', '/'),
    )
    .filter((path) => !isJunk(path))
    .sort()
}

/** The texts of these files, by path. */
export function readFiles(folder: string, withTests = false): Map<string, string> {
  return new Map(listFiles(folder, withTests).map((path) => [path, readFileSync(join(folder, path), 'utf8')]))
}

/** Writes files below a folder, by path. */
export function writeFiles(folder: string, files: Iterable<readonly [path: string, text: string | Buffer]>): void {
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}
