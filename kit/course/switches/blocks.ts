/** Finds the figures with switches in a chapter. `view.ts` explains their comments. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Recording } from './recording.ts'
import { type View, viewOf } from './view.ts'

const SWITCHES_BLOCK = /<!-- switches: (.+?) -->\n[\s\S]*?<!-- \/switches -->/g

/** The file beside a chapter that has its recorded runs. */
export function recordingFile(chapter: string): string {
  return chapter.replace(/\.md$/, '.runs.json')
}

export function readRecording(root: string, chapter: string): Recording {
  return JSON.parse(readFileSync(join(root, recordingFile(chapter)), 'utf8'))
}

/** The words in the comment of each figure, as `viewOf` takes them. */
export function figuresIn(markdown: string): string[] {
  return [...markdown.matchAll(SWITCHES_BLOCK)].map(([, words]) => words!)
}

/** @param chapter the path of the Markdown file, from the root */
export function replaceSwitches(
  markdown: string,
  root: string,
  chapter: string,
  show: (view: View, words: string) => string,
): string {
  // A block without an end would reach to the end of the next one, and the prose between them would be lost.
  const count = (comment: RegExp) => markdown.match(comment)?.length ?? 0
  const blocks = count(/^<!-- switches:/gm)
  if (blocks !== count(/^<!-- \/switches -->/gm)) throw new Error(`${chapter} lacks a <!-- /switches -->.`)
  if (blocks === 0) return markdown
  const recording = readRecording(root, chapter)
  return markdown.replace(SWITCHES_BLOCK, (_, words: string) => show(viewOf(recording, words), words))
}
