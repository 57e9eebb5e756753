/**
 * Puts an edition into a teacher's folder, which is handed out as it is. So the new version must not undo what the
 * teacher has changed or removed there, and must leave neither a backup nor files to merge in it.
 */
import { appendFileSync, cpSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Exports } from '#course/migrate/homes.ts'
import { EDITION_CHOICES } from '#course/stubs/stub-tree.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { followMoves } from '../update/follow-moves.ts'
import { type Contents, mergeVersions, type Versions } from '../update/merge-versions.ts'
import { type Files, type FolderVersions, readFolder, TEACHERS_VERSIONS } from './read-folder.ts'
import { replaceFiles } from './replace-files.ts'
import { changedFiles, MINE, withKitsImports } from './teachers-changes.ts'
import { findRemovals, isBelow } from './teachers-removals.ts'
import { migratedLabs, type Written } from './written.ts'

const SOURCE = /^(labs\/[^/]+)\/src\//

/** @param exports of the version that the edition is made of */
export function writeTeachersFolder(folder: string, edition: Files, exports: Exports): Written {
  const found = readFolder(folder, edition)
  const { base, mine, target, contents } = found
  const { removed, restored } = findRemovals(folder, found)
  const moved = followMoves({ base, mine, target, exports }, contents)
  const { versions: ofOfferedLabs, labsWithWork } = withoutFormerLabs(moved)
  const { versions, changedByBoth } = preferTeachersFiles(ofOfferedLabs, contents)
  const merged = mergeVersions(versions, contents)

  const handedOut = new Map([...merged.tree].filter(([path]) => !isBelow(path, removed) && !MINE.test(path)))
  const previous = replaceFiles(folder, found, handedOut, join('..', `${basename(folder)}-backups`))
  const written = { previous, migrated: migratedLabs(merged), changedSteps: merged.changedSteps }
  if (!previous) return { ...written, notes: [] }

  const kitsVersions = changedByBoth.map((path) => [`${path}.new`, edition.get(path)!] as const)
  writeFiles(join(folder, previous), kitsVersions)
  const leftovers = moveLeftovers(folder, previous)
  recordTeachersVersions(folder, found)
  const notes = [
    ...found.notes,
    ...labsWithWork.map(
      (lab) => `${lab} is no longer part of this edition. Its written parts are in the previous edition.`,
    ),
    ...changedByBoth.map(
      (path) =>
        `${path} stays as you have changed it. Merge the kit's new one into it: ${path}.new in the previous version`,
    ),
    ...leftovers.map((path) => `${path} is now in the previous version, so that you do not hand it out`),
    ...removed.map((path) => `${path} stays removed`),
    ...restored.map((path) => `${path} is back, because the edition cannot run without it`),
    ...merged.unmerged.map(({ path, why }) => `${path} ${why}: yours is in the previous version`),
    ...merged.notes,
  ]
  return { ...written, notes }
}

/** A student's work in a lab that has left the edition stays in place, but a teacher's must not be handed out. */
function withoutFormerLabs(versions: Versions): { versions: Versions; labsWithWork: string[] } {
  const labOf = (path: string) => SOURCE.exec(path)?.[1]
  const offered = new Set([...versions.target.keys()].map(labOf))
  const base = new Map(versions.base)
  const mine = new Map(versions.mine)
  const labsWithWork = new Set<string>()
  for (const [path, { id }] of versions.mine) {
    const lab = labOf(path)
    if (!lab || offered.has(lab)) continue
    if (id !== base.get(path)?.id) labsWithWork.add(lab)
    base.delete(path)
    mine.delete(path)
  }
  return { versions: { ...versions, base, mine }, labsWithWork: [...labsWithWork] }
}

/** The teacher's file wins a merge if the kit's seems not to have changed, so the kit's new file becomes its base. */
function preferTeachersFiles(versions: Versions, contents: Contents): { versions: Versions; changedByBoth: string[] } {
  const base = new Map(versions.base)
  const mine = new Map(versions.mine)
  const changedByBoth: string[] = []
  // The options decide about the record of choices, even if the teacher has edited it.
  base.delete(EDITION_CHOICES)
  mine.delete(EDITION_CHOICES)
  for (const [path, own] of changedFiles(base, mine)) {
    const next = versions.target.get(path)
    if (!next) continue
    if (next.id !== own.id && next.id !== base.get(path)?.id) changedByBoth.push(path)
    base.set(path, next)
    if (path === 'package.json') mine.set(path, withKitsImports(own, next, contents))
  }
  return { versions: { ...versions, base, mine }, changedByBoth }
}

/** Earlier versions left `.mine` files in a teacher's folder. Returns the paths of those that were still there. */
function moveLeftovers(folder: string, previous: string): string[] {
  const paths = listFiles(folder, true).filter((path) => MINE.test(path) && !/^(\.git|node_modules)\//.test(path))
  for (const path of paths) {
    cpSync(join(folder, path), join(folder, previous, path))
    rmSync(join(folder, path))
  }
  return paths
}

/** Students have these versions, and their update must not take them for the students' own work. */
function recordTeachersVersions(folder: string, { base, mine }: FolderVersions): void {
  const lines = changedFiles(base, mine).map(([, { id }]) => `${id}\n`)
  if (lines.length > 0) appendFileSync(join(folder, TEACHERS_VERSIONS), lines.join(''))
}
