/**
 * Notices saves. Notifications of the file system get lost when an editor saves by renaming, so this looks at the sizes
 * and times of the files.
 */
import { type Stats, statSync } from 'node:fs'

const LOOK_EVERY_MS = 100
/** Some editors truncate a file before they write it. So an empty file counts as saved only if it stays empty. */
const EMPTY_FOR_MS = 2_000

/** The size and the times of each file, by its path. */
type Stamps = ReadonlyMap<string, string>

export interface SaveWatch {
  /** Looks at once, instead of after the next pause. */
  look(): void
  /** The changes until now are not reported. */
  skip(): void
  stop(): void
}

/**
 * Returns a function that gives the files that were written, added or removed since its last call.
 *
 * @param listFiles returns the absolute paths of the files that count at the moment. A file is removed when it
 * leaves this list
 */
export function trackChanges(listFiles: () => readonly string[]): () => string[] {
  let before = stampsOf(listFiles, new Map())
  return () => {
    const now = stampsOf(listFiles, before)
    const changed = differences(before, now)
    before = now
    return changed
  }
}

/** Calls `onSave` with the files that were written, added or removed. */
export function watchSaves(
  listFiles: () => readonly string[],
  onSave: (paths: string[]) => void,
  everyMs = LOOK_EVERY_MS,
): SaveWatch {
  const changes = trackChanges(listFiles)
  const saved = new Set<string>()
  let emptyMs = 0
  const look = () => {
    for (const path of changes()) saved.add(path)
    const paths = [...saved]
    emptyMs = paths.some((path) => statsOf(path)?.size === 0) ? emptyMs + everyMs : 0
    if (paths.length === 0 || (emptyMs > 0 && emptyMs < EMPTY_FOR_MS)) return
    saved.clear()
    onSave(paths)
  }
  const timer = setInterval(look, everyMs)
  return {
    look,
    skip() {
      changes()
      saved.clear()
    },
    stop: () => clearInterval(timer),
  }
}

/** The paths that have another text in `b` than in `a`, or that only one of them has. */
export function differences(a: ReadonlyMap<string, string>, b: ReadonlyMap<string, string>): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((path) => a.get(path) !== b.get(path))
}

/** A file or folder may be missing for a moment, while an editor replaces it. Then its earlier stamps stay. */
function stampsOf(listFiles: () => readonly string[], earlier: Stamps): Stamps {
  let paths: readonly string[]
  try {
    paths = listFiles()
  } catch {
    return earlier
  }
  const stamps = new Map<string, string>()
  for (const path of paths) {
    const stats = statsOf(path)
    const stamp = stats ? `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}` : earlier.get(path)
    if (stamp) stamps.set(path, stamp)
  }
  return stamps
}

function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}
