/** What a teacher has removed from an edition stays removed in a new version, unless the edition needs it to run. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { ADD_ONS } from '#extras/list.mjs'
import { KIT_FOLDERS } from '#kit/kit-folders.ts'
import { createTranslation } from '../update/follow-moves.ts'
import { pagesOfDeletedText } from './moved-steps.ts'
import type { FolderVersions } from './read-folder.ts'

/** Files and folders, with the paths of the new version. What lies in such a folder is not listed. */
export interface Removals {
  readonly removed: readonly string[]
  /** These come back. */
  readonly restored: readonly string[]
}

const SETTINGS = /^(package(-lock)?\.json|tsconfig.*\.json|vitest\.config\.ts|\.npmrc)$/
/** A teacher may take a guide or a step's tests out of a lab. `--labs` leaves out a whole lab. */
const OPTIONAL_IN_LAB = /^labs\/.*((?<=\/)guide(\/|$)|\.md$|\.test\.ts$)/
const OPTIONAL_IN_ADD_ONS = ADD_ONS.flatMap(({ removable }) => removable ?? [])

export function findRemovals(folder: string, { base, mine, target, handedOut }: FolderVersions): Removals {
  const translate = createTranslation(base, target)
  const isOnDisk = (path: string) => existsSync(join(folder, path))
  const present = new Set([...mine.keys()].filter(isOnDisk).map(translate).flatMap(placesOf))
  const isGone = (place: string) => !present.has(place) && !isOnDisk(place)
  const topmostGone = (path: string) => {
    // If the folder of all chapters is gone, the teacher has removed each of the edition's chapters, but no other.
    const places = isOptionalInAddOn(path) ? placesOf(path).filter(isOptionalInAddOn) : placesOf(path)
    return places.find(isGone) ?? []
  }

  const coming = [...target.keys()]
  const deleted = new Set(handedOut.map(translate).flatMap(topmostGone))
  const gone = [...deleted, ...pagesOfDeletedText(folder, handedOut, coming)]
  const relevant = gone.filter((place) => coming.some((path) => isBelow(path, [place])))
  return {
    removed: relevant.filter((place) => !isNeeded(place)),
    restored: relevant.filter(isNeeded),
  }
}

export function isBelow(path: string, places: readonly string[]): boolean {
  return places.some((place) => path === place || path.startsWith(`${place}/`))
}

/** The folders that a file lies in, from the top down, and then the file. */
function placesOf(path: string): string[] {
  const names = path.split('/')
  return names.map((_, at) => names.slice(0, at + 1).join('/'))
}

function isNeeded(place: string): boolean {
  if (OPTIONAL_IN_LAB.test(place) || isOptionalInAddOn(place)) return false
  return isBelow(place, KIT_FOLDERS) || SETTINGS.test(place)
}

function isOptionalInAddOn(place: string): boolean {
  return OPTIONAL_IN_ADD_ONS.some((folder) => place.startsWith(`${folder}/`))
}
