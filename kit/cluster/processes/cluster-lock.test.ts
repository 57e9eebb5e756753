/** A later version must recognise a cluster that this one has started. `one-supervisor.wire.test.ts` has real starts. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { commandLine } from '#kit/system/processes.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { holderOfLock } from './cluster-lock.ts'

it.each(['supervisor', 'command'])('reads the lock of a %s, as version 1.4 writes it', (role) => {
  const home = mkdtempSync(join(tmpdir(), 'lock-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const directory = clusterDirectory('default', home)
  mkdirSync(directory.root, { recursive: true })
  const pid = process.ppid
  const note = `{"role":"${role}","folder":${JSON.stringify(directory.root)}}`
  writeFileSync(join(directory.root, `.running-${pid}`), `${commandLine(pid)}\0${note}`)

  expect(holderOfLock(directory)).toEqual({ pid, role })
})
