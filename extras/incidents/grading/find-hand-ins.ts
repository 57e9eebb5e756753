/** Finds the hand-ins of incidents in the folder of one student, as the checker's intake finds the code of labs. */
import { lstatSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { type HandIn, parseHandIn } from '#incidents/hand-in.ts'
import { isJunk, listFolder } from '#kit/system/junk-files.ts'
import { copyNumber, JSON_FILE } from '../../../checker/intake/copy-names.ts'
import { IN_ADD_ON } from '../../../checker/intake/find-code.ts'
import type { HandInSearch } from '../../../checker/intake/find-submissions.ts'
import { readNote, readRegularFile, type Work } from '../../../checker/intake/take-in.ts'
import { INCIDENTS_FOLDER } from './incident-steps.ts'

export const MAX_HAND_IN_BYTES = 8 * 2 ** 20

const MAX_DEPTH = 6
/** Of one upload. */
const MAX_FILES = 100
/** Levels of arrays and objects. An object of Kubernetes has about 20, and some thousands overflow the stack. */
const MAX_NESTING = 500
/** No hand-in lies in these folders of a checkout. */
const SKIPPED = /^(\.git|node_modules|kit|labs|solutions|checker)$/

export const HAND_IN_SEARCH: HandInSearch = {
  nothingFound: 'it contains no hand-in of an incident',
  holdsWork: holdsHandIns,
  workInFolder: (folder) => arrangeHandIns(handInsBelow(folder)),
  workInFile: (file) => arrangeHandIns([file]),
}

/** The hand-in, or the reason why the file is none. */
export function readHandIn(file: string): HandIn | string {
  try {
    const text = readRegularFile(file, 'it', MAX_HAND_IN_BYTES)
    if (text.trim() === '') return 'it is empty'
    const value: unknown = JSON.parse(text)
    return isShallow(value, MAX_NESTING) ? parseHandIn(value) : 'it is nested too deeply'
  } catch (error) {
    return error instanceof SyntaxError ? 'it is not JSON, or is cut off' : (error as Error).message
  }
}

function holdsHandIns(folder: string, isOfOneStudent: boolean): boolean {
  if (isOfOneStudent) return handInsBelow(folder).length > 0
  return listFolder(folder).some((name) => isNamedAsHandIn(name) || (name === '.lab' && holdsHandIns(folder, true)))
}

/** Links are not followed. A file with another name counts if it lies in the folder itself, and has moves. */
function handInsBelow(folder: string, depth = 0): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    const isAddOn = IN_ADD_ON.test(`${basename(folder)}/${entry.name}`)
    if (SKIPPED.test(entry.name) || isAddOn || isJunk(entry.name)) return []
    if (entry.isDirectory()) return depth < MAX_DEPTH ? handInsBelow(path, depth + 1) : []
    const isRenamed = () => depth === 0 && JSON_FILE.test(entry.name) && readNote(path)?.includes('"moves"')
    return isNamedAsHandIn(entry.name) || isRenamed() ? [path] : []
  })
}

/** The latest first. Each is under its own path, because only its content tells which incident it is for. */
function arrangeHandIns(files: readonly string[]): Work {
  const latest = files
    .map((file) => ({ file, modifiedMs: lstatSync(file).mtimeMs, copy: copyNumber(basename(file)) }))
    .sort((a, b) => b.modifiedMs - a.modifiedMs || b.copy - a.copy)
    .slice(0, MAX_FILES)
  return new Map(latest.length > 0 ? [[INCIDENTS_FOLDER, new Map(latest.map(({ file }) => [file, file]))]] : [])
}

function isNamedAsHandIn(name: string): boolean {
  return /incident/i.test(name) && JSON_FILE.test(name)
}

function isShallow(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return levels > 0 && Object.values(value).every((inner) => isShallow(inner, levels - 1))
}
