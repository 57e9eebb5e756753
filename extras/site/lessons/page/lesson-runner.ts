/** Hands code to the Worker that plays the lesson. */

import type { Lesson } from '#lessons/engine/lesson.ts'
import { folderOf } from '#lessons/engine/lesson.ts'
import { LessonConnection } from '#lessons/engine/lesson-connection.ts'
import { type Played, STUCK_AFTER_SECONDS, sourceOf } from '#lessons/engine/played.ts'
import { type ChapterData, chunksOf } from '../../course-data/chapter-data.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import type { ChapterToPlay, CodeToPlay } from '../run-lesson.ts'
import { workerStarter } from './worker-starter.ts'

/** Runs take turns, in the order of the calls. */
export function createLessonRunner(data: ChapterData, lesson: Lesson): (text: string) => Promise<Played> {
  const { chapter } = data
  const input: ChapterToPlay = { program: `${folderOf(chapter)}/chapter.ts`, file: chapter.file }
  const program = {
    chunks: [COMPILER, chunksOf(chapter.id).scenes],
    program: 'extras/site/lessons/run-lesson.ts',
    input,
  }
  let running = ''
  const connection = new LessonConnection<CodeToPlay>(workerStarter(program, STUCK_AFTER_SECONDS, () => [running]))
  let previous: Promise<unknown> = Promise.resolve()

  return async (text) => {
    const outcome = previous.then(() => {
      running = text
      return connection.play({ lesson, text })
    })
    previous = outcome
    return { ...(await outcome), source: sourceOf(data, chapter, lesson, text) }
  }
}
