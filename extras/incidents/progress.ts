/**
 * Which incidents were solved on the command line. Only for Node. The proof of each is its hand-in, which the checker
 * can replay.
 *
 * Guarantee: a hand-in is never replaced. A later one of the same incident gets another name.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFile } from '#kit/system/files.mjs'
import { listFolder } from '#kit/system/junk-files.ts'
import type { HandIn } from './hand-in.ts'

const FILE_NAME = /^incident-(.+?)(-seed-\d+(-\d+)?)?\.json$/

/** The folder with all that `npm run incident` keeps. */
export function incidentsFolder(base: string): string {
  return join(base, '.lab', 'incidents')
}

/** Returns the path of the file. The same hand-in is not written twice. */
export function keepHandIn(base: string, handIn: HandIn): string {
  const folder = solvedFolder(base)
  const text = `${JSON.stringify(handIn, null, 2)}\n`
  for (let taken = 0; ; taken++) {
    const file = join(folder, fileName(handIn, taken))
    if (!existsSync(file)) replaceFile(file, text, { mode: 0o600 })
    if (readFileSync(file, 'utf8') === text) return file
  }
}

export function isSolved(base: string, id: string): boolean {
  return solvedIds(base).has(id)
}

export function countSolved(base: string): number {
  return solvedIds(base).size
}

/** @param taken how many names were tried before */
function fileName({ incident, seed }: HandIn, taken: number): string {
  if (taken === 0) return `incident-${incident}.json`
  return `incident-${incident}-seed-${seed}${taken > 1 ? `-${taken}` : ''}.json`
}

function solvedIds(base: string): Set<string> {
  const names = existsSync(solvedFolder(base)) ? listFolder(solvedFolder(base)) : []
  return new Set(names.flatMap((name) => FILE_NAME.exec(name)?.[1] ?? []))
}

function solvedFolder(base: string): string {
  return join(incidentsFolder(base), 'solved')
}
