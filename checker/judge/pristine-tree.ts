/**
 * A fresh copy of the kit for one submission: our tests, kit and solutions, generated stubs, and beside them the learner's
 * files, which the judge migrates into the stubs. What a submission leaves out is as if it had not been begun.
 */
import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type Exports, readExports } from '#course/migrate/homes.ts'
import type { Files } from '#course/migrate/migrate-lab.ts'
import { readReleasedStubs } from '#course/migrate/released-stubs.ts'
import { RECORDED_STUBS } from '#course/migrate/releases.ts'
import { generateStubTree, labNames, type StubTree } from '#course/stubs/stub-tree.ts'
import { kitFoldersIn } from '#kit/kit-folders.ts'
import { copyWithoutJunk } from '#kit/system/copy.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { createFolderWithPackages } from '#loading/folder-with-packages.ts'
import type { Submission } from '../shared/submission.ts'
import { copyHiddenTests } from './hidden-tests.ts'
import { EXPORTS, SUBMITTED } from './migrate-submission.ts'

/** What every submission needs, and takes long to compute: the stubs of all labs, and the location of each export. */
export interface KitParts {
  readonly root: string
  readonly stubs: ReadonlyMap<string, StubTree>
  readonly exports: Exports
  /** The folder of `--hidden`. */
  readonly hidden?: string | undefined
}

export function readKitParts(root: string, hidden?: string): KitParts {
  return {
    root,
    hidden,
    stubs: new Map(labNames(root).map((lab) => [lab, generateStubTree(root, lab)])),
    exports: readExports(root),
  }
}

export interface PristineTree {
  readonly root: string
  /** Labs in which a file differs from its stub; the others need not be run. */
  readonly edited: readonly string[]
  remove(): void
}

/** The folder of a process that was just killed may still be in use. */
const REMOVE_RETRIES = 10

/** An installed kit has no lock file. */
const FILES = ['package.json', 'package-lock.json', 'tsconfig.json', 'labs/tsconfig.json']

export function createPristineTree(parts: KitParts, submission: Submission): PristineTree {
  const { root: source, stubs, exports, hidden } = parts
  // The labs are copied below, without the learner's files.
  const folders = kitFoldersIn(source).filter((folder) => folder !== 'labs')
  const files = FILES.filter((path) => existsSync(join(source, path)))
  const root = createFolderWithPackages('brain-and-muscle-checker-', packagesOf(source))
  for (const path of [...folders, ...files]) copyWithoutJunk(join(source, path), join(root, path))
  writeFileSync(join(root, EXPORTS), JSON.stringify([...exports]))
  const edited: string[] = []
  for (const [lab, tree] of stubs) {
    const learners = join(source, 'labs', lab, 'src')
    cpSync(join(source, 'labs', lab), join(root, 'labs', lab), { recursive: true, filter: (path) => path !== learners })
    if (hidden) copyHiddenTests(hidden, join(root, 'labs', lab))
    const own = submission.labs.get(lab) ?? new Map<string, string>()
    writeFiles(join(root, 'labs', lab, 'src'), tree.files)
    writeFiles(join(root, 'labs', lab, SUBMITTED), own)
    if (differs(tree, own)) edited.push(lab)
  }
  return { root, edited, remove: () => rmSync(root, { recursive: true, force: true, maxRetries: REMOVE_RETRIES }) }
}

/** npm puts the packages that an installed kit needs inside its folder, or beside it. */
function packagesOf(kit: string): string {
  const inside = join(kit, 'node_modules')
  return existsSync(join(inside, 'vitest')) ? inside : dirname(kit)
}

/** From the stubs of this version and those of all releases. */
function differs(stubs: StubTree, own: Files): boolean {
  const known = [stubs.files, ...RECORDED_STUBS.map((release) => readReleasedStubs(stubs.lab, release))]
  return [...own].some(([path, text]) => {
    const unix = text.replaceAll('\r\n', '\n')
    return known.every((files) => files.get(path) !== unix)
  })
}
