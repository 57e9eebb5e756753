/** The lessons' part of the checker's judge, which bundles this file and runs it in its own process. */
import type { TutorialJudge } from '../../../checker/judge/tutorial-judge.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { highestLesson, sceneResults, writeSceneTests } from './highest-lesson.ts'
import type { StepWithLessons } from './lesson-results.ts'

/** Tells the highest lesson that the file of a chapter passes. */
export const judgeProgress: TutorialJudge['judgeProgress'] = async (root, { id, hasPassed, tests, runTests }) => {
  const chapter = readChapters(root).find(({ step }) => step === id)
  if (!chapter) return undefined
  const count = chapter.lessons.length
  const play = async (titles: readonly string[]) => sceneResults(await runTests(writeSceneTests(root, chapter, titles)))
  const highest = hasPassed ? count : await highestLesson(chapter, sceneResults(tests), play)
  const lessons = { highest, name: chapter.lessons[highest - 1]?.name, count }
  return { lessons } satisfies Pick<StepWithLessons, 'lessons'>
}
