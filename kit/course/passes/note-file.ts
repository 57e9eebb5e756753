/**
 * The pass notes in a learner's folder. Each copy of the kit writes only to a file with its own random name, so the
 * members of a group never change the same file. No version of the kit has such a file, so an update leaves it alone.
 */
import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { handOver } from '#kit/system/hand-over.mjs'
import { listOwnFiles } from '#loading/own-files.ts'
import type { Lab, Step } from '../catalog.ts'
import { makeNote } from './make-note.ts'
import { isCurrent, isSameNote, NOTE_FILE, type PassNote, parseNotes, printNotes } from './pass-note.ts'

/** Git ignores it. */
const ID_FILE = '.lab/note-id'

interface Result {
  readonly step: Step
  readonly status: string
  /** A run of only some tests neither makes a note nor withdraws one. */
  readonly leftOutBy?: string | undefined
}

/** Call it before the tests run, and its result afterwards. A file that is saved in between gets no note. */
export function prepareNotes(root: string, lab: Lab): (results: readonly Result[]) => boolean {
  const texts = readCode(root, lab.name)
  return (results) => {
    const notesOf = (wanted: string) =>
      results
        .filter(({ status, leftOutBy }) => status === wanted && !leftOutBy)
        .map(({ step }) => makeNote(step, lab.steps, texts))
    return keepNotes(root, lab.name, notesOf('passed'), notesOf('wrong'))
  }
}

/**
 * Stores those of the notes that are about the files as they are now. Returns whether there is a new note.
 *
 * A note that any file has already, such as a partner's, is not written again. Otherwise, merely testing committed code
 * would change a tracked file, and Git would refuse to pull or to switch branches.
 *
 * @param withdrawn notes that no longer hold, because a new test has found a mistake in the same code
 */
export function keepNotes(
  root: string,
  lab: string,
  notes: readonly PassNote[],
  withdrawn: readonly PassNote[] = [],
): boolean {
  if (notes.length === 0 && !existsSync(join(root, ID_FILE))) return false
  try {
    const file = `labs/${lab}/src/passed-${idOf(root)}.txt`
    const known = existsSync(join(root, file)) ? parseNotes(readFileSync(join(root, file), 'utf8')) : []
    const texts = readCode(root, lab)
    const present = readNotes(root, lab)
    const added = notes.filter((note) => isCurrent(note, (path) => texts.get(path)) && !includes(present, note))
    const text = printNotes([...known.filter((note) => !includes(withdrawn, note)), ...added])
    if (text === printNotes(known)) return false
    writeFiles(root, [[file, text]])
    // A cluster under `--watch` may run with sudo.
    handOver(root, [join(root, file)])
    return added.length > 0
  } catch (error) {
    console.error(`The steps that pass could not be noted for handing in: ${(error as Error).message}`)
    return false
  }
}

/** The notes of all files that the checker would read, also those that are out of date. */
export function readNotes(root: string, lab: string): PassNote[] {
  const src = join(root, 'labs', lab, 'src')
  const names = listFiles(src).filter((path) => NOTE_FILE.test(path) && !path.includes('/'))
  return names.flatMap((name) => parseNotes(readFileSync(join(src, name), 'utf8')))
}

/** By path under the lab's `src`. */
export function readCode(root: string, lab: string): Map<string, string> {
  const src = join(root, 'labs', lab, 'src')
  const paths = listOwnFiles(src).filter((path) => path.endsWith('.ts'))
  return new Map(paths.map((path) => [path, decodeText(readFileSync(join(src, path)))]))
}

function includes(notes: readonly PassNote[], note: PassNote): boolean {
  return notes.some((each) => isSameNote(each, note))
}

function idOf(root: string): string {
  const stored = existsSync(join(root, ID_FILE)) ? readFileSync(join(root, ID_FILE), 'utf8') : ''
  if (/^[\da-f]{8}$/.test(stored)) return stored
  const id = randomBytes(4).toString('hex')
  writeFiles(root, [[ID_FILE, id]])
  return id
}
