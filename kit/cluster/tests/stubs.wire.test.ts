/**
 * A cluster on labs in which nothing is written: the solutions stand in, and it says so.
 *
 * @module-tag slow
 */
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { promisify } from 'node:util'
import { afterAll, expect, it } from 'vitest'
import { clusterDirectory } from '../data/cluster-directory.ts'

const name = `stubs-${process.pid}`
const run = (...args: string[]) => promisify(execFile)(process.execPath, ['cli/start.mjs', ...args])

afterAll(async () => {
  await run('cluster', 'down', '--name', name)
  rmSync(clusterDirectory(name).root, { recursive: true, force: true })
})

it('npm start on stubs becomes ready', async () => {
  const small = ['--runtime', 'fake', '--nodes', '1', '--etcd-members', '1']
  const { stdout } = await run('up', '--detach', '--name', name, ...small, '--mine', 'all')
  expect(stdout).toMatch(/Ready.*You have written nothing for these components yet/s)
  expect(stdout).not.toContain('stands in')
})
