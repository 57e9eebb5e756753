/**
 * A checkpoint is the chapter's file as it is after a lesson. Checkpoint 0 is the start file.
 *
 * Each one is kept as its difference to the one before, in a `.diff` file beside the lesson's text. The last one is the
 * solution.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { applyPatch, createPatch } from 'diff'
import { solutionFile } from '#loading/whose-file.ts'
import type { Chapter } from './lesson.ts'
import { folderOf, lessonFiles } from './read-chapters.ts'

const START = '00-start.diff'
/** These lines of a solution are for the generator of stubs. */
const TAG = /\n *\*\n *\* @(?:whole|lab)\b.*/g
const PATCH_HEAD = /^.*?(?=^@@ )/ms

/** The texts, by the number of the lesson. An edition for the classroom may have only the start file. */
export function readCheckpoints(root: string, chapter: Chapter): string[] {
  const texts: string[] = []
  // An edition's solutions are packed. If it has checkpoints, its last one is a `.diff` file, too.
  const isPacked = existsSync(join(root, 'solutions', chapter.lab, 'bundle.mjs'))
  for (const path of [...diffFiles(root, chapter), ...(isPacked ? [lastDiffFile(root, chapter)] : [])]) {
    if (!existsSync(join(root, path))) return texts
    const text = applyPatch(texts.at(-1) ?? '', readText(root, path))
    if (text === false) throw new Error(`${path} does not fit the checkpoint before it.`)
    texts.push(text)
  }
  return isPacked ? texts : [...texts, readText(root, solutionFile(chapter.file)).replace(TAG, '')]
}

/** @param texts the start file, and the checkpoints of all lessons but the last */
export function writeCheckpoints(root: string, chapter: Chapter, texts: readonly string[]): void {
  for (const [number, path] of diffFiles(root, chapter).entries()) {
    writeFileSync(join(root, path), diffText(chapter, texts[number - 1] ?? '', texts[number]!))
  }
}

export function diffText({ file }: Chapter, before: string, after: string): string {
  return createPatch(basename(file), before, after, '', '', { context: 2 }).replace(PATCH_HEAD, '')
}

/** From the repository's root. The first is that of the start file. */
export function diffFiles(root: string, chapter: Chapter): string[] {
  const names = lessonFiles(root, chapter).map((name) => name.replace(/\.md$/, '.diff'))
  return [START, ...names.slice(0, -1)].map((name) => `${folderOf(chapter)}/${name}`)
}

export function lastDiffFile(root: string, chapter: Chapter): string {
  return `${folderOf(chapter)}/${lessonFiles(root, chapter).at(-1)!.replace(/\.md$/, '.diff')}`
}

function readText(root: string, path: string): string {
  return readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
}
