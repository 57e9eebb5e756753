/** The lessons' part in `npm run lab` and `npm run reset`. `cli/launch/chapters.ts` explains the three functions. */
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { backupFolder } from '#course/stubs/stub-tree.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { RECORD_FILE } from '../engine/record.ts'
import { forgetChapter, hasBegunChapter } from '../engine/record-file.ts'

export { readChapters as listChapters } from '../engine/read-chapters.ts'
export { placesInChapters } from '../engine/record-file.ts'

export function resetChapter(root: string, id: string): string | undefined {
  const chapter = readChapters(root).find((each) => each.id === id)
  if (!chapter || !hasBegunChapter(root, chapter)) return undefined
  const copy = `${backupFolder(root, 'record', new Date())}/${basename(RECORD_FILE)}`
  writeFiles(root, [[copy, readFileSync(join(root, RECORD_FILE))]])
  forgetChapter(root, chapter)
  return `Your record of the lessons is saved. To get it back: npm run import ${copy}`
}
