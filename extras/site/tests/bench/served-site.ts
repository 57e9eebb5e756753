/** The site of `npm run guide -- --serve`, as a reader meets it: each page and script is made for its first request. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { openBrowser } from '#testing/open-browser.ts'
import type { Benchmark } from '#tests/bench/benchmark.ts'

const TEXTS = ['read-3.3.html', 'read-1.1.html', 'read-probes.html', 'read-2.4.html', 'lab-5.html']
const STEP = '4.3'
const TIMEOUT_MS = 60_000

export const servedSite: Benchmark = {
  name: 'served-site',
  about:
    'npm run guide -- --serve in Chromium: from the command to the front page, and then ' +
    'to the text of some chapters and guides, to the first hits of a search, and to the editor of a step and its first verdict',

  async run({ quick, signal, progress, measured, cleanup }) {
    const profile = mkdtempSync(join(tmpdir(), 'served-site-'))
    cleanup(() => rmSync(profile, { recursive: true, force: true }))
    const { browser, page } = await openBrowser(profile)
    cleanup(() => browser.close())
    await page.setViewport({ width: 1366, height: 768 })
    page.setDefaultTimeout(TIMEOUT_MS)
    const time = async (what: string, work: () => Promise<unknown>) => {
      signal.throwIfAborted()
      progress(what)
      const startMs = performance.now()
      await work()
      measured({ what, unit: 's', value: (performance.now() - startMs) / 1000 })
    }
    /** The text comes before the page's scripts, so this does not wait for them. */
    const read = async (address: string) => {
      await page.evaluate(`location.assign('${address}')`)
      await page.waitForFunction(
        `location.href === '${address}' && performance.getEntriesByName('first-contentful-paint').length > 0`,
      )
    }

    for (let round = 0; round < (quick ? 1 : 5); round++) {
      const args = ['cli/start.mjs', 'guide', '--serve', '--port', '0']
      const server = spawn(process.execPath, args, { cwd: repositoryRoot, stdio: ['ignore', 'pipe', 'inherit'] })
      cleanup(() => server.kill())
      let site = ''
      await time('from the command to the front page', async () => {
        const [greeting] = await once(server.stdout, 'data', { signal })
        site = /http:\S+/.exec(String(greeting))![0]
        await read(site)
      })
      await page.waitForFunction("document.readyState === 'complete'")
      for (const name of TEXTS) await time(`the text of ${name}`, () => read(site + name))
      await page.waitForSelector('#query', { visible: true })
      await time('the first search', async () => {
        await page.type('#query', 'evicted')
        await page.waitForSelector('#found li a')
      })
      await time(`the editor of step ${STEP}`, async () => {
        await read(`${site}lab-${STEP}.html`)
        await page.waitForSelector('.cm-content')
      })
      await time('its first Run', async () => {
        await page.click('#run')
        await page.waitForSelector('.verdict.open')
      })
      await page.goto('about:blank')
      server.kill()
    }
  },
}
