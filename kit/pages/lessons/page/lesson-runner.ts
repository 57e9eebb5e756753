/** Hands code to the Worker that plays the lesson, and replaces a Worker whose code does not come back. */
import { type Chapter, type Lesson, STUCK } from '#course/lessons/lesson.ts'
import { loadChunk, type RunningProgram, startProgram } from '../../editor/page/start-worker.ts'
import { chunksOf } from '../chapter-data.ts'
import type { ChapterToPlay, CodeToPlay, PlayedCode } from '../run-lesson.ts'

/** A scene takes a fraction of a second. */
const STUCK_AFTER_MS = 8_000

/** Runs take turns, in the order of the calls. */
export function createLessonRunner(chapter: Chapter, lesson: Lesson): (text: string) => Promise<PlayedCode> {
  let started: Promise<RunningProgram<void>> | undefined
  let onSign = () => {}
  let previous: Promise<unknown> = Promise.resolve()

  async function start(): Promise<RunningProgram<void>> {
    const { scenes } = chunksOf(chapter.id)
    await loadChunk(scenes)
    const input: ChapterToPlay = { program: `labs/${chapter.lab}/lessons/${chapter.id}/chapter.ts`, file: chapter.file }
    const program = 'kit/pages/lessons/run-lesson.ts'
    const worker = startProgram<void, unknown>({ chunks: [scenes], moved: {}, program, input, onSign: () => onSign() })
    await worker.result
    return worker
  }

  async function play(text: string): Promise<PlayedCode> {
    let timer: number | undefined
    try {
      started ??= start()
      const worker = await started
      return await new Promise<PlayedCode>((resolve, reject) => {
        onSign = () => {
          clearTimeout(timer)
          timer = window.setTimeout(() => {
            worker.end()
            reject(new Error(STUCK))
          }, STUCK_AFTER_MS)
        }
        onSign()
        worker.ask<PlayedCode>({ lesson, text } satisfies CodeToPlay).then(resolve, reject)
      })
    } catch (error) {
      started = undefined
      return { problem: (error as Error).message, lines: [] }
    } finally {
      clearTimeout(timer)
    }
  }

  return (text) => {
    const played = previous.then(() => play(text))
    previous = played
    return played
  }
}
