/**
 * A checkpoint is the chapter's file as it is after a lesson. Checkpoint 0 is the start file.
 *
 * Each one is kept as its difference to the one before, in a `.diff` file beside the lesson's text. The last one is the
 * solution. The `.diff` of a hunt is the colleague's change, which the later checkpoints do not have.
 */
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { applyPatch, createPatch } from 'diff'
import { solutionFile } from '#loading/whose-file.ts'
import type { Chapter } from './lesson.ts'
import { folderOf } from './lesson.ts'
import { lessonFiles } from './read-chapters.ts'

export const START_DIFF = '00-start.diff'
/** These lines of a solution are for the generator of stubs. */
const TAG = /\n *\*\n *\* @(?:whole|lab)\b.*/g
const PATCH_HEAD = /^.*?(?=^@@ )/ms

/**
 * The texts, by the number of the lesson. After a hunt, the file is as it was before. An edition for the classroom may
 * have only the start file.
 */
export function readCheckpoints(root: string, chapter: Chapter): string[] {
  const texts = readVersions(root, chapter)
  for (const { kind, number } of chapter.lessons) {
    if (kind === 'hunt' && number < texts.length) texts[number] = texts[number - 1]!
  }
  return texts
}

/** What each `.diff` leads to: as the checkpoints, but a hunt has the colleague's version. */
export function readVersions(root: string, chapter: Chapter): string[] {
  const texts: string[] = []
  let previous = ''
  // An edition's solutions are packed. If it has checkpoints, its last one is a `.diff` file, too.
  const isPacked = existsSync(join(root, 'solutions', chapter.lab, 'bundle.mjs'))
  const paths = [...diffFiles(root, chapter), ...(isPacked ? [lastDiffFile(root, chapter)] : [])]
  for (const [number, path] of paths.entries()) {
    if (!existsSync(join(root, path))) {
      if (isPacked) return texts
      throw new Error(`${path} is missing. Create it as an empty file, or add lessons with: npm run checkpoints`)
    }
    const text = applyPatch(previous, readText(root, path))
    if (text === false) throw new Error(`${path} does not fit the checkpoint before it.`)
    texts.push(text)
    if (chapter.lessons[number - 1]?.kind !== 'hunt') previous = text
  }
  return isPacked ? texts : [...texts, readLastCheckpoint(root, chapter)]
}

export function readLastCheckpoint(root: string, { file }: Chapter): string {
  return readText(root, solutionFile(file)).replace(TAG, '')
}

/** It is empty if nothing has changed. */
export function diffText({ file }: Chapter, before: string, after: string): string {
  if (before === after) return ''
  return createPatch(basename(file), before, after, '', '', { context: 2 }).replace(PATCH_HEAD, '')
}

/** From the repository's root. The first is that of the start file. */
export function diffFiles(root: string, chapter: Chapter): string[] {
  const names = lessonFiles(root, chapter).map((name) => name.replace(/\.md$/, '.diff'))
  return [START_DIFF, ...names.slice(0, -1)].map((name) => `${folderOf(chapter)}/${name}`)
}

export function lastDiffFile(root: string, chapter: Chapter): string {
  return `${folderOf(chapter)}/${lessonFiles(root, chapter).at(-1)!.replace(/\.md$/, '.diff')}`
}

function readText(root: string, path: string): string {
  return readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
}
