/**
 * A chapter in an edition. Checkpoints are solutions, so an edition has only the start file of each chapter, unless
 * the teacher asks for them. A hunt shows a checkpoint, so it comes only with them.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from '#kit/system/file-tree.ts'
import { diffFiles, diffText, lastDiffFile, readCheckpoints } from '../engine/checkpoints.ts'
import type { Chapter } from '../engine/lesson.ts'
import { folderOf } from '../engine/lesson.ts'
import { GIVEN_FILE, readChapterCode } from '../engine/read-chapter-code.ts'
import { lessonFiles } from '../engine/read-chapters.ts'

/** Returns the texts by path from the root. */
export function chapterFiles(root: string, chapter: Chapter, withCheckpoints: boolean): Map<string, string> {
  const folder = folderOf(chapter)
  const [start] = diffFiles(root, chapter)
  const hunts = lessonFiles(root, chapter).filter((_, at) => chapter.lessons[at]!.kind === 'hunt')
  const paths = listFiles(join(root, folder))
    .filter((name) => withCheckpoints || !hunts.includes(name))
    .map((name) => `${folder}/${name}`)
    .filter((path) => withCheckpoints || path === start || !path.endsWith('.diff'))
  const files = new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]))
  if (!withCheckpoints)
    return files.set(`${folder}/${GIVEN_FILE}`, JSON.stringify(readChapterCode(root, chapter).given))
  // The last checkpoint is the solution, which is packed in an edition.
  const checkpoints = readCheckpoints(root, chapter)
  return files.set(lastDiffFile(root, chapter), diffText(chapter, checkpoints.at(-2)!, checkpoints.at(-1)!))
}
