import { expect, it } from 'vitest'
import { placesOf } from '../words.ts'
import { createSearch } from './find-sections.ts'
import { listsOf, noteOn } from './wording.ts'

const TEXTS = {
  Tools: 'Old tools give each resource a version.',
  Watches: 'A client that comes back late gets the error “too old resource version”, and must list again.',
  Conflicts: 'Operation cannot be fulfilled on pods "shop": the object has been modified.',
  Elections: 'Two leaders would be a split-brain.',
  Components: 'The brain is split into four programs, as in step 4.3.',
  '4.3 ReplicaSets': 'Count the pods.',
}
const sections = Object.entries(TEXTS).map(([page, text]) => ({ page, heading: page, text, link: `${page}#top` }))
const entry = (heading: string, page: string, wordings: string[]) => ({
  page,
  heading,
  text: '',
  link: `${page}?find=words#top`,
  wordings,
})
const search = createSearch([
  ...sections,
  entry('What is a restart delay?', 'Restarts', ['pod keeps crashing']),
  entry('Why is my node not ready?', 'Nodes', ['lost heartbeat']),
  entry('Can there be two leaders?', 'Elections', ['network partition']),
])

it.each([
  ['too old resource version', 'Watches'],
  ['split brain', 'Elections'],
  ['"split brain"', 'Elections'],
  ['“split brain” programs', 'Elections'],
  ['Operation cannot be fulfilled on deployments.apps "my-api": the object has been modified', 'Conflicts'],
  ['Step 4.3', '4.3 ReplicaSets'],
  ['lab 4.3.', '4.3 ReplicaSets'],
  ['electi', 'Elections'],
])('finds %s first in %s', (query, page) => {
  const { entries, passages } = search(query)
  expect([...entries, ...passages][0]?.page).toBe(page)
})

it.each([
  ['pod keeps crashing', 'Restarts'],
  ['my pods crashed', 'Restarts'],
  ['machine', 'Nodes'],
  ['what is', 'Restarts'],
])('finds for "%s" the entry that leads to %s', (query, page) => {
  expect(search(query).entries[0]?.page).toBe(page)
})

it('lists entries and passages apart, and no place twice', () => {
  const lists = listsOf(search('two leaders split'), 5)
  expect(lists.map(({ heading, hits }) => [heading, hits.map(({ page }) => page)])).toEqual([
    ['In the index', ['Elections']],
    ['In the text', ['Components']],
  ])
})

it.each(['zebra', '(*[', ''])('says that nothing has the words of %j', (query) => {
  expect(listsOf(search(query), 5)).toEqual([])
  expect(noteOn(search(query))).toBe('Nothing has these words.')
})

it('lists an entry for a query in quotation marks only if it has that phrase', () => {
  expect(search('"two leaders"').entries.map(({ page }) => page)).toEqual(['Elections'])
  expect(search('leaders split').entries).not.toEqual([])
  expect(search('"leaders split"').entries).toEqual([])
})

it('does not judge hits that have only some of the words', () => {
  const answer = search('Error: the object has been deleted by a zebra')
  expect(answer.passages).not.toEqual([])
  expect(noteOn(answer)).toBe('')
})

it('suggests another spelling, and lists its hits', () => {
  const answer = search('too old resuorce version')
  expect(noteOn(answer)).toBe('Did you mean “too old resource version”?')
  expect(answer.passages[0]?.page).toBe('Watches')
})

it('marks a phrase as a whole, and otherwise its longer words', () => {
  const marked = (query: string, text: string) => placesOf(query, text).map(({ start, end }) => text.slice(start, end))
  expect(marked('"Split brain"', TEXTS.Elections)).toEqual(['split-brain'])
  expect(marked('the split brain', TEXTS.Components)).toEqual(['brain', 'split'])
})
