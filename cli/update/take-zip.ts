/**
 * Unpacks the zip with a new edition, and lets that version do the rest, as `take-version.mjs` does it with git.
 *
 * `take-zip.ts <folder of the old edition> <zip, or its unpacked folder>`
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { openPromise } from 'yauzl'
import { repositoryRoot } from '#kit/repository-root.ts'
import { copyWithoutJunk } from '#kit/system/copy.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { listFolder } from '#kit/system/junk-files.ts'

/** Editions of every version have this file. */
const PROGRAM = 'kit/workshop/update/take-edition.ts'
const NOT_OF_EDITION = ['node_modules', '.git', '.lab', '.cluster']

const [folder = '', file = ''] = process.argv.slice(2)
// Here it finds the packages that are installed.
const place = join(repositoryRoot, '.lab', 'update', 'version')
rmSync(place, { recursive: true, force: true })
try {
  if (!existsSync(file)) throw new Error('there is no such file.')
  if (statSync(file).isDirectory()) copyUnpacked()
  else await unpack()
  const program = listFiles(place).find((path) => path === PROGRAM || path.endsWith(`/${PROGRAM}`))
  if (!program) throw new Error('it has no new version of the kit. Is it the zip that your course hands out?')
  const args = ['--import', 'tsx', join(place, program), folder]
  process.exitCode = spawnSync(process.execPath, args, { cwd: place, stdio: 'inherit' }).status ?? 1
} catch (error) {
  console.error(`${file}: ${(error as Error).message}\nNothing has changed.`)
  process.exitCode = 1
} finally {
  rmSync(place, { recursive: true, force: true })
}

/** Copies nothing from a folder that is not a kit, such as the whole folder of downloads. */
function copyUnpacked(): void {
  // Windows unpacks a zip into one more folder.
  const names = listFolder(file)
  const edition = names.length === 1 ? join(file, names[0]!) : file
  if (!existsSync(join(edition, PROGRAM))) return
  if (realpathSync(edition) === realpathSync(folder)) throw new Error('this is your own folder. Name the new one.')
  for (const name of listFolder(edition).filter((each) => !NOT_OF_EDITION.includes(each))) {
    copyWithoutJunk(join(edition, name), join(place, name))
  }
}

async function unpack(): Promise<void> {
  const zip = await openPromise(file)
  for await (const entry of zip.eachEntry()) {
    const isFolder = entry.fileName.endsWith('/')
    if (isFolder || entry.fileName.split('/').some((name) => NOT_OF_EDITION.includes(name))) continue
    const path = join(place, entry.fileName)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, await buffer(await zip.openReadStreamPromise(entry)))
  }
}
