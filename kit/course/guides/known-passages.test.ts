import { expect, it } from 'vitest'
import { answersOf, withoutAnswers } from './folded-answers.ts'
import { withKnownAsAnswers, withKnownFolded, withKnownOpen } from './known-passages.ts'

const PASSAGE = '\nWhy?\n\n<details><summary>Answer</summary>\n\nBecause.\n\n</details>\n\nAfterwards.\n\n'
const folded = withKnownFolded(`Before.\n\n<!-- known: The filter -->\n${PASSAGE}<!-- /known -->\n\nNext.\n`)

it('folds a passage once, however often it is filled in', () => {
  expect(folded.match(/<details class="known"><summary>The filter</g)).toHaveLength(1)
  expect(withKnownFolded(folded)).toBe(folded)
})

it('gives the book the passage without the fold', () => {
  expect(withKnownOpen(folded)).toBe(`Before.\n\n${PASSAGE}\n\nNext.\n`)
})

it('makes the whole passage one answer in a terminal', () => {
  const page = withKnownAsAnswers(folded)
  expect(withoutAnswers(page, 'guide')).toMatch(/^Before\.\s+\*▸ The filter.*`guide 1`\s+Next\.\n$/)
  expect(answersOf(page)).toEqual([expect.stringMatching(/Why\?.*Because\..*Afterwards\./s)])
})
