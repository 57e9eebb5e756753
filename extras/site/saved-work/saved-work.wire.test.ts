/**
 * Nobody loses work in a page, and no link acts without a click.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import type { Page } from 'puppeteer-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { readExports } from '#course/migrate/homes.ts'
import { migrateLab } from '#course/migrate/migrate-lab.ts'
import { readReleasedStubs } from '#course/migrate/released-stubs.ts'
import { hashOfCode, parseNotes } from '#course/passes/pass-note.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { puppeteerTab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { contentType } from '../build/content-type.ts'
import { serveSite } from '../build/serve-site.ts'
import type { SiteFiles } from '../build/site-files.ts'
import { builtSite, withOfflinePages } from '../tests/built-site.ts'
import { COMPILER_FILES, editorIn, solutionText } from '../tests/editor-in-browser.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

/** Recorded from the pages of that release in Chromium: all of their storage, and both kinds of link. */
const RELEASED: { storage: Record<string, string>; link: string; clusterLink: string } = JSON.parse(
  readFileSync(join(import.meta.dirname, 'released-7865fecc.fixture.json'), 'utf8'),
)
/** Recorded in the same way, with work on each kind of page. The tab's keys lack the folder of the site. */
const RELEASE_1_6: Record<'storage' | 'tab', Record<string, string>> = JSON.parse(
  readFileSync(join(import.meta.dirname, 'released-c2d25fa0.fixture.json'), 'utf8'),
)
/** The storage of release 2.0, in which an incident, its earlier version and a playground have a terminal's files. */
const WITH_TERMINAL_FILES: Record<string, string> = JSON.parse(
  readFileSync(join(import.meta.dirname, 'terminal-files-9e49e254.fixture.json'), 'utf8'),
)
const SELECTOR = 'labs/03-scheduler/src/node-selector.ts'
const FILL_STORAGE = `for (let size = 2 ** 22, n = 0; size >= 1; ) {
  try { localStorage.setItem('filler' + n++, 'x'.repeat(size)) } catch { size /= 2 }
}`

describeWith(['chromium'], 'work in a page', () => {
  let files: SiteFiles
  let site: OpenSite
  let page: Page
  let editor: ReturnType<typeof editorIn>
  beforeAll(async () => {
    files = await builtSite()
    // The editor must work without the compiler, too. That saves seconds on each page.
    site = await openSite(new Map([...files].filter(([name]) => !COMPILER_FILES.includes(name))))
    page = site.page
    await page.setViewport({ width: 1280, height: 720 })
    await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }])
    page.on('dialog', (dialog) => dialog.accept())
    editor = editorIn(puppeteerTab(page))
  })
  beforeEach(() => site.clearStorage())
  afterEach(() => expect(site.problems).toEqual([]))
  afterAll(() => site?.close())

  const store = (entries: Record<string, string>) =>
    page.evaluate(`Object.assign(localStorage, ${JSON.stringify(entries)}), 0`)
  const stored = async (path: string) =>
    JSON.parse((await page.evaluate(`localStorage.getItem('kit.file.${path}')`)) as string)?.text as string | undefined
  const begin = async (code: string) => {
    await site.open('lab-3.5.html')
    await editor.write(code)
  }
  const restoreNewest = async () => {
    await editor.waitForText('#versions', 'Earlier versions')
    await editor.showWork()
    await page.click('#versions > summary')
    await page.click('#versions .restore')
  }
  const openFile = async (file: string) => {
    await editor.showWork()
    const [chooser] = await Promise.all([page.waitForFileChooser(), page.click('#open-files')])
    await chooser.accept([file])
    return editor.waitForText('#message', /Opened|cannot/)
  }
  const linkWith = (texts: object) =>
    `lab-3.5.html#code=${encodeURIComponent(gzipSync(JSON.stringify(texts)).toString('base64'))}`
  const clusterWith = (code: string) => `index.html#run=${encodeURIComponent(JSON.stringify({ [SELECTOR]: code }))}`

  it('can be a whole solution', async () => {
    await site.open('lab-3.12.html')
    // This step runs the whole scheduler, of which nothing else is written.
    await editor.write(solutionText('03-scheduler/own-plugin.ts'))
    await page.reload()
    expect(await editor.run()).toMatch(/^Step 3.12 passes/)
    expect(await editor.text('.contents .passed')).toMatch(/^3.12 /)
    expect(await page.$$('.parts .good')).toHaveLength(2)

    await page.click('.code-frame')
    await page.keyboard.type('x')
    await editor.waitForText('#versions', 'an edit after step 3.12 had passed')
  })

  it('opens whole as release 7865fecc stored it', async () => {
    await store(RELEASED.storage)
    await site.open('lab-3.5.html')
    await editor.waitForText('.contents .passed', '3.5')
    expect(await page.evaluate('document.documentElement.style.colorScheme')).toBe(RELEASED.storage.colours)
    expect(await editor.run()).toMatch(/^Step 3.5 passes/)
    await site.open('lab-3.4.html')
    expect(await editor.run()).toContain('fail')
    expect(await stored('labs/03-scheduler/src/tolerations.ts')).toContain('// Größe: a first attempt ✔')
  })

  it('opens whole as release 1.6 stored it, also after a download and a fresh start', async () => {
    await store({ ...RELEASE_1_6.storage, 'kit.name': 'Old' })
    const folder = new URL('.', page.url()).pathname
    for (const [key, value] of Object.entries(RELEASE_1_6.tab))
      await page.evaluate(`sessionStorage[${JSON.stringify(key.replace('/', folder))}] = ${JSON.stringify(value)}, 0`)
    const expectText = async (name: string, selector: string, text: string | RegExp) => {
      await site.open(name)
      await editor.waitForText(selector, text)
    }
    await expectText('lesson-shop-open.html', '.cm-content', 'replicas: 1')
    await expectText('incident-19.html', '.cm-content', '# my ticket')
    // Only a reload continues the cluster of a tab.
    const asReload = await page.evaluateOnNewDocument("performance.getEntriesByType = () => [{ type: 'reload' }]")
    await site.open('playground.html')
    await page.removeScriptToEvaluateOnNewDocument(asReload.identifier)
    await editor.waitForText('#terminal', 'continues from before the reload')
    await site.open('start-afresh.html')
    await page.click('#download')
    const zip = join(site.downloads, 'my-labs-Old.zip')
    await expect.poll(() => existsSync(zip)).toBe(true)
    await page.click('#remove')

    await site.open('lab-3.5.html')
    expect(await openFile(zip)).toContain('Opened one file of lab 3, and your shop.yaml.')
    await editor.waitForText('.verdict', 'Step 3.5 passes: 10 tests')
    expect(await stored('labs/shop.yaml')).toBe('# my own manifest')
    expect(await stored('shop/shop-open/shop.yaml')).toMatch(/# my lesson$/)
    expect(await stored('incidents/monday/2/shop.yaml')).toBe('# my ticket')
    expect(await stored('incidents/room-to-spare/2/code/03-scheduler/announcements.ts')).toMatch(/^\/\/ my attempt/)
    const game = 'kit.incident.pending-pods.2'
    expect(JSON.parse(String(await page.evaluate(`localStorage['${game}']`)))).toMatchObject(
      JSON.parse(RELEASE_1_6.storage[game]!),
    )
    await expectText('incident-1.html', '#verdict', /^You have solved it/)
    await expectText('puzzle-6.2.html', '.cm-content', '// my lines')
    await expectText('playground.html', '#versions', 'create deployments/mine')
  })

  it("has the terminals' files that release 2.0 stored inside its clusters", async () => {
    await store(WITH_TERMINAL_FILES)
    for (const [name, texts] of [
      ['incident-2.html', 'before-the-reset\nof-the-incident'],
      ['playground.html', 'of-the-playground'],
    ] as const) {
      await site.open(name)
      await page.locator('#versions > summary').click()
      await page.click('#versions .restore')
      await page.type('#terminal textarea', 'cat first.txt; cat notes.txt\n')
      await editor.waitForText('#terminal', texts)
    }
  })

  it('counts a step as passed by the note in a download, and says when its code has changed', async () => {
    const text = JSON.parse(RELEASE_1_6.storage[`kit.file.${SELECTOR}`]!).text
    const notes = RELEASE_1_6.storage['kit.passed.03-scheduler']!
    const zip = join(site.downloads, 'of-1.6.zip')
    mkdirSync(site.downloads, { recursive: true })
    writeFileSync(
      zip,
      zipSync({ [SELECTOR]: strToU8(text), 'labs/03-scheduler/src/passed-in-browser.txt': strToU8(notes) }),
    )
    await begin(text.replace(/export function matchesNodeRequirements.*\{\n/, '$&  return false\n'))
    const own = await editor.run()
    await openFile(zip)
    await editor.waitForText('.verdict', 'Step 3.5 passes')
    await page.click('#undo')
    await editor.waitForText('.verdict:not(.stale)', own)
    expect(await page.$('.contents .passed')).toBeNull()
    await openFile(zip)
    await editor.waitForText('.verdict', 'Step 3.5 passes')
    await editor.waitForText('.contents .passed', '3.5')
    await page.click('#reset')
    await editor.waitForText('.verdict.stale', 'Step 3.5 passed')
    expect(await page.$('#onward .begin')).toBeNull()
    await page.click('#undo')
    await editor.waitForText('.verdict:not(.stale)', 'Step 3.5 passes')
    expect(await editor.text('#onward .begin')).toContain('Next')
  })

  it('that began before its step changed gets the sentence about that change, once', async () => {
    const stub = readReleasedStubs('04-controllers', 'c2d25fa0').get('workloads/updates.ts')!
    const text = stub.replace(/throw new NotImplemented\([^)]*\)/, 'return []')
    await store({ 'kit.file.labs/04-controllers/src/workloads/updates.ts': JSON.stringify({ text, stub }) })
    await site.open('lab-3.5.html')
    const message = await editor.waitForText('#message', 'Step 4.15 has changed in version 2.0.0.')
    expect(message.match(/has changed in version/g)).toHaveLength(1)
    await page.reload()
    await editor.write('// Mine.')
    expect(await editor.text('#message')).not.toContain('has changed')
  })

  it('is migrated into new stubs exactly as by npm run update, and kept as it was', async () => {
    const lab = '03-scheduler'
    const stubs = generateStubTree(repositoryRoot, lab).files
    const old = [...readReleasedStubs(lab, '7e68a58')].filter(([name, text]) => (stubs.get(name) ?? text) !== text)
    const released = new Map([...stubs, ...old])
    const written = old.map(([name, text]) => [name, `${text}\nexport const mine = 1\n`] as const)
    const { files: expected } = migrateLab({
      lab,
      mine: new Map([...stubs, ...written]),
      released,
      stubs,
      exports: readExports(repositoryRoot),
    })
    const changed = written.filter(([name, text]) => expected.get(name) !== text)
    expect(changed.length).toBeGreaterThan(5)
    for (const [name, text] of written) {
      await store({ [`kit.file.labs/${lab}/src/${name}`]: JSON.stringify({ text, stub: released.get(name) }) })
    }
    await site.open('lab-3.5.html')
    expect(await editor.waitForText('#message', /\w/)).toContain('The stubs have changed')
    for (const [name] of written) expect(await stored(`labs/${lab}/src/${name}`), name).toBe(expected.get(name))
    expect(await editor.text('#versions > summary')).toBe(`Earlier versions (${changed.length})`)
  })

  it('is replaced by a released link only on request, and comes back on a later visit', async () => {
    await begin('// mine')
    await site.open('glossary.html')
    await site.open(RELEASED.link)
    await editor.waitForText('#linked', 'requirementHolds')
    expect(await (await page.$('#accept-link'))!.isIntersectingViewport()).toBe(true)
    expect(await stored(SELECTOR)).toBe('// mine')

    await page.click('#accept-link')
    await editor.waitForText('#message', 'code of the link')
    expect(page.url()).not.toContain('#code')
    await editor.append('// later')
    await page.reload()
    expect(await editor.run()).toMatch(/^Step 3.5 passes/)
    expect(await stored(SELECTOR)).toContain('// later')

    await restoreNewest()
    await editor.waitForText('.cm-content', /^\/\/ mine$/)
    expect(await editor.text('#versions > summary')).toBe('Earlier versions (2)')
  })

  it('travels in a link that the page makes', async () => {
    await begin('// shared')
    await editor.showWork()
    await page.click('#copy-link')
    await editor.waitForText('#message', 'link')
    const link = (await page.evaluate("document.querySelector('#message input').value")) as string
    await editor.append(', and changed since')
    await page.goto(link)
    await editor.waitForText('#linked ins', '// shared')
    expect(await editor.text('#linked del')).toContain('and changed since')
    await page.click('#close-link')
    expect(page.url()).not.toContain('#code')
  })

  it.each([
    ['cut off', RELEASED.link.slice(0, 200)],
    ['too large', linkWith({ [SELECTOR]: 'x'.repeat(3_000_000) })],
    ['about no file of a lab', linkWith({ constructor: '' })],
  ])('refuses a link that is %s', async (_, link) => {
    await site.open(link)
    expect(await editor.waitForText('#linked', /\w/)).toContain('cannot be read')
  })

  it('comes back after a reset', async () => {
    await begin('// mine')
    await editor.showWork()
    await page.click('#reset')
    await page.reload()
    expect(await editor.run()).toContain('Step 3.5: not begun')
    await restoreNewest()
    await editor.waitForText('.cm-content', /^\/\/ mine$/)
  })

  it('is the same in two tabs', async () => {
    await begin('// first')
    const second = await page.browser().newPage()
    await second.goto(page.url())
    const other = editorIn(puppeteerTab(second))
    await page.bringToFront()
    await editor.append(' in A')
    await second.bringToFront()
    await other.waitForText('.cm-content', 'in A')
    await other.append(' in B')
    await second.close()
    await page.reload()
    await editor.waitForText('.cm-content', /^\/\/ first in A in B$/)
  })

  it('keeps what another tab has changed even a little, since this tab cannot undo it', async () => {
    await begin('// mine')
    const second = await page.browser().newPage()
    onTestFinished(() => second.close())
    await second.goto(page.url())
    await editorIn(puppeteerTab(second)).append('')
    await second.keyboard.press('Backspace')
    await page.bringToFront()
    await editor.waitForText('#versions', 'replaced by another tab')
    await restoreNewest()
    await editor.waitForText('.cm-content', /^\/\/ mine$/)
  })

  it('comes back after the editor was emptied and the page reloaded', async () => {
    await begin('// mine')
    await editor.write('')
    await page.reload()
    await restoreNewest()
    await editor.waitForText('.cm-content', /^\/\/ mine$/)
  })

  it('keeps what another tab wrote, if this one has not heard of it', async () => {
    await begin('// here')
    await page.evaluate(`document.addEventListener('keydown', () => {
      localStorage.setItem('kit.file.${SELECTOR}', JSON.stringify({ text: '// elsewhere', stub: kitLab.stubs['${SELECTOR}'] }))
    }, { once: true })`)
    await page.keyboard.type('!')
    await editor.waitForText('#versions', 'replaced by another tab')
    await restoreNewest()
    await editor.waitForText('.cm-content', '// elsewhere')
  })

  it('is downloaded and opened for all labs, and what is left out is named', async () => {
    await site.open('lab-1.1.html')
    await editor.append('// lab 1')
    await site.open('lab-3.5.html')
    await editor.append('// lab 3')
    await editor.waitForText('#storage', '2 changed files have no copy')
    await editor.showWork()
    await page.click('#download')
    await editor.waitForText('#storage', /^$/)
    const zip = join(site.downloads, 'my-labs.zip')
    await expect.poll(() => existsSync(zip)).toBe(true)
    const entries = unzipSync(readFileSync(zip))
    writeFileSync(zip, zipSync({ ...entries, 'notes.ts': strToU8('') }))

    await page.evaluate('localStorage.clear()')
    await page.reload()
    await editor.write('// replaced')
    expect(await openFile(zip)).toContain('Opened 2 files of labs 1, 3.Not opened: notes.ts (no lab has such a file).')
    for (const [path, bytes] of Object.entries(entries)) expect(await stored(path)).toBe(strFromU8(bytes))
    await restoreNewest()
    await editor.waitForText('.cm-content', /^\/\/ replaced$/)
  })

  it('runs with a helper file from a ZIP file, and is downloaded with that file and a pass note', async () => {
    const src = 'labs/05-kubelet/src'
    const code = `import { keyOf } from './utils'\nkeyOf()\n${solutionText('05-kubelet/backoff.ts')}`
    const work = {
      [`${src}/backoff.ts`]: strToU8(code),
      [`${src}/utils/index.ts`]: strToU8('export const keyOf = () => 1'),
    }
    const opened = join(site.downloads, 'with-helper.zip')
    mkdirSync(site.downloads, { recursive: true })
    writeFileSync(opened, zipSync(work))
    await site.open('lab-5.4.html')
    expect(await openFile(opened)).toBe('Opened 2 files of lab 5.')
    expect(await editor.run()).toMatch(/^Step 5.4 passes/)

    await editor.showWork()
    await page.click('#copy-link')
    await editor.waitForText('#message', /does not contain your helper files/)
    await page.type('#learner-name', 'Ann')
    await page.click('#download')
    const zip = join(site.downloads, 'my-labs-Ann.zip')
    await expect.poll(() => existsSync(zip)).toBe(true)
    const entries = unzipSync(readFileSync(zip))
    const hashOf = (path: string) => hashOfCode(strFromU8(entries[`${src}/${path}`]!))
    expect(parseNotes(strFromU8(entries[`${src}/passed-in-browser.txt`]!))).toMatchObject([
      { step: '5.4', files: { 'backoff.ts': hashOf('backoff.ts'), 'utils/index.ts': hashOf('utils/index.ts') } },
    ])
  })

  it('loses only the damaged entries of the storage, and keeps what is left of them', async () => {
    const other = 'labs/03-scheduler/src/tolerations.ts'
    await begin('// mine')
    await store({ [`kit.file.${other}`]: '{"text":"// cut of', 'kit.version.1.1': 'null' })
    await page.reload()
    await editor.waitForText('.cm-content', /^\/\/ mine$/)
    await editor.waitForText('#message', `${other} was damaged`)
    await editor.waitForText('#versions', 'A damaged version')
    await restoreNewest()
    await expect.poll(() => stored(other)).toMatch(/^\/\/ cut of/m)
  })

  it('is opened from a single file', async () => {
    await site.open('lab-3.5.html')
    const file = join(repositoryRoot, 'solutions/03-scheduler/node-selector.ts')
    expect(await openFile(file)).toBe('Opened one file of lab 3.')
    expect(await stored(SELECTOR)).toBe(readFileSync(file, 'utf8'))
  })

  it('asks for persistent storage once there is work', async () => {
    await site.open('lab-3.5.html')
    await page.evaluate('asked = 0; navigator.storage.persist = async () => ++asked')
    await editor.write('// mine')
    expect(await page.evaluate('asked')).toBe(1)
  })

  it('says that the storage is full, also after a run, and overwrites nothing that it cannot keep', async () => {
    await begin('// mine')
    await page.evaluate(FILL_STORAGE)
    await page.reload()
    await editor.append(' and much more than there is room for')
    await editor.run()
    expect(await editor.text('#storage')).toContain('is full')
    await editor.showWork()
    await page.click('#reset')
    expect(await stored(SELECTOR)).toContain('// mine')
  })

  it('is judged in a browser that stores nothing, which the page says', async () => {
    const script = await page.evaluateOnNewDocument(
      "Object.defineProperty(window, 'localStorage', { get() { throw new Error('denied') } })",
    )
    await begin('export const requirementHolds = () => true')
    await page.removeScriptToEvaluateOnNewDocument(script.identifier)
    expect(await editor.run()).toMatch(/fail|tests pass/)
    expect(await editor.text('#storage')).toContain('does not store')
  })

  it.each(['throw new Error()', 'while (true) {}'])('passes in a second run if another step has %s', async (fault) => {
    const stubs = generateStubTree(repositoryRoot, '03-scheduler').files
    for (const [path, stub] of stubs) {
      const solution = solutionText(`03-scheduler/${path}`)
      const text = solution.replace(/^export function toleratesTaints.*\{$/m, `$&\n${fault}`)
      await store({ [`kit.file.labs/03-scheduler/src/${path}`]: JSON.stringify({ text, stub }) })
    }
    await site.open('lab-3.7.html')
    expect(await editor.run()).toMatch(/^Step 3.7 passes/)
    expect(await editor.text('.report')).toContain('Another step has a mistake')
    const shownFailure = fault.startsWith('throw') ? /the filters divide the nodes/ : /The tests were stopped/
    expect(await editor.text('.report')).toMatch(shownFailure)
  })

  it('can be stopped in an endless loop', async () => {
    // The page ends a loop that it can see after two seconds, which could be before the click.
    await begin('export function requirementHolds() { Function("for (;;);")() }')
    await page.click('#run')
    await editor.waitForText('.verdict', 'Running')
    await page.click('#stop')
    await editor.waitForText('.verdict', 'Stopped in the test')
    await editor.write('const twice = 1; const twice = 2')
    await editor.run()
    expect(await editor.text('.report')).toMatch(/node-selector\.ts.*already been declared/)
  })

  it('runs in the cluster from a released link only after a click', async () => {
    await site.open(RELEASED.clusterLink)
    await editor.waitForText('#linked', 'requirementHolds')
    expect(await editor.text('#own-files')).toBe('')
    await page.click('#start-cluster')
    await editor.waitForText('#own-files', 'The code of the link runs in it: lab 3, node-selector.ts')
    await editor.waitForText('#picture', 'node-2')
    expect(await stored(SELECTOR)).toBeUndefined()
  })

  it('stops a cluster in an endless loop', async () => {
    await site.open(clusterWith('for (;;);'))
    await page.click('#start-cluster')
    await expect.poll(() => page.workers().length).toBe(1)
    await page.click('#stop-cluster')
    await editor.waitForText('#problem', 'is stopped')
    await expect.poll(() => page.workers().length).toBe(0)
  })

  /** The page's seconds pass only with `passSeconds`. Its variable `signs` counts the messages of the new Worker. */
  const startClusterWithFakeTime = async (code: string) => {
    await site.open(clusterWith(code))
    await page.waitForSelector('#start-cluster')
    await page.evaluate(`ticks = new Map()
      setInterval = (tick) => ticks.set(ticks.size + 1, tick).size
      clearInterval = (id) => ticks.delete(id)
      Worker = class extends Worker {
        constructor(address) {
          super(address)
          window.signs = 0
          this.addEventListener('message', () => signs++)
        }
      }`)
    await page.click('#start-cluster')
    await page.waitForFunction('window.signs >= 0')
  }
  const passSeconds = (seconds: number) =>
    page.evaluate(`for (let second = 0; second < ${seconds}; second++) for (const tick of ticks.values()) tick()`)

  it('ends a cluster that is blocked for 30 seconds', async () => {
    await startClusterWithFakeTime('for (;;);')
    await passSeconds(30)
    expect(await editor.text('#problem')).toContain('endless loop')
  })

  it('does not take a slow start of the cluster for an endless loop', async () => {
    await startClusterWithFakeTime('globalThis.setImmediate = (run) => setTimeout(run, 1000)')
    await passSeconds(20)
    await page.evaluate('signs = 0')
    await page.waitForFunction('signs > 0')
    await passSeconds(20)
    expect(await editor.text('#problem')).toBe('')
  })

  it('calls a syntax error in the cluster a syntax error, however long the page stays open', async () => {
    await startClusterWithFakeTime('export function (')
    const problem = await editor.waitForText('#problem', /node-selector\.ts: Identifier expected/)
    await passSeconds(60)
    expect(await editor.text('#problem')).toBe(problem)
  })

  it('shows saved code after a reload although the stubs of all labs do not arrive', async () => {
    const server = createServer(({ url }, response) => {
      const name = url!.slice(1).split('?')[0]!
      if (name !== 'stubs.js') response.writeHead(200, { 'content-type': contentType(name) }).end(files.get(name))
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => server.close().closeAllConnections())
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/lab-3.5.html`)
    await editor.write('// mine')
    await page.reload({ waitUntil: 'domcontentloaded' })
    await editor.waitForText('.cm-content', '// mine')
  })

  it('is removed only after a question, also in another tab, while the data of other sites stays', async () => {
    await site.open('glossary.html')
    const foreign = { theme: 'dark', 'kit.theme': 'dark' }
    await store({ ...RELEASED.storage, ...foreign, 'kit.name': 'Leader', 'kit.puzzle.6.2': 'mine' })
    await page.evaluate("Object.assign(sessionStorage, { 'kit.history./playground.html': '[]', cart: '1' }), 0")
    const tab = await page.browserContext().newPage()
    onTestFinished(() => tab.close())
    await tab.goto(new URL('start-afresh.html', page.url()).href)
    await tab.click('#download')
    await expect.poll(() => existsSync(join(site.downloads, 'my-labs-Leader.zip'))).toBe(true)

    tab.once('dialog', (dialog) => dialog.dismiss())
    await tab.click('#remove')
    expect(await tab.evaluate('({ ...localStorage })')).toMatchObject(RELEASED.storage)

    tab.once('dialog', (dialog) => dialog.accept())
    const reloaded = new Promise((resolve) => page.once('load', resolve))
    await tab.click('#remove')
    await reloaded
    const mark = { 'kit.fresh-start': expect.any(String) }
    expect(await tab.evaluate('({ ...localStorage })')).toEqual({ ...foreign, ...mark, colours: 'dark' })
    expect(await page.evaluate('({ ...sessionStorage })')).toEqual({ cart: '1', ...mark })
  })

  it('goes on offline once a step has run on a hosted site', async () => {
    const hosted = withOfflinePages(files, ['lab-3.4.html', 'lab-3.5.html', 'glossary.html'])
    const server = await serveSite(new Map([...hosted].map(([name, content]) => [`fork/${name}`, content])), 0)
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/fork`
    try {
      await page.goto(`${address}/lab-3.4.html`)
      await editor.run()
      await expect.poll(() => page.evaluate('navigator.serviceWorker.controller?.state')).toBe('activated')
    } finally {
      server.close()
      server.closeAllConnections()
    }
    await page.goto(`${address}/lab-3.5.html`)
    expect(await editor.run()).toContain('Step 3.5: not begun')

    await page.evaluate(
      "caches.keys().then(([name]) => caches.open(name)).then((cache) => cache.put('glossary.html', new Response('changed')))",
    )
    await expect(page.goto(`${address}/glossary.html`)).rejects.toThrow('ERR_FAILED')
  })
})
