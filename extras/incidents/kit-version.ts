/**
 * The version that a hand-in names: a hash of the code that a replay runs. Only for Node.
 *
 * Two copies of the kit with the same version replay a hand-in alike. Docs, pages, tests and a learner's work do not
 * count, and neither do the line ends of a checkout.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFolder } from '#kit/system/junk-files.ts'
import { LAB_OF } from '#loading/lab-of.ts'

/** An edition has its solutions packed. So this file of it has the version of the kit that it was made from. */
export const VERSION_FILE = 'extras/incidents/kit-version.txt'

const FOLDERS = [
  'kit/core',
  'kit/cluster',
  'extras/incidents',
  'kit/shop',
  'kit/simulation',
  'kit/simulators',
  ...Object.values(LAB_OF).flatMap((lab) => [`labs/${lab}/given`, `solutions/${lab}`]),
]
const SOURCE = /(?<!\.test)\.ts$/
const DIGITS = 16

export function kitVersion(root: string): string {
  const read = (path: string) => readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
  if (existsSync(join(root, VERSION_FILE))) return read(VERSION_FILE).trim()
  const hash = createHash('sha256')
  for (const path of FOLDERS.flatMap((folder) => sourcesIn(root, folder))) hash.update(`${path}\0${read(path)}\0`)
  return hash.digest('hex').slice(0, DIGITS)
}

function sourcesIn(root: string, folder: string): string[] {
  if (!existsSync(join(root, folder))) return []
  return listFolder(join(root, folder), { recursive: true })
    .filter((path) => SOURCE.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .sort()
}
