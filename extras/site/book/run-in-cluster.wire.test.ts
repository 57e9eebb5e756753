/**
 * Presses each button "Run in the cluster", and compares what the terminal prints with what the guide promises.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith } from '#testing/tools.ts'
import { type Outputs, PROMISED_OUTPUTS } from '#tests/guides/promised-outputs.ts'
import { builtSite } from '../tests/built-site.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

const PROMISES: Outputs = Object.assign({}, ...Object.values(PROMISED_OUTPUTS))
/** These are the blocks between a question and the task. */
const BLOCKS = '[data-commands]:is([id^="predict"] ~ *, [id^="predict"] ~ * *):not(#task ~ *, #task ~ * *, [data-mine])'
/** Such a block runs until the reader interrupts it. */
const ENDS_WATCHING = /(--watch| -w)\b.*$/

const files = await builtSite()
const hasBlock = (name: string) =>
  String(files.get(name))
    .split('<h2 id="')
    .some((section) => section.startsWith('predict') && section.includes('data-commands='))
/** The book leaves out the commands of a core step, so those run on the page of the step. */
const pages = readCatalog().flatMap(({ steps }) =>
  steps.flatMap(({ id }) => [`read-${id}.html`, `lab-${id}.html`].find(hasBlock) ?? []),
)

describeWith(['chromium'], 'Run in the cluster', () => {
  let site: OpenSite
  beforeAll(async () => {
    site = await openSite(files)
    await site.page.setViewport({ width: 1366, height: 768 })
  })
  afterAll(() => site?.close())

  async function readTerminal(): Promise<{ command: string; output: string }[]> {
    const pieces = await site.page.$$eval('.terminal .output > *', (all) =>
      all.map((piece) => ({ isCommand: piece.matches('.command'), text: piece.textContent })),
    )
    const runs: { command: string; output: string }[] = []
    for (const { isCommand, text } of pieces) {
      if (isCommand) runs.push({ command: text.trim().replace(/^timeout \d+ /, ''), output: '' })
      else if (runs.length > 0) runs.at(-1)!.output += text
    }
    return runs
  }

  /** @param promises maps the beginning of a command to the pattern for its output, or to one pattern for each run */
  async function brokenPromises(promises: Outputs[string]): Promise<string[]> {
    const runs = await readTerminal()
    return Object.entries(promises).flatMap(([start, patterns]) =>
      [patterns].flat().flatMap((pattern) => {
        const at = runs.findIndex(({ command }) => command.startsWith(start))
        if (at === -1) return `${start} has not run`
        const { output } = runs.splice(at, 1)[0]!
        // The terminal ends an unfinished line.
        return pattern.test(output) || pattern.test(output.trimEnd()) ? [] : `${start}: no ${pattern} in\n${output}`
      }),
    )
  }

  const sampledPages = sample(pages, { of: 'pages', only: ['read-3.8.html', 'lab-4.3.html'] })
  it.each(sampledPages)('prints what the answer in %s promises', async (name) => {
    const { page } = site
    const promises = PROMISES[`${/\d\.\d+/.exec(name)![0]} Predict`]!
    await site.open(name)
    await page.waitForSelector(`${BLOCKS} .run-block`)
    for (const summary of await page.$$('article details:has([data-commands]) > summary')) await summary.click()
    for (const block of await page.$$(BLOCKS)) {
      const before = (await readTerminal()).length
      // The terminal may cover the lower half of the window.
      await (await block.$('.run-block'))!.press('Enter')
      await expect.poll(async () => (await readTerminal()).length).toBeGreaterThan(before)
      if (ENDS_WATCHING.test(await block.evaluate((each) => each.getAttribute('data-commands')!))) {
        // The commands of later blocks have not had their turn yet.
        const brokenSoFar = async () => (await brokenPromises(promises)).filter((each) => !each.endsWith('has not run'))
        await expect.poll(async () => (await readTerminal()).at(-1)!.command).toMatch(ENDS_WATCHING)
        await expect.poll(brokenSoFar).toEqual([])
      } else await expect.poll(() => page.$$eval('.terminal.busy', (all) => all.length)).toBe(0)
    }
    expect(await brokenPromises(promises)).toEqual([])
    expect(site.problems).toEqual([])
  })

  const clickedTwice = sample(['read-4.4.html', 'lab-4.4.html'], {
    of: 'pages with a second click',
    only: ['read-4.4.html'],
  })

  it.each(clickedTwice)('prints the same revisions at a second click in %s', async (name) => {
    const { page } = site
    await site.open(name)
    for (let click = 0; click < 2; click++) {
      const earlier = await page.$('.terminal .command')
      await (await page.waitForSelector(`${BLOCKS} .run-block`))!.press('Enter')
      await expect.poll(() => earlier?.evaluate((each) => each.isConnected)).toBeFalsy()
      await expect.poll(() => brokenPromises(PROMISES['4.4 Predict']!)).toEqual([])
    }
  })
})
