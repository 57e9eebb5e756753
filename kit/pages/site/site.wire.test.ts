/** The site as files, and in a real browser: opened from a folder, as from a USB stick. */
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import type axe from 'axe-core'
import type { Page } from 'puppeteer-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/runner/catalog.ts'
import { puppeteerTab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '#verification/testing/built-site.ts'
import { editorIn } from '#verification/testing/editor-in-browser.ts'
import { type OpenSite, openSite } from '#verification/testing/site-in-browser.ts'
import { parseSourceAddress } from '../editor/source-address.ts'
import { unseenSteps } from '../editor/unseen-steps.ts'
import { unpackChunk } from '../linker/chunk.ts'
import { findSections } from './find-sections.ts'
import { serveSite } from './serve-site.ts'
import type { SiteFiles } from './site-files.ts'

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js')

let files: SiteFiles
beforeAll(async () => {
  files = await builtSite()
})

describe('the site', () => {
  const textsIn = (script: string) => unpackChunk(String(files.get(script)).split("'").at(-2)!)
  const pages = () =>
    [...files].filter(([name]) => name.endsWith('.html')).map(([name, text]) => [name, String(text)] as const)

  it('has a page for each step', () => {
    const steps = readCatalog().flatMap((lab) => lab.steps.map((step) => `lab-${step.id}.html`))
    expect(steps.filter((page) => !files.has(page))).toEqual([])
    expect(Object.keys(unseenSteps).filter((id) => !steps.includes(`lab-${id}.html`))).toEqual([])
  })

  it('has all pages, headings, pictures and scripts that its pages link to', async () => {
    const links = pages().flatMap(([page, text]) =>
      [...text.matchAll(/(?:href|src)="([^"]*)"/g)].map(([, link]) => ({ page, link: link! })),
    )
    const chunks = [...files.keys()].filter((name) => /(sources|package-types|^stubs)\.js$/.test(name))
    const readable = new Set((await Promise.all(chunks.map(textsIn))).flatMap((texts) => [...texts.keys()]))
    expect([...readable].filter((path) => path.startsWith('solutions/'))).toEqual([])
    const broken = links.filter(({ page, link }) => {
      if (/^https?:/.test(link)) return false
      const [file = '', anchor] = link.split('#')
      const target = files.get(file || page)
      const source = parseSourceAddress(`#${anchor}`)?.path
      if (source && target !== undefined) return !readable.has(source)
      return target === undefined || (anchor !== undefined && !String(target).includes(`id="${anchor}"`))
    })
    expect(links.length).toBeGreaterThan(1_000)
    expect(broken).toEqual([])
  })

  it('links every file that a guide names', () => {
    const unlinked = pages().flatMap(([page, text]) =>
      [...text.matchAll(/(?<!<a [^>]*>)<code>((?:src|given|kit|#\w+)\/[\w/-]+\.ts)<\/code>/g)].map(
        ([, path]) => `${page} ${path}`,
      ),
    )
    expect(unlinked.filter((each) => /^lab-\d/.test(each))).toEqual([])
    expect(files.get('lab-1.1.html')).toContain('state.ts"><code>#etcd/given/raft/state.ts</code>')
    expect(files.get('lab-1.1.html')).toContain('href="#open=labs/01-etcd-raft/given/raft/progress.ts:freshProgress"')
  })

  it('marks the blocks that its terminal runs, and those that it cannot run', () => {
    const labs = pages().filter(([name]) => name.startsWith('lab-'))
    const count = (mark: string) => labs.flatMap(([, text]) => text.split(mark).slice(1)).length
    expect(count('data-commands=')).toBeGreaterThan(50)
    expect(files.get('lab-5.8.html')).toContain(
      'class="needs-kit" title="A simulated container has no interactive shell',
    )
  })

  it("names a command of the shell on a step's page only where it says that this needs the kit", () => {
    const steps = pages().filter(([name]) => /^lab-\d\.\d/.test(name))
    const unexplained = steps.flatMap(([name, text]) =>
      text
        .split(/(?<=<\/(?:p|pre|li)>)(?!\s*<p class="needs-kit")/)
        .filter((piece) => !piece.includes('needs-kit'))
        .map((piece) => piece.replace(/<[^>]*>/g, ''))
        .filter((words) => /npx |npm (start|run (?!cluster))|KUBECONFIG/.test(words))
        .map((words) => `${name} ${words}`),
    )
    expect(unexplained).toEqual([])
    expect(files.get('lab-3.4.html')).toContain('data-does="run">The test suite</button> is green')
    for (const name of ['lab-3.html', 'lab-3.13.html']) expect(files.get(name)).toMatch(/new to you.*chapter-scheduler/)
  })

  it('loads nothing from a network', () => {
    const loaded = pages().flatMap(([, text]) => [
      ...text.matchAll(/<(?:script|link|img)\b[^>]*"(?:https?:)?\/\/[^>]*>/g),
    ])
    expect(loaded).toEqual([])
  })
})

it('finds sections with all words: first those with the words in their headings, or side by side', () => {
  const section = (heading: string, text: string) => ({ page: heading, heading, text, link: '' })
  const all = [
    section('Scores', 'a node for all'),
    section('Cache', 'of all nodes'),
    section('All nodes', ''),
    section('Queue', 'pods'),
  ]
  expect(findSections(all, 'all Node').map(({ heading }) => heading)).toEqual(['All nodes', 'Cache', 'Scores'])
})

describeWith(['chromium'], 'the site in a browser', () => {
  let site: OpenSite
  let page: Page

  beforeAll(async () => {
    site = await openSite(files)
    page = site.page
  })
  afterAll(() => site?.close())

  const open = (name: string) => site.open(name)

  it('tells about a component that the keyboard chooses in the picture', async () => {
    await open('playground.html')
    await (await page.waitForSelector('[data-id="component/kubelet-node-1"]'))!.focus()
    await page.keyboard.press('Enter')
    await page.waitForSelector('#explanation a[href="lab-5.html"]', { visible: true })
    expect(await page.$eval('#explanation h2', (title) => title.textContent)).toBe('kubelet node-1')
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

  it('judges what is typed on the page of a step, and keeps it', async () => {
    const editor = editorIn(puppeteerTab(page))
    await open('lab-3.12.html')
    await editor.write('// a\nthrow Error(6 / 3)')
    await page.reload()
    expect(await editor.run()).toMatch(/^Step 3.12:/)
    expect(await editor.text('.cm-content')).toBe('// athrow Error(6 / 3)')
    expect(await editor.text('.report')).toContain('labs/03-scheduler/src/own-plugin.ts:2')
    // The playground would run this code.
    await open('index.html')
    await page.evaluate('localStorage.clear()')
    expect(site.problems).toEqual([])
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

  it('shows the title of a step first, although the editor opens a file', async () => {
    await page.setViewport({ width: 390, height: 800 })
    await open('lab-3.4.html')
    await page.waitForSelector('.cm-content')
    await page.evaluate('new Promise((seen) => requestAnimationFrame(() => requestAnimationFrame(seen)))')
    expect(await page.evaluate('scrollY')).toBe(0)
  })

  it.each(['light', 'dark'])('is accessible in %s colours', async (scheme) => {
    await page.setViewport({ width: 1280, height: 900 })
    await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: scheme }])
    const violations: string[] = []
    for (const name of ['playground.html#etcd', 'lab-3.4.html', 'index.html', 'lesson-scheduler-10.html', 'map.html']) {
      await open(name)
      if (name.startsWith('playground')) await page.waitForSelector('#explanation h2')
      if (name.startsWith('index')) await page.waitForSelector('.pod.ready')
      if (name.startsWith('lesson')) await page.waitForSelector('#verdict p')
      await page.addScriptTag({ path: AXE })
      const results = await page.evaluate(() => (globalThis as unknown as { axe: typeof axe }).axe.run())
      violations.push(...results.violations.map(({ id, nodes }) => `${name}: ${id} ${nodes[0]!.html}`))
    }
    expect(violations).toEqual([])
  })

  it('is served to this machine', async () => {
    const server = await serveSite(files, 0)
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const answers = await Promise.all(['/', '/site.css', '/../package.json'].map((path) => fetch(address + path)))
    expect(answers.map(({ status, headers }) => [status, headers.get('content-type')])).toEqual([
      [200, 'text/html; charset=utf-8'],
      [200, 'text/css; charset=utf-8'],
      [404, 'text/plain'],
    ])
    // A link can bring somebody else's code, which runs in a Worker. It must not use what the reader may do on this server.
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
