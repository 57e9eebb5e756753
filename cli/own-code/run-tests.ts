/** Starts `test-process.ts`, and shows its lines. */
import { fork } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { paint } from '#course/terminal/stdout-paint.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { compileCommand } from '#loading/commands.mjs'
import type { TestMessage } from './test-process.ts'

export interface TestRun {
  readonly lab: number
  /** The saved files, from the root. */
  readonly files: readonly string[]
  readonly signal: AbortSignal
}

/** Resolves with true only if all tests have run, and have found no mistake. */
export async function runTests({ lab, files, signal }: TestRun): Promise<boolean> {
  const source = join(root, 'cli/own-code/test-process.ts')
  const compiled = await compileCommand(root, source)
  if (signal.aborted) return false
  const child = fork(compiled ?? source, [String(lab), ...files], {
    cwd: root,
    execArgv: compiled ? [] : ['--import', pathToFileURL(join(root, 'kit/loading/register.mjs')).href],
    env: { ...process.env, LAB_MINE: undefined },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  })
  return new Promise((resolve, reject) => {
    let hasFailed = false
    let isOver = false
    const end = (hasPassed: boolean) => {
      isOver = true
      // The process then ends its tests in order, so that they remove what they have started.
      if (child.connected) child.disconnect()
      resolve(hasPassed)
    }
    signal.addEventListener('abort', () => end(false))
    child.on('error', reject)
    child.on('message', (message: TestMessage) => {
      if (isOver) return
      if (message === 'done') return end(!hasFailed)
      console.log(message.hasFailed ? message.text.replace(/^.*/, (title) => paint.bad(title)) : message.text)
      hasFailed ||= message.hasFailed
    })
    child.on('close', () => {
      if (!isOver) console.log(paint.bad(`The tests have ended without a result. To see why: npm run lab ${lab}`))
      end(false)
    })
  })
}
