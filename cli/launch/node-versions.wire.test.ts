/**
 * The kit on the Node that runs the tests, and on older ones, which npm installs in folders of their own.
 *
 * @module-tag slow
 * @module-tag network
 */

import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { runNpm } from '../install/run-npm.mjs'
import { OLDEST_NODE } from './node-version.mjs'

const run = promisify(execFile)

// npm decides itself when to give up.
vi.setConfig({ testTimeout: 0, hookTimeout: 0 })

describe('this Node', () => {
  const start = (...args: string[]) => run(process.execPath, ['cli/start.mjs', ...args], { cwd: root })

  it('judges a lab without a warning', async () => {
    await expect(start('lab', '3')).rejects.toMatchObject({
      code: 1,
      stdout: expect.stringContaining('Your first task'),
      stderr: expect.not.stringContaining('Warning'),
    })
  })

  it('runs a command from its sources, with the files of a learner, and without a warning', async () => {
    const { stdout, stderr } = await start('cluster', 'run', 'kube-scheduler', '--mine', '3', '--help')
    expect([stdout.includes('--kubeconfig'), stderr]).toEqual([true, ''])
  })
})

type Start = [what: string, args: string[]]

const COMMAND: Start = ['a command', ['cli/start.mjs', 'lab', '3']]
const PACKAGE: Start = ['the installed package', ['cli/bin.mjs', 'lab', '3']]
const UPDATES: Start[] = [
  ['the update of a clone', ['--import', 'tsx', 'cli/update/main.ts', 'no-clone', 'no-commit']],
  ['the update of an edition', ['--import', 'tsx', 'kit/workshop/update/take-edition.ts', 'no-edition']],
]

describe.each([
  // The oldest one on which a release runs its update.
  { version: 20, starts: [COMMAND, ...UPDATES] },
  // Ubuntu 22.04 has this one.
  { version: 12, starts: [COMMAND, PACKAGE] },
])('Node $version', ({ version, starts }) => {
  /** The program alone; the package `node` would fetch it with a script, which npm may not run. */
  const program = `node-${process.platform}-${process.arch}`
  let folder: string

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), `node-${version}-`))
    const { status, stderr } = runNpm(folder, ['install', '--prefer-offline', `${program}@${version}`])
    expect(status, stderr).toBe(0)
  })
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it.each(starts)('is refused by %s, with the version that it needs', async (_, args) => {
    await expect(run(join(folder, 'node_modules', program, 'bin/node'), args, { cwd: root })).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`needs Node.js ${OLDEST_NODE} or newer, and this is ${version}.`),
    })
  })
})
