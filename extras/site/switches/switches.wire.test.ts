/**
 * The figures with switches in a real browser.
 *
 * @module-tag slow
 * @module-tag browser
 */
import type { Page } from 'puppeteer-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { LAST_PART_CHAPTERS } from '#course/guides/book-chapters.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

const GOAL = '.sw-with-goal'

describeWith(['chromium'], 'a figure with switches', () => {
  let site: OpenSite
  let page: Page

  beforeAll(async () => {
    site = await openSite(await builtSite())
    page = site.page
  })
  afterAll(() => site?.close())
  beforeEach(async () => {
    await page.setViewport({ width: 1366, height: 768 })
    // The same address would open in the same entry of the history, which keeps the settings of the last test.
    await page.goto('about:blank')
    await site.open('read-probes.html')
  })
  afterEach(() => expect(site.problems).toEqual([]))

  const visibleText = (selector: string) => page.$eval(selector, (element) => element.innerText)

  it('keeps its setting through a reload', async () => {
    const before = await visibleText(`${GOAL} .sw-runs`)
    await page.click(`${GOAL} input:not(:checked)`)
    const after = await visibleText(`${GOAL} .sw-runs`)
    await page.reload()
    expect(after).not.toBe(before)
    expect(await visibleText(`${GOAL} .sw-runs`)).toBe(after)
  })

  it('reaches its goal with the keyboard, and tells a screen reader', async () => {
    expect(await visibleText(GOAL)).toContain('Good in 0 of 3')
    await page.focus(`${GOAL} :checked`)
    for (const key of ['ArrowRight', 'Tab', 'ArrowLeft', 'Tab', 'ArrowRight', 'Enter'] as const) {
      await page.keyboard.press(key)
    }
    expect(await visibleText(`${GOAL} [role="status"]`)).toMatch(
      /reached the goal.*One pod hangs\. Good: .*The shop lost/,
    )
    expect((await visibleText(`${GOAL} .sw-runs`)).match(/[✔✖]/g)).toEqual(['✔', '✔', '✔'])
    expect(await visibleText('.switches'), 'another figure').toContain('✖')
  })

  it('solves the puzzle at its goal, and opens it with the same setting', async () => {
    await page.evaluate('localStorage.clear()')
    for (const name of ['readiness', 'liveness', 'startup'])
      await page.click(`${GOAL} [name="${name}"][value="/alive"]`)
    await Promise.all([page.waitForNavigation(), page.click(`${GOAL} .sw-actions a`)])
    await page.waitForSelector('.puzzle-open')
    expect(await visibleText('#puzzle')).toContain('You have solved it.')
  })

  it('keeps the number of a decision when a switch changes', async () => {
    await site.open('read-drains.html')
    const figure = '[data-view*="budget=minAvailable:2,maxUnavailable:1"]'
    const numberOfRefusal = async () => /(\d)\s+At \S+\s+The API server refuses/.exec(await visibleText(figure))![1]
    const before = await numberOfRefusal()
    await page.click(`${figure} [value="maxUnavailable:1"]`)
    expect(await numberOfRefusal()).toBe(before)
  })

  it('shows and copies the chosen manifest, without the lines of a probe that is off', async () => {
    await page.evaluate('navigator.clipboard.writeText = async (text) => { window.copied = text }')
    await page.click(`${GOAL} [name="liveness"][value="none"]`)
    await page.click(`${GOAL} [name="startup"][value="/alive"]`)
    await page.click(`${GOAL} [name="copy"]`)
    const copied = String(await page.evaluate('window.copied'))
    expect(copied).toMatch(/^apiVersion: apps\/v1\n.*kind: Service/s)
    for (const text of [copied, await visibleText(GOAL)]) expect(text.match(/\w+Probe/g)).toEqual(['startupProbe'])
  })

  it('selects the manifest if the clipboard refuses it', async () => {
    await page.evaluate('navigator.clipboard.writeText = () => Promise.reject()')
    await page.click(`${GOAL} [name="copy"]`)
    await expect.poll(() => page.evaluate('String(getSelection())')).toContain('livenessProbe')
  })

  it('does not move a switch at the top of the window when the figure grows', async () => {
    const button = '.switches [value="/alive"]'
    const top = () => page.$eval(button, (element) => element.getBoundingClientRect().top)
    await page.evaluate('document.fonts.ready.then(() => {})')
    await page.$eval('.switches', (figure) => figure.scrollIntoView())
    const before = await top()
    await page.click(button)
    await page.evaluate('new Promise(requestAnimationFrame)')
    expect(await top()).toBeCloseTo(before, -1)
  })

  it('prints both runs that the text discusses, with the YAML under the caption of its run', async () => {
    onTestFinished(() => page.emulateMediaType())
    await page.emulateMediaType('print')
    expect(await visibleText('.switches')).toMatch(/^readiness: none.*✖.*readiness: \/alive.*readinessProbe.*✔/s)
  })

  it.each(LAST_PART_CHAPTERS)('keeps the switches of $id in view beside its last run on a phone', async ({ id }) => {
    const phone = { width: 360, height: 740 }
    await page.setViewport(phone)
    await site.open(`read-${id}.html`)
    await page.evaluate('document.fonts.ready.then(() => {})')
    await page.$eval(`${GOAL} .sw-legend`, (legend) => legend.scrollIntoView({ block: 'end' }))
    const boxesOf = (selector: string) =>
      page.$$eval(selector, (all) => all.map((each) => each.getBoundingClientRect().toJSON()))
    expect(Math.min(...(await boxesOf(`${GOAL} label`)).map(({ top }) => top))).toBeGreaterThanOrEqual(0)
    expect(Math.max(...(await boxesOf('.switches label')).map(({ right }) => right))).toBeLessThan(phone.width)
  })
})
