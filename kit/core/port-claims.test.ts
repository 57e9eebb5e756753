import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { claimPort } from './port-claims.ts'

let temporary: string
let claims: string
beforeEach(() => {
  temporary = mkdtempSync(join(tmpdir(), 'claims-'))
  claims = join(temporary, 'brain-and-muscle-ports')
  vi.stubEnv('TMPDIR', temporary)
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(temporary, { recursive: true })
})

it('gives a port to one owner, who may ask again', () => {
  expect([claimPort(1, 'a'), claimPort(1, 'b'), claimPort(1, 'a'), claimPort(2, 'b')]).toEqual([
    true,
    false,
    true,
    true,
  ])
})

it('gives away what a process has left that has ended, and leaves no other files', () => {
  claimPort(1, 'a')
  const { pid } = spawnSync(process.execPath, ['--version'])
  writeFileSync(join(claims, '1'), `${pid} old`)
  expect([claimPort(1, 'b'), claimPort(1, 'c')]).toEqual([true, false])
  expect(readdirSync(claims)).toEqual(['1'])
})

it('gives a port to only one owner if a stale claim cannot be moved, like that of another user', () => {
  const { pid } = spawnSync(process.execPath, ['--version'])
  // Root may move any file, but not onto a folder.
  mkdirSync(join(claims, `1.${process.pid}`), { recursive: true })
  writeFileSync(join(claims, '1'), `${pid} old`)
  expect([claimPort(1, 'a'), claimPort(1, 'b'), claimPort(1, 'a')]).toEqual([true, false, true])
})

it('gives every port where claims cannot be written', () => {
  writeFileSync(claims, 'no directory')
  expect([claimPort(1, 'a'), claimPort(1, 'b')]).toEqual([true, true])
})
