import { createHash } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { findEarlierSite } from './earlier-site.ts'
import { main } from './site.ts'

/** The lines by which a page of 1.6 is recognized. */
const PAGE = `<meta property="og:site_name" content="How Kubernetes works inside">
<link rel="stylesheet" href="site.css?v=0123abcd">`

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'earlier-site-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const put = (files: Record<string, string>) => writeFiles(folder, Object.entries(files))

it("finds the site of 1.6, and the solutions that a run before it has left, but none of the teacher's files", () => {
  const listed = { 'index.html': PAGE, 'fonts/inter.woff2': 'font', 'map.html': PAGE }
  const digests = Object.entries(listed).map(([path, text]) => [
    path,
    createHash('sha256').update(text).digest('base64'),
  ])
  put({ ...listed, 'service-worker.js': `const DIGESTS = ${JSON.stringify(Object.fromEntries(digests))}\n` })
  put({ 'solution-3-cache.html': PAGE, 'lab-3-solutions.js': "(globalThis.kitChunks ??= {})['lab-3-solutions'] = ''" })
  put({ 'map.html': `${PAGE} edited`, 'office-hours.html': 'Mine', CNAME: 'k8s.example', 'chapter-notes.js': 'mine()' })

  expect(findEarlierSite(folder)).toEqual([
    'fonts/inter.woff2',
    'index.html',
    'lab-3-solutions.js',
    'service-worker.js',
    'solution-3-cache.html',
  ])
})

it("refuses a folder with somebody's own front page, and a second --out", async () => {
  put({ 'index.html': 'Office hours' })
  await expect(main(['--out', folder])).rejects.toThrow(/Nothing was overwritten.*index\.html/)
  await expect(main(['--out', 'a', '--out', folder])).rejects.toThrow('--out is given twice')
  expect([...readFiles(folder)]).toEqual([['index.html', 'Office hours']])
})
