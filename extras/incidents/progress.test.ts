import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { HandIn } from './hand-in.ts'
import { countSolved, isSolved, keepHandIn } from './progress.ts'

it('keeps every hand-in of an incident, and counts the incident once', () => {
  const base = mkdtempSync(join(tmpdir(), 'hand-ins-'))
  onTestFinished(() => rmSync(base, { recursive: true }))
  const first: HandIn = { incident: 'silent-node', seed: 4711, moves: [] }
  const handIns: HandIn[] = [
    first,
    { ...first, seed: 7 },
    { ...first, seed: 7, moves: [{ type: 'wait', ms: 1 }] },
    first,
  ]
  const files = handIns.map((handIn) => keepHandIn(base, handIn))
  expect(files.map((file) => JSON.parse(readFileSync(file, 'utf8')))).toEqual(handIns)
  expect(files.map((file) => basename(file))).toEqual([
    'incident-silent-node.json',
    'incident-silent-node-seed-7.json',
    'incident-silent-node-seed-7-2.json',
    'incident-silent-node.json',
  ])
  expect([countSolved(base), isSolved(base, 'silent-node'), isSolved(base, 'silent')]).toEqual([1, true, false])
})
