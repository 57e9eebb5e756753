/** A checkpoint in the place of a learner's file: for the code of before, and for the gate. */

import { readCheckpoints } from '../../engine/checkpoints.ts'
import type { Chapter } from '../../engine/lesson.ts'
import type { ComponentName } from '../components.ts'
import type { ComponentFile } from '../serve-shop.ts'

/** The file as it is after the lesson with this id. Undefined in an edition without checkpoints. */
export function checkpointFile(root: string, chapter: Chapter, id: string | undefined): ComponentFile | undefined {
  const lesson = chapter.lessons.find((each) => each.id === id)
  const text = lesson && readCheckpoints(root, chapter)[lesson.number]
  return text === undefined ? undefined : { component: chapter.id as ComponentName, path: chapter.file, text }
}
