import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { writeFiles } from '#kit/system/file-tree.ts'
import type { Lab } from '../../catalog.ts'
import { HANDED_OUT, recordGiven } from '../../stubs/stub-tree.ts'
import { importWarnings } from './import-warnings.ts'

const lab = { name: '03-scheduler' } as Lab
const OURS = 'labs/03-scheduler/given/types.ts'

it.each(['an edition', 'a clone'])('warns of a helper that was added to the given code of %s', (kind) => {
  const root = mkdtempSync(join(tmpdir(), 'import-warnings-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  writeFiles(root, [[OURS, '']])
  if (kind === 'an edition') writeFiles(root, [[HANDED_OUT, JSON.stringify({ [OURS]: 'hash' })]])
  else {
    const git = (...args: string[]) => execFileSync('git', args, { cwd: root, stdio: 'ignore' })
    git('init')
    git('add', '.')
    git('-c', 'user.name=Ann', '-c', 'user.email=ann@uni.example', 'commit', '--no-gpg-sign', '-m', 'Begin')
  }
  writeFiles(root, [
    ['labs/03-scheduler/given/mine.ts', ''],
    ['labs/03-scheduler/src/queue.ts', "import '#scheduler/given/types.ts'\nimport '../given/mine'"],
  ])
  expect(importWarnings(root, lab)).toEqual([expect.stringContaining('queue.ts imports ../given/mine,')])
})

it('warns of a change to given code without Git, but not of other line ends', () => {
  const root = mkdtempSync(join(tmpdir(), 'import-warnings-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const warningsAfter = (text: string) => {
    writeFiles(root, [[OURS, text]])
    return importWarnings(root, lab)
  }
  expect(warningsAfter('export const a = 1\n'), 'without hashes, as in earlier versions').toEqual([])
  recordGiven(root, lab.name)
  expect(warningsAfter('export const a = 1\r\n')).toEqual([])
  expect(warningsAfter('export const a = 2\n')).toEqual([expect.stringContaining(`You have changed ${OURS}.`)])
  expect(importWarnings(root, lab)[0]).toContain('cp -r NEW/labs/03-scheduler/given labs/03-scheduler')
})

it.each([
  ["const _ = require('lodash') // require('in a comment')", 'imports lodash, which can cost points'],
  ["import { a } from '../../../../solutions/03-scheduler/fit-error.ts'", "Import '../fit-error.ts' instead."],
])('warns of %s', (text, warning) => {
  const root = mkdtempSync(join(tmpdir(), 'import-warnings-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  writeFiles(root, [['labs/03-scheduler/src/filters/own.ts', text]])
  expect(importWarnings(root, lab)).toEqual([expect.stringContaining(warning)])
})
