/**
 * Keeps the files of a terminal the same as those that its page has saved. A terminal ends with its cluster, so the page
 * is the one source: it sends its files with each command, and is told what the command changes.
 *
 * The page does not save the files that the terminal was given, such as the examples. A saved file with the same name
 * hides the given one, until it is removed.
 */

/** By name. */
export type SavedTexts = Readonly<Record<string, string>>
/** A file that is removed, is too long to be saved, or has its given text again, has no text. */
export type FileChange = readonly [name: string, text?: string]

/** A browser has room for only a few million characters, and the learner's code needs them. */
const MAX_CHARACTERS = 100_000

export class SharedFiles {
  readonly #files: Map<string, string>
  readonly #isShared: (name: string) => boolean
  readonly #given: ReadonlyMap<string, string>
  /** What the page has. */
  #saved = new Map<string, string>()
  /** The terminal's files at the last comparison, with those that it was given. */
  #compared: ReadonlyMap<string, string>
  #toldNotes: readonly string[] = []

  /** @param isShared is false for a file that an editor saves */
  constructor(files: Map<string, string>, isShared: (name: string) => boolean) {
    this.#files = files
    this.#isShared = isShared
    this.#given = new Map(files)
    this.#compared = new Map(files)
  }

  /** Call it while no command runs. */
  take(texts: SavedTexts): void {
    const saved = new Map(Object.entries(texts))
    const changes = changesBetween(this.#saved, saved)
    applyChanges(
      changes.map(([name, text = this.#given.get(name)]) => (text === undefined ? [name] : [name, text])),
      this.#files,
    )
    this.#saved = saved
    this.#compared = new Map(this.#files)
  }

  /** Returns what commands have changed since the last call of this method or of `take`. */
  changes(): FileChange[] {
    const changes = changesBetween(this.#compared, this.#files)
      .filter(([name]) => this.#isShared(name))
      .map(([name, text]): FileChange => (text !== undefined && this.#isSaved(name, text) ? [name, text] : [name]))
    applyChanges(changes, this.#saved)
    this.#compared = new Map(this.#files)
    return changes
  }

  /** Returns the lines to print after a command: which files are not saved, and which hide a given one. Each comes once. */
  notes(): string {
    const notes = [...this.#files].flatMap(([name, text]) => this.#noteAbout(name, text) ?? [])
    const untold = notes.filter((note) => !this.#toldNotes.includes(note))
    this.#toldNotes = notes
    return untold.map((note) => `Note: ${note}\n`).join('')
  }

  #isSaved(name: string, text: string): boolean {
    return text !== this.#given.get(name) && text.length <= MAX_CHARACTERS
  }

  #noteAbout(name: string, text: string): string | undefined {
    if (!this.#isShared(name) || text === this.#given.get(name)) return undefined
    if (text.length > MAX_CHARACTERS)
      return `${name} is too long to be saved, so it ends with this cluster. The limit is ${MAX_CHARACTERS.toLocaleString('en')} characters.`
    return this.#given.has(name) ? `You have overwritten ${name}. "rm ${name}" brings the original back.` : undefined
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
