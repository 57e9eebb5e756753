/**
 * Plays lessons in a second process. It stays between two runs, and is replaced whenever the learner's code may have
 * left it unfit for the next one.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { decodeText } from '#kit/decode-text.ts'
import type { Chapter, Lesson } from '../lesson.ts'
import type { ChapterCode } from '../lesson-code.ts'
import { mayLeaveTimers, type Outcome, type Played, STUCK_AFTER_MS, sourceOf, stuckIn } from '../played.ts'
import { readChapterCode } from '../read-chapter-code.ts'
import type { PlayAnswer, TextToPlay } from './play-program.ts'

export interface PlayRequest {
  readonly chapter: Chapter
  readonly lesson: Lesson
  /** The absolute path of the component's file. */
  readonly path: string
}

export interface LessonPlayer {
  play(request: PlayRequest): Promise<Played>
  close(): void
}

/** Tests of the kit allow for a busy machine. */
const TIMEOUT_MS = STUCK_AFTER_MS * Number(process.env.TEST_TIMEOUT_FACTOR ?? 1)
const ENDED = 'It has ended the process that plays the scenes. Does it call `process.exit`, or fill the memory?'
const UTF_16 = 'Your file is saved as UTF-16. Only the lessons can read that, so choose UTF-8 in your editor.'

export function createLessonPlayer(root: string): LessonPlayer {
  let child: ChildProcess | undefined
  const codes = new Map<string, ChapterCode>()
  const close = () => {
    child?.kill('SIGKILL')
    child = undefined
  }
  // A process in an endless loop would not notice that this one has ended.
  process.once('exit', close)

  function start(): ChildProcess {
    const started = fork(join(root, 'kit/course/lessons/terminal/play-program.ts'), {
      execArgv: ['--no-warnings', '--import', pathToFileURL(join(root, 'kit/loading/register.mjs')).href],
      env: { ...process.env, LAB_MINE: '' },
      // What the learner's code prints comes with its run, and never reaches the terminal directly.
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    // A message to a process that has just ended is an error. Its `exit` tells the same.
    started.on('error', () => {})
    return started
  }

  function playApart(request: TextToPlay): Promise<Outcome> {
    if (!child?.connected) child = start()
    const running = child
    return new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined
      const end = (outcome: Outcome) => {
        clearTimeout(timer)
        running.removeAllListeners('message').removeAllListeners('exit')
        resolve(outcome)
      }
      const giveUp = (outcome: Outcome) => {
        end(outcome)
        close()
      }
      running.on('exit', () => giveUp({ problem: ENDED, lines: [] }))
      running.on('message', (answer: PlayAnswer) => {
        if (typeof answer !== 'string') return mayLeaveTimers(request.text) ? giveUp(answer) : end(answer)
        clearTimeout(timer)
        timer = setTimeout(() => giveUp(stuckIn(answer)), TIMEOUT_MS)
      })
      running.send(request)
    })
  }

  async function play({ chapter, lesson, path }: PlayRequest): Promise<Played> {
    const code = codes.get(chapter.id) ?? readChapterCode(root, chapter)
    codes.set(chapter.id, code)
    let bytes: Buffer
    try {
      bytes = readFileSync(path)
    } catch (error) {
      return {
        problem: `The file cannot be read: ${(error as Error).message}`,
        lines: [],
        source: sourceOf(code, chapter, lesson, ''),
      }
    }
    const source = sourceOf(code, chapter, lesson, decodeText(bytes).replaceAll('\r\n', '\n'))
    const outcome = await playApart({ chapter, lesson, text: source.text })
    const isUtf16 = bytes[0] === 0xff || bytes[0] === 0xfe
    if (!isUtf16 || 'problem' in outcome) return { ...outcome, source }
    return { ...outcome, notes: [...outcome.notes, { text: UTF_16, lines: [] }], source }
  }

  return { play, close }
}
