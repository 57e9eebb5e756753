/** For a search for answers: lessons hand out a start file, and later more given code. Both have lines of our solutions. */
import { type Answers, unescaped } from '#tests/testing/answer-search.ts'
import { readCheckpoints } from '../engine/checkpoints.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import { readChapters } from '../engine/read-chapters.ts'

export function givenByLessons(root: string): Answers {
  const given = readChapters(root).flatMap((chapter) => [
    readCheckpoints(root, chapter)[0]!,
    unescaped(JSON.stringify(readChapterCode(root, chapter).given)),
  ])
  return { given }
}
