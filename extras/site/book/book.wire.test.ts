/**
 * The book in a real browser, as a reader uses it.
 *
 * @module-tag slow
 * @module-tag browser
 */
import type { AddressInfo } from 'node:net'
import { gzipSync } from 'node:zlib'
import type { Page } from 'puppeteer-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readingPath } from '#course/guides/reading-path.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { PRINT_PAGE, readingPage } from '#pages/guides/book.ts'
import { describeWith } from '#testing/tools.ts'
import { serveSite } from '../build/serve-site.ts'
import type { SiteFiles } from '../build/site-files.ts'
import { builtSite } from '../tests/built-site.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

const LAPTOP = { width: 1366, height: 768 }
const PHONE = { width: 390, height: 844 }
const MAX_PAGE_BYTES = 250_000
const PATH = readingPath(repositoryRoot, readCatalog())
  .filter(({ isInDepth }) => !isInDepth)
  .map(({ id }) => readingPage(id))
const LATE_HEADING = '#what-production-does-differently'
const BROKEN_WORDS = `[...document.querySelectorAll('th, td, td *, .run-cell, .run-lanes b')]
  .flatMap((cell) => [...cell.childNodes].filter((node) => node instanceof Text))
  .flatMap((text) => [...text.data.matchAll(/\\w+/g)].flatMap(({ 0: word, index }) => {
    const range = new Range()
    range.setStart(text, index)
    range.setEnd(text, index + word.length)
    return range.getClientRects().length > 1 ? word : []
  }))`

describeWith(['chromium'], 'the book', () => {
  let files: SiteFiles
  let site: OpenSite
  let page: Page

  beforeAll(async () => {
    files = await builtSite()
    site = await openSite(files)
    page = site.page
  })
  afterAll(() => site?.close())
  beforeEach(async () => {
    await site.clearStorage()
    await page.setViewport(LAPTOP)
  })
  afterEach(() => expect(site.problems).toEqual([]))

  async function open(name: string): Promise<void> {
    await site.open(name)
    await page.evaluate('document.fonts.ready.then(() => {})')
  }
  const countVisible = (selector: string) =>
    page.$$eval(selector, (all) => all.filter((each) => each.checkVisibility()).length)
  const topOf = (selector: string) => page.$eval(selector, (element) => element.getBoundingClientRect().top)
  const expectAt = (selector: string, top: number) => expect.poll(() => topOf(selector)).toBeCloseTo(top, -1)
  /** `waitForNavigation` would also resolve when the old page saves its place in the history. */
  const nextPage = () => new Promise((loaded) => page.once('load', loaded))
  const follow = (selector: string) => Promise.all([nextPage(), page.click(selector)])
  const goBack = () => Promise.all([nextPage(), page.goBack()])
  const compressedSize = (names: Iterable<string>) =>
    [...names].reduce((sum, name) => sum + gzipSync(files.get(name)!).length, 0)

  /** Opens an answer, and scrolls past it. Resolves with the place of the late heading, once the page has saved it. */
  async function readForAWhile(): Promise<number> {
    await page.$eval('article summary', (summary) => summary.click())
    await page.$eval(LATE_HEADING, (heading) => heading.scrollIntoView({ block: 'end' }))
    await page.waitForFunction('history.state?.place.block > 8')
    return topOf(LATE_HEADING)
  }

  it('leads from the prologue along the main path to the epilogue, without tasks', () => {
    const texts = PATH.map((name) => String(files.get(name)))
    expect(texts.map((text) => /rel="next" href="(.*?)"/.exec(text)![1])).toEqual([...PATH.slice(1), 'read.html'])
    expect(PATH.filter((_, at) => /id="(task|before-you-begin)"/.test(texts[at]!))).toEqual([])
  })

  it('offers the chapters in depth, which lead back to the main path', async () => {
    await open('read-1.1.html')
    await follow('.offers a[href="read-1.2.html"]')
    expect(await page.$eval('h1', (title) => title.textContent)).toMatch(/^How .*\?$/)
    expect(await page.$eval('article .subtitle', (name) => name.textContent)).toBe('In depth · 1.2 Log replication')
    await follow('[rel="next"]')
    await follow('[rel="next"]')
    expect(page.url()).toMatch(/read-1\.9\.html$/)
  })

  it("has each lab's experiment once, at the end of the lab on the main path", () => {
    const hasExperiment = (name: string) => String(files.get(name)).includes('id="experiment-')
    const lastOfLabs = PATH.filter((_, at) => /^read-([2-6]|running)\.html$/.test(PATH[at + 1] ?? ''))
    // These steps are extensions, and have experiments of their own.
    const pages = [...files.keys()].filter((name) => /^read-\d/.test(name) && hasExperiment(name))
    expect(pages).toEqual([...lastOfLabs, 'read-1.5.html', 'read-1.13.html', 'read-4.9.html'])
    expect(files.get('lab-5-end.html')).toMatch(/href="lab-5\.5\.html#see-it".*href="read-5-experiment\.html"/)
  })

  it('shows our solution without the tags for the generator of stubs', () => {
    const solutions = [...files.keys()].filter((name) => name.startsWith('solution-'))
    expect(solutions).toContain('solution-1-raft-election.html')
    expect(solutions.filter((name) => /@(lab|written|whole|solution-only)\b/.test(String(files.get(name))))).toEqual([])
  })

  it.each(['Space', 'PageDown'] as const)('scrolls with %s, without a click before', async (key) => {
    await open('read-4.2.html')
    await page.evaluate('new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))')
    await page.keyboard.press(key)
    await expect.poll(() => page.evaluate('scrollY')).toBeGreaterThan(LAPTOP.height / 2)
  })

  it('keeps the place during a search', async () => {
    await open('read-4.2.html')
    const top = await readForAWhile()
    await page.keyboard.type('/lease')
    await page.waitForSelector('#found a', { visible: true })
    expect(await topOf('header')).toBe(0)
    await page.keyboard.press('Escape')
    await expectAt(LATE_HEADING, top)
  })

  it('opens all answers with one switch, but not where one writes a step', async () => {
    await open('read-4.2.html')
    expect(await countVisible('article details[open]')).toBe(0)
    await page.click('#all-answers')
    await follow('[rel="next"]')
    expect(await countVisible('article details:not([open])')).toBe(0)
    await follow('.byline a[href="lab-4.3.html"]')
    expect(await countVisible('article details[open]')).toBe(0)
  })

  it('shows the current position of the switch after Back', async () => {
    await open('read-4.1.html')
    await page.click('#all-answers')
    await open('read-4.3.html')
    await page.click('#all-answers')
    await goBack()
    await page.evaluate('new Promise(requestAnimationFrame)')
    expect(await countVisible('#all-answers:not(:checked)')).toBe(1)
  })

  it('updates the switch of a page that comes from the back-forward cache', async () => {
    await open('read-4.1.html')
    // That cache is off in the test's browser, so the test sends its events.
    await page.evaluate(`dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }))
      localStorage.setItem('kit.book.answers', 'open')
      dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }))`)
    expect(await countVisible('#all-answers:checked')).toBe(1)
    expect(await countVisible('article details:not(.aside, [open])')).toBe(0)
  })

  it('closes the contents when the window becomes too narrow for their column', async () => {
    await open('read-4.3.html')
    expect(await countVisible('#contents[open]')).toBe(1)
    await page.setViewport(PHONE)
    await expect.poll(() => countVisible('#contents[open]')).toBe(0)
  })

  it.each([
    ['read-4.3.html', LAPTOP],
    ['read-4.3.html', PHONE],
    ['lab-4.3.html', LAPTOP],
    ['lab-4.3.html', PHONE],
  ])('keeps the place in %s at %j after a reload, and after Back', async (name, viewport) => {
    await page.setViewport(viewport)
    await open(name)
    const top = await readForAWhile()
    await page.reload()
    await expectAt(LATE_HEADING, top)
    await open('glossary.html')
    await goBack()
    await expectAt(LATE_HEADING, top)
    expect(await countVisible('article details[open]')).toBe(1)
  })

  it('continues from the front page where the reader has stopped, despite a glance at another page', async () => {
    await open('read-4.3.html?from=newsletter')
    const top = await readForAWhile()
    await open('read-2.7.html')
    await page.waitForFunction('history.state?.place')
    await open('index.html')
    await follow('::-p-text(Continue reading: 4.3)')
    await expectAt(LATE_HEADING, top)
  })

  it('moves the bookmark when one reads on from a search, and when one turns the page', async () => {
    const bookmarked = () => page.evaluate("JSON.parse(localStorage['kit.book.bookmark'] ?? '{}').file")
    await open('read-5.4.html?find=CrashLoopBackOff#54-crashloopbackoff-and-restart-delay')
    await page.waitForFunction('history.state?.place')
    expect(await bookmarked()).not.toBe('read-5.4.html')
    await page.evaluate('document.fonts.ready.then(() => new Promise(requestAnimationFrame))')
    await page.evaluate('scrollBy(0, 3000)')
    await expect.poll(bookmarked).toBe('read-5.4.html')
    await follow('[rel="next"]')
    expect(await bookmarked()).toBe('read-5.2.html')
  })

  it('continues a step where one has stopped, apart from the book and the lessons', async () => {
    await open('read-1.2.html')
    await readForAWhile()
    await open('lab-4.3.html')
    const top = await readForAWhile()
    await open('map.html')
    expect(await countVisible('.here [href="lab-4.3.html"]')).toBe(1)
    await open('index.html')
    await page.waitForSelector('::-p-text(Continue reading: 1.2)')
    expect(await page.$eval('#start', (link) => link.getAttribute('href'))).toMatch(/^lesson-/)
    await follow('::-p-text(Continue step 4.3)')
    await expectAt(LATE_HEADING, top)
    await open('lesson-scheduler-1.html')
    await open('map.html')
    expect(await countVisible('.here [href="lab-4.3.html"]')).toBe(0)
  })

  it.each([
    ['its tab', () => page.click('.pane-tabs button')],
    ['Back', () => page.evaluate('history.back()')],
  ])("returns on a phone from the editor to the place in a step's guide, by %s", async (_, returnToGuide) => {
    await page.setViewport(PHONE)
    await open('lab-4.3.html#task')
    await page.waitForSelector('.cm-content')
    await page.$eval('#task', (heading) => heading.scrollIntoView())
    const top = await topOf('#task')
    expect(top).toBeGreaterThan(await page.$eval('.pane-tabs', (tabs) => tabs.getBoundingClientRect().bottom))
    await page.click('#task ~ blockquote .source')
    await page.waitForSelector('#task', { hidden: true })
    await returnToGuide()
    await expectAt('#task', top)
  })

  it("scrolls a step's guide with Space", async () => {
    await open('lab-1.2.html')
    await page.keyboard.press('Space')
    await expect.poll(() => topOf('article h1')).toBeLessThan(0)
  })

  it('shows the definition of a term in place', async () => {
    await open('read-4.3.html')
    await page.click('.glossary-term[title^="pod:"]')
    await page.waitForSelector('#definition::-p-text(One or more containers)', { visible: true })
    expect(page.url()).toMatch(/read-4\.3\.html$/)
  })

  it.each([
    ['the object has been modified', 'read-2.3.html', LAPTOP],
    ['too old resource version', 'read-2.7.html', PHONE],
    ['"the confirmed release v3 is safe"', 'read-1.2.html', LAPTOP],
    ['split brain', 'read-1.1.html', LAPTOP],
    ['"notes expectations"', 'read-4.3.html', PHONE],
  ])('leads by keyboard from %s to these words in %s', async (query, name, viewport) => {
    await page.setViewport(viewport)
    await open('lab-1.2.html')
    await page.click('#query')
    await page.keyboard.sendCharacter(query)
    await page.waitForSelector('#found a')
    expect(await topOf('#found')).toBeGreaterThan(
      await page.$eval('#query', (field) => field.getBoundingClientRect().bottom),
    )
    await page.keyboard.press('ArrowDown')
    await Promise.all([nextPage(), page.keyboard.press('Enter')])
    expect(page.url()).toContain(name)
    const marked = await page.$$eval('mark.found', (marks) => marks.map((mark) => mark.innerText).join(''))
    expect(marked.toLowerCase()).toContain(query.replaceAll('"', ''))
    await expect.poll(async () => (await page.$('mark.found'))!.isIntersectingViewport()).toBe(true)
  })

  it('leads from a question of the index into the folded answer', async () => {
    await open('read-4.3.html')
    await follow('.contents a[href="read-questions.html"]')
    await follow('article a::-p-text(although the node is idle)')
    const mark = await page.waitForSelector('details[open] mark.found', { visible: true })
    await expect.poll(() => mark!.isIntersectingViewport()).toBe(true)
  })

  it('folds an aside only for readers, and opens it for words that were found in one of its answers', async () => {
    await open('lab-2.9.html')
    expect(await page.$('.aside')).toBeNull()
    await open('read-2.9.html?answers')
    expect(await countVisible('.aside:not([open])')).toBe(1)
    await open('read-2.9.html?find=It+is+second+25#deleting-twice')
    await page.waitForSelector('.aside[open] details[open] mark.found', { visible: true })
  })

  it.each([
    ['dark', '', true],
    ['dark', 'light', false],
    ['light', 'dark', true],
    ['light', '', false],
  ])('colours a drawing on a %s system, where the reader has chosen "%s"', async (value, chosen, isDark) => {
    await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value }])
    await page.evaluate(`localStorage.setItem('colours', '${chosen}')`)
    await open('read-limits.html')
    expect(await page.evaluate("getComputedStyle(document.querySelector('.drawing')).filter !== 'none'")).toBe(isDark)
  })

  it.each([
    ['what is a pod', /^What is a pod\?/],
    ['why is my pod pending', /^Why is my pod pending\?/],
    ['kubelete', /kubelet/],
    ['schedular', /scheduler/],
  ])('finds "%s"', async (query, first) => {
    await open('glossary.html')
    await page.click('#query')
    await page.keyboard.sendCharacter(query)
    await page.waitForSelector('#found a')
    expect(await page.$eval('#found a', (link) => link.textContent)).toMatch(first)
  })

  it('lists entries of the index above passages, and opens the first hit with Enter', async () => {
    await open('glossary.html')
    await page.click('#query')
    await page.keyboard.sendCharacter('service has no endpoints')
    await page.waitForSelector('#found a')
    const headings = await page.$$eval('#found h2', (all) => all.map((heading) => heading.textContent))
    expect(headings).toEqual(['In the index', 'In the text'])
    await Promise.all([page.waitForNavigation(), page.keyboard.press('Enter')])
    expect(page.url()).toContain('read-6.3.html')
  })

  it.each([PRINT_PAGE, 'lab-4.3.html'])(
    'cuts off no code or figure in %s, and breaks no word in a cell',
    async (name) => {
      const cutOff = (selector: string) =>
        page.$$eval(selector, (all) =>
          all.filter((box) => box.scrollWidth > box.clientWidth).map((box) => box.textContent.slice(0, 80)),
        )
      await open(name)
      expect(await cutOff('html, article pre, figure')).toEqual([])
      expect(await page.evaluate(BROKEN_WORDS)).toEqual([])
      await page.setViewport(PHONE)
      expect(await cutOff('html, article pre:not(.aligned), figure')).toEqual([])
      expect(await page.evaluate(BROKEN_WORDS)).toEqual([])
    },
  )

  it.each([PRINT_PAGE, 'lab-4.3.html'])(
    'prints %s from dark colours, with its answers and no controls',
    async (name) => {
      const textColour = () => page.evaluate('getComputedStyle(document.body).color')
      await open(name)
      const onLightPage = await textColour()
      await page.click('#colours')
      expect(await textColour()).not.toBe(onLightPage)
      await page.emulateMediaType('print')
      onTestFinished(async () => {
        // First, so that the long page is not laid out again.
        await site.clearStorage()
        await page.emulateMediaType()
      })
      expect(await textColour()).toBe(onLightPage)
      expect(await countVisible('nav, input, button:not([data-does])')).toBe(0)
      expect(await countVisible('article figure')).toBe((await page.$$('article figure')).length)
      expect(await page.evaluate('document.body.offsetHeight')).toBeGreaterThan(await topOf('article > p:last-of-type'))
    },
  )

  it('shows its answers and figures without scripts', async () => {
    await page.setJavaScriptEnabled(false)
    onTestFinished(() => page.setJavaScriptEnabled(true))
    await site.open('read-4.3.html')
    const before = await countVisible('figure')
    await page.focus('article summary')
    await page.keyboard.press('Enter')
    expect(await countVisible('figure')).toBeGreaterThan(before)
  })

  it('runs a snippet and a block of commands when the reader asks', async () => {
    const withSnippet = [...files.keys()].find(
      (name) => /^read-\d/.test(name) && String(files.get(name)).includes('data-snippet'),
    )
    await open(`${withSnippet}?answers`)
    await page.click('[data-snippet] .run-block')
    const output = (selector: string) => page.$eval(`${selector} .output`, (element) => element.textContent)
    await expect.poll(() => output('[data-snippet]')).not.toMatch(/^$|Running|Error: /)
    await open('read-3.4.html')
    await page.click('[data-commands] .run-block')
    await expect.poll(() => output('.dock')).toMatch(/tainted\nkubectl /)
  })

  it('is light, and downloads the offline copy only when the reader asks', async () => {
    const server = await serveSite(files, 0)
    onTestFinished(() => server.close().closeAllConnections())
    const loaded = new Set<string>()
    server.on('request', ({ url }) => loaded.add(url!.slice(1).split('?')[0]!))
    // This page has the texts of all others, and so it needs each font that one of them needs.
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${PRINT_PAGE}`, {
      waitUntil: 'networkidle0',
    })
    loaded.delete(PRINT_PAGE)
    // A chapter with switches loads only its own runs.
    const runsOf = (name: string) => String(files.get(name)).match(/switches-\w+\.js/g) ?? []
    for (const script of runsOf(PRINT_PAGE)) loaded.delete(script)
    expect([...loaded].filter((name) => name.endsWith('.js'))).toEqual(['site.js'])
    const pages = [...files.keys()].filter((name) => name.startsWith('read-') && name !== PRINT_PAGE)
    const largest = Math.max(...pages.map((name) => compressedSize([name, ...runsOf(name)])))
    expect(compressedSize(loaded) + largest).toBeLessThan(MAX_PAGE_BYTES)

    const offer = await page.$eval('#offline-copy button', (button) => button.textContent)
    expect(Math.abs(Number(/(\d+) MB/.exec(offer)![1]) - compressedSize(files.keys()) / 1e6)).toBeLessThan(2)
    await page.click('#offline-copy button')
    await page.waitForSelector('#offline-copy::-p-text(also works offline)')
  })
})
