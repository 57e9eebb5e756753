/** Plays a lesson with a text, and reads the text for mistakes, as page and terminal do. */

import { readDiagnostics } from '#course/diagnostics/read-diagnostics.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import type { Chapter, Lesson } from '../../engine/lesson.ts'
import { createLoader, loadProgram } from '../../engine/load-in-node.ts'
import { playText } from '../../engine/play-text.ts'
import { hasPassed, type Played } from '../../engine/played.ts'
import { noteOf, type Paragraph, verdictOf } from '../../engine/verdict.ts'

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
