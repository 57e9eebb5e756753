import { describe, expect, it } from 'vitest'
import {
  answerRecord,
  firstAnswerOf,
  lessonRecordOf,
  mergeRecords,
  parseName,
  parseRecord,
  recordText,
} from './record.ts'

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
