/** A later version must recognise a cluster that this one has started. `one-supervisor.wire.test.ts` has real starts. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { ownPlace, startTicks } from '#kit/system/process-identity.ts'
import { commandLine } from '#kit/system/processes.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { holderOfLock } from './cluster-lock.ts'

const pid = process.ppid

/** @param textFor returns the text of the lock in this folder */
function holderOfText(textFor: (folder: string) => string) {
  const home = mkdtempSync(join(tmpdir(), 'lock-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const directory = clusterDirectory('default', home)
  mkdirSync(directory.root, { recursive: true })
  writeFileSync(join(directory.root, `.running-${pid}`), textFor(directory.root))
  return holderOfLock(directory)
}

it.each(['supervisor', 'command'])('reads the lock of a %s', (role) => {
  const identity = JSON.stringify({ ...ownPlace(), startTicks: startTicks(pid) })
  const fields = (folder: string) => [commandLine(pid), JSON.stringify({ role, folder }), identity, '000000000002000']
  expect(holderOfText((folder) => fields(folder).join('\0'))).toEqual({ pid, role })
})

it('does not take the process of an unreadable lock for a supervisor, which "down" would end', () => {
  expect(holderOfText(() => 'damaged')).toEqual({ pid, role: 'command' })
})
