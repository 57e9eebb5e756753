/**
 * Finds the texts of lab files in what somebody has chosen: single files and ZIP files. What cannot be read is left
 * out.
 */

import { NOTE_FILE, type PassNote, parseNotes } from '#course/passes/pass-note.ts'
import { decodeText } from '#kit/decode-text.ts'
import { type LessonRecords, parseName, parseRecord, RECORD_FILE } from '#lessons/engine/record.ts'
import type { Texts } from '../course-data/lab-data.ts'
import { BROWSER_WORK_FILE, type BrowserWork, parseBrowserWork } from './browser-work.ts'
import { readZip, type ZippedFile } from './read-zip.ts'

export interface OpenedFiles {
  /** Without the record of the lessons. */
  readonly texts: Texts
  readonly record: { readonly lessons: LessonRecords; readonly name: string } | undefined
  /** By the name of a lab. */
  readonly passes: ReadonlyMap<string, readonly PassNote[]>
  readonly browserWork: BrowserWork | undefined
  /** Each name with the reason. */
  readonly skipped: readonly string[]
}

interface ChosenFile extends Omit<ZippedFile, 'read'> {
  read(): Uint8Array | Promise<Uint8Array>
}

/** The reason for a file that does not belong to the kit. */
export const NOT_OURS = 'no lab has such a file'
const MAX_FILE_BYTES = 1_000_000
/** For all files together that the learner has added. */
const MAX_ADDED_BYTES = 4_000_000
/** No browser stores more for a site. */
const MAX_BROWSER_WORK_BYTES = 20_000_000
/** Of one lab. */
const MAX_NOTES = 200
/** The name of a file or folder that is not hidden, and is valid on every system. */
const PLAIN_NAME = /^[\p{L}\p{N}_][\p{L}\p{M}\p{N}_ .()+-]{0,99}$/u

/**
 * @param known the paths of all labs
 * @param preferred the paths that a bare name means, if several labs have a file of this name
 * @param decode for a caller that writes the texts to files, and so can keep the bytes that are not Unicode
 */
export async function readFiles(
  files: readonly File[],
  known: readonly string[],
  preferred: readonly string[],
  decode: (bytes: Uint8Array) => string = decodeText,
): Promise<OpenedFiles> {
  const texts: Record<string, string> = {}
  let record: OpenedFiles['record']
  let browserWork: BrowserWork | undefined
  const passes = new Map<string, PassNote[]>()
  let addedBytes = 0
  const skipped: string[] = []
  const skip = (name: string) => (error: Error) => void skipped.push(`${name} (${error.message})`)
  const open = async ({ name, bytes, read }: ChosenFile) => {
    if (`/${name}`.endsWith(`/${BROWSER_WORK_FILE}`) || BROWSER_WORK_FILE.endsWith(`/${name}`)) {
      if (bytes > MAX_BROWSER_WORK_BYTES) throw new Error('larger than 20 MB')
      browserWork = parseBrowserWork(decodeText(await read()))
      return
    }
    // A ZIP file may have a folder around the labs, and a single file has no folder at all.
    const fitting = known.filter((path) => `/${name}`.endsWith(`/${path}`) || path.endsWith(`/${name}`))
    const added = fitting.length === 0 ? pathOfAddedFile(name, known) : undefined
    if (added) {
      if (addedBytes + bytes > MAX_ADDED_BYTES) throw new Error('your own files have more than 4 MB together')
      addedBytes += bytes
      fitting.push(added)
    }
    const [path, other] = fitting.length > 1 ? fitting.filter((each) => preferred.includes(each)) : fitting
    if (fitting.length === 0) throw new Error(NOT_OURS)
    if (!path || other) throw new Error('several files have this name: open it on the page of its step')
    if (bytes > MAX_FILE_BYTES) throw new Error('larger than 1 MB')
    if (path === RECORD_FILE ? record : path in texts) throw new Error('chosen twice')
    const text = decode(await read())
    if (text.trim() === '' && !added) throw new Error('empty')
    if (text.includes('\0')) throw new Error('not a text file')
    if (path === RECORD_FILE) record = { lessons: parseRecord(text), name: parseName(text) }
    else if (NOTE_FILE.test(path)) {
      const lab = path.split('/')[1]!
      passes.set(lab, [...(passes.get(lab) ?? []), ...parseNotes(text)].slice(-MAX_NOTES))
    } else texts[path] = text
  }
  for (const file of files) {
    const inside = await filesIn(file).catch(skip(file.name))
    for (const each of inside ?? []) await open(each).catch(skip(each.name))
  }
  return { texts, record, passes, browserWork, skipped }
}

/** The ids of the steps that the opened files have a pass note about. */
export function notedSteps(passes: OpenedFiles['passes']): string[] {
  return [...passes.values()].flat().map(({ step }) => step)
}

/** The place of a helper file or of pass notes, if the name leads into the `src` of a lab. */
function pathOfAddedFile(name: string, known: readonly string[]): string | undefined {
  const parts = name.split('/')
  const src = parts.findIndex((part, index) => part === 'src' && /^\d\d-/.test(parts[index - 1] ?? ''))
  const folder = `labs/${parts[src - 1]}/src/`
  const rest = parts.slice(src + 1)
  const isWanted = name.endsWith('.ts') || NOTE_FILE.test(name)
  const isInLab = known.some((path) => path.startsWith(folder)) && rest.every((part) => PLAIN_NAME.test(part))
  const isBelowFile = rest.slice(0, -1).some((part) => part.endsWith('.ts'))
  return isWanted && isInLab && !isBelowFile ? folder + rest.join('/') : undefined
}

async function filesIn(file: File): Promise<ChosenFile[]> {
  const read = async () => new Uint8Array(await file.arrayBuffer())
  return /\.zip$/i.test(file.name) ? readZip(await read()) : [{ name: file.name, bytes: file.size, read }]
}
