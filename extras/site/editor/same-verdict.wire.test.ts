/**
 * The terminal, the page and the checker give the same verdict on files that are odd, but natural. A page may say that it
 * cannot run a file, but it never passes one that the terminal fails.
 *
 * A verdict takes seconds, so each right file has many oddities at once.
 *
 * @module-tag slow
 * @module-tag browser
 * @module-tag own-process
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { sample } from '#testing/sampling.ts'
import { puppeteerTab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { copyOfKit } from '../../../checker/judge/verdicts.fixture.ts'
import { builtSite } from '../tests/built-site.ts'
import { editorIn } from '../tests/editor-in-browser.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

/** Our solution of a step, with some changes in its first file. */
interface OddFile {
  readonly name: string
  readonly step: '3.3' | '3.13'
  readonly imports?: string
  readonly changes?: Readonly<Record<string, string>>
  readonly passes: boolean
  /** A part of the page's report. */
  readonly pageSays?: string
  readonly needsNode?: true
}

const IN_FILTER = 'const reasons: string[] = []'
const IN_SCHEDULER = 'const { sleep, wake } = createSleeper(context)'

/** Loops in the background of a scheduler, which do nothing but wait and end. */
const IDLE_LOOPS = `
  const { clock } = context
  const rejectingPause = (ms: number) =>
    new Promise<void>((resolve, reject) => {
      const abort = () => { timer.cancel(); reject(signal.reason) }
      const timer = clock.setTimer(ms, () => { signal.removeEventListener('abort', abort); resolve() })
      signal.addEventListener('abort', abort, { once: true })
    })
  void (async () => { for (;;) await rejectingPause(20_000) })()
  void (async () => { while (true) { await pause(clock, 20_000, signal); if (signal.aborted) break } })()
  void (async () => { do await pause(clock, 20_000, AbortSignal.any([signal])); while (!signal.aborted) })()
  const repeat = () => { if (!signal.aborted) clock.setTimer(20_000, repeat) }
  repeat()
  void nextTurn(clock).then(() => new Date(clock.now()))`

const FILES: readonly OddFile[] = [
  {
    name: 'each way to wait, and to end a loop',
    step: '3.13',
    imports: "import { nextTurn } from '#kit/contracts/clock.ts'",
    changes: {
      [IN_SCHEDULER]: IN_SCHEDULER + IDLE_LOOPS,
      'while (!signal.aborted) {\n      try {': 'for (;;) {\n      signal.throwIfAborted()\n      try {',
      'while (!signal.aborted) {\n    await pass()': 'while (true) {\n    signal.throwIfAborted()\n    await pass()',
    },
    passes: true,
  },
  {
    name: 'each way to import',
    step: '3.3',
    imports: `
      import { hostPortsOf } from '../node-info.ts'
      import { type Missing } from './missing.ts'
      import { Node } from '#kit/api/objects.ts'
      import * as results from '#scheduler/given/filters/filter-result'
      import { FITS as fits } from '../../given/filters/filter-result.js'
      import util from 'node:util'
      const { podRequests: requestsOf } = await import('../pod-requests.ts')`,
    changes: {
      [IN_FILTER]: `${IN_FILTER}
        let unused: Node | Missing | undefined
        if (!util.isDeepStrictEqual(results.FITS, fits) || !requestsOf) throw new Error('An import is wrong.')`,
    },
    passes: true,
  },
  {
    name: 'a failed promise that nothing awaits',
    step: '3.3',
    changes: { [IN_FILTER]: `${IN_FILTER}\nvoid Promise.reject(new Error('lost'))` },
    passes: false,
    pageSays: 'an error outside of any test',
  },
  {
    name: 'a used import from a wrong path',
    step: '3.3',
    imports: "import { helper } from '../helpers.ts'\nexport const later = () => helper()",
    passes: false,
  },
  {
    name: 'a package that is not installed, in a function that no test calls',
    step: '3.3',
    imports: "import { sum } from 'not-installed'\nexport const later = () => sum([])",
    passes: false,
  },
  {
    name: 'a module that only Node has',
    step: '3.3',
    imports: "import assert from 'node:assert'",
    changes: { [IN_FILTER]: `${IN_FILTER}\nassert(node)` },
    passes: true,
    needsNode: true,
    pageSays: 'node:assert is not in browsers',
  },
  {
    name: 'a loop that fails before the signal aborts',
    step: '3.13',
    changes: { [IN_SCHEDULER]: `${IN_SCHEDULER}\nvoid (async () => { await sleep(10); undefined!.length })()` },
    passes: false,
    pageSays: 'nothing has caught its error',
  },
  {
    name: 'the real date',
    step: '3.13',
    changes: { [IN_SCHEDULER]: `${IN_SCHEDULER}\ntry { new Date() } catch {}` },
    passes: false,
    pageSays: 'uses real time',
  },
  {
    name: "a timer from one of Node's modules",
    step: '3.13',
    imports: "import { setTimeout as delay } from 'node:timers/promises'",
    changes: { [IN_SCHEDULER]: `${IN_SCHEDULER}\ntry { void delay(1) } catch {}` },
    passes: false,
  },
]

const lab = readCatalog()[2]!
const { kit, root, inChecker, inTerminal } = copyOfKit()

/** The files of the step, by their paths from the root. */
function textsOf({ step, imports = '', changes = {} }: OddFile): [string, string][] {
  const { files } = lab.steps.find(({ id }) => id === step)!
  return files.map((file, index) => {
    let text = readFileSync(join(root, 'solutions', lab.name, file), 'utf8')
    for (const [old, next] of index === 0 ? Object.entries(changes) : []) {
      expect(text).toContain(old)
      text = text.replace(old, next)
    }
    return [`labs/${lab.name}/src/${file}`, index === 0 ? `${imports}\n${text}` : text]
  })
}

describeWith(['chromium'], 'the terminal, the page and the checker', () => {
  let site: OpenSite
  beforeAll(async () => {
    site = await openSite(await builtSite())
    await site.page.setViewport({ width: 1280, height: 720 })
  })
  afterAll(() => site?.close())

  async function inPage(step: string, texts: [string, string][]): Promise<{ passes: boolean; report: string }> {
    const stubs = kit.stubs.get(lab.name)!.files
    const stubOf = (path: string) => stubs.get(path.slice(`labs/${lab.name}/src/`.length))
    const stored = texts.map(([path, text]) => [`kit.file.${path}`, JSON.stringify({ text, stub: stubOf(path) })])
    await site.clearStorage()
    await site.page.evaluate(`void Object.assign(localStorage, ${JSON.stringify(Object.fromEntries(stored))})`)
    await site.open(`lab-${step}.html`)
    const editor = editorIn(puppeteerTab(site.page))
    const passes = (await editor.run()).includes(`Step ${step} passes`)
    return { passes, report: passes ? '' : await editor.text('.report') }
  }

  it.each(sample(FILES, { of: 'files', first: 3 }, ({ name }) => name))('agree on $name', async (file) => {
    const step = lab.steps.find(({ id }) => id === file.step)!
    const texts = textsOf(file)
    writeFiles(join(root, 'labs', lab.name, 'src'), kit.stubs.get(lab.name)!.files)
    writeFiles(root, texts)
    const points = file.passes ? step.points : 0
    expect({
      terminal: await inTerminal(lab, step),
      checker: await inChecker(lab, step, { judgesParts: false }),
      page: await inPage(step.id, texts),
    }).toMatchObject({
      terminal: { points },
      checker: { points },
      page: { passes: file.passes && !file.needsNode, report: expect.stringContaining(file.pageSays ?? '') },
    })
  })
})
