/** Run and Stop, and the verdict and the tests of the last run. */
import type { Step } from '#course/catalog.ts'
import { firstTaskIn, firstTaskSentence } from '#course/first-task.ts'
import { button, html } from '#pages/elements.ts'
import type { AskTypes } from '../../code/page/language-client.ts'
import type { LabData, Texts } from '../../course-data/lab-data.ts'
import { type SourcePlace, sourceAddress } from '../../course-data/source-address.ts'
import { noteResult } from '../../saved-work/page/saved-passes.ts'
import { saveResult, stepStatus } from '../../saved-work/page/saved-results.ts'
import type { ExaminedStep, JudgedStep } from '../run-step.ts'
import { runStep } from './step-run.ts'
import { createTestList } from './test-list.ts'
import { createTypeErrors } from './type-errors.ts'
import { createVerdict } from './verdict.ts'

export interface RunContext {
  /** All files of the lab as they are now: the tests see them all, as in the terminal. */
  labTexts(): Texts
  /** Those of the step. */
  stepTexts(): Texts
  open(place: SourcePlace): unknown
  readonly askTypes: AskTypes
  onStart(): void
  /** After each run, however it has ended. */
  onReport(report: Element): void
  /** After a run of all tests. */
  onJudged(judged: JudgedStep): void
  /** The trials after that run have changed its saved result. */
  onExamined(): void
}

export function createRunPanel(data: LabData, step: Step, context: RunContext) {
  let running: AbortController | undefined
  /** Its trials may go on after its verdict. */
  let lastRun: AbortController | undefined
  const listing = new AbortController()
  const runButton = button('Run', () => run(), { id: 'run', class: 'begin', 'aria-keyshortcuts': 'Control+Enter' })
  runButton.append(html('kbd', { 'aria-hidden': 'true' }, 'Ctrl+Enter'))
  const stopButton = button('Stop', () => running?.abort(), { id: 'stop', 'aria-disabled': 'true' })
  const verdict = createVerdict(data.lab, step, context.labTexts)
  const { say } = verdict
  const typeErrors = createTypeErrors(context.askTypes)
  const tests = createTestList({ runAlone: run, open: context.open })
  tests.report.append(...invitation(data, step))

  /** @param only the index of a test that runs alone */
  async function run(only?: number): Promise<void> {
    if (running) return
    listing.abort()
    if (only === undefined) lastRun?.abort()
    const controller = setRunning(new AbortController())
    const { signal } = controller
    const texts = context.labTexts()
    const stepTexts = context.stepTexts()
    let current: string | undefined
    context.onStart()
    say('Loading the tests …')
    void typeErrors.show({})
    try {
      const judged = await runStep(data, step, texts, {
        signal,
        only,
        testBegins({ test, testsDone }) {
          current = test
          say(`Running: ${testsDone} tests done`)
        },
      })
      const alone = only === undefined ? undefined : judged.tests[only]
      if (only !== undefined && alone) {
        const mayBeOtherFault = alone.state === 'failed' && stepStatus(step.id) === 'passed'
        say(`One test ran alone: ${alone.state}.${mayBeOtherFault ? ' The fault may be in another step.' : ''}`, texts)
        tests.replace(only, alone)
      } else if (only !== undefined) {
        say(`One test ran alone: the code ${judged.summary}.`, texts)
        tests.showStopped(judged.report)
      } else {
        saveResult(step.id, judged, stepTexts)
        noteResult(data.lab, step, judged.status, texts)
        verdict.showResult()
        if (judged.stuck) tests.showStopped(judged.report)
        else tests.show(judged.tests, judged.shown ?? judged.report)
        if (judged.status === 'wrong' || judged.status === 'broken') void typeErrors.show(context.stepTexts())
        context.onJudged(judged)
        lastRun = controller
        void judged.examined?.then((examined) => examined && showExamined(judged, examined, stepTexts))
      }
    } catch (error) {
      if (signal.aborted) return say(current ? `Stopped in the test "${current}".` : 'Stopped before the first test.')
      say('The tests could not run.')
      tests.show([], [{ lines: [String(error)] }])
    } finally {
      setRunning(undefined)
      context.onReport(tests.report)
    }
  }

  function showExamined(judged: JudgedStep, examined: ExaminedStep, texts: Texts): void {
    saveResult(step.id, { ...judged, ...examined }, texts)
    if (judged.shown === undefined) tests.replaceStepReport(examined.report)
    else tests.addFinding(judged.shown, examined)
    context.onExamined()
  }

  /** Runs neither a test nor the learner's code. If it fails, a run will say why. */
  async function listTests(): Promise<void> {
    const { signal } = listing
    if (signal.aborted) return
    const listed = await runStep(data, step, {}, { signal, only: 'none', testBegins() {} }).catch(() => undefined)
    if (listed && !signal.aborted) tests.list(listed.tests)
  }

  function setRunning<Run extends AbortController | undefined>(next: Run): Run {
    running = next
    runButton.setAttribute('aria-disabled', String(next !== undefined))
    stopButton.setAttribute('aria-disabled', String(next === undefined))
    tests.element.setAttribute('aria-busy', String(next !== undefined))
    return next
  }

  return {
    run: () => run(),
    listTests,
    buttons: [stopButton, runButton],
    verdict,
    isRunning: () => running !== undefined,
    results: [tests.element, typeErrors.element],
  }
}

function invitation({ lab, testsElsewhere }: LabData, step: Step): HTMLElement[] {
  const links = step.tests.map((test) =>
    html('li', {}, html('a', { href: sourceAddress({ path: `labs/${lab.name}/${test}` }) }, test)),
  )
  const elsewhere = testsElsewhere[step.id] ?? 0
  const more = elsewhere === 1 ? 'One more test file runs' : `${elsewhere} more test files run`
  const task = firstTaskIn(lab, step)
  return [
    ...(task && !stepStatus(step.id) ? [html('h3', {}, firstTaskSentence(task))] : []),
    html(
      'p',
      {},
      'Run the tests at any time, also before you have written anything. ' +
        'Choose one to see what it asks, or read them all:',
    ),
    html('ul', {}, ...links),
    ...(elsewhere > 0 ? [html('p', {}, `${more} only with the kit on your machine.`)] : []),
  ]
}
