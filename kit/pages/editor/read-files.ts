/**
 * Finds the texts of lab files in what somebody has chosen: single files and ZIP files. What cannot be read is left
 * out.
 */
import { type LessonRecords, parseName, parseRecord, RECORD_FILE } from '#course/lessons/record.ts'
import { decodeText } from '#kit/decode-text.ts'
import type { Texts } from './lab-data.ts'
import { readZip, type ZippedFile } from './read-zip.ts'

export interface OpenedFiles {
  /** Without the record of the lessons. */
  readonly texts: Texts
  readonly record: { readonly lessons: LessonRecords; readonly name: string } | undefined
  /** Each name with the reason. */
  readonly skipped: readonly string[]
}

interface ChosenFile extends Omit<ZippedFile, 'read'> {
  read(): Uint8Array | Promise<Uint8Array>
}

/** The reason for a file that does not belong to the kit. */
export const NOT_OURS = 'no lab has such a file'
const MAX_FILE_BYTES = 1_000_000

/**
 * @param known the paths of all labs
 * @param preferred the paths that a bare name means, if several labs have a file of this name
 */
export async function readFiles(
  files: readonly File[],
  known: readonly string[],
  preferred: readonly string[],
): Promise<OpenedFiles> {
  const texts: Record<string, string> = {}
  let record: OpenedFiles['record']
  const skipped: string[] = []
  const skip = (name: string) => (error: Error) => void skipped.push(`${name} (${error.message})`)
  const open = async ({ name, bytes, read }: ChosenFile) => {
    // A ZIP file may have a folder around the labs, and a single file has no folder at all.
    const fitting = known.filter((path) => `/${name}`.endsWith(`/${path}`) || path.endsWith(`/${name}`))
    const [path, other] = fitting.length > 1 ? fitting.filter((each) => preferred.includes(each)) : fitting
    if (fitting.length === 0) throw new Error(NOT_OURS)
    if (!path || other) throw new Error('several files have this name: open it on the page of its step')
    if (bytes > MAX_FILE_BYTES) throw new Error('larger than 1 MB')
    if (path === RECORD_FILE ? record : path in texts) throw new Error('chosen twice')
    const text = decodeText(await read())
    if (text.trim() === '') throw new Error('empty')
    if (text.includes('\0')) throw new Error('not a text file')
    if (path === RECORD_FILE) record = { lessons: parseRecord(text), name: parseName(text) }
    else texts[path] = text
  }
  for (const file of files) {
    const inside = await filesIn(file).catch(skip(file.name))
    for (const each of inside ?? []) await open(each).catch(skip(each.name))
  }
  return { texts, record, skipped }
}

async function filesIn(file: File): Promise<ChosenFile[]> {
  const read = async () => new Uint8Array(await file.arrayBuffer())
  return /\.zip$/i.test(file.name) ? readZip(await read()) : [{ name: file.name, bytes: file.size, read }]
}
