import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { tryToLock } from './folder-lock.ts'
import { commandLine } from './processes.ts'

it('gives way to a living holder, but takes over from one whose id another process has got', () => {
  const folder = mkdtempSync(join(tmpdir(), 'folder-lock-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const other = `.running-${process.ppid}`
  writeFileSync(join(folder, other), commandLine(process.ppid))
  expect(tryToLock(folder)).toEqual({ holderPid: process.ppid })
  expect(readdirSync(folder)).toEqual([other])

  writeFileSync(join(folder, other), 'node killed-long-ago.js')
  const lock = tryToLock(folder)
  expect(readdirSync(folder)).toEqual([`.running-${process.pid}`])
  if ('release' in lock) lock.release()
  expect(readdirSync(folder)).toEqual([])
})
