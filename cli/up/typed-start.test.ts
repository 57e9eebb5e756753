import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { recordTypedStart, startCommand } from '#cluster/processes/start-command.ts'
import { typedStart } from './typed-start.ts'

const base = mkdtempSync(join(tmpdir(), 'typed-start-'))
const directory = clusterDirectory('default', base)
createDirectories(directory)
afterAll(() => rmSync(base, { recursive: true }))

it('repeats every flag that was typed, and quotes what a shell would split', () => {
  const args = ['--nodes', '3', '--mine=3', '--eviction-hard', 'memory.available<1Gi', '--detach']
  recordTypedStart(directory, { ...typedStart(args), hasSudo: false })
  const others = "--eviction-hard 'memory.available<1Gi'"
  expect(startCommand(directory)).toBe(`npm start -- --nodes 3 --mine 3 ${others} --detach`)
  expect(startCommand(directory, [3, 4])).toBe(`npm start -- --mine 3,4 --watch --nodes 3 ${others}`)
})

it('reads the record of version 1.5, with its sudo', () => {
  writeFileSync(join(directory.root, 'typed-start.json'), '{ "flags": ["--runtime containerd"], "hasSudo": true }')
  expect(startCommand(directory)).toBe('sudo env "PATH=$PATH" npm start -- --runtime containerd')
})
