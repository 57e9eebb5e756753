/**
 * A teacher's folder is handed out as it is. So a new version must not undo what the teacher has changed or removed
 * there, and must leave no files to merge in it. Only what the edition needs to run comes back.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Entry, Tree } from '../update/repository.ts'
import { WITHOUT_RECIPES } from './recipes.ts'

/** The ending that `merge-versions.ts` gives to a file that it could not merge. */
export const MINE = /\.mine(-\d+)?$/
/** These are merged part by part, or generated. */
const MERGED = /^labs\/[^/]+\/(src\/|\.stubs)/
const NEEDED = [
  /^(cli|kit|solutions)(\/|$)/,
  /^(package(-lock)?\.json|tsconfig.*\.json|vitest\.config\.ts|\.npmrc)$/,
  // A teacher may take a guide, lessons or a step's tests out of a lab. `--labs` leaves out a whole lab.
  /^labs(?!.*(\/(guide|lessons)(\/|$)|\.md$|\.test\.ts$))/,
]

/** The files that the teacher has changed or added, with their entries. */
export function changedFiles(base: Tree, mine: Tree): [path: string, entry: Entry][] {
  return [...mine].filter(([path, { id }]) => id !== base.get(path)?.id && !MERGED.test(path) && !MINE.test(path))
}

/** The files and folders that were handed out, and are gone. What lies in such a folder is not listed. */
export function removedPaths(folder: string, handedOut: readonly string[]): string[] {
  const removed = handedOut.flatMap((path) => {
    const names = path.split('/')
    const places = names.map((_, at) => names.slice(0, at + 1).join('/'))
    return places.find((place) => !existsSync(join(folder, place))) ?? []
  })
  // The flag decides about this one.
  return [...new Set(removed)].filter((path) => path !== WITHOUT_RECIPES)
}

export function isNeeded(path: string): boolean {
  return NEEDED.some((pattern) => pattern.test(path))
}

export function isBelow(path: string, places: readonly string[]): boolean {
  return places.some((place) => path === place || path.startsWith(`${place}/`))
}
