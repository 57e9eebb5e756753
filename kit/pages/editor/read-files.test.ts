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
  expect(await open(['a.zip', zip])).toEqual({ texts: { [QUEUE]: TEXT }, skipped: [] })
})

it('leaves out a file with a password, and opens the other', async () => {
  const zip = zipOfBoth()
  zip[zip.lastIndexOf('PK\x01\x02') + 8]! |= 1
  expect(await open(['a.zip', zip])).toEqual({
    texts: { [QUEUE]: TEXT },
    skipped: [`${CACHE} (protected with a password: unpack it first)`],
  })
})

it('leaves out a file with one wrong byte, and opens the other', async () => {
  const zip = zipOfBoth()
  zip[zip.indexOf('export')]! ^= 1
  expect(await open(['a.zip', zip])).toEqual({ texts: { [CACHE]: TEXT }, skipped: [`${QUEUE} (damaged)`] })
})

it('goes on after a ZIP file that is cut off, an empty file and a binary file', async () => {
  const cut = zipOfBoth().subarray(0, 100)
  expect(await open(['a.zip', cut], ['queue.ts', ''], ['queue.ts', '\0\0'], ['cache.ts', TEXT])).toEqual({
    texts: { [CACHE]: TEXT },
    skipped: ['a.zip (damaged, or not a ZIP file)', 'queue.ts (empty)', 'queue.ts (not a text file)'],
  })
})
