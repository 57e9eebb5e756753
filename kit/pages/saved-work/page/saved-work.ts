/**
 * What somebody has written on these pages, kept in the browser. Only typing overwrites a file: all else leaves an
 * earlier version.
 *
 * A file is kept with the stub from which it began, so that a later version of the site can migrate it. The keys
 * `kit.file.<path>` and `kit.step.<id>` are released data.
 */
import type { StepStatus } from '#course/runner/outcomes/outcome.ts'
import type { SavedFile, Texts } from '../../course-data/lab-data.ts'
import { crc32 } from '../../linker/node/zlib.ts'
import { isQueued, keysWith, read, write } from './storage.ts'
import { keepVersion, parseSavedFile, remainsOf } from './versions.ts'

const FILE = 'kit.file.'
const STEP = 'kit.step.'
/** The checksum of the text of which its owner has a copy on a disk. */
const COPY = 'kit.copy.'

/** Undefined for a file that is still its stub, or is damaged. Its lines end as in the editor. */
export function readFile(path: string): SavedFile | undefined {
  const entry = read(FILE + path)
  const saved = entry ? parseSavedFile(entry) : undefined
  return saved && { text: saved.text.replace(/\r\n?/g, '\n'), stub: saved.stub }
}

/** Moves damaged entries to the earlier versions, and returns a sentence about each. */
export function setAsideDamagedFiles(): string[] {
  const damaged = savedPaths().filter((path) => !readFile(path))
  for (const path of damaged) saveFile(path, { text: '', stub: '' })
  return damaged.map(
    (path) =>
      `${path} was damaged in the browser's storage, and is the stub again. "Earlier versions" has what is left.`,
  )
}

/**
 * @param previous the text that was edited. If another tab has stored a different one meanwhile, that is kept as a
 * version.
 */
export function saveEdit(path: string, previous: string, edited: SavedFile): void {
  const saved = readFile(path)
  if (saved && saved.text !== previous) keepVersion(path, saved, 'another tab')
  saveFile(path, { text: edited.text, stub: saved?.stub ?? edited.stub })
}

/** @param replacedBy as the list of earlier versions names it: "a link" */
export function replaceFile(path: string, file: SavedFile, replacedBy: string): void {
  const saved = readFile(path)
  if (saved && saved.text !== file.text) keepVersion(path, saved, replacedBy)
  saveFile(path, file)
}

/** A tab whose own edit still waits for room will overwrite what another tab stores. */
export function keepEditsOfOtherTabs(): void {
  addEventListener('storage', ({ key, newValue }) => {
    if (key?.startsWith(FILE) && newValue && isQueued(key)) {
      keepVersion(key.slice(FILE.length), parseSavedFile(newValue) ?? remainsOf(newValue), 'another tab')
    }
  })
}

/** By path from the repository's root. */
export function allFiles(): Record<string, SavedFile> {
  const files = savedPaths().map((path) => [path, readFile(path)])
  return Object.fromEntries(files.filter(([, file]) => file !== undefined))
}

/** The code of the labs. */
export function writtenTexts(): Texts {
  return Object.fromEntries(Object.entries(workTexts()).filter(([path]) => path.includes('/src/')))
}

/** The files that the learner has added to the labs of these stubs. They come from a ZIP file that was opened here. */
export function helperTexts(stubs: Texts): Texts {
  const labs = new Set(Object.keys(stubs).map((path) => path.split('/')[1]))
  const isHelper = (path: string) => labs.has(path.split('/')[1]) && !(path in stubs) && readFile(path)?.stub === ''
  return Object.fromEntries(Object.entries(writtenTexts()).filter(([path]) => isHelper(path)))
}

/** What a download has: the code of the labs, and the shop's manifest. The copy of a hunt is not part of it. */
export function workTexts(): Texts {
  const files = Object.entries(allFiles()).filter(([path]) => path.startsWith('labs/'))
  return Object.fromEntries(files.map(([path, { text }]) => [path, text]))
}

/** Notes that these files, as they are now, are on a disk, too. */
export function markCopied(paths: readonly string[]): void {
  for (const path of paths) {
    const saved = readFile(path)
    if (saved) write(COPY + path, String(crc32(saved.text)))
  }
}

export function filesWithoutCopy(): string[] {
  const files = Object.entries(workTexts())
  return files.filter(([path, text]) => read(COPY + path) !== String(crc32(text))).map(([path]) => path)
}

export function stepStatus(step: string): StepStatus | undefined {
  return read(STEP + step) as StepStatus | undefined
}

export function hasRunSteps(): boolean {
  return keysWith(STEP).length > 0
}

export function saveStepStatus(step: string, status: StepStatus): void {
  write(STEP + step, status)
}

function savedPaths(): string[] {
  return keysWith(FILE)
    .map((key) => key.slice(FILE.length))
    .sort()
}

function saveFile(path: string, { text, stub }: SavedFile): void {
  const entry = read(FILE + path)
  if (entry && !parseSavedFile(entry)) keepVersion(path, remainsOf(entry), 'the stub, because it was damaged')
  write(FILE + path, text === stub ? undefined : JSON.stringify({ text, stub }))
}
