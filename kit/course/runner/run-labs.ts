/**
 * Runs the tests of labs in this process's Vitest and hands back plain outcomes, step by step, in the labs' order.
 *
 * Each lab is a project of its own, in which that lab is the learner's and all others are solutions. So is each whole
 * component, in which only its own file is the learner's. Test files run in parallel; a step is reported once all
 * earlier ones have been, so the order never depends on which was faster.
 */

import { availableParallelism } from 'node:os'
import type { Plugin } from 'vite'
import type { TestSpecification, Vitest } from 'vitest/node'
import { repositoryRoot } from '#kit/repository-root.ts'
import { learnersFiles, withSlashes } from '#loading/component-sources.ts'
import { optimizeLate } from '#loading/node-flags.ts'
import type { Lab, Step } from './catalog.ts'
import { type Collector, createCollector } from './collect-outcomes.ts'
import type { StepRun } from './outcome.ts'
import {
  DEAF_AFTER_MS,
  listenForSigns,
  SILENT_AFTER_MS,
  SignsOfLife,
  STUCK_AFTER_MS,
  WorkClock,
} from './signs-of-life.ts'

export interface LabSteps {
  readonly lab: Lab
  readonly steps: readonly Step[]
}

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
  /** @param chosen of the runner's steps; all unless given */
  run(events: RunEvents, chosen?: readonly Step[]): Promise<'ended' | 'stopped'>
  /** Ends the present run without further results: a worker that still answers ends its test first. */
  stop(): void
  /** Forgets what was loaded of these files (absolute paths), so that the next run sees their new text. */
  filesChanged(paths: readonly string[]): void
  close(): Promise<void>
}

/**
 * A test that waits for something that never happens should not keep a learner waiting. No correct one comes near this
 * limit.
 */
const TEST_TIMEOUT_MS = 10_000
const LOOK_EVERY_MS = 250

export interface RunnerOptions {
  readonly root?: string
  /** Gives test files other texts than the disk has. */
  readonly plugins?: readonly Plugin[]
  readonly testTimeoutMs?: number
  /**
   * A learner's endless loop blocks its process, and no timer in there can end it: the runner gives up after this long.
   */
  readonly stuckAfterMs?: number
  /** Test files that run at the same time. */
  readonly maxWorkers?: number
  /**
   * Test files take turns in the same threads. This module is loaded before each, and has to clean up after the one
   * before.
   */
  readonly cleanUp?: string
}

export async function createLabRunner(
  selection: readonly LabSteps[],
  {
    root: folder = repositoryRoot,
    plugins = [],
    testTimeoutMs = TEST_TIMEOUT_MS,
    stuckAfterMs = STUCK_AFTER_MS,
    maxWorkers = Math.max(2, availableParallelism() - 1),
    cleanUp,
  }: RunnerOptions = {},
): Promise<LabRunner> {
  // Loading it takes longer than everything else in a command that has no tests to run.
  const { BaseSequencer, createVitest } = await import('vitest/node')
  if (cleanUp) optimizeLate()
  const root = withSlashes(folder)
  const order = new Map<string, { lab: Lab; step: Step }>()
  for (const { lab, steps } of selection) {
    for (const step of steps) {
      const item = { lab, step }
      for (const test of step.tests) order.set(`${root}/labs/${lab.name}/${test}`, item)
    }
  }
  const paths = [...order.keys()]

  /** Earlier steps first: their verdict is what the learner waits for. */
  class StepOrder extends BaseSequencer {
    override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
      return files.sort((a, b) => paths.indexOf(a.moduleId) - paths.indexOf(b.moduleId))
    }
  }

  const collector = createCollector(root, order)
  const stepOf = Object.fromEntries([...order].map(([test, { step }]) => [test, step.id]))
  const projects = selection.flatMap(splitWholeSteps).map(({ lab, steps }) => {
    const whole = steps.find((step) => step.whole)
    const only = whole?.files.map((path) => `labs/${lab.name}/src/${path}`)
    return {
      root,
      plugins: [...plugins, learnersFiles(String(lab.number), root, only)],
      test: {
        name: whole?.id ?? lab.name,
        include: steps.flatMap((step) => step.tests.map((test) => `labs/${lab.name}/${test}`)),
        // Quicker to start than processes, by a third of the learner's waiting time.
        pool: 'threads' as const,
        isolate: cleanUp === undefined,
        setupFiles: [...(cleanUp ? [cleanUp] : []), `${root}/kit/course/runner/heartbeat.ts`],
        // One after the other.
        sequence: { setupFiles: 'list' as const },
        testTimeout: testTimeoutMs,
        hookTimeout: testTimeoutMs,
        provide: { stepOf },
        expect: { poll: { timeout: testTimeoutMs / 2 } },
      },
    }
  })
  const vitest = await createVitest('test', {
    config: false,
    root,
    watch: false,
    maxWorkers,
    reporters: [collector.reporter],
    sequence: { sequencer: StepOrder },
    projects,
  } as Parameters<typeof createVitest>[1])

  let stop = () => {}
  return {
    async run(events, chosen) {
      let ended: 'ended' | 'stopped' = 'ended'
      const tests = new Map([...order].filter(([, { step }]) => chosen?.includes(step) ?? true))
      const run = startRun(vitest, collector, tests, events, stuckAfterMs)
      stop = () => {
        ended = 'stopped'
        run.stop()
      }
      await run.finished
      stop = () => {}
      return ended
    },
    stop: () => stop(),
    filesChanged(changed) {
      for (const path of changed) vitest.invalidateFile(withSlashes(path))
    },
    close: () => vitest.close(),
  }
}

function splitWholeSteps({ lab, steps }: LabSteps): LabSteps[] {
  const groups = [steps.filter((step) => !step.whole), ...steps.filter((step) => step.whole).map((step) => [step])]
  return groups.filter((group) => group.length > 0).map((group) => ({ lab, steps: group }))
}

function startRun(
  vitest: Vitest,
  collector: Collector,
  order: ReadonlyMap<string, { lab: Lab; step: Step }>,
  events: RunEvents,
  stuckAfterMs: number,
): { finished: Promise<void>; stop(): void } {
  const steps = [...new Set(order.values())]
  const signs = new SignsOfLife()
  const told = new Set<string>()
  let next = 0
  let stopped = false
  let forced = false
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
    for (const file of stuck) collector.endStuckModule(file)
    if (stuck.length > 0) reportEnded()
    const nothingLeft = [...order.keys()].every(collector.hasEnded)
    if (stuck.length > 0 && (stopped || nothingLeft)) force()
    if (now - lastSignMs >= stuckAfterMs) force()
  }

  collector.begin((lab, step, done) => {
    lastSignMs = clock.now()
    if (!stopped) events.progress?.(lab, step, done)
    reportEnded()
  })
  const stopListening = listenForSigns((sign) => {
    if (!order.has(sign.file)) return
    lastSignMs = clock.now()
    signs.sign(sign, lastSignMs)
  })
  const watchdog = setInterval(lookForBlockedWorkers, LOOK_EVERY_MS)

  const run = async () => {
    try {
      const specifications = await vitest.globTestSpecifications()
      if (stopped) return
      const chosen = specifications.filter(({ moduleId }) => order.has(moduleId))
      const { unhandledErrors } = await vitest.runTestSpecifications(chosen, chosen.length === specifications.length)
      const reported = steps.slice(0, next).map((item) => item.step)
      for (const { lab, step } of forced ? [] : collector.escaped(unhandledErrors)) {
        const again = collector.stepRun(lab, step)
        if (again && reported.includes(step)) events.errorEscaped?.(again)
      }
      collector.endMissingModules()
      reportEnded()
    } finally {
      clearInterval(watchdog)
      stopListening()
    }
  }
  return { finished: run(), stop }
}
