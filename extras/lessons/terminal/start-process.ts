/** Starts a process for the learner's code, and matches its answers with the questions. `serve-parent.ts` is its other end. */
import { fork } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { StartProcess } from '../engine/connection.ts'
import type { ChildMessage, Question } from './serve-parent.ts'

/** Tests of the kit allow for a busy machine. */
const TIMEOUT_FACTOR = Number(process.env.TEST_TIMEOUT_FACTOR ?? 1)
const ENDED = 'It has ended the process in which it runs. Does it call `process.exit`, or fill the memory?'

/** @param program the name of a file in this folder */
export function processStarter<Sign>(root: string, program: string, silentSeconds: number): StartProcess<Sign> {
  return (onSign, onEnd) => {
    const child = fork(join(root, 'extras/lessons/terminal', program), {
      execArgv: ['--no-warnings', '--import', pathToFileURL(join(root, 'kit/loading/register.mjs')).href],
      // An editor's debugger attaches to the process through these variables.
      env: { ...process.env, LAB_MINE: '' },
      // What the learner's code prints comes with its run, and never reaches the terminal directly.
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    const waiting = new Map<number, { resolve(answer: unknown): void; reject(error: Error): void }>()
    let asked = 0
    let isDebugged = false
    const kill = () => void child.kill('SIGKILL')
    // A process in an endless loop would not notice that this one has ended.
    process.once('exit', kill)
    // A message to a process that has just ended is an error. Its `exit` tells the same.
    child.on('error', () => {})
    child.on('exit', () => {
      process.off('exit', kill)
      onEnd(ENDED)
    })
    child.on('message', (message: ChildMessage) => {
      if ('sign' in message) {
        isDebugged = message.isDebugged
        return onSign(message.sign as Sign)
      }
      const question = waiting.get(message.id)
      waiting.delete(message.id)
      if (message.refusal === undefined) question?.resolve(message.answer)
      else question?.reject(new Error(message.refusal))
    })
    return {
      // Code that waits at a breakpoint is silent, too.
      get silentSeconds() {
        return isDebugged ? Number.POSITIVE_INFINITY : silentSeconds * TIMEOUT_FACTOR
      },
      end: kill,
      ask: (request) =>
        new Promise((resolve, reject) => {
          waiting.set(asked, { resolve, reject })
          child.send({ id: asked++, request } satisfies Question)
        }),
    }
  }
}
