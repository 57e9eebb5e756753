import { expect, it } from 'vitest'
import { currentLesson, isFinished, nextLesson, workedNow } from './progress.ts'
import { type LessonRecord, type LessonRecords, lessonRecordOf } from './record.ts'

const chapterOf = (...ids: string[]) => ({ lessons: ids.map((id) => ({ id, isOptional: id.startsWith('shop-') })) })
const CHAPTERS = [chapterOf('a-1', 'a-2', 'a-3', 'a-4'), chapterOf('b-1', 'b-2', 'b-3', 'b-4')]
const passed = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, lessonRecordOf({ passed: true })]))
const recordsOf = (entries: Record<string, Partial<LessonRecord>>): LessonRecords =>
  Object.fromEntries(Object.entries(entries).map(([id, fields]) => [id, lessonRecordOf(fields)]))

it.each([
  [[], 'a-1'],
  [['a-2'], 'a-3'],
  [['a-4'], 'b-1'],
  [['a-1', 'b-1'], 'b-2'],
  [['a-1', 'b-4'], 'a-2'],
  [['a-4', 'b-4'], undefined],
])('after the lessons %j, the learner is at %s', (ids, expected) => {
  expect(currentLesson(CHAPTERS, passed(...ids))?.id).toBe(expected)
})

it('follows the lesson that was last worked on, also if the clock was ahead before', () => {
  const earlier = recordsOf({ 'b-2': { passed: true, workedAt: Date.now() + 1e9 } })
  expect(currentLesson(CHAPTERS, { ...earlier, ...recordsOf({ 'a-3': { workedAt: workedNow(earlier) } }) })?.id).toBe(
    'a-3',
  )
})

it('goes on behind somebody who only watches, and does not call their chapter finished', () => {
  expect(currentLesson(CHAPTERS, recordsOf({ 'a-1': { watched: true } }))?.id).toBe('a-2')
  const all = recordsOf(Object.fromEntries(CHAPTERS[0]!.lessons.map(({ id }) => [id, { watched: true }])))
  expect([currentLesson(CHAPTERS, all)?.id, isFinished(CHAPTERS[0]!, all)]).toEqual(['b-1', false])
})

it('is not moved by a lesson that is inserted behind the learner', () => {
  const longer = chapterOf('a-1', 'a-new', 'a-2', 'a-3', 'a-4')
  expect(nextLesson(longer, passed('a-1', 'a-2'))?.id).toBe('a-3')
  expect(nextLesson(longer, recordsOf({ 'a-1': { passed: true }, 'a-2': { runs: 3 } }))?.id).toBe('a-2')
  expect(isFinished(longer, passed('a-1', 'a-2', 'a-3', 'a-4'))).toBe(true)
})

it('does not call a chapter finished for one checkpoint of its last lesson', () => {
  const records = recordsOf({ 'a-4': { passed: true, tookCheckpoint: true } })
  expect([isFinished(CHAPTERS[0]!, records), currentLesson(CHAPTERS, records)?.id]).toEqual([false, 'a-1'])
})

it('offers an optional stop once, and never goes back to it', () => {
  const chapters = [chapterOf('a-1', 'shop-open', 'a-2', 'shop-end'), CHAPTERS[1]!]
  expect(currentLesson(chapters, passed('a-1'))?.id).toBe('shop-open')
  expect(currentLesson(chapters, passed('a-1', 'a-2'))?.id).toBe('shop-end')
  expect(currentLesson(chapters, passed('a-1', 'a-2', 'b-4'))).toBeUndefined()
})
