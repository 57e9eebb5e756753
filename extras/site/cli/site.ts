/**
 * `npm run site -- --out DIR`: writes the book, the lessons and the labs as web pages into a folder.
 *
 * The pages need no server and no network: copy the folder anywhere, and open `index.html` in a browser.
 *
 * If the folder has an earlier site, that site is replaced. Your own files in it stay, and are never overwritten.
 */
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { WRITTEN_FILES, WrittenFiles } from '#course/written-files.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import { refuseRepeatedOptions } from '#terminal/repeated-options.ts'
import { UsageError } from '#terminal/usage-error.ts'

const OPTIONS = { out: { type: 'string' } } as const

export async function main(args: string[]): Promise<number> {
  const { out } = parseArgs({ args, options: OPTIONS }).values
  refuseRepeatedOptions(args, OPTIONS)
  if (!out) throw new UsageError('Which folder? For example: npm run site -- --out ../guides')
  const folder = resolve(out)
  const written = new WrittenFiles(folder, () => refuseSiteWithoutList(folder))
  // Most folders with other pages have this one, and so are refused before the site is built.
  written.refuseToOverwrite(['index.html'])
  const progress = createProgressLine(process.stdout)
  progress.show('Writing the pages')
  const { siteFiles } = await import('../build/site-files.ts')
  const files = await siteFiles(repositoryRoot)
  progress.clear()
  written.replace(files, () => true)
  console.log(`Open this page in a browser: ${join(folder, 'index.html')}`)
  return 0
}

/** Without the list, we cannot tell which pages are ours. An outdated one would stay, and it may show a solution. */
function refuseSiteWithoutList(folder: string): [] {
  if (!existsSync(join(folder, 'service-worker.js'))) return []
  throw new UsageError(
    `Nothing was overwritten. ${folder} has a site, but no readable ${WRITTEN_FILES}, which lists the files that ` +
      'this command has written. Move your own files out of the folder, delete it, and run the command again.',
  )
}
