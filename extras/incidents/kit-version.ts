/**
 * The version that a hand-in names: a hash of the code that a replay runs. Only for Node.
 *
 * Two copies of the kit with the same version replay a hand-in alike. Docs, pages, tests and a learner's work do not
 * count, and neither do the line ends of a checkout.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listKitFiles } from '#kit/kit-folders.ts'
import { LAB_OF } from '#loading/lab-of.ts'

/** An edition has its solutions packed. So this file of it has the version of the kit that it was made from. */
export const VERSION_FILE = 'extras/incidents/kit-version.txt'

const FOLDERS = ['kit', 'solutions', 'extras/incidents', ...Object.values(LAB_OF).map((lab) => `labs/${lab}/given`)]
/** Any other folder counts, so that code cannot drop out of the version by moving. */
const NOT_REPLAYED = [
  /^kit\/(course|examples|loading|pages|terminal|testing|workshop)\//,
  /^extras\/incidents\/(authoring|cli|edition|grading|tests)\//,
]
const DIGITS = 16

export function kitVersion(root: string): string {
  const read = (path: string) => readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
  if (existsSync(join(root, VERSION_FILE))) return read(VERSION_FILE).trim()
  const hash = createHash('sha256')
  const paths = FOLDERS.flatMap((folder) => listKitFiles(root, folder)).filter(isReplayed)
  for (const path of paths) hash.update(`${path}\0${read(path)}\0`)
  return hash.digest('hex').slice(0, DIGITS)
}

function isReplayed(path: string): boolean {
  return path.endsWith('.ts') && !NOT_REPLAYED.some((pattern) => pattern.test(path))
}
