/** Runs test files with Vitest in a page's Worker, and hands back plain outcomes. */
import type { RunnerTestCase } from 'vitest'
import type { Lab, Step } from '#course/catalog.ts'
import { describeError, outcomeOf, type VitestError } from '#course/runner/outcomes/describe-test.ts'
import { escapedFailure, loopFailure, type Printed, type TestFailure } from '#course/runner/outcomes/outcome.ts'
import { outputLines } from '#course/runner/reports/printed-output.ts'
import { type InPlace, namesOf, runInPlace, testsOf, titleOf } from '#course/runner/testing/run-in-place.ts'
import { recordOutput } from '#course/runner/testing/test-output.ts'
import { limitLoops } from '#loading/loop-limit.ts'
import { readableStack } from '#pages/linker/evaluate.ts'
import { ROOT } from '#pages/linker/linker.ts'
import type { Host } from '#pages/linker/program.ts'
import { createPaint } from '#terminal/paint.ts'
import type { NamedTest } from './judge-test.ts'

export interface TestChoice {
  /** The other tests are only listed. @param index among the tests of all files */
  isChosen(title: string, index: number): boolean
}

export interface TestResults {
  readonly tests: readonly NamedTest[]
  readonly problem?: TestFailure | undefined
}

/** Said when a test begins. */
export interface TestBegins {
  readonly test: string
  readonly testsDone: number
}

/** Said when a loop of the learner's has computed for seconds. The page then ends the Worker. */
export interface EndlessLoop {
  readonly endless: TestFailure
}

/** Said from time to time while the code prints. The page shows the last one if it has to end the Worker. */
export interface PrintedSoFar {
  /** The lines for a report. */
  readonly printed: string[]
}

/** A line of a report has so many characters. They fit its pane on a screen that is 1280 pixels wide. */
export const WIDTH = 62
/** As in the terminal. */
const TEST_TIMEOUT_MS = 10_000

export async function runTests(lab: Lab, step: Step, choice: TestChoice, host: Host): Promise<TestResults> {
  let current: RunnerTestCase | undefined
  let testsDone = 0
  const paint = createPaint(true)
  const tellPrinted = (printed: Printed) =>
    host.say({ printed: outputLines(printed, paint, WIDTH) } satisfies PrintedSoFar)
  const output = recordOutput(tellPrinted)
  const startLoop = limitLoops((loop) => {
    tellPrinted(output.read())
    host.say({ endless: loopFailure(loop, current && titleOf(current)) } satisfies EndlessLoop)
  })
  Object.assign(globalThis, { startLoop, forgetOutput: output.beginTest })
  const describe = (test: RunnerTestCase): NamedTest => {
    const state = test.result?.state === 'pass' ? 'passed' : test.result?.state === 'fail' ? 'failed' : 'skipped'
    const errors = test.result?.errors?.map(withPlaces)
    const finished = { title: titleOf(test), state, errors, meta: test.meta }
    return { ...outcomeOf(finished, ROOT, lab), file: test.file.filepath.slice(ROOT.length + 1), names: namesOf(test) }
  }
  const isDebugged = process.env.TEST_TIMEOUT_FACTOR !== undefined
  const options: InPlace = {
    root: ROOT,
    // A whole component is judged in simulated time. A limit in real time would only judge the reader's machine.
    timeoutMs: step.whole || isDebugged ? 0 : TEST_TIMEOUT_MS,
    pollTimeoutMs: TEST_TIMEOUT_MS / 2,
    importFile: (path) => host.load(path.slice(ROOT.length + 1)),
    onCollected(files) {
      for (const [index, test] of files.flatMap(testsOf).entries()) {
        if (!choice.isChosen(titleOf(test), index)) test.mode = 'skip'
      }
    },
    onBeforeRunTask(test) {
      if (test.mode !== 'run') return
      current = test
      output.beginTest()
      tellPrinted(output.read())
      host.say({ test: titleOf(test), testsDone } satisfies TestBegins)
    },
    onAfterRunTask(test) {
      if (test === current) test.meta.printed = output.read()
      testsDone++
    },
  }
  const paths = step.tests.map((test) => `${ROOT}/labs/${lab.name}/${test}`)
  const { tests, problems, escaped } = await runInPlace(paths, options)
  const failureOf = (error: VitestError) => describeError(ROOT, lab, withPlaces(error))
  const [problem] = [
    ...problems.map(failureOf),
    ...escaped.map((error) => escapedFailure(failureOf(plainError(error)))),
  ]
  return { tests: tests.map(describe), problem: problem && { ...problem, printed: output.read() } }
}

/** Code can throw any value. */
function plainError(thrown: unknown): VitestError & { stack?: string } {
  const { name, message, stack = '' } = thrown instanceof Error ? thrown : new Error(String(thrown))
  return { name, message, stack }
}

/** Every browser writes stacks in its own way, but the places in them alike. */
function withPlaces(error: VitestError & { stack?: string }): VitestError {
  const places = [...readableStack(error.stack).matchAll(/file:\/\/([^\s()]+):(\d+):(\d+)/g)]
  const stacks = places.map(([, file, line, column]) => ({ file: file!, line: Number(line), column: Number(column) }))
  return { ...error, stacks }
}
