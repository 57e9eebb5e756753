import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { findReused } from './reused-decisions.ts'

it('reads the record that version 0.12 has written for the steps 3.3 and 3.4', () => {
  const folder = mkdtempSync(join(tmpdir(), 'applied-decisions-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  copyFileSync(
    new URL('./applied-decisions-2ad227ea.fixture.json', import.meta.url),
    join(folder, '.applied-decisions'),
  )
  const decisions = { due: '2026-11-01T23:59:00Z', students: { ann: { extra: 2 } } }
  const reusedFor = (steps: string[]) =>
    findReused(folder, { steps, file: 'moved/overrides.yaml', decisions, column: undefined }).reused

  expect(reusedFor(['3.3', '3.4'])).toEqual([])
  expect(reusedFor(['3.4', '3.5'])).toMatchObject([
    { field: 'due in overrides.yaml', newSteps: ['3.5'] },
    { student: 'ann', field: 'extra in overrides.yaml', newSteps: ['3.5'] },
  ])
})
