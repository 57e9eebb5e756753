import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { BROWSER_WORK_FILE, describeBrowserWork } from './browser-work.ts'
import { readFiles } from './read-files.ts'

const open = (text: string) => readFiles([new File([text], BROWSER_WORK_FILE)], [], [])

it("opens the whole entries of a download's other work, and never takes a lab's file from there", async () => {
  const file = { text: 'mine', stub: '' }
  const { browserWork, skipped } = await open(
    JSON.stringify({
      steps: { '3.3': { status: 'passed' }, '3.4': null },
      files: { 'shop/shop-open/shop.yaml': file, 'puzzles/6.2': { text: 1 }, 'labs/shop.yaml': file },
      clusters: 'damaged',
    }),
  )
  expect(skipped).toEqual([])
  expect(browserWork).toEqual({
    steps: { '3.3': { status: 'passed' } },
    files: { 'shop/shop-open/shop.yaml': file },
    incidents: {},
    clusters: [],
    puzzles: {},
  })
  expect(describeBrowserWork(browserWork!)).toEqual(['results of steps', 'manifests of shop lessons'])
})

it('opens a recorded download whole', async () => {
  const recorded = readFileSync(join(import.meta.dirname, 'browser-work-d93b5a35.fixture.json'), 'utf8')
  expect((await open(recorded)).browserWork).toEqual(JSON.parse(recorded))
})

it('names the file if it is damaged', async () => {
  expect((await open('[]')).skipped).toEqual([`${BROWSER_WORK_FILE} (it is damaged)`])
})
