import { describe, expect, it } from 'vitest'
import type { Lesson } from './lesson.ts'
import {
  answerRecord,
  firstAnswerOf,
  lessonRecordOf,
  mergeRecords,
  parseName,
  parseRecord,
  prepareFile,
  recordText,
} from './record.ts'

const lessonsOf = (chapter: string) => [1, 2, 3, 4].map((number) => ({ id: `${chapter}-${number}`, number }) as Lesson)
const passed = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, lessonRecordOf({ passed: true })]))

describe('the record of lessons', () => {
  it('reads version 1', () => {
    const lesson = {
      seconds: 95,
      runs: 2,
      hints: 1,
      sawLines: false,
      tookCheckpoint: false,
      firstAnswer: 2,
      passed: true,
    }
    const records = parseRecord(JSON.stringify({ version: 1, lessons: { 'scheduler-1': lesson } }))
    expect(records).toEqual({ 'scheduler-1': lesson })
    expect(parseRecord(recordText(records))).toEqual(records)
  })

  it('trusts no field and no id', () => {
    const lessons = '{"__proto__":{"runs":1},"<b>-1":{},"etcd-2":{"runs":1e99,"seconds":-4,"passed":"yes","hints":[]}}'
    expect(parseRecord(`{"version":1,"lessons":${lessons}}`)).toEqual({ 'etcd-2': lessonRecordOf({ runs: 1_000_000 }) })
  })

  it.each(['null', '[]', '{"version":2,"lessons":{}}', '{"version":1'])('refuses %s', (text) => {
    expect(() => parseRecord(text)).toThrow()
  })

  it('keeps the first answer and the pass in a merge, and counts nothing twice', () => {
    const own = lessonRecordOf({ runs: 3, firstAnswer: 0 })
    const other = lessonRecordOf({ runs: 2, firstAnswer: 1, passed: true })
    expect(mergeRecords(mergeRecords(own, other), other)).toEqual({ ...own, passed: true })
  })
})

it('drops a first answer when the answers change, and one that does not say what was asked', () => {
  const question = { text: 'Why?', answers: [{ text: 'One.' }, { text: 'Two.' }], right: 0 }
  const record = lessonRecordOf(answerRecord(question, 1))
  expect(firstAnswerOf(record, question)).toBe(1)
  expect(firstAnswerOf(record, { ...question, answers: question.answers.toReversed() })).toBeUndefined()
  const older = lessonRecordOf({ firstAnswer: 0 })
  expect(firstAnswerOf(older, question)).toBeUndefined()
  expect(firstAnswerOf(mergeRecords(older, record), question)).toBe(1)
})

it('carries a name as one line', () => {
  expect(parseName(recordText({}, ' Zoë\n\u001b Müller '))).toBe('Zoë Müller')
  expect(parseName('{"name":7}')).toBe('')
})

it.each([
  [1, 'stub', [], 'replace'],
  [1, 'own work', [], 'ask'],
  [2, 'own work', ['a-1'], 'keep'],
  [4, 'own work', ['a-1'], 'ask'],
  [4, 'checkpoint 1', ['a-1'], 'replace'],
  [1, 'checkpoint 3', [], 'replace'],
  [1, 'checkpoint 3', ['a-3'], 'keep'],
  [1, 'own work', ['a-3'], 'keep'],
])('lesson %i with the %s, after %j: %s', (number, text, ids, expected) => {
  const lessons = lessonsOf('a')
  const checkpoints = [0, 1, 2, 3, 4].map((each) => `checkpoint ${each}`)
  expect(prepareFile(lessons[number - 1]!, { text, stub: 'stub', checkpoints }, { lessons }, passed(...ids))).toBe(
    expected,
  )
})
