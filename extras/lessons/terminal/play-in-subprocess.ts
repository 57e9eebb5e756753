/** Plays lessons with the learner's file, in a second process. */
import { readFileSync } from 'node:fs'
import { url as inspectorUrl } from 'node:inspector'
import { decodeText } from '#kit/decode-text.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'
import type { ChapterCode } from '../engine/lesson-code.ts'
import { LessonConnection } from '../engine/lesson-connection.ts'
import { type Played, STUCK_AFTER_SECONDS, sourceOf } from '../engine/played.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import type { TextToPlay } from './play-program.ts'
import { processStarter } from './start-process.ts'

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

export function createLessonPlayer(root: string): LessonPlayer {
  const connection = new LessonConnection<TextToPlay>(processStarter(root, 'play-program.ts', STUCK_AFTER_SECONDS))
  const codes = new Map<string, ChapterCode>()

  async function play({ chapter, lesson, path }: PlayRequest): Promise<Played> {
    // A new process may take its time to load the chapter.
    if (!codes.has(chapter.id)) connection.close()
    // Older versions of the file stay loaded in a process, and a debugger would move the breakpoints to their lines.
    if (inspectorUrl() !== undefined) connection.close()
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
    const outcome = await connection.play({ chapter, lesson, text: source.text })
    return { ...outcome, source }
  }

  return { play, close: () => connection.close() }
}
