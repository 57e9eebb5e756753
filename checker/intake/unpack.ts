/**
 * Unpacks a submission's zip, tar.gz or tar into a folder: only the files that learners write, and inner archives.
 *
 * Entries are streamed. The limits for entries, bytes and ratio are checked against the actual data, not against the
 * headers. An archive with an absolute path or with `..` in a path is refused. A link or a device becomes a broken
 * link, so that intake refuses only this submission, and not a whole class.
 */

import {
  closeSync,
  createReadStream,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { createGunzip } from 'node:zlib'
import { extract } from 'tar-stream'
import { type Entry, openPromise, validateFileName } from 'yauzl'
import { NOTE_FILE } from '#course/passes/pass-note.ts'
import { symlinkOrPlaceholder, withAllowedCharacters } from '#kit/system/files.mjs'
import { isJunk, listFolder } from '#kit/system/junk-files.ts'
import { Allowance } from './allowance.ts'
import { ARCHIVE, CODE } from './copy-names.ts'
import { IN_ADD_ON } from './find-code.ts'
import { canvasReadings } from './owners.ts'
import { MAX_RECORD_BYTES } from './submitted-record.ts'
import { RejectedSubmission } from './take-in.ts'

const MAX_NAME_BYTES = 255
const OF_TOOLS = /(^|\/)(node_modules|\.git)(\/|$)/
/** Besides the work itself: archives, and files that name the owner. */
const WANTED = [ARCHIVE, /(^|\/)(student\.txt|submission_metadata\.yml)$|_(text|link)\.html$|_attempt_[\d-]+\.txt$/i]
/** Other folders of a checkout, which are skipped. */
const GIVEN = /(^|\/)(kit|checker|solutions|given|tests)\/(?!.*\/src\/)/
/** Below a lab's `src`, every folder is the student's, whatever its name. */
const IN_SRC = /(^|\/)\d\d-[^/]+\/src\//

/** Hidden files are skipped. */
const OTHER_FILES = '.other-files'

export type ArchiveKind = 'zip' | 'gzip' | 'tar' | 'rar' | '7z'

/** Detects the type by the first bytes, because names can be wrong. Undefined for other files. */
export function archiveKind(file: string): ArchiveKind | undefined {
  const head = Buffer.alloc(262)
  const handle = openSync(file, 'r')
  try {
    readSync(handle, head, 0, head.length, 0)
  } finally {
    closeSync(handle)
  }
  if (head.toString('latin1', 0, 2) === 'PK') return 'zip'
  if (head.readUInt16BE(0) === 0x1f8b) return 'gzip'
  if (head.toString('latin1', 0, 4) === 'Rar!') return 'rar'
  if (head.toString('latin1', 0, 2) === '7z' && head.readUInt16BE(2) === 0xbcaf) return '7z'
  return head.toString('latin1', 257, 262) === 'ustar' ? 'tar' : undefined
}

/**
 * Throws RejectedSubmission if the archive is refused or cannot be read.
 *
 * @param work matches the names of the files to grade
 * @param recordName the name of a tutorial's record
 */
export async function unpack(
  archive: string,
  kind: ArchiveKind,
  folder: string,
  allowance = Allowance.ofRun().forArchive(statSync(archive).size),
  work = CODE,
  recordName?: string,
): Promise<void> {
  const target = new Target(folder, allowance, work, recordName)
  try {
    if (kind === 'rar' || kind === '7z') throw new RejectedSubmission(`a ${kind} archive cannot be read: hand in a zip`)
    if (kind === 'zip') await unpackZip(archive, target)
    else await unpackTar(archive, kind, target)
    target.markUploadsWithoutCode()
  } catch (error) {
    if (error instanceof RejectedSubmission) throw error
    const { code, message } = error as NodeJS.ErrnoException
    const cause = code === 'ENAMETOOLONG' ? 'a path in it is too long, or is nested too deeply' : message
    throw new RejectedSubmission(`the archive cannot be unpacked: ${cause}`)
  }
}

async function unpackZip(archive: string, target: Target): Promise<void> {
  const zip = await openPromise(archive, { strictFileNames: false })
  for await (const entry of zip.eachEntry()) {
    const path = nameOf(entry)
    const type = (entry.externalFileAttributes >>> 16) & 0o170000
    if (path.endsWith('/')) target.folder(path)
    else if (type !== 0 && type !== 0o100000) await target.deadLink(path)
    else if (target.isRecord(path))
      await target.record(path, entry.uncompressedSize, () => zip.openReadStreamPromise(entry))
    else if (!target.wants(path)) target.skip(path)
    else if (entry.isEncrypted()) throw new RejectedSubmission('the zip is protected with a password')
    else {
      const content = await zip.openReadStreamPromise(entry)
      // An error before the first read is still reported to the reader.
      content.on('error', () => {})
      // Every zip has the time of the student's clock. Only some also have one in UTC.
      await target.file(path, content, entry.getLastModDate({ forceDosFormat: true }))
    }
  }
}

/** macOS writes names in UTF-8 without the flag for it. */
function nameOf(entry: Entry): string {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(entry.fileNameRaw)
    return text.replaceAll('\\', '/')
  } catch {
    return entry.fileName
  }
}

async function unpackTar(archive: string, kind: ArchiveKind, target: Target): Promise<void> {
  const file = createReadStream(archive)
  const unzipped = kind === 'gzip' ? file.pipe(createGunzip()) : file
  const tar = extract()
  for (const stream of [file, unzipped]) stream.on('error', (error: Error) => tar.destroy(error))
  // Skipped entries must still be read.
  unzipped.on('data', (chunk: Buffer) => {
    const problem = target.allowance.countRead(chunk.length)
    if (problem) tar.destroy(problem)
  })
  unzipped.pipe(tar)
  try {
    for await (const entry of tar) {
      const { name, type, mtime, size = 0 } = entry.header
      if (type === 'directory') target.folder(name)
      else if (type !== 'file' && type !== 'contiguous-file') await target.deadLink(name)
      else if (target.isRecord(name)) await target.record(name, size, async () => entry as AsyncIterable<Buffer>)
      else if (target.wants(name)) await target.file(name, entry as AsyncIterable<Buffer>, mtime ?? new Date(0))
      else target.skip(name)
      entry.resume()
    }
  } finally {
    file.destroy()
  }
}

function isIgnored(path: string): boolean {
  return OF_TOOLS.test(path) || isJunk(path)
}

class Target {
  readonly #folder: string
  readonly #wanted: readonly RegExp[]
  readonly #recordName: string | undefined
  /** The paths of the unpacked files, with the last part in lower case. */
  readonly #written = new Set<string>()
  /** The names of the skipped files, by folder. */
  readonly #skipped = new Map<string, Set<string>>()
  readonly allowance: Allowance

  constructor(folder: string, allowance: Allowance, work: RegExp, recordName: string | undefined) {
    this.#recordName = recordName
    this.#wanted = [work, ...WANTED]
    this.#folder = folder
    this.allowance = allowance
  }

  wants(path: string): boolean {
    const isGiven = (GIVEN.test(path) || IN_ADD_ON.test(path)) && !IN_SRC.test(path)
    return !isIgnored(path) && this.#wanted.some((pattern) => pattern.test(path)) && !isGiven
  }

  /** A tutorial's record, or a file of pass notes. */
  isRecord(path: string): boolean {
    return (basename(path) === this.#recordName || NOTE_FILE.test(path)) && !isIgnored(path)
  }

  folder(path: string): void {
    const place = this.#place(path)
    if (!isIgnored(path)) mkdirSync(place, { recursive: true })
  }

  /** An empty file shows that there was a submission without code. */
  skip(path: string): void {
    const place = this.#place(path)
    if (isIgnored(path)) return
    mkdirSync(dirname(place), { recursive: true })
    writeFileSync(join(dirname(place), OTHER_FILES), '')
    this.#skipped.set(dirname(place), (this.#skipped.get(dirname(place)) ?? new Set<string>()).add(basename(place)))
  }

  /** Canvas has no folder for each student, so only its file's name shows a student who has handed in only a PDF. */
  markUploadsWithoutCode(): void {
    const idOf = (name: string) => canvasReadings(name)[0]?.owners[0]?.id
    for (const [folder, names] of this.#skipped) {
      const ids = new Set(listFolder(folder).flatMap((name) => idOf(name) ?? []))
      // Without other such names, this is not a download, and `IMG_2026_03_01.png` names nobody.
      if (ids.size === 0) continue
      for (const name of names) {
        const id = idOf(name)
        if (id === undefined || ids.has(id) || Buffer.byteLength(name) > MAX_NAME_BYTES) continue
        writeFileSync(join(folder, name), 'not unpacked', { flag: 'wx' })
        ids.add(id)
      }
    }
  }

  async deadLink(path: string): Promise<void> {
    const place = this.#place(path)
    if (isIgnored(path)) return
    mkdirSync(dirname(place), { recursive: true })
    await symlinkOrPlaceholder('/dev/null', place)
  }

  async file(path: string, content: AsyncIterable<Buffer>, modified: Date): Promise<void> {
    const place = this.#besideNamesake(this.#place(path))
    mkdirSync(dirname(place), { recursive: true })
    // Follows no link, and overwrites no other entry.
    const file = openSync(place, 'wx')
    try {
      for await (const chunk of content) {
        const problem = this.allowance.countWritten(chunk.length)
        if (problem) throw problem
        writeFileSync(file, chunk)
      }
    } finally {
      closeSync(file)
    }
    utimesSync(place, modified, modified)
  }

  /** A record that is too large or cannot be unpacked becomes an empty file, and costs nothing else. */
  async record(path: string, bytes: number, read: () => Promise<AsyncIterable<Buffer>>): Promise<void> {
    const place = this.#place(path)
    if (lstatSync(place, { throwIfNoEntry: false })) return
    const content =
      bytes > MAX_RECORD_BYTES
        ? ''
        : await read()
            .then(buffer)
            .catch(() => '')
    const problem = this.allowance.countWritten(content.length)
    if (problem) throw problem
    mkdirSync(dirname(place), { recursive: true })
    writeFileSync(place, content, { flag: 'wx' })
  }

  /** A disk that ignores case cannot hold both `queue.ts` and `Queue.ts`. There, the second is named as a copy. */
  #besideNamesake(place: string): string {
    const key = join(dirname(place), basename(place).toLowerCase())
    const isTaken = this.#written.has(key) && existsSync(place)
    this.#written.add(key)
    return isTaken ? place.replace(/\.ts$/, ' (0).ts') : place
  }

  #place(path: string): string {
    this.allowance.countEntry()
    const problem = validateFileName(path)
    if (problem) throw new RejectedSubmission(`the archive is refused: ${problem}`)
    return join(this.#folder, withAllowedCharacters(path.normalize('NFC')))
  }
}
