/** @module-tag own-process */
import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { commandLine } from '#kit/system/processes.ts'
import { clusterDirectory, createDirectories, writeJsonFile } from '../data/cluster-directory.ts'
import { tearDown } from '../operations/teardown.ts'
import { asOwner, demandRightsFor } from './rights.ts'
import { readState } from './running-state.ts'

const DOWN_WITH_SUDO = 'sudo env "PATH=$PATH" npm run cluster -- down --name demo'

/** An ordinary user with a cluster's folder, and a process that names this folder. */
async function userWithCluster(owner: 'user' | 'root') {
  const base = mkdtempSync(join(tmpdir(), 'rights-'))
  const directory = clusterDirectory('demo', base)
  createDirectories(directory)
  const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)', join(directory.programs, 'etcd.mjs')])
  const pid = child.pid!
  onTestFinished(() => {
    vi.restoreAllMocks()
    child.kill()
    rmSync(base, { recursive: true })
  })
  await expect.poll(() => commandLine(pid)).toContain(directory.root)
  vi.spyOn(process, 'getuid').mockReturnValue(1000)
  if (owner === 'root') {
    vi.spyOn(process, 'kill').mockImplementation(() => {
      throw Object.assign(new Error('kill EPERM'), { code: 'EPERM' })
    })
  }
  return {
    directory,
    'a supervisor or a waiting start': () => writeFileSync(join(directory.root, `.running-${pid}`), commandLine(pid)),
    'a component after a crash': () =>
      writeJsonFile(directory.stateFile, { supervisorPid: 0, runtime: 'fake', components: { etcd: { pid } } }),
  }
}

describe.runIf(process.platform === 'linux')('a command that changes a cluster', () => {
  describe.each(['a supervisor or a waiting start', 'a component after a crash'] as const)('with %s', (what) => {
    it("needs no sudo if that is the user's", async () => {
      const cluster = await userWithCluster('user')
      cluster[what]()
      await expect(demandRightsFor(cluster.directory)).resolves.toBeUndefined()
    })

    it("names the command with sudo if that is root's, and changes nothing", async () => {
      const cluster = await userWithCluster('root')
      cluster[what]()
      const before = readState(cluster.directory)
      await expect(demandRightsFor(cluster.directory)).rejects.toThrow(DOWN_WITH_SUDO)
      await expect(tearDown(cluster.directory)).rejects.toThrow(DOWN_WITH_SUDO)
      expect(readState(cluster.directory)).toEqual(before)
    })
  })

  it('is advised with sudo only by a start that had it', () => {
    onTestFinished(() => {
      vi.restoreAllMocks()
      vi.unstubAllEnvs()
    })
    vi.spyOn(process, 'getuid').mockReturnValue(0)
    vi.stubEnv('SUDO_UID', undefined)
    expect(asOwner('stop')).toBe('stop')
    vi.stubEnv('SUDO_UID', '1000')
    expect(asOwner('stop')).toBe('sudo env "PATH=$PATH" stop')
  })
})
