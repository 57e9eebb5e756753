/**
 * The program in the sandbox of a run as at home: it runs one test file in the same process as the submission's code,
 * and tells which tests have failed. `second-opinion.ts` says why, and how far the answer is believed.
 */
import { setMaxListeners } from 'node:events'
import { runInPlace, titleOf } from '#course/runner/testing/run-in-place.ts'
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

export async function runTests(path: string, importFile: () => Promise<unknown>): Promise<void> {
  const pipes = process.argv[2]!
  let hasThrown = false
  process.on('uncaughtException', (error) => {
    // Given code may call the parts of later steps.
    hasThrown ||= !isNotImplemented(error)
  })
  for (const name of ['log', 'info', 'debug', 'warn', 'error', 'dir', 'table', 'trace'] as const)
    console[name] = () => {}
  setMaxListeners(0)

  const options = { root: '/', timeoutMs: NO_TIMEOUT, pollTimeoutMs: POLL_TIMEOUT_MS, importFile }
  const { tests, problems, escaped } = await runInPlace([`/${path}`], options)
  const failed = tests.filter(({ result }) => result?.errors?.length)
  const errors = [...problems, ...failed.map(({ result }) => result!.errors![0]!)]
  const answer: Answer = {
    failed: failed.map(titleOf),
    hasError: hasThrown || problems.length > 0 || escaped.length > 0,
    isOutOfTime: errors.some(({ message = '' }) => OUT_OF_TIME.test(message)),
  }
  sendAnswer(pipes, JSON.stringify(answer))
  process.exit(0)
}
