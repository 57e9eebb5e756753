/**
 * Finds the highest lesson that a chapter's file passes. The result never gives points.
 *
 * The step's scenes have been played already. Only the scenes that are still unknown are played, as one more test file,
 * so they get the same sandbox and the same limits as the step.
 */
import { writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { TestOutcome } from '#course/runner/outcomes/outcome.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'

/** Whether a scene passes, by its title. */
export type SceneResults = ReadonlyMap<string, boolean>

/** From the lab's folder in a pristine tree. */
const TEST_FILE = 'tests/lesson-scenes.test.ts'
/** The title of a scene's test is this prefix, the title of the scene, and its source in brackets. */
const STAGE = /^Stage \d+ of \d+, [^:]*: /

export function sceneResults(tests: readonly TestOutcome[]): SceneResults {
  const sceneOf = ({ title, texts }: TestOutcome) => title.replace(STAGE, '').replace(` (${texts?.source})`, '')
  return new Map(tests.map((test) => [sceneOf(test), test.state === 'passed']))
}

/**
 * For a file that does not pass its step, and so not the last lesson.
 *
 * @param play plays scenes in the given order. A scene without a result has not passed
 */
export async function highestLesson(
  { lessons }: Pick<Chapter, 'lessons'>,
  known: SceneResults,
  play: (titles: readonly string[]) => Promise<SceneResults>,
): Promise<number> {
  const possible = lessons.filter(
    (lesson) =>
      !lesson.isLast && lesson.kind !== 'hunt' && scenesOf(lesson).every((title) => known.get(title) !== false),
  )
  // The scenes of early lessons come first, so an endless loop in a later one does not cost them.
  const unknown = [...new Set(possible.flatMap(scenesOf))].filter((title) => !known.has(title))
  const results = new Map([...known, ...(unknown.length > 0 ? await play(unknown) : [])])
  return possible.findLast((lesson) => scenesOf(lesson).every((title) => results.get(title)))?.number ?? 0
}

/** Writes a test for each of these scenes into a pristine tree. Returns the file's path from the lab's folder. */
export function writeSceneTests(root: string, { id, lab, file }: Chapter, titles: readonly string[]): string {
  const text = `import { findScene } from '#lessons/engine/play-lesson.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { program } from '#lessons/chapters/${id}/chapter.ts'
import * as own from '../src/${basename(file)}'

const titles = ${JSON.stringify(titles)}
testScenes({ lessons: titles.map((title) => findScene(program, { exports: own, linesIn: () => [] }, title)) })
`
  writeFileSync(join(root, 'labs', lab, TEST_FILE), text)
  return TEST_FILE
}

function scenesOf({ scene, alsoPasses }: Lesson): string[] {
  return [...alsoPasses, scene]
}
