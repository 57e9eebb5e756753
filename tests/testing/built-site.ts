/** The site for tests. A run of `npm test` builds it once, and keeps it in a folder that ends with the run. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { repositoryRoot } from '#kit/repository-root.ts'
import { replaceFile } from '#loading/cache.mjs'
import type { SiteFiles } from '#pages/site/site-files.ts'

export async function builtSite(): Promise<SiteFiles> {
  const folder = process.env.TEST_RUN_FOLDER
  if (!folder) return build()
  const file = join(folder, 'site')
  if (existsSync(file)) return deserialize(readFileSync(file)) as SiteFiles
  const files = await build()
  replaceFile(file, serialize(files))
  return files
}

async function build(): Promise<SiteFiles> {
  // It takes seconds to load the builder, and most tests find the site built.
  const { siteFiles } = await import('#pages/site/site-files.ts')
  return siteFiles(repositoryRoot)
}
