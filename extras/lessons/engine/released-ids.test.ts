/**
 * Records and addresses have the ids, so each must stay with its lesson. If you rename a lesson's file, change its name
 * in the fixture, and leave its id and its place there alone.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { readChapters } from './read-chapters.ts'

const released: Record<string, string> = JSON.parse(
  readFileSync(new URL('released-ids.fixture.json', import.meta.url), 'utf8'),
)

it('each released id means the lesson that it has always meant', () => {
  const lessons = readChapters().flatMap((chapter) => chapter.lessons)
  expect(Object.fromEntries(lessons.map(({ id, name }) => [id, name]))).toMatchObject(released)
})
