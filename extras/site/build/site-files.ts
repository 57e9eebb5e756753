/**
 * All files of the site by name, in one folder and with relative links: it can be served, or opened from a USB stick
 * without a network.
 */

import { createHash } from 'node:crypto'
import { setImmediate as yieldToTimers } from 'node:timers/promises'
import { readAddresses } from '#course/addresses.ts'
import { bundlePage } from '#loading/bundle-page.ts'
import type { Content } from '../course-data/recipes.ts'
import { sitemap } from '../frame/page-head.ts'
import { siteRecipes } from './site-recipes.ts'

export type SiteFiles = ReadonlyMap<string, Content>

const SCRIPT_OR_STYLES = /<(script src|link rel="stylesheet" href)="[^"]+/g

export async function siteFiles(root: string): Promise<SiteFiles> {
  const files = new Map<string, Content>()
  for (const group of siteRecipes(root, { isServed: false })) {
    for (const [name, make] of await group()) {
      // The progress line can move.
      await yieldToTimers()
      files.set(name, await make())
    }
  }
  addVersion(files)
  const { site } = readAddresses(root)
  if (site) files.set('sitemap.xml', sitemap([...files.keys()], site))
  files.set('service-worker.js', serviceWorker(files))
  return files
}

/** Hosts let browsers keep files for a while. A new page must not get the old scripts and styles, so it names their version. */
function addVersion(files: Map<string, Content>): void {
  const hash = createHash('sha256')
  for (const [name, content] of files) if (/\.(js|css)$/.test(name)) hash.update(content)
  const version = hash.digest('hex').slice(0, 8)
  for (const [name, content] of files) {
    if (name.endsWith('.html')) files.set(name, String(content).replace(SCRIPT_OR_STYLES, `$&?v=${version}`))
  }
}

/** It lists all other files. So it changes with any of them, and browsers then renew their offline copy. */
export function serviceWorker(files: SiteFiles): string {
  const digest = (content: Content) => createHash('sha256').update(content).digest('base64')
  const digests = JSON.stringify(Object.fromEntries([...files].map(([name, content]) => [name, digest(content)])))
  const code = bundlePage(new URL('./page/service-worker.ts', import.meta.url))
  return `const DIGESTS = ${digests}\nconst VERSION = '${digest(digests)}';\n${code}`
}
