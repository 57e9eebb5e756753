/** Hands code to the Worker that plays the lesson, and replaces a Worker whose code does not come back. */
import type { Lesson } from '#course/lessons/lesson.ts'
import { mayLeaveTimers, type Outcome, type Played, STUCK_AFTER_MS, sourceOf, stuckIn } from '#course/lessons/played.ts'
import { loadChunk, type RunningProgram, startProgram } from '../../editor/page/start-worker.ts'
import { type ChapterData, chunksOf } from '../chapter-data.ts'
import type { ChapterToPlay, CodeToPlay } from '../run-lesson.ts'

/** Runs take turns, in the order of the calls. */
export function createLessonRunner(data: ChapterData, lesson: Lesson): (text: string) => Promise<Played> {
  const { chapter } = data
  let started: Promise<RunningProgram<void>> | undefined
  let onScene: (title?: string) => void = () => {}
  let previous: Promise<unknown> = Promise.resolve()

  async function start(): Promise<RunningProgram<void>> {
    const { scenes } = chunksOf(chapter.id)
    await loadChunk(scenes)
    const input: ChapterToPlay = { program: `labs/${chapter.lab}/lessons/${chapter.id}/chapter.ts`, file: chapter.file }
    const program = 'kit/pages/lessons/run-lesson.ts'
    const worker = startProgram<void, string>({
      chunks: [scenes],
      moved: {},
      program,
      input,
      onSign: (title) => onScene(title),
    })
    await worker.result
    return worker
  }

  async function play(text: string): Promise<Outcome> {
    let timer: number | undefined
    let isWorkerFit = false
    let worker: RunningProgram<void> | undefined
    try {
      started ??= start()
      worker = await started
      const answer = worker.ask<Outcome>({ lesson, text } satisfies CodeToPlay).then((outcome) => {
        isWorkerFit = !mayLeaveTimers(text)
        return outcome
      })
      const stuck = new Promise<Outcome>((resolve) => {
        onScene = (title) => {
          clearTimeout(timer)
          timer = window.setTimeout(() => resolve(stuckIn(title)), STUCK_AFTER_MS)
        }
        onScene()
      })
      return await Promise.race([answer, stuck])
    } catch (error) {
      return { problem: (error as Error).message, lines: [] }
    } finally {
      clearTimeout(timer)
      if (!isWorkerFit) {
        worker?.end()
        started = undefined
      }
    }
  }

  return async (text) => {
    const outcome = previous.then(() => play(text))
    previous = outcome
    return { ...(await outcome), source: sourceOf(data, chapter, lesson, text) }
  }
}
