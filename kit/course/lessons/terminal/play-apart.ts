/**
 * Plays lessons in a second process. It stays between two runs, and is replaced if the learner's code does not come
 * back.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { STUCK } from '../lesson.ts'
import type { PlayAnswer, Played, PlayRequest } from './play-program.ts'

export interface LessonPlayer {
  play(request: PlayRequest): Promise<Played>
  close(): void
}

/** A scene takes a fraction of a second. Tests of the kit allow for a busy machine. */
const STUCK_AFTER_MS = 8_000 * Number(process.env.TEST_TIMEOUT_FACTOR ?? 1)

export function createLessonPlayer(root: string): LessonPlayer {
  let child: ChildProcess | undefined
  const close = () => {
    child?.kill('SIGKILL')
    child = undefined
  }
  // A process in an endless loop would not notice that this one has ended.
  process.once('exit', close)
  const start = () =>
    fork(join(root, 'kit/course/lessons/terminal/play-program.ts'), {
      execArgv: ['--import', pathToFileURL(join(root, 'kit/loading/register.mjs')).href],
      env: { ...process.env, LAB_MINE: '' },
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })

  return {
    close,
    play: (request) =>
      new Promise((resolve) => {
        child ??= start()
        const running = child
        let timer: NodeJS.Timeout | undefined
        const end = (played: Played) => {
          clearTimeout(timer)
          running.removeAllListeners('message').removeAllListeners('exit')
          resolve(played)
        }
        const giveUp = (problem: string) => {
          end({ problem })
          close()
        }
        running.on('exit', () => giveUp('Your code has ended the process that plays the scenes.'))
        running.on('message', (answer: PlayAnswer) => {
          if (typeof answer !== 'string') return end(answer)
          clearTimeout(timer)
          timer = setTimeout(() => giveUp(STUCK), STUCK_AFTER_MS)
        })
        running.send(request)
      }),
  }
}
