/** The program that `take-zip.ts` starts inside the new edition: `take-edition.ts <folder of the old one>`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readExports } from '#course/migrate/homes.ts'
import { repositoryRoot as edition } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { describeRunningClusters } from '../update/running-clusters.ts'
import { hasEdition } from './folder-kind.ts'
import { writeStudentsFolder } from './write-students-folder.ts'
import { describeWritten } from './written.ts'

const [folder = ''] = process.argv.slice(2)
const running = describeRunningClusters(folder)
if (running) {
  console.error(running)
  process.exitCode = 1
} else if (hasEdition(folder)) {
  const paths = listFiles(edition, true).filter((path) => !/^(node_modules|\.lab)\//.test(path))
  const files = new Map(paths.map((path) => [path, readFileSync(join(edition, path))]))
  const written = writeStudentsFolder(folder, files, readExports(edition))
  console.log(
    [...describeWritten(written), 'You have the version of that download. Continue with: npm run lab'].join('\n'),
  )
} else {
  console.error(
    `${folder} was not handed out as a zip. Without a file, "npm run update" takes the new version from your repository.`,
  )
  process.exitCode = 1
}
