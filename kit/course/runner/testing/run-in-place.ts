/**
 * Runs test files where Vitest has started no worker: in a page's Worker, and in the checker's run as at home. This file
 * imitates what Vitest's runner needs of a worker, so it is the place to look at after an update of Vitest.
 */
import type { RunnerTask, RunnerTestCase, RunnerTestFile, TestRunnerConfig, VitestTestRunner } from 'vitest'
import { startTests } from 'vitest/internal/browser'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { unjudgedRejections } from '#simulation/unhandled-rejections.ts'
import type { VitestError } from '../outcomes/describe-test.ts'

export interface InPlace extends Omit<VitestTestRunner, 'config'> {
  readonly root: string
  /** For each test and each hook. With 0, there is no limit. */
  readonly timeoutMs: number
  /** For `expect.poll`. */
  readonly pollTimeoutMs: number
}

export interface RunInPlace {
  readonly tests: readonly RunnerTestCase[]
  /** The errors that kept a file from loading, or a suite from starting. */
  readonly problems: readonly VitestError[]
  /** The rejections that no test has waited for. NotImplemented does not count, because given code may call later steps. */
  readonly escaped: readonly unknown[]
}

/** The type lists all settings of a worker. These are the ones that `startTests` reads, besides those of `InPlace`. */
const CONFIG = {
  name: undefined,
  setupFiles: [],
  passWithNoTests: false,
  testNamePattern: undefined,
  allowOnly: false,
  sequence: { seed: 0, hooks: 'stack', setupFiles: 'list' },
  maxConcurrency: 1,
  retry: 0,
  includeTaskLocation: false,
  tags: [],
  tagsFilter: undefined,
  strictTags: false,
  taskTitleValueFormatTruncate: 40,
} satisfies Partial<TestRunnerConfig> as unknown as TestRunnerConfig

export async function runInPlace(paths: string[], options: InPlace): Promise<RunInPlace> {
  const { root, timeoutMs, pollTimeoutMs, ...hooks } = options
  // Vitest's runner and assertions look this up.
  const state = { ctx: {}, config: { expect: { poll: { timeout: pollTimeoutMs } }, snapshotOptions: {} } }
  Object.assign(globalThis, { __vitest_worker__: state })
  const config = { ...CONFIG, root, testTimeout: timeoutMs, hookTimeout: timeoutMs }
  let files: RunnerTestFile[] = []
  const rejections = await unjudgedRejections(async () => {
    files = await startTests(paths, { ...hooks, config })
  })
  return {
    tests: files.flatMap(testsOf),
    problems: files.flatMap(problemsOf),
    escaped: rejections.filter((error) => !isNotImplemented(error)),
  }
}

export function testsOf(task: RunnerTask): RunnerTestCase[] {
  return task.type === 'suite' ? task.tasks.flatMap(testsOf) : [task]
}

/** Those of the test's suites, and then its own. */
export function namesOf(task: RunnerTask): string[] {
  return task.suite && task.suite !== task.file ? [...namesOf(task.suite), task.name] : [task.name]
}

export function titleOf(task: RunnerTask): string {
  return namesOf(task).join(': ')
}

function problemsOf(task: RunnerTask): VitestError[] {
  if (task.type !== 'suite') return []
  return [...((task.result?.errors ?? []) as VitestError[]), ...task.tasks.flatMap(problemsOf)]
}
