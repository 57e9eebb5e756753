/**
 * What somebody has written in any editor of these pages, kept in the browser. Only small edits overwrite a file: all
 * else leaves an earlier version. Paths that begin with `labs/` are those of the kit's folder. The others begin with
 * `shop/`, `incidents/`, `puzzles/` or `terminals/`.
 *
 * A file is kept with the stub from which it began, so that a later version of the site can migrate it. The keys
 * `kit.file.<path>` are released data.
 */

import { crc32 } from '#pages/linker/node/zlib.ts'
import type { SavedFile, Texts } from '../../course-data/lab-data.ts'
import { containsText, followEdit } from '../typed-over.ts'
import { stepPassedWith } from './saved-results.ts'
import { isQueued, keysWith, onStorageChange, read, write } from './storage.ts'
import { keepOverwritten, keepTypedOver, keepVersion, parseSavedFile, remainsOf } from './versions.ts'

const FILE = 'kit.file.'
/** The checksum of the text of which its owner has a copy on a disk. */
const COPY = 'kit.copy.'

/** By path: what this page has typed last, and its longest text since the last large deletion. */
const typedHere = new Map<string, { readonly file: SavedFile; readonly longest: string }>()
let isWatchingOtherTabs = false

/** Undefined for a file that is still its stub, or is damaged. Its lines end as in the editor. */
export function readFile(path: string): SavedFile | undefined {
  const entry = read(FILE + path)
  const saved = entry ? parseSavedFile(entry) : undefined
  return saved && { text: saved.text.replace(/\r\n?/g, '\n'), stub: saved.stub }
}

/** Moves damaged entries to the earlier versions, and returns a sentence about each. */
export function setAsideDamagedFiles(): string[] {
  const damaged = savedPaths().filter((path) => !readFile(path))
  for (const path of damaged) saveFile(path, undefined)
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
  const file = { text: edited.text, stub: saved?.stub ?? edited.stub }
  const typed = typedHere.get(path)
  const longestSoFar = typed?.file.text === previous ? typed.longest : previous
  const { kept, longest } = followEdit({ ...file, previous, longest: longestSoFar })
  if (saved && saved.text !== previous) keepVersion(path, saved, 'another tab')
  const passed = saved && stepPassedWith(path, saved.text)
  if (passed) keepVersion(path, saved, `an edit after step ${passed} had passed`)
  if (saved && kept) keepTypedOver(path, { ...file, text: kept })
  saveFile(path, file)
  typedHere.set(path, { file, longest })
  watchOtherTabs()
}

/**
 * @param file undefined removes it, so that the page shows the text with which it begins
 * @param replacedBy as the list of earlier versions names it: "a link"
 */
export function replaceFile(path: string, file: SavedFile | undefined, replacedBy: string): void {
  const saved = readFile(path)
  if (saved && saved.text !== file?.text) keepVersion(path, saved, replacedBy)
  typedHere.delete(path)
  saveFile(path, file)
}

/**
 * For a file of a terminal. As in an editor, only a large deletion leaves a version.
 *
 * @param text undefined removes the file
 */
export function overwriteFile(path: string, text: string | undefined): void {
  const previous = readFile(path)?.text ?? ''
  const { kept } = followEdit({ previous, text: text ?? '', longest: previous, stub: '' })
  if (kept) keepOverwritten(path, { text: kept, stub: '' })
  saveFile(path, text === undefined ? undefined : { text, stub: '' })
}

/** By the rest of their paths. */
export function textsIn(folder: string): Texts {
  const files = Object.entries(allFiles()).filter(([path]) => path.startsWith(folder))
  return Object.fromEntries(files.map(([path, { text }]) => [path.slice(folder.length), text]))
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

/** The files that have a place in the kit's folder: the code of the labs, and the learner's own manifest for the shop. */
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
  const files = Object.entries(allFiles())
  return files.filter(([path, { text }]) => read(COPY + path) !== String(crc32(text))).map(([path]) => path)
}

function savedPaths(): string[] {
  return keysWith(FILE)
    .map((key) => key.slice(FILE.length))
    .sort()
}

/** Keeps no earlier version, unless the entry is damaged. */
export function saveFile(path: string, file: SavedFile | undefined): void {
  const entry = read(FILE + path)
  if (entry && !parseSavedFile(entry)) keepVersion(path, remainsOf(entry), 'the stub, because it was damaged')
  // An empty stub is an unknown one, so an empty text is stored like any other.
  const isStub = !file || (file.text === file.stub && file.stub !== '')
  write(FILE + path, isStub ? undefined : JSON.stringify({ text: file.text, stub: file.stub }))
}

function watchOtherTabs(): void {
  if (isWatchingOtherTabs) return
  isWatchingOtherTabs = true
  // The editor follows the other tab, and then cannot undo what was typed here.
  onStorageChange(() => {
    for (const [path, { file }] of typedHere) {
      if (containsText(readFile(path)?.text ?? '', file.text)) continue
      typedHere.delete(path)
      keepVersion(path, file, 'another tab')
    }
  })
  // A tab whose own edit still waits for room will overwrite what another tab stores.
  addEventListener('storage', ({ key, newValue }) => {
    if (key?.startsWith(FILE) && newValue && isQueued(key)) {
      keepVersion(key.slice(FILE.length), parseSavedFile(newValue) ?? remainsOf(newValue), 'another tab')
    }
  })
}
