/**
 * Keeps the files of a terminal the same as those that its page has saved. A terminal ends with its cluster, so the page
 * is the one source: it sends its files with each command, and is told what the command changes.
 */

/** By name. */
export type SavedTexts = Readonly<Record<string, string>>
/** A file that is removed, or is too long to be saved, has no text. */
export type FileChange = readonly [name: string, text?: string]

/** A browser has room for only a few million characters, and the learner's code needs them. */
const MAX_CHARACTERS = 100_000

export class SharedFiles {
  readonly #files: Map<string, string>
  readonly #isShared: (name: string) => boolean
  /** What the page has. */
  #saved = new Map<string, string>()
  /** The terminal's files at the last comparison, with those that it was given. */
  #compared: ReadonlyMap<string, string>

  /** @param isShared is false for a file that an editor saves */
  constructor(files: Map<string, string>, isShared: (name: string) => boolean) {
    this.#files = files
    this.#isShared = isShared
    this.#compared = new Map(files)
  }

  /** Call it while no command runs. */
  take(texts: SavedTexts): void {
    const saved = new Map(Object.entries(texts))
    applyChanges(changesBetween(this.#saved, saved), this.#files)
    this.#saved = saved
    this.#compared = new Map(this.#files)
  }

  /** Returns what commands have changed since the last call of either method. */
  changes(): FileChange[] {
    const changes = changesBetween(this.#compared, this.#files)
      .filter(([name]) => this.#isShared(name))
      .map((change): FileChange => ((change[1] ?? '').length > MAX_CHARACTERS ? [change[0]] : change))
    applyChanges(changes, this.#saved)
    this.#compared = new Map(this.#files)
    return changes
  }
}

function changesBetween(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): FileChange[] {
  const names = new Set([...before.keys(), ...after.keys()])
  const changed = [...names].filter((name) => before.get(name) !== after.get(name))
  return changed.map((name) => (after.has(name) ? [name, after.get(name)!] : [name]))
}

export function applyChanges(changes: readonly FileChange[], files: Map<string, string>): void {
  for (const [name, text] of changes) {
    if (text === undefined) files.delete(name)
    else files.set(name, text)
  }
}
