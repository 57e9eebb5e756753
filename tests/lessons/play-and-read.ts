/** Plays a lesson with a text, and reads the text for mistakes, as page and terminal do. */

import { readDiagnostics } from '#course/diagnostics/read-diagnostics.ts'
import type { Chapter, Lesson } from '#course/lessons/lesson.ts'
import { createLoader, loadProgram } from '#course/lessons/load-in-node.ts'
import { playText } from '#course/lessons/play-text.ts'
import { hasPassed, type Played } from '#course/lessons/played.ts'
import { noteOf, type Paragraph, verdictOf } from '#course/lessons/verdict.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'

export async function playAndRead(
  chapter: Chapter,
  lesson: Lesson,
  text: string,
  given = '',
): Promise<{ played: Played; said: Paragraph[] }> {
  const source = { file: chapter.file, text, given }
  const outcome = await playText(await loadProgram(root, chapter), lesson, text, createLoader(root, chapter.file))
  const played = { ...outcome, source }
  const notes = readDiagnostics(root, source, !hasPassed(played)).map((note) => noteOf(source, note))
  return { played, said: [...verdictOf(played, lesson, true).paragraphs, ...notes] }
}
