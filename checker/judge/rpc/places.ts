/** Finds the learner's line for an error. The sandbox sends positions in its bundled program, and the judge has the source map. */
import { existsSync, readFileSync } from 'node:fs'
import { SourceMap, type SourceMapPayload } from 'node:module'
import { join } from 'node:path'
import { PROGRAM } from './program-name.ts'

const MAX_FRAMES = 10
const IS_PROGRAM = process.argv[1]?.endsWith(PROGRAM) ?? false

/** Pairs of line and column, counted from 1, the innermost first. Empty for errors of the judge. */
export function placesOf(error: Error): number[] {
  // Formatting a stack takes time, and happens on the first access.
  const stack = IS_PROGRAM ? error.stack : undefined
  if (typeof stack !== 'string') return []
  const frames = [...stack.slice(0, 10_000).matchAll(/program\.mjs:(\d{1,9}):(\d{1,9})/g)].slice(0, MAX_FRAMES)
  return frames.flatMap(([, line, column]) => [Number(line), Number(column)])
}

let program: string | undefined
let map: SourceMap | undefined

/** For the judge. The source map is read at the first error. @param folder that of the program */
export function findMap(folder: string): void {
  program = folder
}

function readMap(): SourceMap | undefined {
  const file = program && join(program, `${PROGRAM}.map`)
  if (!map && file && existsSync(file)) {
    map = new SourceMap(JSON.parse(readFileSync(file, 'utf8')) as SourceMapPayload)
  }
  return map
}

/** In the format of a stack. The positions come from the submission, and may be wrong. */
export function framesOf(places: readonly number[]): string[] {
  const frames: string[] = []
  for (let at = 0; at + 1 < places.length; at += 2) {
    const entry = readMap()?.findEntry(places[at]! - 1, places[at + 1]! - 1)
    if (!program || !entry || !('originalSource' in entry)) continue
    const file = join(program, entry.originalSource)
    frames.push(`submission (${file}:${entry.originalLine + 1}:${entry.originalColumn + 1})`)
  }
  return frames
}
