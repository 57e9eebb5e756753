/**
 * Listens to Vitest and keeps what it says as plain outcomes, by test file.
 *
 * Everything that is not a clean end becomes a problem of the step it belongs to: a file that does not load, an error
 * that no test waited for, a process that died, code that never comes back. Silence is never a pass.
 */
import { existsSync, readFileSync } from 'node:fs'
import type { TestCase, TestModule, TestSuite } from 'vitest/node'
import type { Lab, Step } from '../../catalog.ts'
import { describeError, outcomeOf, type VitestError } from '../outcomes/describe-test.ts'
import {
  escapedFailure,
  NOT_RUN,
  type Printed,
  readNotImplemented,
  type StepRun,
  type TestFailure,
  type TestOutcome,
  timeLimitOf,
} from '../outcomes/outcome.ts'
import { findPlaces } from './test-place.ts'

export type Collector = ReturnType<typeof createCollector>

/**
 * @param root with `/`, as all paths here: Vitest writes them so on Windows, too
 * @param order which step each test file (absolute path) belongs to
 */
export function createCollector(root: string, order: ReadonlyMap<string, { lab: Lab; step: Step }>) {
  const ended = new Map<string, { tests: TestOutcome[]; problem?: TestFailure | undefined }>()
  /** By test file: the last output that its worker has sent. A file that fails as a whole has no other. */
  const lastPrinted = new Map<string, Printed>()
  /** The test files of the present run. */
  let chosen = [...order.keys()]
  let tests = 0
  let changed: (lab: Lab, step: Step, testsDone: number) => void = () => {}
  const sign = (moduleId: string) => {
    const item = order.get(moduleId)
    if (item) changed(item.lab, item.step, tests)
  }

  const reporter = {
    onTestCaseReady(test: TestCase) {
      sign(test.module.moduleId)
    },
    onTestCaseResult(test: TestCase) {
      tests++
      sign(test.module.moduleId)
    },
    onTestModuleEnd(module: TestModule) {
      const lab = order.get(module.moduleId)?.lab
      // A test that was stopped stays stopped: the end of its worker is not the end of its tests.
      if (!lab || ended.has(module.moduleId)) return
      const error = module.errors()[0]
      const problem = error ? describeError(root, lab, error) : failedPreparation(root, lab, module)
      const placeOf = placesIn(root, module.moduleId)
      ended.set(module.moduleId, {
        tests: [...module.children.allTests()].map((test) => ({
          ...describeTest(root, lab, test),
          place: placeOf(titleOf(test)),
          isLeftOut: isLeftOut(test),
        })),
        problem: problem && { ...problem, printed: lastPrinted.get(module.moduleId) },
      })
      sign(module.moduleId)
    },
  }

  return {
    reporter,
    begin(paths: readonly string[], onChange: typeof changed) {
      chosen = [...paths]
      ended.clear()
      lastPrinted.clear()
      tests = 0
      changed = onChange
    },
    /** The step's outcome, or undefined while one of its files is still running. */
    stepRun(lab: Lab, step: Step): StepRun | undefined {
      const files = step.tests.map((test) => ended.get(`${root}/labs/${lab.name}/${test}`))
      if (files.some((file) => file === undefined)) return undefined
      const problems = files.flatMap((file) => file?.problem ?? [])
      const problem = problems.find(({ loop }) => loop) ?? problems[0]
      return { lab, step, tests: files.flatMap((file) => file?.tests ?? []), problem }
    },
    /** Takes note of errors that no test was waiting for; returns the steps whose outcome that changes. */
    escaped(errors: readonly unknown[]): { lab: Lab; step: Step }[] {
      const changedSteps = new Set<{ lab: Lab; step: Step }>()
      for (const error of errors as (VitestError & { VITEST_TEST_PATH?: string })[]) {
        const path = error.VITEST_TEST_PATH ?? chosen[0]!
        const file = ended.get(path)
        const item = order.get(path)
        if (!file || !item || file.problem) continue
        const failure = describeError(root, item.lab, error)
        if (readNotImplemented(failure)) continue
        file.problem = escapedFailure(failure)
        changedSteps.add(item)
      }
      return [...changedSteps]
    },
    /** False if code may still be running, because a test was given up or an error has escaped. */
    isAllOver: () =>
      [...ended.values()].every(
        ({ tests, problem }) => !problem && tests.every(({ failure }) => !timeLimitOf(failure)),
      ),
    hasEnded: (path: string) => ended.has(path),
    notePrinted: (file: string, printed: Printed) => void lastPrinted.set(file, printed),
    /** Gives up a file whose code does not come back. */
    giveUp(file: string, problem: TestFailure) {
      const test = problem.during === undefined ? undefined : placesIn(root, file)(problem.during)
      ended.set(file, { tests: [], problem: { ...problem, test, printed: lastPrinted.get(file) } })
    },
    /** A file that Vitest never ended (it does not exist, or its process died) is a problem, not a pass. */
    endMissingModules() {
      for (const path of chosen) {
        if (ended.has(path)) continue
        const message = `${path.slice(root.length + 1)} ${NOT_RUN}`
        ended.set(path, { tests: [], problem: { name: 'Error', message } })
      }
    },
  }
}

function placesIn(root: string, testFile: string): ReturnType<typeof findPlaces> {
  const read = (path: string) => (existsSync(`${root}/${path}`) ? readFileSync(`${root}/${path}`, 'utf8') : undefined)
  return findPlaces(testFile.slice(root.length + 1), read)
}

/**
 * Why the `beforeAll` of a suite has failed. Vitest then calls the suite's tests skipped, which is no pass. Those that
 * only wait for parts of other steps are skipped indeed.
 */
function failedPreparation(root: string, lab: Lab, module: TestModule): TestFailure | undefined {
  const suites = [...module.children.allSuites()].filter((suite) =>
    [...suite.children.allTests()].some((test) => test.result().state === 'skipped'),
  )
  const failures = suites.flatMap((suite) => suite.errors().slice(0, 1)).map((error) => describeError(root, lab, error))
  return failures.find((failure) => !readNotImplemented(failure))
}

function describeTest(root: string, lab: Lab, test: TestCase): TestOutcome {
  const { state, errors } = test.result()
  const meta = test.meta()
  // The checker's reports show only the title.
  const title = meta.texts ? `${titleOf(test)} (${meta.texts.source})` : titleOf(test)
  return outcomeOf({ title, state, errors, meta }, root, lab)
}

/** The kit itself skips a test for lack of a tool, and Vitest does so if a hook before the test has failed. */
function isLeftOut(test: TestCase): boolean {
  const followsError = ({ parent }: TestCase | TestSuite): boolean =>
    parent.errors().length > 0 || (parent.type === 'suite' && followsError(parent))
  return test.result().state === 'skipped' && test.options.mode !== 'todo' && !test.meta().lacks && !followsError(test)
}

/** A test is often only half a sentence, and what it is about stands above it. */
function titleOf(test: TestCase | TestSuite): string {
  return test.parent.type === 'module' ? test.name : `${titleOf(test.parent)}: ${test.name}`
}
