/** The lessons of an edition: only the chapters of its labs. */
import type { EditionFiles } from '#cli/edition/add-on-edition.ts'
import type { Choices } from '#cli/edition/choices.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { chapterFiles } from './chapter-files.ts'

const CHAPTERS = 'extras/lessons/chapters/'

export function prepareFiles(files: EditionFiles, root: string, { labs, withCheckpoints }: Choices): void {
  for (const path of files.keys()) if (path.startsWith(CHAPTERS)) files.delete(path)
  const offered = readChapters(root).filter((chapter) => labs.some(({ name }) => name === chapter.lab))
  for (const chapter of offered) {
    for (const [path, text] of chapterFiles(root, chapter, withCheckpoints)) files.set(path, text)
  }
}

export function describeChoices({ withCheckpoints }: Choices): string {
  return withCheckpoints
    ? 'Its lessons have checkpoints, so students can read the solution of each chapter. --no-checkpoints removes them.'
    : 'Its lessons have no checkpoints. --checkpoints adds them.'
}
