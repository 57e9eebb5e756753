import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { openManifest } from './shop-files.ts'

it("keeps the learner's manifest, however many commands write to the file", () => {
  const root = mkdtempSync(join(tmpdir(), 'shop-files-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const file = openManifest(root, 'shop-bad-day')
  file.write('my own')
  const [, copy] = /The old one is in `(.*)`/.exec(file.write('first'))!
  file.write('second')
  expect(readFileSync(join(root, copy!), 'utf8')).toBe('my own')
})
