/** What the merge of a download must know about the chapters. */
import { readCheckpoints } from '#lessons/engine/checkpoints.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import type { ChapterFile } from '../saved-work/incoming-work.ts'

export function readChapterFiles(root: string): ChapterFile[] {
  return readChapters(root).map((chapter) => ({
    file: chapter.file,
    startFile: readCheckpoints(root, chapter)[0]!,
    lessonIds: chapter.lessons.map(({ id }) => id),
    step: chapter.step,
  }))
}
