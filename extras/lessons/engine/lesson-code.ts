/** The versions of a chapter's file that its lessons show and offer, as plain data for the page and the terminal. */
import { type GivenCode, withGivenCode } from './given-code.ts'
import type { Chapter, Lesson } from './lesson.ts'

export interface ChapterCode {
  /** By the number of the lesson. An edition may have only the start file. */
  readonly checkpoints: readonly string[]
  /** The colleague's version, by the id of the hunt. */
  readonly hunts: Readonly<Record<string, string>>
  /** What each lesson needs in the learner's file, by its id. */
  readonly given: Readonly<Record<string, readonly GivenCode[]>>
}

/** The two texts are undefined in an edition without checkpoints. */
export interface LessonCode {
  /** What the lesson begins with: the checkpoint before it and its given code, or the colleague's version. */
  readonly before: string | undefined
  readonly after: string | undefined
  readonly given: readonly GivenCode[]
}

export function codeOf({ checkpoints, hunts, given }: ChapterCode, { id, number }: Lesson): LessonCode {
  const previous = hunts[id] ?? checkpoints[number - 1]
  const own = given[id] ?? []
  return { before: previous && withGivenCode(previous, own), after: checkpoints[number], given: own }
}

/** The file in which the learner writes, from the folder of the kit. A hunt has a copy, which is not part of their work. */
export function fileOf(chapter: Pick<Chapter, 'file'>, { kind, name }: Lesson): string {
  return kind === 'hunt' ? `.lab/hunts/${name}.ts` : chapter.file
}
