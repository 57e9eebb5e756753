import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { main } from './site.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'site-folder-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const put = (files: Record<string, string>) => writeFiles(folder, Object.entries(files))

it('refuses a site without the list of its files, and advises to delete the folder', async () => {
  const site = { 'service-worker.js': 'const DIGESTS = {}', 'solution-3-cache.html': 'An answer' }
  put(site)
  await expect(main(['--out', folder])).rejects.toThrow(/no readable \.written-files.*delete it/)
  expect(Object.fromEntries(readFiles(folder))).toEqual(site)
})

it("refuses a folder with somebody's own front page, and a second --out", async () => {
  put({ 'index.html': 'Office hours' })
  await expect(main(['--out', folder])).rejects.toThrow(/Nothing was overwritten.*index\.html/)
  await expect(main(['--out', 'a', '--out', folder])).rejects.toThrow('--out is given twice')
  expect([...readFiles(folder)]).toEqual([['index.html', 'Office hours']])
})
