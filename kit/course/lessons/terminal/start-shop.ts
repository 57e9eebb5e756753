/** Starts the process of `shop-program.ts`, and matches its answers with the questions. */
import { fork } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { StartShop } from '../shop/shop-connection.ts'
import type { ShopMessage, ShopQuestion } from './shop-program.ts'

/** Tests of the kit allow for a busy machine. */
const SILENT_SECONDS = 10 * Number(process.env.TEST_TIMEOUT_FACTOR ?? 1)
const ENDED = 'It has ended the process of the cluster. Does it call `process.exit`, or fill the memory?'

export function shopStarter(root: string, silentSeconds = SILENT_SECONDS): StartShop {
  return (onSign, onEnd) => {
    const child = fork(join(root, 'kit/course/lessons/terminal/shop-program.ts'), {
      execArgv: ['--no-warnings', '--import', pathToFileURL(join(root, 'kit/loading/register.mjs')).href],
      env: { ...process.env, LAB_MINE: '' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    const waiting = new Map<number, { resolve(answer: unknown): void; reject(error: Error): void }>()
    let asked = 0
    const kill = () => void child.kill('SIGKILL')
    // A process in an endless loop would not notice that this one has ended.
    process.once('exit', kill)
    // A message to a process that has just ended is an error. Its `exit` tells the same.
    child.on('error', () => {})
    child.on('exit', () => {
      process.off('exit', kill)
      onEnd(ENDED)
    })
    child.on('message', (message: ShopMessage) => {
      if ('sign' in message) return onSign(message.sign)
      const { resolve, reject } = waiting.get(message.question)!
      waiting.delete(message.question)
      if (message.refusal === undefined) resolve(message.answer)
      else reject(new Error(message.refusal))
    })
    return {
      silentSeconds,
      end: kill,
      ask: (request) =>
        new Promise((resolve, reject) => {
          waiting.set(asked, { resolve, reject })
          child.send({ question: asked++, request } satisfies ShopQuestion)
        }),
    }
  }
}
