import { expect, it } from 'vitest'
import { placesOf } from '../words.ts'
import { createSearch } from './find-sections.ts'

const TEXTS = {
  Tools: 'Old tools give each resource a version.',
  Watches: 'A client that comes back late gets the error “too old resource version”, and must list again.',
  Conflicts: 'Operation cannot be fulfilled on pods "shop": the object has been modified.',
  Elections: 'Two leaders would be a split-brain.',
  Components: 'The brain is split into four programs, as in step 4.3.',
  '4.3 ReplicaSets': 'Count the pods.',
}
const sections = Object.entries(TEXTS).map(([page, text]) => ({ page, heading: page, text, link: `${page}#top` }))
const search = createSearch(sections)

it.each([
  ['too old resource version', 'Watches'],
  ['split brain', 'Elections'],
  ['"split brain"', 'Elections'],
  ['“split brain” leaders', 'Elections'],
  ['Operation cannot be fulfilled on deployments.apps "my-api": the object has been modified', 'Conflicts'],
  ['Step 4.3', '4.3 ReplicaSets'],
  ['lab 4.3.', '4.3 ReplicaSets'],
  ['electi', 'Elections'],
])('finds %s first in %s', (query, page) => {
  const { hits, isFound } = search(query)
  expect([hits[0]?.page, isFound]).toEqual([page, true])
})

it.each(['"brain split"', 'Error: the object has been deleted by a tool', 'zebra', '(*[', ''])(
  'does not claim to have found %j',
  (query) => {
    expect(search(query).isFound).toBe(false)
  },
)

it('suggests another spelling, and lists its sections as similar', () => {
  const { hits, ...answer } = search('too old resuorce version')
  expect(answer).toEqual({ isFound: false, suggestion: 'too old resource version' })
  expect(hits.map(({ page }) => page)).toContain('Watches')
})

it('marks a phrase as a whole, and otherwise its longer words', () => {
  const marked = (query: string, text: string) => placesOf(query, text).map(({ start, end }) => text.slice(start, end))
  expect(marked('"Split brain"', TEXTS.Elections)).toEqual(['split-brain'])
  expect(marked('the split brain', TEXTS.Components)).toEqual(['brain', 'split'])
})
