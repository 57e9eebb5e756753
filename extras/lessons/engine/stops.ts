/** The way through a chapter: its lessons, with the shop lessons between them. */
import { aboutHours } from '#course/core.ts'
import type { ShopLesson } from '../shop/flow/shop-lesson.ts'
import type { Chapter, Lesson } from './lesson.ts'

export type ChapterStop = Lesson | ShopLesson

export function stopsOf(chapter: Chapter): ChapterStop[] {
  const shopAfter = (id: string) => chapter.shop.filter(({ after }) => after === id)
  return [...chapter.lessons.flatMap((lesson) => [lesson, ...shopAfter(lesson.id)]), ...shopAfter(chapter.id)]
}

/** "about 2.5 hours", with the shop lessons. */
export function timeOfChapters(chapters: readonly Chapter[]): string {
  const minutes = chapters.flatMap(stopsOf).reduce((sum, stop) => sum + stop.minutes, 0)
  return aboutHours(Math.round(minutes / 30) / 2)
}

/** The shop lesson that follows the chapter's ending, and closes a part of the course. */
export function closingLessonOf({ id, shop }: Chapter): ShopLesson | undefined {
  return shop.find(({ after }) => after === id)
}

/** Whether the chapter's ending comes directly after this stop. */
export function isBeforeEnding(chapter: Chapter, stop: ChapterStop): boolean {
  return stop === stopsOf(chapter).findLast((each) => each !== closingLessonOf(chapter))
}
