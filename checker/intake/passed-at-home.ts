/**
 * Finds the steps that have passed at home with the files that were handed in, if the student's pass notes are true.
 * Only the names of our own steps and files leave this file, so nothing that a note says can reach a report.
 */

import { basename, dirname, join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import {
  hashOfCode,
  hashOfUnformatted,
  MAX_NOTE_BYTES,
  NOTE_FILE,
  type PassNote,
  parseNotes,
} from '#course/passes/pass-note.ts'
import { memoize } from '#kit/memoize.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import type { NotedPasses } from '../shared/submission.ts'
import { uploadOf } from './owners.ts'
import { readNote, readRegularFile, type Work } from './take-in.ts'

/** In one lab. A group has a file for each of its computers. */
const MAX_NOTE_FILES = 50

/**
 * @param work the files that are graded
 * @param uploads the work of each of the student's uploads
 */
export function findNotedPasses(work: Work, uploads: readonly Work[], labs: readonly Lab[]): NotedPasses {
  const passedAtHome: string[] = []
  const changedSincePass: string[] = []
  const notHandedIn: Record<string, string[]> = {}
  for (const lab of labs) {
    const files = work.get(lab.name)
    if (!files) continue
    const noteFiles = new Set(uploads.flatMap((upload) => noteFilesOf(upload, lab)))
    const notes = [...noteFiles].slice(0, MAX_NOTE_FILES).flatMap(readNotes)
    const hashesOf = memoize((path: string) => {
      const text = readNote(files.get(path)!) ?? ''
      return { exact: hashOfCode(text), unformatted: hashOfUnformatted(text) }
    }, Number.POSITIVE_INFINITY)
    const hasSameCode = (note: PassNote, path: string) =>
      note.files[path] === hashesOf(path).exact || note.unformatted?.[path] === hashesOf(path).unformatted
    for (const step of lab.steps) {
      const ofStep = notes.filter((note) => note.step === step.id)
      // A file that got lost on the way is worth a question, too.
      const matches = (note: PassNote) =>
        [...step.files, ...Object.keys(note.files)].every((path) => !files.has(path) || hasSameCode(note, path))
      if (ofStep.some(matches)) {
        passedAtHome.push(step.id)
        const missing = step.files.filter((path) => !files.has(path))
        if (missing.length > 0) notHandedIn[step.id] = missing
      } else if (ofStep.length > 0) changedSincePass.push(step.id)
    }
  }
  return {
    ...(passedAtHome.length > 0 && { passedAtHome }),
    ...(changedSincePass.length > 0 && { changedSincePass }),
    ...(Object.keys(notHandedIn).length > 0 && { notHandedIn }),
  }
}

/** They lie in the folder that was `src`. A platform puts the single files of a whole class into one folder. */
function noteFilesOf(upload: Work, lab: Lab): string[] {
  const ownerByFolder = new Map<string, string | undefined>()
  for (const path of lab.steps.flatMap((step) => step.files)) {
    const file = upload.get(lab.name)?.get(path)
    if (file === undefined) continue
    const ending = join('/', path)
    ownerByFolder.set(file.endsWith(ending) ? file.slice(0, -ending.length) : dirname(file), uploadOf(basename(file)))
  }
  return [...ownerByFolder].flatMap(([folder, owner]) =>
    listFolder(folder)
      .filter((name) => NOTE_FILE.test(name))
      .map((name) => join(folder, name))
      .filter((file) => uploadOf(basename(file)) === owner),
  )
}

function readNotes(file: string): PassNote[] {
  try {
    return parseNotes(readRegularFile(file, file, MAX_NOTE_BYTES))
  } catch {
    return []
  }
}
