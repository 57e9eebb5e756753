/**
 * Puts an edition into a folder: an empty one, a fresh git repository, or one with an older edition and somebody's work in it. This work is
 * merged with the new edition as `npm run update` does it in a clone.
 */

import { createHash } from 'node:crypto'
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Exports } from '#course/migrate/homes.ts'
import { backupFolder, HANDED_OUT, labNames, STUBS } from '#course/stubs/stub-tree.ts'
import { fromEditable, toEditable } from '#kit/editable-text.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { renameSync, setAside } from '#kit/system/files.mjs'
import { isJunk, listFolder } from '#kit/system/junk-files.ts'
import { RECORD_FILE } from '#lessons/engine/record.ts'
import { SHOP_MANIFEST } from '../../kit/examples/shop/releases.ts'
import { changedStepLines, mergeVersions } from '../update/merge-versions.ts'
import type { Tree } from '../update/repository.ts'
import { pagesOfDeletedText } from './moved-steps.ts'
import { changedFiles, isBelow, isNeeded, MINE, removedPaths } from './teachers-changes.ts'

const REPLACED = ['checker', 'cli', 'kit', 'labs', 'solutions']
/** Hashes of the files that the teacher had changed in earlier versions, one a line. They are no work of a student. */
const TEACHERS_VERSIONS = '.handed-out-before'

type Hashes = Readonly<Record<string, string>>
type Files = ReadonlyMap<string, string | Buffer>

export interface Written {
  /** Where an older edition lies now, with the work as it was: relative to the folder. */
  readonly previous: string | undefined
  /** Labs in which somebody's work was migrated into the new stubs. */
  readonly migrated: readonly string[]
  /** The steps with somebody's work that ask for something new, a sentence each. */
  readonly changedSteps: readonly string[]
  /** What to look at, a line each. */
  readonly notes: readonly string[]
}

/**
 * @param exports of the version that the edition is made of
 * @param backups the place for the previous version: `beside` a teacher's folder, so that students do not get it. In
 * such a folder, what the teacher has changed or removed stays so
 */
export function writeEdition(
  folder: string,
  edition: Files,
  exports: Exports,
  backups: 'inside' | 'beside' = 'inside',
): Written {
  const texts = new Map<string, string | Buffer>()
  const keep = (text: string | Buffer) => {
    const id = createHash('sha256').update(text).digest('hex').slice(0, 32)
    texts.set(id, text)
    return id
  }
  const treeOf = (files: Files): Tree => new Map([...files].map(([path, text]) => [path, { mode: '', id: keep(text) }]))
  const target = treeOf(new Map([...edition].filter(([path]) => path !== HANDED_OUT)))
  const isOld = hasEdition(folder)
  const notes: string[] = []
  const hashes = isOld ? readHashes(folder, notes) : undefined
  const { base, mine } = isOld
    ? readWork(folder, hashes, [...target.keys()], treeOf)
    : { base: new Map(), mine: new Map() }
  const isTeachers = backups === 'beside'
  const handedOut = isTeachers ? Object.keys(hashes ?? {}) : []
  const gone = [...removedPaths(folder, handedOut), ...pagesOfDeletedText(folder, handedOut, [...target.keys()])]
  const removed = gone.filter((path) => !isNeeded(path))
  const restored = gone.filter((path) => isNeeded(path) && [...target.keys()].some((file) => isBelow(file, [path])))
  const changed = changedFiles(base, mine)
  const ofTeacher = String(edition.get(TEACHERS_VERSIONS) ?? '').split('\n')
  for (const [path, entry] of changed) if (ofTeacher.includes(entry.id)) base.set(path, entry)
  const kept = changed.filter(([path]) => isTeachers && target.has(path))
  const newer = kept.filter(([path, { id }]) => ![id, base.get(path)?.id].includes(target.get(path)!.id))
  // The teacher's file wins if the kit's seems not to have changed.
  for (const [path] of kept) base.set(path, target.get(path)!)
  // A student's work in a lab that has left stays in place, but a teacher's folder is handed out.
  for (const lab of existsSync(join(folder, 'labs')) && isOld && isTeachers ? labNames(folder) : []) {
    const own = [...mine.keys()].filter((path) => path.startsWith(`labs/${lab}/src/`))
    if ([...target.keys()].some((path) => path.startsWith(`labs/${lab}/src/`))) continue
    if (own.some((path) => mine.get(path)!.id !== base.get(path)?.id)) {
      notes.push(`labs/${lab} is no longer part of this edition. Its written parts are in the previous edition.`)
    }
    for (const path of own) for (const tree of [mine, base]) tree.delete(path)
  }
  const merged = mergeVersions(
    { base, mine, target, exports },
    {
      readTexts: (ids) => new Map([...ids].map((id) => [id, toEditable(Buffer.from(texts.get(id) ?? ''))])),
      writeTexts: (written) => written.map((text) => keep(fromEditable(text))),
      // Of most files, only the hash of the old version is known.
      mergeTexts: () => undefined,
    },
  )
  const outdated = Object.keys(hashes ?? {}).filter((path) => !merged.tree.has(path) && !path.split('/').includes('..'))
  const previous = isOld ? backUp(folder, [...target.keys(), ...outdated], backups) : undefined
  for (const path of outdated) rmSync(join(folder, path), { force: true })
  const files = [...merged.tree]
    .filter(([path]) => !isBelow(path, removed) && !(isTeachers && MINE.test(path)))
    .map(([path, { id }]) => [path, texts.get(id)!] as const)
  const newHashes = Object.fromEntries([...target].map(([path, { id }]) => [path, id]))
  writeFiles(folder, [...files, [HANDED_OUT, JSON.stringify(newHashes)]])
  const { changedSteps } = merged
  const migrated = new Set(merged.migrated.map((path) => path.split('/')[1]!))
  if (!isTeachers || !previous)
    return { previous, migrated: [...migrated], changedSteps, notes: [...notes, ...merged.notes] }

  writeFiles(
    join(folder, previous),
    newer.map(([path]) => [`${path}.new`, edition.get(path)!] as const),
  )
  const unmerged = moveUnmerged(folder, previous)
  const versions = changed.map(([, { id }]) => `${id}\n`).join('')
  if (versions !== '') appendFileSync(join(folder, TEACHERS_VERSIONS), versions)
  notes.push(
    ...newer.map(
      ([path]) =>
        `${path} stays as you have changed it. Merge the kit's new one into it: ${path}.new in the previous version`,
    ),
    ...unmerged.map((path) => `${path} is now in the previous version, so that you do not hand it out`),
    ...removed.map((path) => `${path} stays removed`),
    ...restored.map((path) => `${path} is back, because the edition cannot run without it`),
    ...merged.notes.map((note) => note.replace(/yours is kept as .*/, 'yours is in the previous version')),
  )
  return { previous, migrated: [...migrated], changedSteps, notes }
}

/** Earlier versions left `.mine` files in a teacher's folder. Returns the paths of those that were still there. */
function moveUnmerged(folder: string, previous: string): string[] {
  const paths = listFiles(folder, true).filter((path) => MINE.test(path) && !/^(\.git|node_modules)\//.test(path))
  for (const path of paths) {
    cpSync(join(folder, path), join(folder, previous, path))
    rmSync(join(folder, path))
  }
  return paths
}

/** Returns undefined if the file is missing or damaged. A damaged one is set aside, with a note. */
function readHashes(folder: string, notes: string[]): Hashes | undefined {
  const file = join(folder, HANDED_OUT)
  if (!existsSync(file)) return undefined
  try {
    const hashes: unknown = JSON.parse(readFileSync(file, 'utf8'))
    const isFile = (path: string) => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile() ?? true
    const isEntry = ([path, hash]: [string, unknown]) => typeof hash === 'string' && isFile(path)
    const isObject = typeof hashes === 'object' && hashes !== null && !Array.isArray(hashes)
    if (isObject && Object.entries(hashes).every(isEntry)) {
      // Earlier versions handed out the junk of the teacher's folder.
      return Object.fromEntries(Object.entries(hashes).filter(([path]) => !isJunk(path)))
    }
  } catch {
    // It is set aside below.
  }
  const aside = basename(setAside(file))
  notes.push(
    `${HANDED_OUT} was damaged, and is now ${aside}. Your work in labs/*/src and your record of lessons ` +
      'are kept. If you have changed or added other files, take them from the previous version.',
  )
  return undefined
}

/**
 * The files as they were handed out, and as they are now. One that was deleted comes back.
 *
 * @param coming the paths of the new version, at which the owner of the folder may have files of their own
 */
function readWork(
  folder: string,
  hashes: Hashes | undefined,
  coming: readonly string[],
  treeOf: (files: Files) => Tree,
) {
  const present = REPLACED.flatMap((each) => listFiles(join(folder, each), true).map((path) => `${each}/${path}`))
  const paths = [...new Set([...Object.keys(hashes ?? {}), ...present, ...coming])].filter((path) =>
    existsSync(join(folder, path)),
  )
  const now = treeOf(new Map(paths.map((path) => [path, readFileSync(join(folder, path))])))
  const base = new Map(Object.entries(hashes ?? {}).map(([path, id]) => [path, { mode: '', id }]))
  for (const [path, entry] of now) {
    if (path.includes(`/${STUBS}/`)) base.set(path.replace(`/${STUBS}/`, '/src/'), entry)
    // Without hashes, as in the first editions, only the labs' sources and the record are known to be somebody's work.
    const isWork = /^labs\/[^/]+\/src\//.test(path) || [RECORD_FILE, SHOP_MANIFEST].includes(path)
    if (!hashes && !isWork) base.set(path, entry)
  }
  return { base, mine: new Map([...base, ...now]) }
}

/** What the owner of the folder should know, a line each. */
export function describeWritten({ previous, migrated, changedSteps, notes }: Written): string[] {
  return [
    ...(migrated.length > 0 ? [`The written parts of ${migrated.join(', ')} are in the new version, too.`] : []),
    ...changedStepLines({ changedSteps }),
    ...(previous ? [`The previous version is in ${previous}`] : []),
    ...(notes.length > 0 ? ['Please check these files:', ...notes.map((note) => `  ${note}`)] : []),
  ]
}

/** Whether an edition may be written here without covering what somebody else has put there. */
export function isFree(folder: string): boolean {
  if (!existsSync(folder)) return true
  return statSync(folder).isDirectory() && (listFolder(folder).every((name) => name === '.git') || hasEdition(folder))
}

/** A workshop is written like an edition, but is the whole kit. No edition has the checker. */
export function isWorkshop(folder: string): boolean {
  return existsSync(join(folder, 'checker', 'judge'))
}

export function hasEdition(folder: string): boolean {
  if (existsSync(join(folder, HANDED_OUT))) return true
  return (
    existsSync(join(folder, 'labs')) && labNames(folder).some((lab) => existsSync(join(folder, 'labs', lab, STUBS)))
  )
}

/**
 * Files that the new edition does not have must not stay, and none may be lost.
 *
 * @param written paths that will be written or removed
 */
function backUp(folder: string, written: readonly string[], backups: 'inside' | 'beside'): string {
  const home = backups === 'inside' ? '.' : join('..', `${basename(folder)}-backups`)
  const free = join(home, backupFolder(join(folder, home), 'edition', new Date()))
  mkdirSync(join(folder, free), { recursive: true })
  for (const each of REPLACED) {
    if (existsSync(join(folder, each))) renameSync(join(folder, each), join(folder, free, each))
  }
  // Of the other folders, only these files change.
  for (const path of written) if (existsSync(join(folder, path))) cpSync(join(folder, path), join(folder, free, path))
  return free
}
