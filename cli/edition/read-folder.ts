/**
 * The three versions that a merge needs, for a folder without Git: as it was handed out, as it is now, and as it comes.
 * A file's hash is its id. Of most files that were handed out, only that hash is known.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { HANDED_OUT, STUBS } from '#course/stubs/stub-tree.ts'
import { fromEditable, toEditable } from '#kit/editable-text.ts'
import { KIT_FOLDERS } from '#kit/kit-folders.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { setAside } from '#kit/system/files.mjs'
import type { Contents } from '../update/merge-versions.ts'
import type { Tree } from '../update/repository.ts'
import { hasEdition } from './folder-kind.ts'
import { type Hashes, handedOutHashes } from './handed-out-hashes.ts'

/** By path from the folder. */
export type Files = ReadonlyMap<string, string | Buffer>

/** Hashes of the files that the teacher had changed in earlier versions, one a line. They are no work of a student. */
export const TEACHERS_VERSIONS = '.handed-out-before'

/** A copy of package.json. With its text, the next update can tell which fields the learner has changed. */
const PACKAGES_AS_HANDED_OUT = '.handed-out-package.json'

export interface FolderVersions {
  /** Whether the folder has an older edition. Otherwise, `base` and `mine` are empty. */
  readonly isOld: boolean
  readonly base: Tree
  /** The present files. One that was deleted is here as it was handed out, so that it comes back. */
  readonly mine: Tree
  readonly target: Tree
  /** The paths of the older edition. There are none if its hashes are not known. */
  readonly handedOut: readonly string[]
  readonly contents: Contents
  /** The content of a file of the folder, of the new version, or of the merge. */
  contentOf(id: string): string | Buffer
  /** What the owner of the folder should look at. */
  readonly notes: readonly string[]
}

/** @param coming the files of the new version */
export function readFolder(folder: string, coming: Files): FolderVersions {
  const texts = new Map<string, string | Buffer>()
  const keep = (text: string | Buffer) => {
    const id = createHash('sha256').update(text).digest('hex').slice(0, 32)
    texts.set(id, text)
    return id
  }
  const target = new Map([...coming].map(([path, text]) => [path, { mode: '', id: keep(text) }]))
  target.delete(HANDED_OUT)
  const packages = target.get('package.json')
  if (packages) target.set(PACKAGES_AS_HANDED_OUT, packages)

  const isOld = hasEdition(folder)
  const notes: string[] = []
  const hashes = readHashes(folder, notes)
  const handedOut = Object.keys(hashes ?? {})
  // The owner of the folder may have files of their own at the paths of the new version.
  const paths = isOld ? presentPaths(folder, [...handedOut, ...target.keys()]) : []
  const present = new Map(paths.map((path) => [path, { mode: '', id: keep(readFileSync(join(folder, path))) }]))
  const base = baseOf(hashes, present, target)

  return {
    isOld,
    base,
    mine: new Map([...base, ...present]),
    target,
    handedOut,
    contents: {
      readTexts: (ids) => new Map([...ids].map((id) => [id, toEditable(Buffer.from(texts.get(id) ?? ''))])),
      writeTexts: (written) => written.map((text) => keep(fromEditable(text))),
      // A merge of lines needs the text of the old version.
      mergeTexts: () => undefined,
    },
    contentOf: (id) => texts.get(id)!,
    notes,
  }
}

/** All files in the kit's folders, and those of the other paths that exist. */
function presentPaths(folder: string, others: readonly string[]): string[] {
  // An edition lacks some of these folders.
  const ofKit = KIT_FOLDERS.flatMap((each) => listFiles(join(folder, each), true).map((path) => `${each}/${path}`))
  return [...new Set([...others, ...ofKit])].filter((path) => existsSync(join(folder, path)))
}

function baseOf(hashes: Hashes | undefined, present: Tree, target: Tree): Tree {
  const base = new Map(Object.entries(hashes ?? {}).map(([path, id]) => [path, { mode: '', id }]))
  // Without hashes, only the labs' sources and what lies beside the labs, such as a manifest, are known to be work.
  const isWork = (path: string) => /^labs\/[^/]+\/src\//.test(path) || (/^labs\/[^/]+$/.test(path) && !target.has(path))
  for (const [path, entry] of present) {
    if (path.includes(`/${STUBS}/`)) base.set(path.replace(`/${STUBS}/`, '/src/'), entry)
    if (!hashes && !isWork(path)) base.set(path, entry)
  }
  return base
}

/** Returns undefined if the file is missing or damaged. A damaged one is set aside, with a note. */
function readHashes(folder: string, notes: string[]): Hashes | undefined {
  const file = join(folder, HANDED_OUT)
  const hashes = handedOutHashes(folder)
  if (hashes || !existsSync(file)) return hashes
  const aside = basename(setAside(file))
  notes.push(
    `${HANDED_OUT} was damaged, and is now ${aside}. Your work in labs/*/src and your record of lessons ` +
      'are kept. If you have changed or added other files, take them from the previous version.',
  )
  return undefined
}
