/**
 * A pass note says that a step has passed at home, and with which files. It is handed in with the code.
 *
 * The checker runs code in another way than the terminal and the page do, so it can fail code that they pass. The note
 * turns such a failure into a question to the teacher, whatever its cause. Anybody can write a note, so it earns no points.
 *
 * The notes of a lab are the lines of a file `passed-*.txt` in its `src`. Each is JSON, and other lines are ignored.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'

export interface PassNote {
  readonly step: string
  /** The hashes of the step's files and of the learner's helper files that they import, by path under `src`. */
  readonly files: Readonly<Record<string, string>>
  /** For the same paths, the hashes that comments and a formatter do not change. Notes of older versions lack them. */
  readonly unformatted?: Readonly<Record<string, string>> | undefined
}

/** Also with the prefix of a course platform, or with the mark of a copy. */
export const NOTE_FILE = /(^|[/_])passed-[\w ()-]{1,40}\.txt$/
/** The notes of a finished lab have about 4,000 bytes. */
export const MAX_NOTE_BYTES = 64 * 1024

const HEADING = [
  '# These steps have passed their tests. Hand this file in with your code.',
  '# It earns no points. But if the same code fails when it is graded, your teacher is asked to look at it.',
  '# If Git stops because of this file, you can discard it, since "npm run lab" writes the notes again:',
  '# - If Git calls the file untracked, delete it.',
  '# - If it has local changes, run "git checkout HEAD --" with the path of this file.',
  '# - If it has a merge conflict, keep either version.',
]

/** Line endings, a byte order mark and empty lines at the end do not count, because they can change on the way. */
export function hashOfCode(text: string): string {
  return bytesToHex(sha256(utf8ToBytes(text.replace(/\r\n?/g, '\n').trim()))).slice(0, 16)
}

/**
 * Ignores comments, and the characters that formatters add and remove. Code that differs only in its parentheses gets
 * the same hash, which at worst raises a needless question.
 */
export function hashOfUnformatted(text: string): string {
  return hashOfCode(text.replace(/\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g, '').replace(/[\s;,()'"]/g, ''))
}

/** Whether both notes are about the same step and the same code. */
export function isSameNote(a: PassNote, b: PassNote): boolean {
  const keyOf = ({ step, files }: PassNote) => JSON.stringify([step, Object.entries(files).sort()])
  return keyOf(a) === keyOf(b)
}

/** @param read by path under `src` */
export function isCurrent({ files }: PassNote, read: (path: string) => string | undefined): boolean {
  return Object.entries(files).every(([path, hash]) => hashOfCode(read(path) ?? '') === hash)
}

/** Of several notes about one step, the last one stays. */
export function printNotes(notes: readonly PassNote[]): string {
  const lines = new Map(
    notes.map(({ step, files, unformatted }) => [step, JSON.stringify({ step, files, unformatted })]),
  )
  return `${[...HEADING, ...[...lines.values()].sort()].join('\n')}\n`
}

export function parseNotes(text: string): PassNote[] {
  if (text.length > MAX_NOTE_BYTES) return []
  return text.split('\n').flatMap((line) => (line.startsWith('{"step"') ? (parseLine(line) ?? []) : []))
}

function parseLine(line: string): PassNote | undefined {
  try {
    const { step, files, unformatted } = JSON.parse(line) as PassNote
    const hashes = Object.values(files)
    const hasFiles = hashes.length > 0 && hashes.every((hash) => typeof hash === 'string')
    return hasFiles && typeof step === 'string' && /^\d\.\d\d?$/.test(step) ? { step, files, unformatted } : undefined
  } catch {
    return undefined
  }
}
