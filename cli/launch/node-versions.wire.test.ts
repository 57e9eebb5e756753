/**
 * The kit on the Node versions that it supports. npm installs them in a folder of their own.
 *
 * @module-tag slow
 * @module-tag network
 */

import { execFile } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { sample } from '#testing/sampling.ts'
import { itWith } from '#testing/tools.ts'
import { runNpm } from '../install/run-npm.mjs'

const run = promisify(execFile)
/** The program alone; the package `node` would fetch it with a script, which npm may not run. */
const program = `node-${process.platform}-${process.arch}`

// npm decides itself when to give up.
vi.setConfig({ testTimeout: 0, hookTimeout: 0 })

// CI names a startup snapshot here, which only its own version of Node can load.
vi.stubEnv('NODE_OPTIONS', undefined)

// The sample is the oldest version, because `.ci/run` runs the other slow tests on a newer one if it can.
const sampledVersions = sample([20, 22, 24, 26], { of: 'versions of Node.js', only: ['20'] })

describe.each(sampledVersions)('Node %i', (version) => {
  const name = `node-${version}`
  let folder: string
  const start = (...args: string[]) =>
    run(join(folder, 'node_modules', program, 'bin/node'), [join(root, 'cli/start.mjs'), ...args], {
      cwd: folder,
      env: { ...process.env, DOCKER_HOST: 'unix:///nobody.sock' },
    })

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), `${name}-`))
    const { status, stderr } = runNpm(folder, ['install', '--prefer-offline', `${program}@${version}`])
    expect(status, stderr).toBe(0)
  })
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it('judges a lab', async () => {
    const stubs = {
      code: 1,
      stdout: expect.stringContaining('Your first task'),
      stderr: expect.not.stringContaining('Warning'),
    }
    await expect(start('lab', '3')).rejects.toMatchObject(stubs)
  })

  it('runs a command from its sources, with the files of a learner, and without a warning', async () => {
    const { stdout, stderr } = await start('cluster', 'run', 'kube-scheduler', '--mine', '3', '--help')
    expect([stdout.includes('--kubeconfig'), stderr]).toEqual([true, ''])
  })

  itWith(['bwrap'])('judges a submission in a sandbox', async () => {
    const submission = join(folder, 'ann/labs/03-scheduler')
    cpSync(join(root, 'solutions/03-scheduler'), join(submission, 'src'), { recursive: true })
    const { stdout } = await start('checker', join(folder, 'ann'), '--step', '3.1', '--out', join(folder, 'grades'))
    expect(stdout).toContain('Sandbox: namespace')
    expect(stdout).toContain('10 of 10')
  })

  it('makes the same writes in a simulated cluster', async ({ skip }) => {
    skip(version === Number.parseInt(process.versions.node, 10), 'it would compare a version of Node with itself')
    const script = `
        import { readFileSync } from 'node:fs'
        import { run } from '#tests/simulation/fixed-run.ts'
        console.log(await run(readFileSync('kit/examples/hello.yaml', 'utf8')))`
    const args = ['--import', './kit/loading/register.mjs', '--input-type=module', '--eval', script]
    const play = async (node: string) => (await run(node, args, { cwd: root })).stdout
    const [here, there] = await Promise.all([
      play(process.execPath),
      play(join(folder, 'node_modules', program, 'bin/node')),
    ])
    expect(here).toMatch(/quick: \d+ writes, [0-9a-f]{64}.*raft: /s)
    expect(there).toBe(here)
  })

  it('runs a cluster', async () => {
    const small = ['--runtime', 'fake', '--nodes', '1', '--etcd-members', '1']
    const { stdout } = await start('up', ...small, '--detach', '--name', name)
    expect(stdout).toContain('Ready')
    await start('cluster', 'down', '--delete-data', '--name', name)
  })
})
