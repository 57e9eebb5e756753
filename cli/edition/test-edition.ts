/** For tests: an edition with lab 3 as a student has it, in a folder of its own. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { readCatalog } from '#course/catalog.ts'
import { readExports } from '#course/migrate/homes.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import type { EditionFiles } from './add-on-edition.ts'
import { editionFiles } from './edition-files.ts'
import { writeStudentsFolder } from './write-students-folder.ts'

export interface WrittenEdition {
  readonly folder: string
  readonly files: EditionFiles
  /** Runs a command of the edition, and returns its output. Rejects with the output if the exit code is not 0. */
  run(...args: string[]): Promise<string>
  remove(): void
}

export async function writeEditionOfLab3(): Promise<WrittenEdition> {
  const folder = mkdtempSync(join(tmpdir(), 'edition-'))
  const offered = readCatalog().filter((lab) => lab.number === 3)
  const files = await editionFiles(root, offered)
  writeStudentsFolder(folder, files, readExports(root))
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'dir')
  return {
    folder,
    files,
    async run(...args) {
      const options = { cwd: folder, env: { ...process.env, NO_COLOR: '1' } }
      const { stdout } = await promisify(execFile)(process.execPath, ['cli/start.mjs', ...args], options)
      return stdout
    },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  }
}
