import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { answeringFor } from './answering.ts'
import { readFlags } from './flags.ts'

function repeat(student: string, args = ['in.zip'], isWindows = false): string | undefined {
  return answeringFor(readFlags(args), isWindows).repeatCommand!(student, '3.1h', 7)
}

it('repeats one step with the flags that decide its result, and writes no files', () => {
  const args = 'in.zip --lab 3 --gradebook g.csv --hidden h --trust --feedback --out nowhere'.split(' ')
  expect(repeat('ann', args)).toBe(
    'npm run checker -- in.zip --roster g.csv --hidden h --trust --only ann --step 3.1 --seed 7',
  )
  expect(() => readFlags([...args, '--seed', '7'])).toThrow('Leave out --out')
})

it('keeps a name from being read as a flag or a command', () => {
  expect(repeat("Finn O'Neil")).toContain(` --only 'Finn O'\\''Neil' `)
  expect(repeat('--trust')).toContain(` '--only=--trust' `)
  expect(repeat("Finn O'Neil", ['in.zip'], true)).toContain(` --only "Finn O'Neil" `)
  expect(repeat('Ann&Bob', ['in.zip'], true)).toBeUndefined()
})

it('shortens the paths only if they are all that a pattern matches', () => {
  const folder = mkdtempSync(join(tmpdir(), 'downloads-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const paths = ['notes.txt', 'a.zip', 'b.zip', 'c.zip', 'd.zip', 'e.zip'].map((name) => join(folder, name))
  for (const path of paths) writeFileSync(path, '')
  expect(repeat('ann', paths)).toContain('/* --only')
  expect(repeat('ann', paths.slice(1))).toContain('/*.zip --only')
  expect(repeat('ann', paths.slice(2))).not.toContain('*')
})
