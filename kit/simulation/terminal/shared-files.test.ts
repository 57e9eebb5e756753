import { expect, it } from 'vitest'
import { SharedFiles } from './shared-files.ts'

function share() {
  const files = new Map([['given.yaml', 'given']])
  return { files, shared: new SharedFiles(files, (name) => name !== 'shop.yaml') }
}

it("gives the terminal the page's files, and removes those that the page no longer has", () => {
  const { files, shared } = share()
  shared.take({ a: '1', b: '2' })
  shared.take({ a: '3' })
  expect(Object.fromEntries(files)).toEqual({ 'given.yaml': 'given', a: '3' })
  expect(shared.changes()).toEqual([])
})

it("tells each change of a command once, but not that of an editor's file", () => {
  const { files, shared } = share()
  shared.take({ old: '1' })
  files.set('empty', '').set('shop.yaml', 'edited').delete('old')
  expect(shared.changes()).toEqual([['old'], ['empty', '']])
  expect(shared.changes()).toEqual([])
})

it('leaves a file in the terminal that is too long for the page', () => {
  const { files, shared } = share()
  shared.take({ log: 'short' })
  files.set('log', 'x'.repeat(100_001))
  expect(shared.changes()).toEqual([['log']])
  shared.take({})
  expect(files.get('log')).toHaveLength(100_001)
  expect(shared.notes()).toContain('log is too long to be saved')
  expect(shared.notes()).toBe('')
})

it('says that a given file is overwritten, and does not save it once it has its given text again', () => {
  const { files, shared } = share()
  shared.take({ 'given.yaml': '' })
  expect(shared.notes()).toContain('"rm given.yaml" brings the original back')
  files.set('given.yaml', 'given')
  expect(shared.changes()).toEqual([['given.yaml']])
  expect(shared.notes()).toBe('')
})

it('brings a given file back if another tab has removed the saved one', () => {
  const { files, shared } = share()
  shared.take({ 'given.yaml': 'mine' })
  shared.take({})
  expect(files.get('given.yaml')).toBe('given')
})
