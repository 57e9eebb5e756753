/**
 * The playground, as a newcomer opens it: from a folder, in Chromium. The memory of its cluster is measured in this
 * process, where time can run faster.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'puppeteer-core'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'

const PLAYGROUND = 'playground.html'
const TIMEOUT_MS = 60 * 60_000
const MINUTE_MS = 60_000
const CLICKS = 7

export const frontPage: Benchmark = {
  name: 'front-page',
  about: 'The playground: its start, a click and Back with 200 pods and after an hour, and the memory of its cluster',

  async run(context) {
    await context.row('the page in Chromium', () => measurePage(context))
    if (!context.quick) await context.row('memory', () => measureMemory(context))
  },
}

async function measurePage({ quick, signal, measured, progress, cleanup }: BenchContext): Promise<void> {
  const { siteFiles } = await import('#pages/site/site-files.ts')
  const { openSite } = await import('../testing/site-in-browser.ts')
  const site = await openSite(await siteFiles(repositoryRoot))
  cleanup(site.close)
  const { page } = site
  page.setDefaultTimeout(TIMEOUT_MS)
  await page.setViewport({ width: 1366, height: 768 })
  const waitFor = (expression: string) => page.waitForFunction(expression, { polling: 500, signal })
  async function open(): Promise<void> {
    await page.goto('about:blank')
    await site.open(PLAYGROUND)
    await page.waitForSelector('.pod.ready', { signal })
  }
  async function measureClicks(when: string): Promise<void> {
    for (let round = 0; round < CLICKS; round++) {
      const node = (await page.evaluate(HEADING)) === 'node-1' ? 'node-2' : 'node-1'
      const value = await timeOfClick(page, `.title[data-id="nodes//${node}"]`, HEADING)
      measured({ what: `a click ${when}`, unit: 'ms', value })
    }
  }
  async function measureBack(when: string): Promise<void> {
    await page.click('#pause')
    await page.waitForSelector('.is-paused', { signal })
    for (let round = 0; round < CLICKS; round++) {
      measured({ what: `Back ${when}`, unit: 'ms', value: await timeOfClick(page, '#back', LAST_MARK) })
    }
  }

  for (let round = 0; round < (quick ? 2 : 9); round++) {
    await open()
    const textMs = await page.evaluate("performance.getEntriesByName('first-contentful-paint')[0].startTime")
    const podsMs = await page.evaluate('performance.now()')
    measured({ what: 'text', unit: 's', value: Number(textMs) / 1000 })
    measured({ what: 'running pods are in the picture', unit: 's', value: Number(podsMs) / 1000 })
  }
  await measureClicks('at the start')
  await measureBack('at the start')

  progress('200 pods')
  await open()
  await page.type('#terminal textarea', 'kubectl scale deployment hello --replicas=200\n')
  await page.waitForSelector('.dot, .sum', { signal })
  await measureClicks('while 200 pods start')
  await waitFor("document.querySelector('#picture').textContent.includes('200 of 200 ready')")
  await measureClicks('with 200 pods')
  await measureBack('with 200 pods')

  progress('an hour of the cluster')
  await open()
  await page.click('[data-speed="60"]')
  await waitFor("/^1:..:..$/.test(document.querySelector('#time').textContent)")
  await page.click('[data-speed="1"]')
  await page.type('#terminal textarea', 'kubectl scale deployment hello --replicas=6\n')
  await waitFor("document.querySelector('#picture').textContent.includes('6 of 6 ready')")
  await measureClicks('after an hour')
  await measureBack('after an hour')
  await page.goto('about:blank')
}

const HEADING = "document.querySelector('#explanation h2')?.textContent"
const LAST_MARK = "document.querySelector('#timeline .mark:last-child').dataset.id"

/**
 * From the press of the mouse button to the frame that shows the answer, in milliseconds.
 *
 * @param answer an expression of the page, whose value the click changes
 */
async function timeOfClick(page: Page, selector: string, answer: string): Promise<number> {
  await page.evaluate(`void (globalThis.answerMs = new Promise((resolve) => {
    const before = ${answer}
    addEventListener('pointerdown', ({ timeStamp }) => {
      const look = () => ${answer} === before ? requestAnimationFrame(look) : resolve(performance.now() - timeStamp)
      requestAnimationFrame(look)
    }, { once: true })
  }))`)
  await page.click(selector)
  return Number(await page.evaluate('answerMs'))
}

/** With a CronJob, pods come and go all the time. The first hours fill the journal, the logs and the Events. */
async function measureMemory({ signal, measured, progress }: BenchContext): Promise<void> {
  const { plainScenario } = await import('#pages/cluster/serve-cluster.ts')
  const { Session } = await import('#pages/cluster/session.ts')
  const { applyManifest } = await import('#simulation/apply-manifest.ts')
  const { collectGarbage } = await import('../testing/collect-garbage.ts')
  const session = await Session.start(plainScenario({}), { seed: 1, moves: [] }, false)
  for (const name of ['hello.yaml', 'cron-job.yaml'])
    await applyManifest(session.cluster, readFileSync(join(repositoryRoot, 'kit/examples', name), 'utf8'))
  for (const hours of [1, 2, 3]) {
    progress(`memory after ${hours} simulated hours`)
    while (session.cluster.elapsedMs < hours * 60 * MINUTE_MS) {
      signal.throwIfAborted()
      await session.advance(MINUTE_MS, () => false)
    }
    await collectGarbage()
    const { heapUsed, arrayBuffers } = process.memoryUsage()
    measured({ what: `memory at simulated hour ${hours}`, unit: 'MB', value: (heapUsed + arrayBuffers) / 1e6 })
  }
}
