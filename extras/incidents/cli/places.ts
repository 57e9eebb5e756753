/**
 * The files of `npm run incident`. They are all in `.lab/incidents`, so neither `npm start` nor the user's kubeconfig
 * is touched.
 */
import { join } from 'node:path'
import { incidentsFolder } from '../progress.ts'

export const FOLDER = incidentsFolder(process.cwd())
/** The same file for every incident, so that one `export` lasts. */
export const KUBECONFIG = join(FOLDER, 'kubeconfig')
export const SERVER_LOG = join(FOLDER, 'server.log')
/** Holds an `Opened`. */
export const OPENED = join(FOLDER, 'opened.json')
export const PROGRAMS = join(FOLDER, 'programs')

/** The incident that was started last. Its server may have ended since. */
export interface Opened {
  readonly incident: string
  readonly pid?: number
}

export function placesOf(id: string) {
  const folder = join(FOLDER, id)
  return {
    folder,
    /** A `HandIn` without code: the incident continues from it. */
    saved: join(folder, 'moves.json'),
    /** A copy of the seed, which is still there when the saved moves are damaged. */
    seed: join(folder, 'seed.json'),
    hints: join(folder, 'hints.json'),
    files: join(folder, 'files'),
    code: join(folder, 'code'),
  }
}
