import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { trackChanges } from './saves.ts'

it('a missing file does not hide the save of another, and is reported when it is back', () => {
  const folder = mkdtempSync(join(tmpdir(), 'saves-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const missing = join(folder, 'missing.ts')
  const saved = join(folder, 'saved.ts')
  for (const path of [missing, saved]) writeFileSync(path, 'old')
  const changes = trackChanges(() => [missing, saved])

  rmSync(missing)
  writeFileSync(saved, 'longer')
  expect(changes()).toEqual([saved])
  writeFileSync(missing, 'longer')
  expect(changes()).toEqual([missing])
})
