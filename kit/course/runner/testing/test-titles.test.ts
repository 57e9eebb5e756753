import { expect, it } from 'vitest'
import { chooseTitles, lineOfTest, wordsFor } from './test-titles.ts'

const TITLES = [
  'the queue: a pod whose back-off has ended counts as active',
  'the queue: a pod whose back-off has ended counts as active, also after a move',
  "selectors: `a!=b` matches a pod's $LABEL",
  'Stage 1 of 2, binding: binds',
]

it.each([
  ['a whole title, although another one begins with it', TITLES[0]!, [0]],
  [
    'a title that a report has broken into lines',
    'the queue: a pod whose back-off\n      has ended counts as active',
    [0],
  ],
  ['a title that a report has shortened', 'the queue: a pod whose back-off has ended counts as active, also af…', [1]],
  ["a title in Vitest's form", 'the queue > a pod whose back-off has ended counts as active', [0]],
  ['a phrase, in any case', 'Counts as Active', [0, 1]],
  ['scattered words', 'move queue', [1]],
  ['signs of a regular expression', 'a!=b (', [2]],
  ['words that no title has', 'taints', []],
  ['no words', ' ', []],
])('chooses tests by %s', (_, typed, indexes) => {
  expect(chooseTitles(TITLES, typed)).toEqual(indexes.map((index) => TITLES[index]))
})

it.each(TITLES)('finds words that are safe in a shell, and choose only "%s"', (title) => {
  const words = wordsFor(title, TITLES)
  expect(words).toMatch(/^\w[\w '-]*$/)
  expect(chooseTitles(TITLES, words)).toEqual([title])
})

it('finds a test below its own suite, and the suite of a test whose name is computed', () => {
  const text = "describe('one', () => {\n  it('adds')\n})\ndescribe('two', () => {\n  it('adds')\n})"
  expect(['two: adds', 'two: case 7'].map((title) => lineOfTest(text, title))).toEqual([5, 4])
})
