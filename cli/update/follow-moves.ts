/**
 * Up to version 2.0, the files of the add-ons lay in `kit` and `labs`. Versions are compared by path, so a file that has
 * moved would seem to be deleted, and its successor to be new: a change would be lost, and a deleted lesson would return.
 * So the old version and the owner's files first get today's paths.
 */
import { posix } from 'node:path'
import { ADD_ONS } from '#extras/list.mjs'
import type { Contents, Versions } from './merge-versions.ts'
import type { Tree } from './repository.ts'

/** Returns today's path of a file. */
export type PathTranslation = (path: string) => string

/** The path in a Markdown link to a file, without the anchor. */
const LINK_PATH = /(?<=\]\()(?!\w+:|\/)[^)#\s]+/g

/** The same versions, with today's paths in `base` and `mine`. The links of a changed page follow the page. */
export function followMoves(versions: Versions, contents: Contents): Versions {
  const { base, mine, target } = versions
  const translate = createTranslation(base, target)
  const isChangedPage = (path: string) => path.endsWith('.md') && base.get(path)?.id !== mine.get(path)?.id

  const movedId = (path: string, id: string) => {
    if (!isChangedPage(path)) return id
    const page = contents.readTexts([id]).get(id)!
    const moved = withMovedLinks(page, path, translate)
    return moved === page ? id : contents.writeTexts([moved])[0]!
  }

  const moveAll = (tree: Tree): Tree => {
    const moved = new Map(tree)
    for (const [path, entry] of tree) {
      const newPath = translate(path)
      // Most files have not moved, and none may take the place of another.
      if (moved.has(newPath)) continue
      moved.delete(path)
      moved.set(newPath, { ...entry, id: movedId(path, entry.id) })
    }
    return moved
  }

  return { ...versions, base: moveAll(base), mine: moveAll(mine) }
}

/** The translation changes no path if `base` already has today's layout. */
export function createTranslation(base: Tree, target: Tree): PathTranslation {
  const basePaths = [...base.keys()]
  const movedAddOns = ADD_ONS.filter(({ folder }) => !basePaths.some((path) => path.startsWith(`${folder}/`)))
  const moves = movedAddOns
    .flatMap(({ formerPlaces = {} }) => Object.entries(formerPlaces))
    .map(([from, to]) => ({ from: patternOf(from), to }))
  const targetFolders = new Set([...target.keys()].map((path) => posix.dirname(path)))

  return (path) => {
    if (target.has(path)) return path
    const candidates = moves.filter(({ from }) => from.test(path)).map(({ from, to }) => path.replace(from, to))
    const successor = candidates.find((candidate) => target.has(candidate))
    if (successor) return successor
    // Any other file, such as one that the owner has added, goes where its folder has gone.
    return targetFolders.has(posix.dirname(path)) ? path : (candidates[0] ?? path)
  }
}

/** Matches the beginning of each path in this place. A `*` stands for one name. */
function patternOf(place: string): RegExp {
  return new RegExp(`^${place.replaceAll('.', '\\.').replaceAll('*', '[^/]+')}(?=/|$)`)
}

/** @param path the page's old path */
function withMovedLinks(page: string, path: string, translate: PathTranslation): string {
  const newFolder = posix.dirname(translate(path))
  return page.replace(LINK_PATH, (link) => {
    const linked = translate(posix.join(posix.dirname(path), link))
    const stillFits = posix.join(newFolder, link) === linked
    return stillFits ? link : posix.relative(`/${newFolder}`, `/${linked}`)
  })
}
