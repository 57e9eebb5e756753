/**
 * A reader solves a puzzle with real keys, on a site that was opened from a folder.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { BROWSERS } from '#testing/browsers.ts'
import { type OpenBrowser, openBrowser } from '#testing/open-browser.ts'
import { sample } from '#testing/sampling.ts'
import type { Tab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import type { SiteFiles } from '../build/site-files.ts'
import { builtSite } from '../tests/built-site.ts'
import { editorIn } from '../tests/editor-in-browser.ts'
import { readPuzzles } from './read-puzzles.ts'
import { readTrail } from './trail.ts'

const MAX_CLICK_BYTES = 400_000
const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js')
const SOURCES = readPuzzles(repositoryRoot, readCatalog())
const TRAIL = readTrail(repositoryRoot, SOURCES)
const PAGES = SOURCES.map(({ puzzle }) => `read-${puzzle.step}.html`)
const rulesWith = (chance: string) =>
  `const rules = endpoints.map((pod, i) => withProbability(${chance}) + ' -j ' + endpointChain(service, pod))`

let folder: string
let files: SiteFiles
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'puzzles-'))
  files = await builtSite()
  writeFiles(join(folder, 'site'), files)
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const addressOf = (page: string) => pathToFileURL(join(folder, 'site', page)).href

it('each puzzle has its button in its chapter, and only one is also on the front page', () => {
  const pages = [...files.keys()].filter((name) => name.endsWith('.html') && files.get(name)!.includes('open-puzzle'))
  expect(pages.sort()).toEqual(['index.html', ...PAGES].sort())
})

it("the workshop's plan calls each puzzle by its title, and opens it in a new tab", () => {
  const links = String(files.get('workshop.html'))
    .split('<main')[1]!
    .match(/<a href="puzzle-.*?<\/a>/g)!
  const expected = TRAIL.map(({ id, title }) => `<a href="puzzle-${id}.html" target="_blank">${title}</a>`)
  for (const link of links) expect(expected).toContain(link)
})

const sampledBrowsers = sample(BROWSERS, { of: 'browsers', only: ['Chromium'] }, ([name]) => name)

for (const [name, tools, open] of sampledBrowsers) {
  describeWith(tools, `a puzzle in ${name}`, () => {
    let tab: Tab
    let page: ReturnType<typeof editorIn>
    beforeAll(async () => {
      mkdirSync(join(folder, name))
      tab = await open(join(folder, name))
      page = editorIn(tab)
      await tab.goto(addressOf('read-6.2.html'))
    })
    afterAll(() => tab?.close())

    async function pressButton(id: string): Promise<void> {
      await tab.evaluate(`document.getElementById('${id}').focus()`)
      await tab.press('Enter')
    }

    async function run(...lines: string[]): Promise<void> {
      await tab.press('Control', 'a')
      await tab.press('Backspace')
      await page.insert(lines.join('\n'))
      await tab.press('Control', 'Enter')
    }

    it('makes the printed code editable, and draws the figure of the new lines', async () => {
      await pressButton('open-puzzle')
      await page.waitForText('.cm-content', '1 / endpoints.length')
      await tab.press('End')
      await tab.press('ArrowLeft')
      await tab.type('*3')
      await tab.press('Control', 'Enter')
      await page.waitForText('#puzzle-result figure', 'pod a: 100%')
    })

    it('shows what was printed, and the line of an error', async () => {
      await run('console.log(endpoints[0]);', 'owner.spec;')
      await page.waitForText('#puzzle-status', /Line 2: ReferenceError.*owner/)
      expect(await page.text('.puzzle-printed')).toContain("ip: '10.244.1.5'")
    })

    it('stops an endless loop in a later situation', async () => {
      await run('while (endpoints.length > 3) console.log(1);', rulesWith('1 / (3 - i)'))
      await page.waitForText('#puzzle-status', 'were stopped')
      expect(await page.texts('.puzzle-rounds button')).toEqual(['1 ✔', '2 ✖'])
    })

    it('introduces the next situation that shows harm, and leads to the step after the last', async () => {
      await run(rulesWith('1 / Math.max(1, 3 - i)'))
      await page.waitForText('#puzzle-result', /scale the shop to five pods[\s\S]*pod e: 0%/)
      expect(await page.texts('.puzzle-ending')).toEqual([])
      await run(rulesWith('1 / (endpoints.length - i)'))
      await page.waitForText('.puzzle-ending:has([href="lab-6.2.html"])', /You have solved it[\s\S]*kube-proxy/)
    })

    it('lets the keyboard leave the editor', async () => {
      await tab.press('Escape')
      await tab.press('Tab')
      expect(await tab.evaluate('document.activeElement.id')).toBe('run-puzzle')
    })

    it('keeps the text through a new start that is undone, our repair, and a reload', async () => {
      await pressButton('restart-puzzle')
      await page.waitForText('#puzzle-status', '30% of the connections fail')
      await pressButton('restart-puzzle')
      await pressButton('show-repair')
      await page.waitForText('.cm-content', 'endpoints.length - position')
      await tab.reload()
      await page.waitForText('#open-puzzle', 'Solved')
      // The dialog opens again, and lines that have solved the puzzle run by themselves.
      await page.waitForText('.puzzle-ending', 'You have solved it')
      await page.waitForText('.cm-content', 'endpoints.length - i)')
      const keys = await tab.evaluate<string[]>('Object.keys(localStorage)')
      expect(keys.filter((key) => !/^kit\.(book|version)/.test(key)).sort()).toEqual([
        'kit.file.puzzles/6.2',
        'kit.puzzle.solved.6.2',
      ])
    })

    it("returns to its button, which follows the chapter's figure", async () => {
      await pressButton('close-puzzle')
      expect(await tab.evaluate('document.activeElement.id')).toBe('open-puzzle')
      expect(await page.text('figure:has(+ p #open-puzzle)')).toContain('30% of the connections fail')
    })
  })
}

describeWith(['chromium'], 'the trail on a projector', () => {
  const defaultViewport = { width: 1280, height: 720 }
  let opened: OpenBrowser
  beforeAll(async () => {
    opened = await openBrowser(join(folder, 'projector'), { defaultViewport })
  })
  afterAll(() => opened?.browser.close())

  const textsOf = (selector: string) => opened.page.$$eval(selector, (all) => all.map((each) => each.textContent))

  async function open(id: string, query = '', page = opened.page): Promise<void> {
    await page.goto(addressOf(`puzzle-${id}.html`) + query)
    await page.waitForSelector('.puzzle-open')
    await page.evaluate('document.fonts.ready.then(() => {})')
  }

  async function expectHarmBesideTask(): Promise<void> {
    for (const selector of ['.puzzle-panel', '.run-harm, .sw-chart, .puzzle-failure']) {
      const { top, bottom } = await opened.page.$eval(selector, (each) => each.getBoundingClientRect().toJSON())
      expect(top, selector).toBeGreaterThan(-1)
      expect(bottom, selector).toBeLessThan(defaultViewport.height + 1)
    }
  }

  it.each(TRAIL)('the screen of $id shows the task, the code and the harm together', async ({ id }) => {
    await open(id)
    await expectHarmBesideTask()
    expect(opened.problems).toEqual([])
  })

  it('runs lines that version 0.11 has saved, and keeps a late row in view beside long code', async () => {
    const { page } = opened
    const { lines } = SOURCES.find(({ puzzle }) => puzzle.step === '4.2')!.wrong[0]!
    await page.evaluate(`localStorage['kit.puzzle.4.2'] = ${JSON.stringify(lines + '\n'.repeat(20))}`)
    await open('4.2')
    await page.click('#run-puzzle')
    await page.waitForSelector('.puzzle-onward')
    await expectHarmBesideTask()
  })

  it('offers our repair after the hint, and marks only what the reader has solved', async () => {
    const { page } = opened
    for (const id of ['6.2', 'releases']) {
      await open(id)
      expect(await textsOf('.puzzle-tools [hidden]')).toEqual(['Show a repair'])
      await page.click('#show-hint')
      await page.click('#show-repair')
      await page.waitForSelector('.puzzle-ending')
    }
    await open('probes', '?situation=hang&readiness=/alive&liveness=/alive&startup=nonsense')
    expect(await textsOf('[aria-expanded="true"] .sw-title')).toEqual(['One pod hangs'])
    await page.click('[name="startup"][value="/alive"]')
    expect(await textsOf('.puzzle-ending [href="puzzle-5.4.html"]')).toEqual(['Next puzzle'])
    await page.addScriptTag({ path: AXE })
    expect(await page.evaluate('axe.run().then(({ violations }) => violations)')).toEqual([])
    await page.goto(addressOf('puzzles.html'))
    expect(await textsOf('.trail .passed b')).toEqual(['Why does a health check take the shop down?'])
  })

  it('keeps a situation open when a switch repairs it, and remembers the setting', async () => {
    await open('releases', '?readiness=/alive')
    await opened.page.click('[name="preStop"][value="sleep"]')
    expect(await textsOf('.puzzle-changed[aria-expanded="true"] [role="img"]')).toEqual(['✔'])
    await open('releases')
    expect(await textsOf('label:has(:checked)')).toContain('sleep')
  })

  it("ignores an address's other query, and does not count a varied repair", async () => {
    const { page } = opened
    await open('drains')
    await page.click('[name="replicas"][value="3"]')
    const own = await textsOf('label:has(:checked)')
    await page.click('#show-hint')
    await page.click('#show-repair')
    await page.click('[name="replicas"][value="3"]')
    expect(await textsOf('.puzzle-ending b')).toEqual(['This repair works.'])
    await open('drains', '?utm_source=x')
    expect(await textsOf('label:has(:checked)')).toEqual(own)
  })

  it('cuts off no YAML beside a switch in a narrow window', async () => {
    const { page } = opened
    await page.setViewport({ width: 1024, height: 768 })
    await open('drains')
    const widths = await page.$$eval('pre[data-switch]', (all) => all.map((pre) => pre.scrollWidth - pre.clientWidth))
    const overflow = await page.$eval('#puzzle form', (form) => form.scrollWidth - form.clientWidth)
    await page.setViewport(defaultViewport)
    expect(Math.max(overflow, ...widths)).toBe(0)
  })

  it("closes a chapter's puzzle with Back", async () => {
    const { page } = opened
    await page.goto(addressOf('read-6.2.html'))
    await page.click('#open-puzzle')
    await page.waitForSelector('dialog[open]')
    await page.goBack()
    await page.waitForSelector('dialog:not([open])')
    expect(page.url()).toContain('read-6.2.html')
  })

  it('opens a released link to a situation that is not part of the goal', async () => {
    await open('releases', '?situation=full&minReadySeconds=0&strategy=remove-first&readiness=%2Falive&preStop=sleep')
    expect(await textsOf('label:has(:checked)')).toEqual(['0', 'remove-first', '/alive', 'sleep'])
    await expectHarmBesideTask()
  })

  it('adds a key in an older tab to the lines of the newer one', async () => {
    const { page, browser } = opened
    await open('3.3')
    const newer = await browser.newPage()
    await open('3.3', '', newer)
    await newer.type('.cm-content', '1234')
    await page.bringToFront()
    await page.waitForFunction("document.querySelector('.cm-content').textContent.includes('1234')")
    await page.type('.cm-content', '5')
    expect(await page.evaluate("localStorage['kit.file.puzzles/3.3']")).toMatch(/51234|12345/)
  })

  it('is the first result of a search for "puzzle"', async () => {
    const { page } = opened
    await page.type('#query', 'puzzle')
    await page.waitForSelector('#found li:first-child [href^="puzzles.html"]')
    expect((await textsOf('#found li'))[0]).toContain('All puzzles')
  })
})

describeWith(['chromium'], 'puzzles on a phone', () => {
  let opened: OpenBrowser
  beforeAll(async () => {
    const defaultViewport = { width: 390, height: 844, isMobile: true, hasTouch: true }
    opened = await openBrowser(join(folder, 'phone'), { defaultViewport })
  })
  afterAll(() => opened?.browser.close())

  it.each(TRAIL.filter(({ switches }) => switches))('$id shows its switches with their effect', async ({ id }) => {
    const { page } = opened
    await page.goto(addressOf(`puzzle-${id}.html`))
    await page.waitForSelector('.puzzle-open')
    await page.evaluate('document.fonts.ready.then(() => {})')
    await page.tap('#puzzle input:not(:checked)')
    for (const part of await page.$$('#puzzle label, .sw-chart, .puzzle-changed')) {
      const { top, right, bottom } = await part.evaluate((each) => each.getBoundingClientRect().toJSON())
      expect(Math.min(top, 390 - right, 844 - bottom)).toBeGreaterThan(-1)
    }
  })

  // The puzzle of 6.6 loads the most.
  const sampledPages = sample(['index.html', ...PAGES], {
    of: 'pages on a phone',
    only: ['index.html', 'read-3.2.html', 'read-6.6.html'],
  })
  it.each(sampledPages)('%s has a light puzzle that fits, and its repair runs', async (name) => {
    const { page, problems } = opened
    await page.goto(addressOf(name))
    await page.evaluate("document.querySelector('details:has(#open-puzzle) > summary')?.click()")
    // The button moves when the fonts arrive.
    await page.evaluate('document.fonts.ready.then(() => {})')
    await page.tap('#open-puzzle')
    await page.waitForSelector('.puzzle-open')
    for (const button of ['#show-hint', '#show-repair']) await (await page.$(button))!.press('Enter')
    await page.waitForSelector('.puzzle-ending')
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
    const scripts = await page.$$eval('script[src*="puzzle"]', (all) =>
      all.map((each) => each.getAttribute('src')!.split('?')[0]!),
    )
    expect(scripts).toHaveLength(3)
    expect(scripts.reduce((sum, file) => sum + gzipSync(files.get(file)!).length, 0)).toBeLessThan(MAX_CLICK_BYTES)
    expect(problems).toEqual([])
  })

  it.each(['light', 'dark'])('an open puzzle is accessible in %s colours', async (value) => {
    const { page } = opened
    await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value }])
    await page.addScriptTag({ path: AXE })
    expect(await page.evaluate("axe.run('#puzzle, #puzzle-result').then(({ violations }) => violations)")).toEqual([])
  })

  it('offers nothing without scripts', async () => {
    const { page } = opened
    await page.setJavaScriptEnabled(false)
    await page.goto(addressOf('read-6.2.html'))
    const isVisible = async (selector: string) => (await (await page.$(selector))!.boundingBox()) !== null
    expect([await isVisible('article pre'), await isVisible('#open-puzzle')]).toEqual([true, false])
  })
})
