/**
 * A newcomer needs nothing but the page. From a folder and with real keys, step 1.1 is solved in Chromium, Firefox and
 * WebKit.
 *
 * @module-tag slow
 * @module-tag browser
 * @module-tag early
 */

import { mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'puppeteer-core'
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readMutants } from '#course/mutants.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { BROWSERS, LAPTOP } from '#testing/browsers.ts'
import { type OpenBrowser, openBrowser } from '#testing/open-browser.ts'
import { sample } from '#testing/sampling.ts'
import { puppeteerTab, type Tab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import type { SiteFiles } from '../build/site-files.ts'
import { builtSite } from '../tests/built-site.ts'
import { COMPILER_FILES, editorIn, solutionText } from '../tests/editor-in-browser.ts'
import { ELECTION } from '../tests/step-1-1.ts'

let folder: string
let files: SiteFiles
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'browsers-'))
  files = await builtSite()
  writeFiles(join(folder, 'site'), files)
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const addressOf = (page: string) => pathToFileURL(join(folder, 'site', page)).href

const sampledBrowsers = sample(BROWSERS, { of: 'browsers', only: ['Chromium'] }, ([name]) => name)

for (const [name, tools, open] of sampledBrowsers) {
  describeWith(tools, name, () => {
    let tab: Tab
    let editor: ReturnType<typeof editorIn>
    beforeAll(async () => {
      mkdirSync(join(folder, name))
      tab = await open(join(folder, name))
      editor = editorIn(tab)
      await tab.goto(addressOf('lab-1.1.html'))
    })
    afterAll(() => tab?.close())

    it('is red with the stub', async () => {
      expect(await editor.run()).toContain('Step 1.1: not begun')
    })

    it('marks a type error, names the line of a thrown error, and opens the test', async () => {
      await editor.writePart('isUpToDate', 'throw new RangeError(6 / 3)')
      await editor.waitForText('.cm-lintRange-error', '6')
      const line = await editor.text('.cm-lineNumbers .cm-activeLineGutter')
      await tab.press('Control', 'Enter')
      await editor.waitForText('.report', 'RangeError: 2')
      expect(await editor.verdict()).not.toContain('passes')
      expect(await editor.text('.report')).toContain(`labs/01-etcd-raft/src/raft/election.ts:${line}:`)
      expect(await editor.texts('.parts .good')).toEqual([])
      // The type errors come after the verdict, and must not move this link.
      await tab.click('.report a[href*="/tests/"]')
      await editor.waitForText('#type-errors', /election\.ts:\d+/)
      await editor.waitForText('.caption', /tests.*read-only/)
    })

    it('gives a part its ✔ when its tests pass', async () => {
      await tab.click('.report a[href*="/src/"]')
      await editor.waitForText('.cm-activeLine', 'RangeError')
      await tab.press('Shift', 'End')
      await editor.insert(ELECTION.isUpToDate!)
      expect(await editor.texts('.parts .good')).toEqual([])
      expect(await editor.run()).toBe('Step 1.1: 1 of 6 parts written.')
      expect(await editor.texts('.parts .good')).toEqual(['isUpToDate'])
    })

    it('is green with a solution that is typed, completed and pasted, also after a reload', async () => {
      // This part has quotes and brackets, which the editor closes while one types.
      const { isUpToDate: _written, becomeFollower, ...others } = ELECTION
      await editor.typePart('becomeFollower', becomeFollower!)
      for (const [symbol, body] of Object.entries(others)) await editor.writePart(symbol, body)
      expect(await editor.run()).toMatch(/^Step 1.1 passes/)
      expect(await editor.texts('.parts .good')).toHaveLength(6)
      expect(await editor.texts('.test-list .skipped'), 'the slow tests have run, too').toEqual([])
      await tab.reload()
      await editor.waitForText('.contents .passed', '1.1')
      await editor.waitForText('.verdict', /^Step 1.1 passes/)
      await editor.waitForText('#onward', /^Read the explanation Next: 1.2/)
      expect(await editor.texts('.parts .good')).toHaveLength(6)
      expect(await editor.run()).toMatch(/^Step 1.1 passes/)
    })

    it('plays the demo, and runs a cluster with this code', async () => {
      await editor.waitForText('#demo figure.run', /leader/i)
      await tab.click('#results-pane [role="tab"]:nth-child(4)')
      await tab.click('#play-situation')
      await editor.waitForText('#calls', /^Your code ran: .*decideVote \d+×/)
      await editor.waitForText('#etcd-members .leader', /^etcd-\dleader\d+/)
      await tab.click('#to-cluster')
      await expect.poll(() => tab.evaluate('document.readyState + location.pathname')).toMatch(/^complete.*playground/)
      // A browser whose pages share no storage gets the code in the link, and asks first.
      if (await tab.evaluate("location.hash !== '#run'")) await tab.click('#start-cluster')
      await editor.waitForText('#own-files', /lab 1.*election\.ts/)
      const count = (selector: string) => tab.evaluate<number>(`document.querySelectorAll('${selector}').length`)
      await expect.poll(async () => (await editor.text('#problem')) || count('#picture .pod.ready')).toBe(4)
    })
  })
}

describeWith(['chromium'], 'the screen of a step', () => {
  let opened: OpenBrowser
  let page: Page
  let editor: ReturnType<typeof editorIn>
  beforeAll(async () => {
    opened = await openBrowser(join(folder, 'screen'), { defaultViewport: LAPTOP })
    page = opened.page
    await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }])
    editor = editorIn(puppeteerTab(page))
    await page.goto(addressOf('lab-1.1.html'))
    await page.waitForSelector('.cm-content')
  })
  afterEach(() => expect(opened.problems).toEqual([]))
  afterAll(() => opened?.browser.close())

  const hover = async (selector: string) => {
    await page.mouse.move(0, 0)
    await page.hover(selector)
  }

  /** For a test that is not about types. Its page then cannot check them any more. */
  function hideCompiler(): void {
    for (const name of COMPILER_FILES) {
      renameSync(join(folder, 'site', name), join(folder, name))
      onTestFinished(() => renameSync(join(folder, name), join(folder, 'site', name)))
    }
  }

  it('has guide, editor and results in view at 1280 × 720', async () => {
    expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(720)
    for (const selector of ['article h1', '.code-frame', '#run', '.report']) {
      expect(await (await page.$(selector))!.isIntersectingViewport({ threshold: 0.99 }), selector).toBe(true)
    }
  })

  it('lists the tests before any has run', async () => {
    await page.locator('.test-list button').click()
    expect(await editor.text('.report')).toMatch(/prefers the higher last term.*Scenario.*Rule/)
    expect(await editor.text('.verdict')).toBe('')
  })

  it('opens a symbol of the guide, and does not let it be changed', async () => {
    await page.locator('article a[href$=":send"]').click()
    await editor.waitForText('.caption', 'given/raft/state.ts (read-only)')
    await page.keyboard.type('zz')
    expect(await editor.text('.cm-activeLine')).toMatch(/^export function send/)
  })

  it('shows what a test that passes has printed, runs it alone, and opens it', async () => {
    await editor.writePart('isUpToDate', `console.log(voter); ${ELECTION.isUpToDate}`)
    await editor.run()
    await page.click('.test-list .passed')
    expect(await editor.text('.report')).toMatch(/lastLogTerm: \d/)
    await page.click('#run-alone')
    await editor.waitForText('.verdict', 'One test ran alone: passed.')
    await page.click('#read-test')
    await editor.waitForText('.cm-activeLine', 'prefers the higher last term')
  })

  it('adds an import by a click, explains a name, and goes to its definition', async () => {
    await editor.writePart('decideVote', 'return mustWait(null!);')
    await expect.poll(() => editor.texts('.cm-lintRange-error')).toEqual(['mustWait'])
    await hover('.cm-lintRange-error')
    // A slow click, too, adds the import only once.
    await page.locator('.cm-diagnosticAction::-p-text(#etcd/given/raft/progress.ts)').click({ delay: 250 })
    await expect.poll(() => editor.texts('.cm-lintRange-error')).toEqual([])
    await expect.poll(editor.saved).toContain("import { freshProgress, mustWait } from '#etcd/given/raft/progress.ts'")
    await hover('.cm-activeLine ::-p-text(mustWait)')
    await editor.waitForText('.description', /mustWait\(/)
    await page.click('.description button')
    await editor.waitForText('.cm-activeLine', 'export function mustWait')
  })

  it('shows the recorded run of a test that fails, each time that it is opened', async () => {
    await editor.writePart('becomeCandidate', 'throw new RangeError();')
    await editor.run()
    // A scenario is slow, so it waits for the quick tests unless it is asked for.
    await page.click('.test-list li:last-child .skipped')
    await page.click('#run-alone')
    await editor.waitForText('.verdict', 'One test ran alone: failed.')
    const lookAtIt = async () => {
      await page.click('#look-at-it')
      const opened = await (await page.waitForSelector('dialog iframe'))!.contentFrame()
      await opened.waitForSelector('svg .lane')
      return opened
    }
    // The frame's script may run before or after the frame has a width.
    for (const _ of sample([...Array(20).keys()], { of: 'openings of a trace', first: 4 })) {
      await lookAtIt()
      await page.click('dialog.trace > button')
      await page.waitForSelector('dialog', { hidden: true })
    }
    await page.evaluate("document.documentElement.style.colorScheme = 'dark'")
    const frame = await lookAtIt()
    expect(await frame.evaluate('getComputedStyle(document.documentElement).colorScheme')).toBe('dark')
    const event = () => frame.$eval('#when', (when) => when.textContent)
    const atFailure = await event()
    await frame.locator('#back').click()
    await expect.poll(event).not.toBe(atFailure)
    await page.keyboard.press('Escape')
    await page.waitForSelector('dialog', { hidden: true })
  })

  it('runs a block of commands in a terminal, on the solutions or on the written code', async () => {
    await page.evaluate('localStorage.clear()')
    await page.goto(addressOf('lab-3.4.html'))
    const run = () => page.locator('[data-commands] .run-block').click()
    await run()
    await editor.waitForText('.terminal .output', /second +0\/1 +Pending[\s\S]*untainted/)
    await editor.writePart('toleratesTaints', "throw new Error('mine')")
    await page.click('#with-my-code')
    await run()
    await editor.waitForText('#cluster-problems', /mine.*taints\.ts:\d+/)
  })

  it('names a type error and an endless loop, although its scripts could not be loaded at first', async () => {
    const scripts = ['typescript.js', 'package-types.js']
    for (const name of scripts) renameSync(join(folder, 'site', name), join(folder, name))
    try {
      await page.reload()
      await editor.writePart('tolerationCovers', 'return toleration.kye === taint.key;')
      expect(await editor.run()).toContain('The tests could not run')
      await editor.waitForText('#workbench', 'Types could not be loaded')
    } finally {
      for (const name of scripts) renameSync(join(folder, name), join(folder, 'site', name))
    }
    expect(await editor.run()).toMatch(/^Step 3\.4/)
    await editor.waitForText('#type-errors', /tolerations\.ts:\d+: Property 'kye' does not exist/)
    await page.click('#type-errors a')
    await editor.waitForText('.cm-activeLine', 'toleration.kye')
    await page.keyboard.type('while (true) {} ')
    expect(await editor.run()).toBe('Step 3.4: does not end.')
    expect(await editor.text('.report')).toMatch(/A loop in tolerationCovers.*tolerations\.ts:\d+/)
  })

  it('finds the part at fault by trials, and offers its hint after a reload, too', async () => {
    hideCompiler()
    const path = 'labs/03-scheduler/src/queue.ts'
    const text = JSON.stringify(solutionText('03-scheduler/queue.ts').replace("why === 'error'", 'false'))
    await page.evaluate(
      `localStorage.setItem('kit.file.${path}', JSON.stringify({ text: ${text}, stub: kitLab.stubs['${path}'] }))`,
    )
    await page.goto(addressOf('lab-3.1.html'))
    await page.waitForSelector('.cm-content')
    await editor.run()
    await editor.waitForText('.report', /Fault in\s*SchedulingQueue\.retryLater/)
    // A paragraph wraps in a narrow pane, where preformatted text would be clipped.
    expect((await editor.texts('.report dd > p')).join()).toContain('or a helper of yours that it calls')
    await page.reload()
    await editor.waitForText('#hint', 'for SchedulingQueue.retryLater')
    await page.evaluate(`localStorage.removeItem('kit.file.${path}')`)
  })

  it.each([
    [true, /^a pod whose back-off has ended.*Fault in\s*SchedulingQueue\.pop/s, 'pop'],
    [false, /Begin with\s*SchedulingQueue\..*This is a guess/s, ''],
  ])(
    'names a function of a draft with several mistakes (site with solutions: %s)',
    async (hasSolutions, report, name) => {
      hideCompiler()
      const path = 'labs/03-scheduler/src/queue.ts'
      const draft = solutionText('03-scheduler/queue.ts')
        .replace('this.#wakeDue(nowMs)', '')
        .replace('this.#moves++', '')
      const saved = `JSON.stringify({ text: ${JSON.stringify(draft)}, stub: kitLab.stubs['${path}'] })`
      await page.evaluate(`localStorage.setItem('kit.file.${path}', ${saved})`)
      await page.goto(addressOf('lab-3.1.html'))
      await page.waitForSelector('.cm-content')
      await page.evaluate(`kitLab.hasSolutions = ${hasSolutions}`)
      await editor.run()
      await editor.waitForText('.report', report)
      await editor.waitForText('#hint', `for SchedulingQueue.${name}`)
      await page.evaluate(`localStorage.removeItem('kit.file.${path}')`)
    },
  )

  it.each([
    ['returns nothing', 'return undefined', true, 'your toleratesTaints'],
    ['does not end', 'while (true) {}', true, 'your toleratesTaints'],
    ['is wrong, on a site without solutions', 'return undefined', false, 'taints.ts'],
  ])('passes a step although a function of an extension %s', async (_, statement, hasSolutions, named) => {
    const paths = await page.evaluate<[], () => string[]>("kitLab.lab.steps.find(({ id }) => id === '3.7').files")
    const before = await page.evaluate('JSON.stringify(localStorage)')
    for (const file of [...paths, 'filters/taints.ts']) {
      const path = `labs/03-scheduler/src/${file}`
      const text = solutionText(`03-scheduler/${file}`).replace(/function toleratesTaints.*?\{\n/s, `$&${statement}\n`)
      const saved = `JSON.stringify({ text: ${JSON.stringify(text)}, stub: kitLab.stubs['${path}'] })`
      await page.evaluate(`localStorage.setItem('kit.file.${path}', ${saved})`)
    }
    await page.goto(addressOf('lab-3.7.html'))
    await page.waitForSelector('.cm-content')
    await page.evaluate(`kitLab.hasSolutions = ${hasSolutions}`)
    expect(await editor.run()).toMatch(/^Step 3.7 passes/)
    expect(await editor.text('.report')).toContain(named)
    await page.evaluate(`localStorage.clear(); void Object.assign(localStorage, ${before})`)
  })

  it('plays the demo and the commands for its cluster, and marks what the written code decides', async () => {
    for (const file of ['tolerations.ts', 'filters/taints.ts', 'filters/unschedulable.ts']) {
      const path = `labs/03-scheduler/src/${file}`
      const text = JSON.stringify(solutionText(`03-scheduler/${file}`))
      const saved = `JSON.stringify({ text: ${text}, stub: kitLab.stubs['${path}'] })`
      await page.evaluate(`localStorage.setItem('kit.file.${path}', ${saved})`)
    }
    await page.goto(addressOf('lab-3.4.html'))
    await page.waitForSelector('.cm-content')
    await page.click('[data-does="run"]')
    await editor.waitForText('#demo figure.run', 'runs only on nodes that are meant for it')
    expect(await page.$eval('.code-frame', (frame) => frame.clientHeight)).toBeGreaterThan(150)
    await page.locator('[role="tab"]::-p-text(Cluster)').click()
    await page.locator('#play-situation').click()
    await editor.waitForText(
      '.terminal .output',
      /\.\nkubectl get pods .*\nPOD[^$]*tolerant +node-1\nkubectl get pod plain/,
    )
    await editor.waitForText('#writes', /bound pod tolerant to node-\dafter your [^:]*tolerationCovers/)
    await page.waitForSelector('#step-picture .decided[data-id="pods/default/tolerant"]')
    expect((await editor.texts('#writes .yours')).filter((text) => !text.includes('The scheduler'))).toEqual([])
  })

  it('plays a demo of commands without its set-up', async () => {
    await page.goto(addressOf('lab-3.5.html'))
    await page.waitForSelector('.cm-content')
    await page.locator('[role="tab"]::-p-text(Demo)').click()
    await page.locator('#play-demo').click()
    await editor.waitForText('#demo pre', /^\$ npm run cluster -- explain web.*\nPOD[^$]*web +node-2/s)
  })

  it('leads from the first page of a lab to the next step, and has an ending', async () => {
    await page.evaluate("localStorage.setItem('kit.step.3.1', 'passed')")
    await page.goto(addressOf('lab-3.html'))
    await editor.waitForText('.lab-progress .begin', 'Continue with step 3.3')
    const steps = await editor.texts('[data-required]')
    for (const step of steps) await page.evaluate(`localStorage.setItem('kit.step.${step.split(' ')[0]}', 'passed')`)
    await page.goto(addressOf('lab-3.2.html'))
    await page.locator('#onward ::-p-text(Finish the core of lab 3)').click()
    await page.waitForSelector('#ending.finished .finished[href="lab-3.html"]')
    await editor.waitForText('#ending', /You have built.*npm start -- --mine 3.*Experiment: .*3\.8 /s)
    await page.waitForSelector('#ending .begin[href="lab-4.html"]', { visible: true })
  })

  it('shows the timeline of a whole component that fails, and opens the scene', async () => {
    await page.goto(addressOf('lab-2.19.html'))
    await editor.writePart('startApiServer', 'return { create: async (_, object) => object };')
    expect(await editor.run()).toMatch(/^Step 2.19: \d of \d\d tests pass\..* Stage \d+ of \d+, .+, fails\.$/)
    expect(await editor.text('.test-list .suite')).toMatch(/^Stage 1 of/)
    expect(await editor.text('.report')).toMatch(/Stage\s*\d+ of \d+, /)
    expect(await editor.texts('.report pre')).toContainEqual(expect.stringMatching(/^Timeline.*\n +\d\.\d+ s /))
    await editor.waitForText('#type-errors', 'Type error')
    await page.click('#read-test')
    await editor.waitForText('.cm-activeLine', await editor.text('.report h3'))
  })

  it('refuses the real clock in a whole component, and names what to use', async () => {
    await page.evaluate('localStorage.clear(); sessionStorage.clear()')
    await page.goto(addressOf('lab-2.19.html'))
    await editor.writePart('startApiServer', 'Date.now(); return {};')
    await editor.run()
    expect(await editor.text('.report')).toMatch(/Date\.now.* uses real time.*timestamp\(\)/s)
  })

  it('gives the hints of the part that is next, or of the one that fails', async () => {
    hideCompiler()
    await page.evaluate('localStorage.clear()')
    await page.goto(addressOf('lab-3.1.html'))
    await page.locator('[role="tab"]::-p-text(Hints)').click()
    await page.locator('#hint').click()
    expect(await editor.texts('.help h3')).toEqual(['backoffMs: A question'])

    await editor.writePart('backoffMs', 'return 1000;')
    await editor.waitForText('#hint', 'Show hint 1 of 3 for SchedulingQueue.add')
    await editor.run()
    await editor.waitForText('#hint', 'Show hint 2 of 3 for backoffMs')
    await page.reload()
    await editor.waitForText('.help h3', 'backoffMs: A question')
  })

  /** Opens step 3.1 with this text of its file, and with no other work. */
  async function openQueue(text: string): Promise<void> {
    const path = 'labs/03-scheduler/src/queue.ts'
    await page.goto(addressOf('lab-3.1.html'))
    const saved = `JSON.stringify({ text: ${JSON.stringify(text)}, stub: kitLab.stubs['${path}'] })`
    await page.evaluate(
      `localStorage.clear(); sessionStorage.clear(); localStorage.setItem('kit.file.${path}', ${saved})`,
    )
    await page.reload()
  }

  it("says where to begin after a helper's endless loop", async () => {
    hideCompiler()
    await openQueue(
      solutionText('03-scheduler/queue.ts').replace('#wakeDue(nowMs: number): void {', '$& while (true) {}'),
    )
    expect(await editor.run()).toBe('Step 3.1: does not end.')
    expect(await editor.text('.report')).toMatch(/#wakeDue.*Begin with\s*SchedulingQueue\.pop/s)
    await editor.waitForText('#hint', 'for SchedulingQueue.pop')
  })

  it('shows a solution with only the imports that the file lacks, even if the file has a syntax error', async () => {
    await openQueue(`${solutionText('03-scheduler/queue.ts').replace('{ objectKey,', '{ type objectKey,')} }`)
    await page.locator('[role="tab"]::-p-text(Hints)').click()
    await page.locator('.hint-parts ::-p-text(SchedulingQueue.pop)').click()
    for (const words of ['hint 1', 'hint 2', 'hint 3', 'the solution']) {
      await page.locator(`#hint::-p-text(${words})`).click()
    }
    await editor.waitForText('.help', /Imports to add to \S+src\/queue\.ts.*remove objectKey from your imports/)
    expect(await editor.text('.help pre')).toBe("import { objectKey } from '#kit/api/objects.ts'")
  })

  it('selects the stub of a part that the guide names, and gives the editor its room back after a run', async () => {
    hideCompiler()
    await page.goto(addressOf('lab-4.2.html'))
    await editor.run()
    const height = () => page.$eval('.code-frame', (frame) => frame.clientHeight)
    const afterRun = await height()
    await page.click('.source[href$="Workqueue.addAfter"]')
    await expect.poll(() => page.evaluate('String(getSelection())')).toMatch(/^throw new NotImplemented/)
    await page.keyboard.type('return')
    expect(await height()).toBeGreaterThan(afterRun)
  })

  it('names a syntax error although no part is begun', async () => {
    hideCompiler()
    const path = 'labs/04-controllers/src/workqueue.ts'
    const stub = `kitLab.stubs['${path}']`
    const text = `${stub}.replace('  addAfter(', '  this.#due.set(key, delayMs)addAfter(')`
    await page.evaluate(`localStorage.setItem('kit.file.${path}', JSON.stringify({ text: ${text}, stub: ${stub} }))`)
    await page.reload()
    expect(await editor.run()).toBe('Step 4.2: does not run.')
    expect(await editor.text('.report')).toContain('syntax error')
    const height = await page.$eval('#editor-pane', (pane) => pane.clientHeight)
    expect(height, 'a short report leaves the editor the larger half').toBeGreaterThan(LAPTOP.height / 2)
  })

  it('shows the harm of the obvious code above the test about it, and the figure after a pass', async () => {
    hideCompiler()
    const { step, file, source } = readMutants(repositoryRoot, readCatalog()).mutants.find(
      ({ name }) => name === 'counts-its-cache',
    )!
    const runWith = async (textOf: (name: string) => string) => {
      for (const name of step.files) {
        const path = `labs/04-controllers/src/${name}`
        const saved = `JSON.stringify({ text: ${JSON.stringify(textOf(name))}, stub: kitLab.stubs['${path}'] })`
        await page.evaluate(`localStorage.setItem('kit.file.${path}', ${saved})`)
      }
      await page.reload()
      await editor.run()
    }
    const ours = (name: string) => solutionText(`04-controllers/${name}`)
    await page.evaluate('localStorage.clear()')
    await page.goto(addressOf('lab-4.3.html'))
    await runWith((name) => (file.endsWith(name) ? source : ours(name)))
    await editor.waitForText('.report .harm', /has 6\.Fault in/)
    expect(await editor.text('.report')).toMatch(/has 6.*while expectations are open/s)
    await runWith(ours)
    await editor.waitForText('#demo figure.run', 'has 3')
    await page.waitForSelector('#demo-outdated[hidden]')
    await page.focus('.cm-content')
    await page.keyboard.press('End')
    await page.keyboard.press('Space')
    await page.locator('#demo-outdated button').click()
    await page.waitForSelector('#demo-outdated[hidden] ~ * figure.run')
    await page.focus('.cm-content')
    await page.keyboard.press('Backspace')
    await page.locator('[role="tab"]::-p-text(Cluster)').click()
    await page.waitForSelector('#with-my-code:checked')
  })

  it('runs all snippets of the guides', { tags: 'not-sampled' }, async () => {
    const pages = [...files.keys()].filter((name) => /^lab-\d.*html$/.test(name))
    const outputs: string[] = []
    for (const name of pages.filter((each) => String(files.get(each)).includes('data-snippet='))) {
      await page.goto(addressOf(name))
      // A key finds the button even if the guide still moves.
      await (await page.waitForSelector('[data-snippet] .run-block'))!.press('Enter')
      expect(await editor.text('[data-snippet] .output'), `the snippet of ${name} has begun`).not.toBe('')
      outputs.push(`${name} ${await editor.waitForText('[data-snippet] .output', /^(?!Running)./)}`)
    }
    expect(outputs.length).toBeGreaterThan(5)
    expect(outputs.filter((output) => output.includes('Error: '))).toEqual([])
    expect(outputs.join('\n')).toContain('lab-3.2.html { cpu: 2000, memory: 2147483648 }')
  })
})
