/** Steps and puzzles, as a newcomer opens them: from a folder, in a tab of Chromium that has nothing stored. */

import { setTimeout as sleep } from 'node:timers/promises'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { Benchmark } from '#tests/bench/benchmark.ts'
import { siteFiles } from '../../build/site-files.ts'
import { readPuzzles } from '../../puzzle/read-puzzles.ts'
import { openSite } from '../site-in-browser.ts'

const STEPS = ['1.1', '2.3', '3.4']
const TIMEOUT_MS = 60_000
/** A reader changes the lines between two runs. In that time, the page starts the next Worker. */
const EDITING_MS = 1000
/** Runs a puzzle, and resolves with the milliseconds until the browser has painted the result. */
const TIME_OF_RUN = `new Promise((resolve) => {
  const startMs = performance.now()
  const afterPaint = () => requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - startMs)))
  new MutationObserver(afterPaint).observe(document.getElementById('puzzle-result'), { childList: true })
  document.getElementById('run-puzzle').click()
})`

export const stepPage: Benchmark = {
  name: 'step-page',
  about:
    'The page of a step in Chromium: from its opening to its text, to its judged tests, and ' +
    'to its first type error. For each puzzle: from a click on Run to its figure',

  async run({ quick, signal, progress, row, measured, cleanup }) {
    progress('building the site')
    const site = await openSite(await siteFiles(repositoryRoot))
    cleanup(site.close)
    const { page } = site
    await page.setViewport({ width: 1440, height: 900 })
    page.setDefaultTimeout(TIMEOUT_MS)
    const open = async (step: string) => {
      signal.throwIfAborted()
      await site.open('glossary.html')
      await page.evaluate('localStorage.clear()')
      await site.open(`lab-${step}.html`)
      await page.waitForSelector('.cm-content')
    }
    /** @param time an expression of the page, in milliseconds since it was opened */
    const report = async (what: string, time = 'performance.now()') =>
      measured({ what, unit: 's', value: Number(await page.evaluate(time)) / 1000 })

    for (const step of STEPS) {
      await row(`step ${step}`, async () => {
        for (let round = 0; round < (quick ? 1 : 5); round++) {
          await open(step)
          await page.click('#run')
          await page.waitForSelector('.verdict.open')
          await report(`step ${step}: tests judged`)
          await report(`step ${step}: text`, "performance.getEntriesByName('first-contentful-paint')[0].startTime")

          await open(step)
          await page.click('.parts button')
          await page.keyboard.type('unknownName;')
          await page.waitForSelector('.cm-lintRange-error')
          await report(`step ${step}: a type error is marked`)
        }
      })
    }

    for (const { puzzle } of readPuzzles(repositoryRoot, readCatalog())) {
      await row(`puzzle ${puzzle.step}`, async () => {
        await site.open(`puzzle-${puzzle.step}.html`)
        await page.locator('#show-hint').click()
        // The repair takes longest, because all situations are played with it.
        await page.locator('#show-repair').click()
        await page.waitForSelector('.puzzle-ending')
        for (let round = 0; round < (quick ? 1 : 5); round++) {
          await sleep(EDITING_MS, undefined, { signal })
          const value = Number(await page.evaluate(TIME_OF_RUN))
          measured({ what: 'any puzzle: a run is drawn', unit: 'ms', value })
          measured({ what: `puzzle ${puzzle.step}: a run is drawn`, unit: 'ms', value })
        }
      })
    }
  },
}
