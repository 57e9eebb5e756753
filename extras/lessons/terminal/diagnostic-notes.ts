/** The notes that follow a verdict in the terminal, and the text for a helper. */
import { writeFiles } from '#kit/system/file-tree.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'
import { hasPassed, type Played } from '../engine/played.ts'
import { noteOf, type Paragraph, textForHelper, verdictOf } from '../engine/verdict.ts'
import { printParagraphs, printText } from './lesson-screen.ts'

const HELPER_FILE = '.lab/for-a-helper.md'

export async function printNotes(root: string, played: Played): Promise<void> {
  for (const note of await notesOn(root, played)) printParagraphs([note], played.source.file)
}

export async function writeForHelper(root: string, chapter: Chapter, lesson: Lesson, played: Played): Promise<void> {
  const said = [...verdictOf(played, lesson, true).paragraphs, ...(await notesOn(root, played))]
  writeFiles(root, [[HELPER_FILE, textForHelper(chapter, lesson, played.source, said)]])
  printText(
    `\`${HELPER_FILE}\` now has the lesson, your code, the result, and a request for a hint. Give it to a ` +
      'neighbour or an assistant, or add it to a bug report. Nothing was sent anywhere.',
  )
}

async function notesOn(root: string, played: Played): Promise<Paragraph[]> {
  // TypeScript takes a moment to load, so the verdict does not wait for it.
  const { readDiagnostics } = await import('#course/diagnostics/read-diagnostics.ts')
  try {
    return readDiagnostics(root, played.source, !hasPassed(played)).map((note) => noteOf(played.source, note))
  } catch (error) {
    return [
      noteOf(played.source, { text: `TypeScript could not check your file for likely mistakes: ${error}`, lines: [] }),
    ]
  }
}
