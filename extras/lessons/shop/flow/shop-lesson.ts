/** A shop lesson as plain data, and which of the learner's files run in it. Its exercise is in `extras/lessons/shop`. */

import type { StartProcess } from '../../engine/connection.ts'
import type { LessonRecords } from '../../engine/record.ts'
import { COMPONENTS, type ComponentName } from '../components.ts'
import type { ComponentFile, ShopSign } from '../serve-shop.ts'

export type StartShop = StartProcess<ShopSign>

/** A shop gives a sign every second. After this long without one, it is stopped. */
export const SILENT_SECONDS = 10

export interface ShopLesson {
  readonly kind: 'shop'
  /** "shop-open". It never changes. */
  readonly id: string
  /** What a learner types. It is the id. */
  readonly name: string
  /** A shop lesson can be skipped. */
  readonly isOptional: true
  readonly title: string
  readonly minutes: number
  /** The id of the lesson that it follows, or that of the chapter whose ending it follows. */
  readonly after: string
  /** Earlier code, with which the chart shows the same fault. */
  readonly before?: { readonly checkpoint: string; readonly label: string } | undefined
  /** These are Markdown. */
  readonly situation: string
  readonly afterwards: string
  readonly hints: readonly string[]
}

export interface ChapterWithFile {
  readonly id: string
  readonly part: 1 | 2
  readonly file: string
  readonly lessons: readonly { readonly id: string }[]
}

/**
 * The learner's files that can carry a shop in the lessons of this chapter. The file of a later chapter must be finished,
 * because these lessons may need all of it.
 *
 * @param ownText undefined for a file that is still its stub
 */
export function filesToRun<Each extends ChapterWithFile>(
  chapters: readonly Each[],
  current: Pick<ChapterWithFile, 'id' | 'part'>,
  records: LessonRecords,
  ownText: (chapter: Each) => string | undefined,
): ComponentFile[] {
  const position = chapters.findIndex(({ id }) => id === current.id)
  return chapters.flatMap((chapter, at) => {
    const component = chapter.id as ComponentName
    const { lessons, file: path } = chapter
    const able = lessons.slice(at > position ? -1 : lessons.findIndex(({ id }) => id === COMPONENTS[component].from))
    // Somebody who has taken no lesson of the chapter may have written the file as a step of its lab.
    const canCarry = able.some(({ id }) => records[id]?.passed) || lessons.every(({ id }) => !(id in records))
    const text = chapter.part <= current.part && canCarry ? ownText(chapter) : undefined
    return text === undefined ? [] : [{ component, path, text }]
  })
}
