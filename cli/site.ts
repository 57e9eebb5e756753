/**
 * `npm run site -- --out DIR`: writes the book, the lessons and the labs as web pages into a folder.
 *
 * The pages need no server and no network: copy the folder anywhere, and open `index.html` in a browser.
 */
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { createProgressLine } from '#course/terminal/progress-line.ts'
import { UsageError } from '#course/terminal/usage-error.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'

export async function main(args: string[]): Promise<number> {
  const { out } = parseArgs({ args, options: { out: { type: 'string' } } }).values
  if (!out) throw new UsageError('Which folder? For example: npm run site -- --out ../guides')
  const folder = resolve(out)
  const progress = createProgressLine(process.stdout)
  progress.show('Writing the pages')
  const { siteFiles } = await import('#pages/site/site-files.ts')
  writeFiles(folder, await siteFiles(repositoryRoot))
  progress.clear()
  console.log(`Open this page in a browser: ${join(folder, 'index.html')}`)
  return 0
}
