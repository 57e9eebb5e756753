/** All tests of the step, and beside them the report about the chosen one. */
import type { Block } from '#course/runner/reports/failure-report.ts'
import { findPlaces } from '#course/runner/testing/test-place.ts'
import { button, html } from '#pages/elements.ts'
import { readSourcesAround } from '../../code/page/sources.ts'
import type { SourcePlace } from '../../course-data/source-address.ts'
import type { JudgedTest } from '../judge-test.ts'
import type { ExaminedStep } from '../run-step.ts'
import { harmElement, reportElements } from './show-report.ts'

export interface TestActions {
  runAlone(index: number): unknown
  open(place: SourcePlace): unknown
}

const MARKS: Readonly<Record<JudgedTest['state'], string>> = { passed: '✔', failed: '✖', waiting: '○', skipped: '·' }

/** A heading stays at the top of the list, and must not cover the chosen test. It can have two lines. */
const HEADING_PIXELS = 48

export function createTestList(actions: TestActions) {
  const list = html('ul', { class: 'test-list', 'aria-label': 'Tests' })
  const report = html('div', { class: 'report', tabindex: 0, role: 'group', 'aria-label': 'Report' })
  let tests: readonly JudgedTest[] = []
  /** Undefined while the report is about the whole step. */
  let chosenIndex: number | undefined

  function choose(index: number): void {
    const test = tests[index]!
    chosenIndex = index
    for (const [at, item] of list.querySelectorAll('button').entries()) {
      item.setAttribute('aria-current', String(at === index))
    }
    const tools = html(
      'p',
      { class: 'tools' },
      button('Run only this', () => actions.runAlone(index), { id: 'run-alone' }),
      button('Read the test', async () => actions.open(await placeOf(test)), { id: 'read-test' }),
    )
    const { trace } = test
    if (trace) tools.prepend(button('Look at it', () => showTrace(trace), { id: 'look-at-it', class: 'begin' }))
    const [heading, ...rest] = reportElements(test.report)
    report.replaceChildren(html('div', { class: 'report-head' }, heading!, tools), ...rest)
    if (test.harm) report.prepend(harmElement(test.harm, test.names.join(' '), test.found))
    report.scrollTop = 0
  }

  function fill(all: readonly JudgedTest[]): void {
    tests = all
    const items = all.flatMap((test, index) => {
      const isFirst = suiteOf(test) !== suiteOf(all[index - 1])
      return [...(isFirst ? [html('li', { class: 'suite' }, suiteOf(test))] : []), listItem(test, () => choose(index))]
    })
    list.replaceChildren(...items)
  }

  /** @param chosen the index of a test, or a report about the whole step */
  function show(all: readonly JudgedTest[], chosen: number | readonly Block[]): void {
    const hadFocus = report.contains(document.activeElement)
    fill(all)
    if (hadFocus) report.focus()
    if (typeof chosen !== 'number') {
      chosenIndex = undefined
      report.replaceChildren(...reportElements(chosen))
      return
    }
    choose(chosen)
    list.scrollTop =
      list.querySelectorAll('button')[chosen]!.offsetTop - Math.max(HEADING_PIXELS, list.clientHeight / 3)
  }

  return {
    element: html('div', { class: 'test-results' }, list, report),
    report,
    show,
    /** After code that did not load or end. The tests stay in the list, so that one of them can run alone. */
    showStopped(blocks: readonly Block[]): void {
      const notRun = tests.map(({ file, names }): JudgedTest => {
        return { file, names, state: 'skipped', report: [{ heading: names.at(-1)! }], hasPrinted: false }
      })
      show(notRun, blocks)
    },
    /** Leaves the report as it is. */
    list: fill,
    /** Leaves the report about a test as it is. */
    replaceStepReport(blocks: readonly Block[]): void {
      if (chosenIndex === undefined) report.replaceChildren(...reportElements(blocks))
    },
    /**
     * Adds what the trials have found: above the figure of a report, or else below its rows, and above the output. They
     * may have chosen another test than the one at `index`.
     */
    addFinding(index: number, { found, shown = index, test = tests[index]! }: ExaminedStep): void {
      const before = tests[index]!
      const outputAt = test.report.findIndex((each) => 'lines' in each)
      const blocks = test.report.toSpliced(outputAt === -1 ? test.report.length : outputAt, 0, found)
      const examined = test.harm ? { ...test, found } : { ...test, report: blocks }
      tests = tests.with(index, { ...before, harm: undefined }).with(shown, examined)
      if (chosenIndex !== index) return
      const isSameReport = shown === index && JSON.stringify(test) === JSON.stringify(before)
      if (!isSameReport) {
        show(tests, shown)
        return
      }
      // The reader keeps their place in the report.
      const output = report.querySelector(':scope > pre')
      if (test.harm) report.querySelector('.harm h3')!.after(...reportElements([found]))
      else if (output) output.before(...reportElements([found]))
      else report.append(...reportElements([found]))
    },
    /** Takes the result of a test that ran alone. */
    replace: (index: number, test: JudgedTest) => show(index < tests.length ? tests.with(index, test) : tests, index),
  }
}

function suiteOf(test: JudgedTest | undefined): string {
  return test?.names.slice(0, -1).join(': ') ?? ''
}

function listItem({ names, state, hasPrinted }: JudgedTest, onChoose: () => void): HTMLElement {
  const item = button('', onChoose, { class: state })
  item.append(
    html('span', { role: 'img', 'aria-label': state === 'skipped' ? 'not run' : state }, MARKS[state]),
    html('span', {}, names.at(-1)!),
  )
  if (hasPrinted) item.append(html('small', { title: 'The code has printed something' }, 'log'))
  return html('li', {}, item)
}

async function placeOf({ file, names }: JudgedTest): Promise<SourcePlace> {
  const texts = await readSourcesAround(file)
  const place = findPlaces(file, (path) => texts[path])(names.join(': '))
  return { path: place.file, at: place.line }
}

/** The page of a recorded run. It may run its own code, and reach nothing of this page. */
function showTrace(page: string): void {
  const title = 'What happened, event by event'
  // The frame cannot read which colours the reader has chosen.
  const colours = `<style>:root { color-scheme: ${getComputedStyle(document.documentElement).colorScheme} }</style>`
  const frame = html('iframe', { srcdoc: page + colours, sandbox: 'allow-scripts', title }) as HTMLIFrameElement
  const close = button('Close', () => dialog.close())
  const dialog = html('dialog', { class: 'trace', 'aria-label': title }, close, frame) as HTMLDialogElement
  const closeOnRequest = ({ source, data }: MessageEvent) => {
    if (source === frame.contentWindow && data === 'close') dialog.close()
  }
  addEventListener('message', closeOnRequest)
  // The arrow keys go through the events.
  frame.addEventListener('load', () => frame.contentWindow?.focus())
  dialog.addEventListener('close', () => {
    removeEventListener('message', closeOnRequest)
    dialog.remove()
  })
  document.body.append(dialog)
  dialog.showModal()
}
