/** Starts `test-process.ts`, and shows its results. */
import { fork } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { paint } from '#course/terminal/stdout-paint.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { compileCommand } from '#loading/commands.mjs'
import { createScreen, type Screen } from './screen.ts'
import type { TestJob, TestMessage } from './test-process.ts'

export interface TestRun extends TestJob {
  /** If somebody waits for the result, the terminal names the steps that are tested, followed by this sentence. */
  readonly whileWaiting?: string
  readonly screen?: Screen
  readonly signal?: AbortSignal
}

/** Resolves with true only if all tests have run, and have found no mistake. */
export async function runTests({
  whileWaiting,
  screen = createScreen(console.log),
  signal,
  ...job
}: TestRun): Promise<boolean> {
  const source = join(root, 'cli/own-code/test-process.ts')
  const compiled = await compileCommand(root, source)
  if (signal?.aborted) return false
  const child = fork(compiled ?? source, [JSON.stringify(job)], {
    cwd: root,
    execArgv: compiled ? [] : ['--import', pathToFileURL(join(root, 'kit/loading/register.mjs')).href],
    env: { ...process.env, LAB_MINE: undefined },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  })
  const showFailure = (text: string) =>
    screen.pin(
      `tests of lab ${job.lab}`,
      text.replace(/^.*/, (title) => paint.bad(title)),
    )
  return new Promise((resolve, reject) => {
    let isOver = false
    const end = (hasPassed: boolean) => {
      isOver = true
      // The process then ends its tests in order, so that they remove what they have started.
      if (child.connected) child.disconnect()
      resolve(hasPassed)
    }
    signal?.addEventListener('abort', () => end(false))
    child.on('error', reject)
    child.on('message', (message: TestMessage) => {
      if (isOver) return
      if (message.kind === 'done') end(message.hasPassed)
      else if (message.kind === 'failure') showFailure(message.text)
      else if (message.kind === 'success') screen.say(message.text)
      else if (whileWaiting) screen.say(paint.quiet(`${message.text} ${whileWaiting}`))
    })
    child.on('close', () => {
      if (!isOver) showFailure(`The tests have ended without a result. To see why: npm run lab ${job.lab}`)
      end(false)
    })
  })
}
