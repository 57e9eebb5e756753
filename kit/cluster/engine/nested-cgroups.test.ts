/**
 * An ordinary folder stands in for /sys/fs/cgroup, so these tests show what is written, not what a kernel makes of it.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { delegateControllers } from './nested-cgroups.ts'

const ROOT = { 'cgroup.controllers': 'cpu memory pids\n', 'cgroup.procs': '1\n27\n' }
const CONTAINER = { ...ROOT, 'cgroup.type': 'domain\n' }

function groupWith(files: Readonly<Record<string, string>>): string {
  const top = mkdtempSync(join(tmpdir(), 'cgroup-'))
  onTestFinished(() => rmSync(top, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(top, name), text)
  return top
}

it('in a container, moves all processes into a child group, and hands all controllers down', () => {
  const top = groupWith(CONTAINER)
  delegateControllers(top)
  expect(readFileSync(join(top, 'init/cgroup.procs'), 'utf8')).toBe('1\n27\n')
  expect(readFileSync(join(top, 'cgroup.subtree_control'), 'utf8')).toBe('+cpu +memory +pids')
})

it("leaves a machine's root group alone", () => {
  const top = groupWith(ROOT)
  delegateControllers(top)
  expect(readdirSync(top).sort()).toEqual(Object.keys(ROOT))
})

it('says what to do if the groups cannot be changed', () => {
  const top = groupWith(CONTAINER)
  mkdirSync(join(top, 'cgroup.subtree_control'))
  expect(() => delegateControllers(top)).toThrow(/control groups cannot be changed .*--privileged/)
})
