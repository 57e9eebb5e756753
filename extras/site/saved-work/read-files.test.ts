import { strToU8, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { readFiles } from './read-files.ts'

const QUEUE = 'labs/03-scheduler/src/queue.ts'
const CACHE = 'labs/03-scheduler/src/cache.ts'
const TEXT = 'export const größe = 1\n'

const open = (...files: [name: string, content: Uint8Array | string][]) =>
  readFiles(
    files.map(([name, content]) => new File([Buffer.from(content)], name)),
    [QUEUE, CACHE],
    [],
  )
const zipOfBoth = () => Buffer.from(zipSync({ [QUEUE]: strToU8(TEXT), [CACHE]: strToU8(TEXT) }, { level: 0 }))

it('reads the backslashes and the UTF-16 of Windows', async () => {
  const zip = zipSync({ [QUEUE.replaceAll('/', '\\')]: Buffer.from(`\ufeff${TEXT}`, 'utf16le') })
  expect(await open(['a.zip', zip])).toEqual({ texts: { [QUEUE]: TEXT }, passes: new Map(), skipped: [] })
})

it('leaves out a file with a password, and opens the other', async () => {
  const zip = zipOfBoth()
  zip[zip.lastIndexOf('PK\x01\x02') + 8]! |= 1
  expect(await open(['a.zip', zip])).toEqual({
    texts: { [QUEUE]: TEXT },
    passes: new Map(),
    skipped: [`${CACHE} (protected with a password: unpack it first)`],
  })
})

it('leaves out a file with one wrong byte, and opens the other', async () => {
  const zip = zipOfBoth()
  zip[zip.indexOf('export')]! ^= 1
  expect(await open(['a.zip', zip])).toEqual({
    texts: { [CACHE]: TEXT },
    passes: new Map(),
    skipped: [`${QUEUE} (damaged)`],
  })
})

it('goes on after a ZIP file that is cut off, an empty file and a binary file', async () => {
  const cut = zipOfBoth().subarray(0, 100)
  expect(await open(['a.zip', cut], ['queue.ts', ''], ['queue.ts', '\0\0'], ['cache.ts', TEXT])).toEqual({
    texts: { [CACHE]: TEXT },
    passes: new Map(),
    skipped: ['a.zip (damaged, or not a ZIP file)', 'queue.ts (empty)', 'queue.ts (not a text file)'],
  })
})

it('takes helper files and pass notes, but nothing that would lie outside of src', async () => {
  const note = { step: '3.1', files: { 'queue.ts': 'abc' } }
  const { texts, passes, skipped } = await open(
    ['work/labs/03-scheduler/src/utils/index.ts', TEXT],
    ['labs/03-scheduler/src/passed-in-browser.txt', JSON.stringify(note)],
    ['labs/03-scheduler/src/../tests/a.ts', TEXT],
    ['labs/03-scheduler/src/queue.ts/a.ts', TEXT],
    ['labs/09-other/src/a.ts', TEXT],
  )
  expect(texts).toEqual({ 'labs/03-scheduler/src/utils/index.ts': TEXT })
  expect([...passes]).toEqual([['03-scheduler', [note]]])
  expect(skipped).toHaveLength(3)
})
