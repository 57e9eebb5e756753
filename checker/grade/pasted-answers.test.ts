import { expect, it } from 'vitest'
import { parseWithAnswers } from './pasted-answers.ts'

const answer = (step: string, points: number) => `    students: { "ann": { points: { "${step}": ${points} } } }\r\n`

it('merges pasted answers with each other, and with the rest of the file', () => {
  const text = `students:\n  ann:\n    extra: 1\n${answer('3.1', 10)}${answer('3.10', 0)}partial: all`
  const ann = { extra: '1', points: { '3.1': '10', '3.10': '0' } }
  expect(parseWithAnswers(text)).toEqual({ students: { ann }, partial: 'all' })
})

it('takes each kind of answer with a comment behind it, and joins lists', () => {
  const lines = [
    'partial: all',
    '    students: { ann: { excused: ["3.1"] } }  # ill: see {mail}, &more',
    '    students: { ann: { excused: ["3.2"] } } # again',
    '    owners: { "a # b": bob } # asked',
    '    also_for: ["3.1"] # forgotten',
    '    also_for: ["3.2"]',
    '    time_zone: UTC # for Ann',
    '    time_zone: UTC',
  ]
  expect(parseWithAnswers(lines.join('\n'))).toEqual({
    partial: 'all',
    students: { ann: { excused: ['3.1', '3.2'] } },
    owners: { 'a # b': 'bob' },
    also_for: ['3.1', '3.2'],
    time_zone: 'UTC',
  })
})

it('refuses both answers to one question', () => {
  expect(() => parseWithAnswers(answer('3.1', 10) + answer('3.1', 0))).toThrow('ann: points: 3.1 has different values')
})

it.each(['students: { ann: { extra: 1 }\n  }', 'students: { ann: { extra: &one 1 } }\noral: *one'])(
  'reads %j as plain YAML does',
  (text) => expect(parseWithAnswers(text)).toMatchObject({ students: { ann: { extra: '1' } } }),
)
