/**
 * Runs the tests of labs in this process's Vitest and hands back plain outcomes, step by step, in the labs' order.
 *
 * Test files run in parallel; a step is reported once all earlier ones have been, so the order never depends on which
 * was faster.
 */

import { availableParallelism } from 'node:os'
import { Writable } from 'node:stream'
import type { TestSpecification, Vitest } from 'vitest/node'
import { repositoryRoot } from '#kit/repository-root.ts'
import { isScreen } from '#kit/system/screen.mjs'
import { withSlashes } from '#loading/component-sources.ts'
import { optimizeLate } from '#loading/node-flags.ts'
import { NO_MODULE_CACHE } from '#testing/no-module-cache.ts'
import type { Lab, Step } from '../../catalog.ts'
import { loopFailure, type StepRun, stuckMessage } from '../outcomes/outcome.ts'
import type { Trial } from '../parts/trials.ts'
import { type Collector, createCollector } from './collect-outcomes.ts'
import { type LabSteps, labProjects, type ProjectOptions } from './lab-projects.ts'
import {
  DEAF_AFTER_MS,
  IS_DEBUGGED,
  listenForSigns,
  SILENT_AFTER_MS,
  SignsOfLife,
  STUCK_AFTER_MS,
  WorkClock,
} from './signs-of-life.ts'

export interface RunEvents {
  /** All test files of this step have ended. */
  stepEnded(run: StepRun): void
  /**
   * After the step had ended, there was an unhandled error, so the result of the step is wrong. NotImplemented does not
   * count, because given code may call parts of later steps.
   */
  errorEscaped?(run: StepRun): void
  /** A test has begun or ended. */
  progress?(lab: Lab, step: Step, testsDone: number): void
  /** Said once for a file whose code blocks its worker: an endless loop, most likely. */
  silent?(step: Step, test: string | undefined, silentMs: number): void
}

export interface LabRunner {
  /** @param chosen of the runner's steps, perhaps with fewer test files; all unless given */
  run(events: RunEvents, chosen?: readonly Step[], trial?: Trial): Promise<'ended' | 'stopped'>
  /** Ends the present run without further results: a worker that still answers ends its test first. */
  stop(): void
  /** Forgets what was loaded of these files (absolute paths), so that the next run sees their new text. */
  filesChanged(paths: readonly string[]): void
  close(): Promise<void>
}

const LOOK_EVERY_MS = 250
const OUT_OF_MEMORY =
  'The tests ran out of memory. Look for a list or a map that your code adds to again and again, and never shortens.'

export interface RunnerOptions
  extends Pick<ProjectOptions, 'plugins' | 'watchesLoops' | 'testTimeoutMs' | 'cleanUp' | 'nodeFlags'> {
  readonly root?: string
  /**
   * A learner's endless loop blocks its process, and no timer in there can end it: the runner gives up after this long.
   */
  readonly stuckAfterMs?: number
  /** Test files that run at the same time. */
  readonly maxWorkers?: number
  /** A run will follow each save, and somebody waits for each of them. */
  readonly keepsSpareThread?: boolean
}

export async function createLabRunner(
  selection: readonly LabSteps[],
  {
    root: folder = repositoryRoot,
    stuckAfterMs = STUCK_AFTER_MS,
    maxWorkers = Math.max(2, availableParallelism() - 1),
    keepsSpareThread = false,
    ...projectOptions
  }: RunnerOptions = {},
): Promise<LabRunner> {
  // Loading it takes longer than everything else in a command that has no tests to run.
  const { BaseSequencer, createVitest } = await import('vitest/node')
  if (projectOptions.cleanUp) optimizeLate()
  const root = withSlashes(folder)
  const order = stepsByTestFile(root, selection)
  const paths = [...order.keys()]

  /** Earlier steps first: their verdict is what the learner waits for. */
  class StepOrder extends BaseSequencer {
    override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
      return files.sort((a, b) => paths.indexOf(a.moduleId) - paths.indexOf(b.moduleId))
    }
  }

  const collector = createCollector(root, order)
  const replaced = new Map<string, string>()
  // Where loops are watched, a learner waits. A debugger must attach to each thread as it starts.
  const isAwaited = projectOptions.watchesLoops && !IS_DEBUGGED
  const onOutOfMemory = (file: string) => collector.giveUp(file, { name: 'Error', message: OUT_OF_MEMORY })
  const sharesThreads = projectOptions.cleanUp !== undefined
  const pool =
    isAwaited || sharesThreads
      ? new (await import('./thread-pool.ts')).ThreadPool(keepsSpareThread, onOutOfMemory)
      : undefined
  const vitest = await createVitest(
    {
      config: false,
      root,
      watch: false,
      ...NO_MODULE_CACHE,
      maxWorkers,
      reporters: [collector.reporter],
      sequence: { sequencer: StepOrder },
      projects: labProjects(selection, { ...projectOptions, root, replaced, pool }),
    },
    {},
    { stdout: outputOfVitest() },
  )

  const replaceTexts = (texts: ReadonlyMap<string, string>) => {
    for (const path of [...replaced.keys(), ...texts.keys()]) vitest.invalidateFile(`${root}/${path}`)
    replaced.clear()
    for (const [path, text] of texts) {
      replaced.set(path, text)
      pool?.replacedFiles.add(`${root}/${path}`)
    }
  }

  let stop = () => {}
  /** Whether the threads of the last run have the files as they are, and no code that is still running. */
  let areThreadsClean = false
  return {
    async run(events, chosen, trial) {
      let ended: 'ended' | 'stopped' = 'ended'
      const chosenOf = (steps: readonly Step[]) =>
        chosen ? steps.flatMap(({ id }) => chosen.filter((step) => step.id === id)) : steps
      const tests = stepsByTestFile(
        root,
        selection.map(({ lab, steps }) => ({ lab, steps: chosenOf(steps) })),
      )
      replaceTexts(trial?.texts ?? new Map())
      pool?.beginRun(areThreadsClean && (sharesThreads || replaced.size > 0 || trial?.titles !== undefined))
      vitest.provide('stopsAtFailure', trial?.stopsAtFailure ?? false)
      const run = startRun(vitest, collector, tests, events, stuckAfterMs, trial?.titles)
      stop = () => {
        ended = 'stopped'
        run.stop()
      }
      await run.finished
      stop = () => {}
      areThreadsClean = ended === 'ended' && collector.isAllOver()
      return ended
    },
    stop: () => stop(),
    filesChanged(changed) {
      areThreadsClean = false
      for (const path of changed) vitest.invalidateFile(withSlashes(path))
    },
    async close() {
      await vitest.close()
      await pool?.close()
    },
  }
}

/** By absolute path, in the order of the steps. The files of a step share one object. */
function stepsByTestFile(root: string, selection: readonly LabSteps[]): Map<string, { lab: Lab; step: Step }> {
  const items = selection.flatMap(({ lab, steps }) => steps.map((step) => ({ lab, step })))
  return new Map(
    items.flatMap((item) => item.step.tests.map((test) => [`${root}/labs/${item.lab.name}/${test}`, item])),
  )
}

/** Vitest joins the names of a test and its suites with ` > `, where a title has a colon. A name may have one, too. */
function patternOf(titles: readonly string[]): RegExp {
  const escaped = titles.map((title) => title.split(': ').map(RegExp.escape).join('(?:: | > )'))
  return new RegExp(`^(?:${escaped.join('|')})$`)
}

function startRun(
  vitest: Vitest,
  collector: Collector,
  order: ReadonlyMap<string, { lab: Lab; step: Step }>,
  events: RunEvents,
  stuckAfterMs: number,
  titles: readonly string[] | undefined,
): { finished: Promise<void>; stop(): void } {
  const steps = [...new Set(order.values())]
  const signs = new SignsOfLife()
  const told = new Set<string>()
  let next = 0
  let stopped = false
  let forced = false
  let hasLooped = false
  const clock = new WorkClock()
  let lastSignMs = 0

  const cancel = () => void vitest.cancelCurrentRun('test-failure')
  const stop = () => {
    if (stopped) return
    stopped = true
    cancel()
  }
  /** The first request makes Vitest wait for its workers. The second one ends them. */
  const force = () => {
    if (forced) return
    forced = true
    collector.endMissingModules()
    reportEnded()
    cancel()
    cancel()
  }
  const reportEnded = () => {
    for (const path of order.keys()) if (collector.hasEnded(path)) signs.ended(path)
    for (let item = steps[next]; item && !stopped; item = steps[next]) {
      const run = collector.stepRun(item.lab, item.step)
      if (!run) return
      next++
      events.stepEnded(run)
    }
  }
  const lookForBlockedWorkers = () => {
    const now = clock.now()
    if (stopped && signs.silent(DEAF_AFTER_MS, now).length > 0) force()
    for (const { file, test, silentMs } of signs.silent(SILENT_AFTER_MS, now)) {
      if (stopped || told.has(file)) continue
      told.add(file)
      events.silent?.(order.get(file)!.step, test, silentMs)
    }
    const stuck = signs.silent(stuckAfterMs, now)
    for (const { file, test, silentMs } of stuck) {
      collector.giveUp(file, { name: 'Error', message: stuckMessage(test, silentMs), during: test })
    }
    if (stuck.length > 0) reportEnded()
    const nothingLeft = [...order.keys()].every(collector.hasEnded)
    if ((stuck.length > 0 || hasLooped) && (stopped || nothingLeft)) force()
    if (now - lastSignMs >= stuckAfterMs) force()
  }

  collector.begin([...order.keys()], (lab, step, done) => {
    lastSignMs = clock.now()
    if (!stopped) events.progress?.(lab, step, done)
    // A file that has ended with an endless loop must not be reported as an ordinary failure.
    listener.drain()
    reportEnded()
  })
  const listener = listenForSigns((sign) => {
    if (!order.has(sign.file)) return
    lastSignMs = clock.now()
    signs.sign(sign, lastSignMs)
    if (sign.printed) collector.notePrinted(sign.file, sign.printed)
    if (!sign.loop) return
    hasLooped = true
    collector.giveUp(sign.file, { ...loopFailure(sign.loop, sign.test, sign.run), earlier: sign.earlier })
    reportEnded()
  })
  const watchdog = setInterval(lookForBlockedWorkers, LOOK_EVERY_MS)

  const run = async () => {
    try {
      const specifications = await vitest.globTestSpecifications()
      if (stopped) return
      const filter = titles && { testNamePattern: patternOf(titles) }
      const chosen = specifications
        .filter(({ moduleId }) => order.has(moduleId))
        .map(({ project, moduleId }) => project.createSpecification(moduleId, filter))
      const { unhandledErrors } = await vitest.runTestSpecifications(chosen, chosen.length === specifications.length)
      const changed = forced ? [] : collector.escaped(unhandledErrors).map(({ step }) => step.id)
      for (const { lab, step } of steps.slice(0, next)) {
        const again = changed.includes(step.id) && collector.stepRun(lab, step)
        if (again) events.errorEscaped?.(again)
      }
      collector.endMissingModules()
      reportEnded()
    } finally {
      clearInterval(watchdog)
      listener.stop()
    }
  }
  return { finished: run(), stop }
}

/** Vitest hides the cursor in every terminal, also in one that does not understand that. */
function outputOfVitest(): Writable {
  if (isScreen(process.stdout)) return process.stdout
  return new Writable({ write: (chunk, _encoding, done) => process.stdout.write(chunk, done) })
}
