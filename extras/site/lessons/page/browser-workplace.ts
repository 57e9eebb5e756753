/**
 * The learner's file and record in the browser, as the flow of a lesson needs them.
 *
 * Somebody who has no file yet sees the code that the lesson begins with. It becomes their file only when they type.
 */
import type { Lesson } from '#lessons/engine/lesson.ts'
import { codeOf, fileOf } from '#lessons/engine/lesson-code.ts'
import type { Workplace } from '#lessons/engine/lesson-file.ts'
import type { ChapterData } from '../../course-data/chapter-data.ts'
import { changeRecord, readRecords } from '../../saved-work/page/saved-lessons.ts'
import { noteResult } from '../../saved-work/page/saved-passes.ts'
import { readFile, replaceFile, saveEdit } from '../../saved-work/page/saved-work.ts'

export interface BrowserWorkplace extends Workplace {
  /** Whether the learner has a file of their own. */
  isStored(): boolean
  saveEdit(previous: string, edited: string): void
}

export function browserWorkplace(data: ChapterData, lesson: Lesson): BrowserWorkplace {
  const { chapter, stub } = data
  const path = fileOf(chapter, lesson)
  const start = codeOf(data, lesson).before ?? stub
  /** The text was only shown when it was replaced, so an undo leaves no file behind. */
  let wasOnlyShown = false
  return {
    text: () => readFile(path)?.text ?? start,
    isStored: () => readFile(path) !== undefined,
    saveEdit: (previous, text) => saveEdit(path, previous, { text, stub }),
    replace(text, replacedBy) {
      const stored = wasOnlyShown && text === start ? stub : text
      wasOnlyShown = readFile(path) === undefined
      replaceFile(path, { text: stored, stub }, replacedBy)
    },
    notePassedStep(text) {
      const step = { id: chapter.step, files: [path.split('/').at(-1)!] }
      noteResult({ name: chapter.lab, steps: [step] }, step, 'passed', { [path]: text })
    },
    readRecords,
    changeRecord,
  }
}
