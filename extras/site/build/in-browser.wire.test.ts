/**
 * The site in a real browser: opened from a folder, as from a USB stick.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import type axe from 'axe-core'
import type { Page } from 'puppeteer-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'
import { serveSite } from './serve-site.ts'
import type { SiteFiles } from './site-files.ts'

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js')

let files: SiteFiles
beforeAll(async () => {
  files = await builtSite()
})

describeWith(['chromium'], 'the site in a browser', () => {
  let site: OpenSite
  let page: Page

  beforeAll(async () => {
    site = await openSite(files)
    page = site.page
    await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }])
  })
  afterAll(() => site?.close())

  const open = (name: string) => site.open(name)
  const waitForText = (selector: string, words: string) =>
    page.waitForFunction(`document.querySelector('${selector}')?.textContent.includes('${words}')`, { polling: 100 })

  it('tells about a component that the keyboard chooses in the picture', async () => {
    await open('playground.html')
    await (await page.waitForSelector('[data-id="component/kubelet-node-1"]'))!.focus()
    await page.keyboard.press('Enter')
    await page.waitForSelector('#explanation a[href="lab-5.html"]', { visible: true })
    expect(await page.$eval('#explanation h2', (title) => title.textContent)).toBe('kubelet node-1')
  })

  it('shows the picture of the front page without a cluster', async () => {
    const { identifier } = await page.evaluateOnNewDocument('Worker.prototype.postMessage = () => {}')
    await open('index.html')
    await page.removeScriptToEvaluateOnNewDocument(identifier)
    expect(await page.$$('#living-picture .node')).toHaveLength(3)
  })

  it('leads a released link from the front page to the playground', async () => {
    await open('index.html#etcd')
    await page.waitForSelector('#explanation h2')
    expect(page.url()).toMatch(/playground\.html#etcd$/)
  })

  it('finds a section by its words', async () => {
    await open('index.html')
    await page.type('#query', 'pod gateway route')
    await page.waitForSelector('#found li a')
    await page.click('#found li a')
    await page.waitForSelector('article h1')
    expect(site.problems).toEqual([])
  })

  it('leaves the key "/" to fields, and otherwise goes to the search with it', async () => {
    await page.setViewport({ width: 1280, height: 720 })
    await open('playground.html')
    await page.click('#terminal')
    await page.keyboard.type('one/two')
    expect(await page.evaluate("document.querySelector('#terminal textarea').value")).toBe('one/two')
    await page.click('h1')
    await page.keyboard.type('/pod')
    expect(await page.evaluate("document.querySelector('#query').value")).toBe('pod')
  })

  it('has pages that fit a phone', async () => {
    await page.setViewport({ width: 390, height: 800 })
    const wide: string[] = []
    for (const name of [
      'index.html',
      'map.html',
      'lesson-scheduler-1.html',
      'playground.html',
      'lab-3.1.html',
      'glossary.html',
    ]) {
      await open(name)
      if (await page.evaluate('document.documentElement.scrollWidth > innerWidth')) wide.push(name)
    }
    expect(wide).toEqual([])
  })

  it('shows the whole diagram and the whole report of a step on a laptop', async () => {
    await page.setViewport({ width: 1440, height: 900 })
    await open('lab-3.1.html')
    await page.waitForSelector('.cm-content')
    await page.click('#run')
    await waitForText('.verdict', 'not begun')
    await page.evaluate('document.fonts.ready.then(() => true)')
    expect(await page.$eval('.report pre', (box) => box.scrollWidth - box.clientWidth)).toBe(0)
    const rightEdge = (selector: string) => page.$eval(selector, (box) => box.getBoundingClientRect().right)
    expect(await rightEdge('#guide-pane :is(.diagram, figure)')).toBeLessThanOrEqual(await rightEdge('#guide-pane'))
    await page.evaluate('localStorage.clear()')
  })

  it('shows the title of a step first, although the editor opens a file', async () => {
    await page.setViewport({ width: 390, height: 800 })
    await open('lab-3.4.html')
    await page.waitForSelector('.cm-content')
    await page.evaluate('new Promise((seen) => requestAnimationFrame(() => requestAnimationFrame(seen)))')
    expect(await page.evaluate('scrollY')).toBe(0)
  })

  it.each([
    ['index.html', '.pod.ready'],
    ['map.html', '.count'],
    ['read.html', '.book-chapter'],
    ['read-prologue.html', 'figure'],
    ['read-4.3.html?answers', 'details[open] figure'],
    ['solution-4-workqueue.html', '.code button'],
    ['lab-4-end.html', '.count'],
    ['lesson-scheduler-10.html', '#verdict p'],
    ['lab-3.4.html', '.cm-content'],
    ['playground.html#etcd', '#explanation h2'],
  ])('has an accessible %s, in light and dark colours', async (name, lastToAppear) => {
    await page.setViewport({ width: 1366, height: 768 })
    await open(name)
    await page.waitForSelector(lastToAppear)
    await page.addScriptTag({ path: AXE })
    const violations: string[] = []
    for (const scheme of ['light', 'dark']) {
      // Without motion, no element is measured while it fades.
      await page.emulateMediaFeatures([
        { name: 'prefers-color-scheme', value: scheme },
        { name: 'prefers-reduced-motion', value: 'reduce' },
      ])
      const results = (await page.evaluate("axe.run({ resultTypes: ['violations'] })")) as axe.AxeResults
      violations.push(...results.violations.map(({ id, nodes }) => `${scheme}: ${id} ${nodes[0]!.html}`))
    }
    expect(violations).toEqual([])
  })

  it('leads somebody who has only worked on steps back to the labs', async () => {
    await open('glossary.html')
    await page.evaluate("localStorage.clear(); localStorage.setItem('kit.step.3.4', 'passed')")
    await open('index.html')
    await waitForText('#start-lab', 'Continue with the labs')
    await page.evaluate('localStorage.clear()')
  })

  it('has one title for screen readers on each tab of a phone', async () => {
    await page.setViewport({ width: 390, height: 800 })
    await open('lab-3.4.html')
    for (const tab of await page.$$('.pane-tabs button')) {
      await tab.click()
      const titles = await page.$$eval('h1', (all) => all.filter((h1) => h1.offsetHeight > 0).map((h1) => h1.innerText))
      expect(titles).toEqual(['3.4 Taints and tolerations'])
    }
  })

  it.each([
    ['task', '#idea blockquote', { width: 1366, height: 768 }],
    ['verdict', '#verdict', { width: 390, height: 844 }],
  ])("shows a lesson's %s after the answer", async (_, selector, viewport) => {
    await page.setViewport(viewport)
    await open('lesson-scheduler-14.html')
    await waitForText('#verdict', 'Answer the question')
    await page.click('.answer')
    await waitForText('#verdict', 'Not yet')
    const boxOf = async (selector: string) => (await (await page.$(selector))!.boundingBox())!
    const isAboveFooter = async () => {
      const { y, height } = await boxOf(selector)
      return y > 0 && y + height <= (await boxOf('#text-pane footer')).y
    }
    await expect.poll(isAboveFooter).toBe(true)
    await site.clearStorage()
  })

  it('is served to this machine', async () => {
    const server = await serveSite(files, 0)
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const answers = await Promise.all(['/', '/site.css', '/../package.json'].map((path) => fetch(address + path)))
    expect(answers.map(({ status, headers }) => [status, headers.get('content-type')])).toEqual([
      [200, 'text/html; charset=utf-8'],
      [200, 'text/css; charset=utf-8'],
      [404, 'text/html; charset=utf-8'],
    ])
    // A link can bring somebody else's code, which runs in a Worker. It must not use what the reader may do on this
    // server.
    await page.goto(`${address}/lab-3.4.html`)
    const request = `fetch('${address}/').then(() => postMessage('answered'), () => postMessage('refused'))`
    const fromWorker = `new Promise((resolve) => {
      new Worker(URL.createObjectURL(new Blob([${JSON.stringify(request)}]))).onmessage = ({ data }) => resolve(data)
    })`
    expect(await page.evaluate(fromWorker)).toBe('refused')
    // Nor may it load a script or a font from another site, which would tell that site what the address says.
    const asked: unknown[] = []
    const other = await serveSite(new Map([['other.js', '']]), 0)
    other.on('request', ({ url }) => asked.push(url))
    const script = `http://127.0.0.1:${(other.address() as AddressInfo).port}/other.js`
    const loads = [`importScripts('${script}')`, `import('${script}')`, `new FontFace('a', 'url(${script})').load()`]
    const loadAll = `Promise.allSettled([${loads.map((load) => `(async () => ${load})()`)}]).then(() => postMessage(0))`
    const inWorker = fromWorker.replace(JSON.stringify(request), JSON.stringify(loadAll))
    await page.evaluate(inWorker)
    await open('lab-3.4.html')
    await page.evaluate(inWorker)
    expect(asked).toEqual([])
    await page.goto(`${address}/site.css`)
    await page.evaluate(inWorker)
    expect(asked, 'from a document without the policy').toHaveLength(3)
    for (const each of [server, other]) each.close().closeAllConnections()
  })
})
