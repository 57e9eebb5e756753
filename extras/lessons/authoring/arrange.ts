/** Inserts and moves lessons. Both leave the chapter unpacked. */

import { UsageError } from '#terminal/usage-error.ts'
import type { Chapter } from '../engine/lesson.ts'
import { LESSON_FILE } from '../engine/read-chapters.ts'
import { readStored, store, unpack } from './workbench.ts'

/** The new lesson has a text to fill in, and a checkpoint that changes nothing yet. */
export function insertLesson(root: string, chapter: Chapter, position: number, name: string, isHunt: boolean): void {
  const versions = readStored(root, chapter)
  demandPosition(position, isHunt ? 2 : 1, isHunt ? chapter.lessons.length : chapter.lessons.length + 1)
  if (!LESSON_FILE.test(`00-${name}.md`)) throw new UsageError('Give the lesson a name in small letters: wake-up')
  if (versions.some((version) => version.name === name)) throw new UsageError(`There is a lesson "${name}" already.`)
  unpack(root, chapter)
  const base = versions[position]?.base ?? versions.at(-1)!.text
  const inserted = versions.toSpliced(position, 0, { name, isHunt, base, text: base })
  store(root, chapter, inserted, { [name]: template(isHunt) })
}

/** The lesson takes its lines along. Returns the files that have changed. */
export function moveLesson(root: string, chapter: Chapter, from: number, to: number): string[] {
  for (const position of [from, to]) demandPosition(position, 1, chapter.lessons.length)
  const versions = readStored(root, chapter)
  const moved = versions.toSpliced(from, 1).toSpliced(to, 0, versions[from]!)
  if (moved[1]!.isHunt || moved.at(-1)!.isHunt) throw new UsageError('A hunt cannot be the first or the last lesson.')
  unpack(root, chapter)
  return store(root, chapter, moved)
}

function demandPosition(position: number, first: number, last: number): void {
  if (Number.isInteger(position) && position >= first && position <= last) return
  throw new UsageError(`The position must be a number from ${first} to ${last}.`)
}

function template(isHunt: boolean): string {
  return `---
${isHunt ? 'kind: hunt\n' : ''}title: A title that does not tell the answer
minutes: 8
scene: the title of a scene
fails: a part of the message with which the code fails before the lesson
question:
  text: What happens?
  answers:
    - text: One answer.
      reply: Why it is right or wrong.
      evidence: a part of the run that shows the right answer
    - text: Another answer.
      reply: Why it is right or wrong.
  right: 1
hints:
  - A nudge.
---

The situation.

<!-- question -->

The idea.

> **Your turn.** The task.

<!-- passed -->

The closing words.
`
}
