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
const search = createSearch({ sections, realWords: [] })

it.each([
  ['too old resource version', ['Watches']],
  ['split brain', ['Elections', 'Components']],
  ['"split brain"', ['Elections']],
  ['“split brain” leaders', ['Elections']],
  ['"brain split"', []],
  ['Operation cannot be fulfilled on deployments.apps "my-api": the object has been modified', ['Conflicts']],
  ['Error: the object has been deleted by a tool', []],
  ['Step 4.3', ['4.3 ReplicaSets', 'Components']],
  ['electi', ['Elections']],
  ['elektions', ['Elections']],
  ['too old resuorce version', ['Watches']],
  ['"elektions"', []],
  ['zebra', []],
  ['(*[', []],
])('finds for %s: %j', (query, pages) => {
  expect(search(query).hits.map(({ page }) => page)).toEqual(pages)
})

it('keeps the sections that have only some of the words apart', () => {
  const { hits, looser } = search('pods "my-app" modified')
  expect(hits).toEqual([])
  expect(looser.map(({ page }) => page)).toEqual(['Conflicts'])
})

it('marks a phrase as a whole, and otherwise its longer words', () => {
  const marked = (query: string, text: string) => placesOf(query, text).map(({ start, end }) => text.slice(start, end))
  expect(marked('"Split brain"', TEXTS.Elections)).toEqual(['split-brain'])
  expect(marked('the split brain', TEXTS.Components)).toEqual(['brain', 'split'])
})
