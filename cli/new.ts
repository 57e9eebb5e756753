/**
 * `brain-and-muscle new my-workshop`: creates a folder with all labs to work on.
 *
 * To take a new version of the package, install it and run the same command again. It replaces the tests and the given code, and
 * keeps what you have written in `labs/*\/src`.
 */

import { relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { readExports } from '#course/migrate/homes.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { hasEdition, isFree, isWorkshop } from './edition/folder-kind.ts'
import { workshopFiles } from './edition/workshop-files.ts'
import { writeStudentsFolder } from './edition/write-students-folder.ts'
import { describeWritten } from './edition/written.ts'
import { shellWord } from './shell/user-shell.mjs'

export async function main(args: string[]): Promise<number> {
  const [name, ...others] = parseArgs({ args, allowPositionals: true }).positionals
  if (!name || others.length > 0) throw new UsageError('Name one folder: brain-and-muscle new my-workshop')
  const folder = resolve(name)
  if (!isFree(folder)) throw new UsageError(`${folder} has other files in it. Name an empty folder, or a workshop.`)
  if (hasEdition(folder) && !isWorkshop(folder)) {
    throw new UsageError(
      `${folder} is an edition for a class, and a workshop would add the solutions to it. Name an empty folder, or a workshop.`,
    )
  }
  const written = writeStudentsFolder(folder, workshopFiles(root), readExports(root))
  console.log([`Your workshop is in ${folder}`, ...describeWritten(written)].join('\n'))
  const way = relative(process.cwd(), folder)
  console.log(`\nContinue with:\n${way ? `  cd ${shellWord(way)}\n` : ''}  npm run lab`)
  return 0
}
