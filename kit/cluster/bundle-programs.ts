/**
 * The components' programs, ready to run: each entry of kit/cluster/programs, bundled into one JavaScript file.
 *
 * Eleven processes that each compile TypeScript on the fly would take the first seconds of a cluster's life; bundling takes
 * a fraction of one. A second start finds the bundles of the first one, unless a source has changed since.
 */

import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BundleOptions } from './build-programs.ts'
import type { ClusterDirectory } from './cluster-directory.ts'
import { PROGRAMS, type Program } from './components.ts'

export type { BundleOptions }

/** @param mine the learner's labs, "3" or "1,4" or "all". Throws with the file and line of a syntax error. */
export async function bundlePrograms(directory: ClusterDirectory, mine: string | undefined): Promise<void> {
  await ensureBundle({ programs: PROGRAMS, directory: directory.programs, mine })
}

/** Makes the bundle only if the directory has none of the same sources. */
export async function ensureBundle(options: BundleOptions): Promise<void> {
  const record = join(options.directory, 'sources.sha256')
  const sources = digestOfSources(options.mine)
  if (existsSync(record) && readFileSync(record, 'utf8') === sources) return
  // Until the new bundle is complete, none is on record.
  rmSync(record, { force: true })
  await bundle(options)
  writeFileSync(record, sources)
}

/** Changes with every file that may get into a bundle. Sizes and times are enough, and take milliseconds. */
function digestOfSources(mine = ''): string {
  const own = ['kit', 'labs', 'solutions'].flatMap((folder) =>
    readdirSync(join(repositoryRoot, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && /\.(ts|mjs)$/.test(entry.name))
      .map((entry) => join(entry.parentPath, entry.name)),
  )
  // npm writes its record anew whenever it changes a package. If the kit is a package itself, it lies in the same folder.
  const packages = ['package.json', 'node_modules/.package-lock.json', '../.package-lock.json']
  const hash = createHash('sha256').update(mine)
  for (const file of [...own, ...packages.map((path) => join(repositoryRoot, path))]) {
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats) hash.update(`\0${file} ${stats.size} ${stats.mtimeMs}`)
  }
  return hash.digest('hex')
}

export async function bundle(options: BundleOptions): Promise<void> {
  // Loaded only now: a second start does not need esbuild.
  const { buildPrograms } = await import('./build-programs.ts')
  await buildPrograms(options)
}

export function programFile(directory: ClusterDirectory, program: Program): string {
  return join(directory.programs, `${program}.mjs`)
}
