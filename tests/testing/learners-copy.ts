/** A copy of the kit as a new learner may have it: its path has a space and an accent, and every folder has junk. */

import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { extname, join, relative } from 'node:path'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { KIT_FOLDERS } from '#kit/kit-folders.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { withSlashes } from '#loading/component-sources.ts'
import { createFolderWithPackages } from '#loading/folder-with-packages.ts'

const COPIED = [...KIT_FOLDERS, 'package.json', 'package-lock.json', 'tsconfig.json']
/** No command of a learner needs these, and to copy a file is slow on some systems. */
const LEFT_OUT = /^(kit|checker|cli|extras)\/.*\.test\.ts$/
/** npm's record of the installed packages. Without it, the first command would install them again. */
const INSTALLED = 'node_modules/.package-lock.json'
/** A Mac writes the accent as a character of its own. */
const NAME = process.platform === 'win32' ? 'Renée first day-' : 'Rene\u0301e first day-'
const NOT_TEXT = Buffer.from([0, 5, 22, 7, 255])

/** Returns its folder, which the caller removes. */
export function createLearnersCopy(): string {
  const root = createFolderWithPackages(NAME, join(repositoryRoot, 'node_modules'))
  const filter = (path: string) => !LEFT_OUT.test(withSlashes(relative(repositoryRoot, path)))
  for (const path of [...COPIED, INSTALLED].filter((each) => !existsSync(join(root, each)))) {
    cpSync(join(repositoryRoot, path), join(root, path), { recursive: true, filter })
  }
  rmSync(join(root, 'labs/lesson-record.json'), { force: true })
  writeFiles(join(root, 'labs/03-scheduler/src'), generateStubTree(root, '03-scheduler').files)
  leaveJunkFiles(root)
  return root
}

/** In this folder and all below it: Finder's file, and a `._NAME` for one file of each type. */
export function leaveJunkFiles(folder: string): void {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => name !== 'node_modules')
  const byType = new Map(entries.map(({ name }) => [extname(name), `._${name}`]))
  for (const name of ['.DS_Store', ...byType.values()]) writeFileSync(join(folder, name), NOT_TEXT)
  for (const entry of entries) if (entry.isDirectory()) leaveJunkFiles(join(folder, entry.name))
}
