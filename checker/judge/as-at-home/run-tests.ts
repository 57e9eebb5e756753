/**
 * The program in the sandbox of a run as at home: it runs one test file in the same process as the submission's code,
 * and tells which tests have failed. `second-opinion.ts` says why, and how far the answer is believed.
 */
import { setMaxListeners } from 'node:events'
import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { RunnerTask, TestRunnerConfig } from 'vitest'
import { startTests } from 'vitest/internal/browser'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { sendAnswer } from '../rpc/pipe.ts'

export interface Answer {
  /** The titles of the tests that have failed. */
  readonly failed: readonly string[]
  /** True if the file did not load, or if there was an error that no test waited for. */
  readonly hasError: boolean
  readonly isOutOfTime: boolean
}

/** The judge has its own limit for the whole file, so a busy machine fails no test. */
const NO_TIMEOUT = 0
const POLL_TIMEOUT_MS = 30_000
const OUT_OF_TIME = /^(Test|Hook) timed out in \d+ms/

/** The type lists all settings of a worker. These are the ones that `startTests` reads. */
const CONFIG = {
  root: '/',
  name: undefined,
  setupFiles: [],
  passWithNoTests: false,
  testNamePattern: undefined,
  allowOnly: false,
  sequence: { seed: 0, hooks: 'stack', setupFiles: 'list' },
  maxConcurrency: 1,
  testTimeout: NO_TIMEOUT,
  hookTimeout: NO_TIMEOUT,
  retry: 0,
  includeTaskLocation: false,
  tags: [],
  tagsFilter: undefined,
  strictTags: false,
  taskTitleValueFormatTruncate: 40,
} satisfies Partial<TestRunnerConfig> as unknown as TestRunnerConfig

/** Vitest's runner and assertions look this up in a process that Vitest has started. */
const VITEST_STATE = { ctx: {}, config: { expect: { poll: { timeout: POLL_TIMEOUT_MS } }, snapshotOptions: {} } }

export async function runTests(path: string, importFile: () => Promise<unknown>): Promise<void> {
  const pipes = process.argv[2]!
  let hasError = false
  const noteError = (error: unknown) => {
    // Given code may call the parts of later steps.
    hasError ||= !isNotImplemented(error)
  }
  process.on('unhandledRejection', noteError).on('uncaughtException', noteError)
  for (const name of ['log', 'info', 'debug', 'warn', 'error', 'dir', 'table', 'trace'] as const)
    console[name] = () => {}
  setMaxListeners(0)
  Object.assign(globalThis, { __vitest_worker__: VITEST_STATE })

  const tasks = (await startTests([`/${path}`], { config: CONFIG, importFile })).flatMap(withInnerTasks)
  await yieldToEventLoop()
  const failed = tasks.filter(({ result }) => result?.errors?.length)
  const answer: Answer = {
    failed: failed.filter(({ type }) => type === 'test').map(titleOf),
    hasError: hasError || failed.some(({ type }) => type === 'suite'),
    isOutOfTime: failed.some(({ result }) => OUT_OF_TIME.test(result!.errors![0]!.message)),
  }
  sendAnswer(pipes, JSON.stringify(answer))
  process.exit(0)
}

function withInnerTasks(task: RunnerTask): RunnerTask[] {
  return [task, ...(task.type === 'suite' ? task.tasks.flatMap(withInnerTasks) : [])]
}

function titleOf(task: RunnerTask): string {
  return task.suite && task.suite !== task.file ? `${titleOf(task.suite)}: ${task.name}` : task.name
}
