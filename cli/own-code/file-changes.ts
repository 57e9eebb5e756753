/**
 * Notices saves. Notifications of the file system get lost when an editor saves by renaming, so this looks at the sizes
 * and times of the files.
 */
import { statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { counted, listed } from '#kit/counted.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listCodeFiles } from '#loading/own-texts.ts'

/** A text for each file, by path from the root: its content, or what changes with it. */
type ByPath = ReadonlyMap<string, string>

const MAX_NAMED_FILES = 3

/**
 * Returns a function that gives the files that were written, added or removed since its last call.
 *
 * @param folders from the root, each with a `/` at its end
 */
export function trackChanges(folders: readonly string[]): () => string[] {
  let before = stampsOf(folders) ?? new Map()
  return () => {
    const now = stampsOf(folders) ?? before
    const changed = differences(before, now)
    before = now
    return changed
  }
}

export function differences(a: ByPath, b: ByPath): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((path) => a.get(path) !== b.get(path))
}

/** "queue.ts", or "12 files" */
export function nameFiles(paths: readonly string[]): string {
  return paths.length > MAX_NAMED_FILES ? counted(paths.length, 'file') : listed(paths.map((path) => basename(path)))
}

/** Undefined while a file or folder is being replaced. */
function stampsOf(folders: readonly string[]): ByPath | undefined {
  const stampOf = (path: string) => {
    const { size, mtimeMs, ctimeMs } = statSync(join(repositoryRoot, path))
    return `${size} ${mtimeMs} ${ctimeMs}`
  }
  try {
    return new Map(folders.flatMap(listCodeFiles).map((path) => [path, stampOf(path)]))
  } catch {
    return undefined
  }
}
