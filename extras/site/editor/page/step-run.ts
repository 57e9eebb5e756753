/** Runs a step's tests in a Worker, and then the trials that look for the faulty part. Stops both if the code hangs. */
import type { Lab, Step } from '#course/catalog.ts'
import type { DemoSource } from '#course/runner/demos/find-demo.ts'
import { findHarm, showsHarm } from '#course/runner/demos/harm.ts'
import type { PlayedDemo } from '#course/runner/demos/record-demo.ts'
import type { TestFailure } from '#course/runner/outcomes/outcome.ts'
import { partsOfStep, writtenFirstTask, writtenParts } from '#course/runner/parts/written-parts.ts'
import type { Row } from '#course/runner/reports/difference.ts'
import { manifests } from '../../cluster/page/connection.ts'
import type { LabData, Texts } from '../../course-data/lab-data.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import { mayPause } from '../../workers/may-pause.ts'
import { loadChunk, loadJson, type RunningProgram } from '../../workers/page/start-worker.ts'
import type { DemoToRun } from '../run-demo.ts'
import type { ExaminedStep, JudgedStep, StepToExamine, StepToRun, VerdictSoFar } from '../run-step.ts'
import type { EndlessLoop, PrintedSoFar, TestBegins } from '../run-tests.ts'
import { chunksOf, prepareWorkers, startInWorker } from './step-workers.ts'
import { startWatchdog } from './watchdog.ts'

/** A test that only computes takes milliseconds, and one that waits is given up earlier by Vitest. */
const STUCK_AFTER_MS = 30_000
/** One test of a whole component plays minutes of a cluster, with several seeds. */
const WHOLE_STUCK_AFTER_MS = 120_000
/** A verdict waits at most this long for a demo that hangs. A slow phone needs seconds only to start its Worker. */
const HARM_WAIT_MS = 15_000
/** The next Workers are prepared only after this time, so that they do not delay the verdict on the screen. */
const VERDICT_DRAWN_MS = 300

type Sign = TestBegins | EndlessLoop | PrintedSoFar | VerdictSoFar

export interface StepRunOptions {
  /** Ends the run, and its trials. */
  readonly signal: AbortSignal
  readonly only?: StepToRun['only']
  testBegins(about: TestBegins): void
}

export interface StepRun extends JudgedStep {
  /** Why the tests were stopped before they had a verdict. */
  readonly stuck?: TestFailure
  /** What the trials find after the verdict. Undefined if none run, or if they are stopped. */
  readonly examined?: Promise<ExaminedStep | undefined>
}

/** Resolves with the verdict of the tests. Rejects with the signal's reason if the run is stopped. */
export async function runStep(data: LabData, step: Step, texts: Texts, options: StepRunOptions): Promise<StepRun> {
  const { lab, tasks, stubs, hasSolutions } = data
  // Our files are downloaded only if they could take the place of some work, or complete the step of the first task.
  const hasOtherWork = tasks.some((task) => task.step !== step.id && texts[task.file] !== stubs[task.file])
  const parts = partsOfStep(
    writtenParts(tasks, (file) => texts[file]),
    lab,
    step,
  )
  const isAtFirstTask = writtenFirstTask({ lab, step, parts }) !== undefined
  if (step.whole || !(hasOtherWork || isAtFirstTask)) return runInWorker(data, step, texts, options)
  // The download begins when the page lists the tests, so that the first verdict need not wait for it.
  const download = hasSolutions ? loadSolutions(lab).catch(() => ({})) : {}
  if (options.only !== undefined) return runInWorker(data, step, texts, options)
  const solutions = await Promise.race([download, rejectWhenStopped(options.signal)])
  options.signal.throwIfAborted()
  const judged = await runInWorker(data, step, texts, options, { solutions })
  if (!judged.stuck) return judged
  // An endless loop has ended the Worker, so a new one goes on from there.
  const resumed = await runInWorker(data, step, texts, options, { solutions, stuck: judged.stuck })
  // A result without tests means that the first run still counts, so we keep the report about its endless loop.
  return resumed.tests.length > 0 ? resumed : judged
}

function rejectWhenStopped(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
}

function loadSolutions({ number }: Lab): Promise<Texts> {
  return loadJson<Texts>(`lab-${number}-solution-files`)
}

/** Without `solutions`, a failure gets no second run. */
export async function runInWorker(
  { lab, tasks, stubs, demos, hasSolutions }: LabData,
  step: Step,
  texts: Texts,
  { signal, only, testBegins }: StepRunOptions,
  forSecondRun: Pick<StepToRun, 'solutions' | 'stuck'> = {},
): Promise<StepRun> {
  const files = judgedTexts(lab, step, texts)
  const explainsFailure = only === undefined && !forSecondRun.stuck
  const stopped = rejectWhenStopped(signal)
  // The time limit begins after the download, so that a slow network is not mistaken for an endless loop.
  await Promise.race([Promise.all(chunksToRun({ lab, step, files }).map(loadChunk)), stopped])

  let hasVerdict = false
  /** The result of the first run. It counts if the second run hangs. */
  let soFar: JudgedStep | undefined
  let printed: string[] = []
  const isDebugged = Object.values(files).some(mayPause)
  const limitMs = step.whole ? WHOLE_STUCK_AFTER_MS : STUCK_AFTER_MS
  const watchdog = startWatchdog(isDebugged ? Number.POSITIVE_INFINITY : limitMs)
  const stuck = watchdog.problem.then(
    (problem): StepRun => (soFar && !hasVerdict ? soFar : stuckStep(problem, printed, tasks)),
  )
  const toRun: StepToRun = { lab, tasks, files, stubs, step }
  const program = startStep({ ...toRun, only, ...forSecondRun }, (sign) => {
    if ('endless' in sign) return watchdog.giveUp(sign.endless)
    if ('printed' in sign) {
      printed = sign.printed
      return
    }
    if ('soFar' in sign) {
      soFar = sign.soFar
      return
    }
    watchdog.restart(sign.test)
    if (!hasVerdict) testBegins(sign)
  })
  const end = () => {
    watchdog.stop()
    program.end()
  }
  const explainStuck = async (problem: TestFailure): Promise<StepRun> => {
    end()
    const start = step.whole ? undefined : await Promise.race([findStart(toRun, problem), stopped])
    return stuckStep(problem, printed, tasks, start)
  }
  const examine = async ({ passedParts, shown, tests }: JudgedStep): Promise<ExaminedStep> => {
    watchdog.stop()
    const download = hasSolutions ? loadSolutions(lab).catch(() => undefined) : undefined
    const solutions = await Promise.race([download, stopped])
    const toExamine: StepToExamine = { solutions, shown, harm: shown === undefined ? undefined : tests[shown]?.harm }
    watchdog.restart()
    const examined = await Promise.race([program.ask<ExaminedStep>(toExamine), watchdog.problem, stopped])
    if ('found' in examined) return examined
    const { report, fault } = await explainStuck(examined)
    return { report, fault, passedParts, found: report[1]! }
  }

  // A demo would pause, too, with other inputs than the test's.
  const demo = explainsFailure && !isDebugged && showsHarm(lab, step) ? demos[step.id] : undefined
  const verdict = program.result.then((result) =>
    demo && result.status === 'wrong' ? withHarm(result, startDemo(lab, step, demo, texts)) : result,
  )
  const judged: StepRun = await Promise.race([verdict, stuck, stopped]).catch((error) => {
    end()
    throw error
  })
  hasVerdict = true
  if (only !== 'none') setTimeout(prepareWorkers, VERDICT_DRAWN_MS, { lab, demos }, step)
  if (judged.stuck) return explainStuck(judged.stuck)
  const mayHaveRightParts =
    !step.whole && !watchdog.hasGivenUp() && ['wrong', 'begun', 'broken'].includes(judged.status)
  if (explainsFailure && mayHaveRightParts) {
    // The verdict stands, whatever happens to the trials.
    const examined = examine(judged).catch(() => undefined)
    return { ...judged, examined: examined.finally(end) }
  }
  end()
  return judged
}

function startStep(toRun: StepToRun, onSign: (sign: Sign) => void): RunningProgram<JudgedStep> {
  return startInWorker<JudgedStep, Sign>(toRun.lab, { chunks: chunksToRun(toRun), input: toRun, onSign })
}

/** The page lists the tests without the learner's files, and that need not wait for the compiler. */
function chunksToRun({ lab, step, files }: Pick<StepToRun, 'lab' | 'step' | 'files'>): string[] {
  return [...(Object.keys(files).length > 0 ? [COMPILER] : []), ...chunksOf(lab, step)]
}

/** Asks a new Worker where to begin, after code that did not end. It only reads the learner's code, and runs none. */
async function findStart(toRun: StepToRun, stuck: TestFailure): Promise<ExaminedStep | undefined> {
  const program = startStep({ ...toRun, stuck }, () => {})
  const withoutTrials: StepToExamine = { solutions: undefined, shown: undefined, harm: undefined }
  try {
    await program.result
    return await program.ask<ExaminedStep>(withoutTrials)
  } catch {
    // The report about the loop is useful without it, too.
    return undefined
  } finally {
    program.end()
  }
}

/** Adds the demo's figure to a verdict if the demo shows harm in time, and selects the test about that mistake. */
async function withHarm(judged: JudgedStep, demo: RunningProgram<PlayedDemo>): Promise<JudgedStep> {
  const tooLate = new Promise<undefined>((resolve) => setTimeout(resolve, HARM_WAIT_MS))
  const played = await Promise.race([demo.result.catch(() => undefined), tooLate])
  demo.end()
  const failing = judged.tests.filter(({ state }) => state === 'failed')
  const harm = findHarm(played, failing, ({ names }) => names.join(' '))
  if (!harm) return judged
  const shown = harm.test ? judged.tests.indexOf(harm.test) : judged.shown!
  return { ...judged, shown, tests: judged.tests.with(shown, { ...judged.tests[shown]!, harm: harm.figure }) }
}

export function startDemo(lab: Lab, step: Step, source: DemoSource, texts: Texts): RunningProgram<PlayedDemo> {
  return startInWorker<PlayedDemo, never>(lab, {
    chunks: [COMPILER, ...chunksOf(lab, step), ...('script' in source ? ['cluster', 'step-scenario'] : [])],
    program: 'extras/site/editor/run-demo.ts',
    input: { source, manifests, files: judgedTexts(lab, step, texts) } satisfies DemoToRun,
    onSign() {},
  })
}

/** A whole component needs no other step: the solutions are used for the files of those steps. */
function judgedTexts(lab: Lab, step: Step, texts: Texts): Texts {
  const has = ({ files }: Step, path: string) => files.some((file) => path === `labs/${lab.name}/src/${file}`)
  const isJudged = (path: string) => !step.whole || has(step, path) || !lab.steps.some((other) => has(other, path))
  return Object.fromEntries(Object.entries(texts).filter(([path]) => isJudged(path)))
}

function stuckStep(stuck: TestFailure, printed: string[], tasks: LabData['tasks'], start?: ExaminedStep): StepRun {
  const { message, loop } = stuck
  const advice = loop ? '' : 'Look for code that calls itself, or never returns, in the functions that this test calls.'
  const rows: Row[] = [
    ['Problem', message],
    ['Where', loop ? `${loop.file}:${loop.line}` : ''],
    ['Try this', advice],
    ...(start && 'rows' in start.found ? start.found.rows : []),
  ]
  const report = [{ heading: 'The tests were stopped' }, { rows }, ...(printed.length > 0 ? [{ lines: printed }] : [])]
  const fault = tasks.find(({ symbol }) => symbol === loop?.symbol)?.symbol ?? start?.fault ?? null
  return { status: 'broken', summary: 'does not end', report, tests: [], passedParts: [], fault, stuck }
}
