/** The site for tests. A run of `npm test` builds it once, and keeps it in a folder that ends with the run. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { repositoryRoot } from '#kit/repository-root.ts'
import { replaceFile } from '#kit/system/files.mjs'
import { testRunFolder } from '#loading/test-run-folder.mjs'
import type { SiteFiles } from '../build/site-files.ts'

export async function builtSite(): Promise<SiteFiles> {
  const folder = testRunFolder()
  if (!folder) return build()
  const file = join(folder, 'site')
  if (existsSync(file)) return deserialize(readFileSync(file)) as SiteFiles
  const files = await build()
  replaceFile(file, serialize(files))
  return files
}

/**
 * The same site, but its offline copy has no other pages than these. A browser needs seconds to copy all pages, and one
 * test of the book does that.
 */
export function withOfflinePages(files: SiteFiles, pages: readonly string[]): Map<string, string | Buffer> {
  const worker = String(files.get('service-worker.js'))
  const all = /^const DIGESTS = (.*)/.exec(worker)![1]!
  const kept = Object.entries(JSON.parse(all)).filter(([name]) => !name.endsWith('.html') || pages.includes(name))
  return new Map(files).set('service-worker.js', worker.replace(all, JSON.stringify(Object.fromEntries(kept))))
}

async function build(): Promise<SiteFiles> {
  // It takes seconds to load the builder, and most tests find the site built.
  const { siteFiles } = await import('../build/site-files.ts')
  return siteFiles(repositoryRoot)
}
