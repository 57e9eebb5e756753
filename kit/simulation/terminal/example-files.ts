/**
 * The manifests of `kit/examples`, as files for a terminal. This needs a disk: a page gets them when its site is built.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'

/** The book's chapters use these to look at cgroups, mounts and routes, which simulated pods do not have. */
const FOR_REAL_CONTAINERS = 'kit/examples/book/'

export function exampleFiles(root = repositoryRoot): Record<string, string> {
  const names = listFolder(join(root, 'kit/examples'), { recursive: true })
  const paths = names
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => `kit/examples/${name.replaceAll('\\', '/')}`)
    .filter((path) => !path.startsWith(FOR_REAL_CONTAINERS))
  return Object.fromEntries(paths.sort().map((path) => [path, readFileSync(join(root, path), 'utf8')]))
}
