/** Opens the site in a real browser, from a folder. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { LaunchOptions, Page } from 'puppeteer-core'
import { openBrowser } from '#testing/open-browser.ts'
import type { SiteFiles } from '../build/site-files.ts'

export interface OpenSite {
  readonly page: Page
  /** Errors of its scripts. */
  readonly problems: readonly string[]
  /** The folder for downloads. */
  readonly downloads: string
  /** @param name `lab-3.2.html` */
  open(name: string): Promise<unknown>
  /** Leaves the open page, which may still save something, and then clears `localStorage`. */
  clearStorage(): Promise<void>
  close(): Promise<void>
}

export async function openSite(files: SiteFiles, options: LaunchOptions = {}): Promise<OpenSite> {
  const folder = mkdtempSync(join(tmpdir(), 'site-'))
  for (const [name, content] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  const downloads = join(folder, 'downloads')
  const { browser, page, problems } = await openBrowser(join(folder, 'profile'), {
    ...options,
    downloadBehavior: { policy: 'allow', downloadPath: downloads },
  })
  const open = (name: string) => page.goto(`${pathToFileURL(folder).href}/${name}`)
  return {
    page,
    problems,
    downloads,
    open,
    async clearStorage() {
      // No other file of the site opens so quickly.
      await open('icon.svg')
      await page.evaluate('localStorage.clear()')
    },
    async close() {
      await browser.close()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
