/** Reads a chapter's checkpoints, and finds out which given code each lesson needs in the learner's file. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { mentions } from '#course/migrate/merge-parts.ts'
import { readParts } from '#course/migrate/parts.ts'
import { bindingsOf, printImports } from '#course/stubs/import-text.ts'
import { changedPassages } from './changed-lines.ts'
import { readCheckpoints, readVersions } from './checkpoints.ts'
import type { GivenCode } from './given-code.ts'
import type { Chapter, Lesson } from './lesson.ts'
import { folderOf } from './lesson.ts'
import type { ChapterCode } from './lesson-code.ts'

/** An edition without checkpoints has the given code in this file, in the chapter's folder. */
export const GIVEN_FILE = 'given.json'

export function readChapterCode(root: string, chapter: Chapter): ChapterCode {
  const checkpoints = readCheckpoints(root, chapter)
  if (checkpoints.length <= chapter.lessons.length) {
    const path = join(root, folderOf(chapter), GIVEN_FILE)
    return { checkpoints, hunts: {}, given: existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {} }
  }
  const versions = readVersions(root, chapter)
  const hunts = chapter.lessons.filter(({ kind }) => kind === 'hunt')
  const others = chapter.lessons.filter(({ kind }) => kind !== 'hunt')
  return {
    checkpoints,
    hunts: Object.fromEntries(hunts.map(({ id, number }) => [id, versions[number]!])),
    given: Object.fromEntries(others.map((lesson) => [lesson.id, findGivenCode(chapter, lesson, checkpoints)])),
  }
}

/**
 * What the lesson brings, and what that code and the lesson's new lines mention of the earlier given code: the imports,
 * the helpers of the start file, and what earlier lessons have brought.
 */
function findGivenCode({ lessons }: Chapter, lesson: Lesson, checkpoints: readonly string[]): GivenCode[] {
  const after = checkpoints[lesson.number]!
  const declarations = declarationsIn(after)
  const brought = lesson.brings.flatMap((entry) => broughtCode(lesson, entry, declarations))
  const earlierNames = lessons.slice(0, lesson.number - 1).flatMap(({ brings }) => brings)
  const helpers = declarations.filter(({ name, text }) => earlierNames.includes(name) || checkpoints[0]!.includes(text))
  const imports = bindingsOf(after).map((each) => ({
    name: each.local,
    text: printImports([each], after, undefined),
    above: [],
  }))

  const newLines = changedPassages(checkpoints[lesson.number - 1]!, after, true)
    .flat()
    .flatMap(({ change, text }) => (change === 'added' ? [text] : []))
  const needed = new Map(brought.map((code) => [code.name, code]))
  // The list grows while we go through it, because a helper can need another one.
  const users = [newLines.join('\n'), ...brought.map(({ text }) => text)]
  for (const user of users) {
    for (const code of [...imports, ...helpers]) {
      if (needed.has(code.name) || !mentions(withoutComments(user), code.name)) continue
      needed.set(code.name, code)
      users.push(code.text)
    }
  }
  return [...needed.values()]
}

/** @param entry a name, or the code of an outline */
function broughtCode(lesson: Lesson, entry: string, declarations: readonly GivenCode[]): GivenCode[] {
  const find = (name: string) => {
    const found = declarations.find((each) => each.name === name)
    if (!found)
      throw new Error(`${lesson.name} brings ${name}, but its checkpoint does not declare it at the top level.`)
    return found
  }
  if (!/\s/.test(entry)) return [find(entry)]
  const outlines = declarationsIn(entry)
  if (outlines.length === 0) throw new Error(`${lesson.name} brings an outline that is no valid declaration: ${entry}`)
  return outlines.map(({ name, text }) => ({ ...find(name), text }))
}

function declarationsIn(source: string): GivenCode[] {
  const parts = (readParts(source)?.parts ?? []).filter(({ isImport }) => !isImport)
  return parts.map(({ key, comments, end }, at) => ({
    name: key,
    text: source.slice(comments.start, end),
    above: parts.slice(at + 1).map((each) => each.key),
  }))
}

function withoutComments(code: string): string {
  return code.replace(/^\s*(\/\/|\/?\*).*/gm, '')
}
