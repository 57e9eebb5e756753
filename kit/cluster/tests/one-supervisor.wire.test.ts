/**
 * Only one process at a time works on the files of a cluster. Real processes; pods only pretend.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { isAlive } from '#kit/system/processes.ts'
import { createKitFolder, type KitFolder } from '#tests/testing/kit-folder.ts'
import { clusterDirectory, readJsonFile } from '../data/cluster-directory.ts'
import type { ClusterState } from '../data/cluster-state.ts'
import { holderOf, lockCluster } from '../processes/cluster-lock.ts'

const FLAGS = ['--runtime', 'fake', '--nodes', '1', '--etcd-members', '1']

let folder: KitFolder
beforeAll(() => {
  folder = createKitFolder()
  // No test here looks for the machine's engine.
  vi.stubEnv('DOCKER_HOST', `unix://${join(folder.path, 'docker.sock')}`)
})
afterEach(async () => {
  if (existsSync(directory().stateFile) || (await holderOf(directory()))) await type(0, 'down')
  rmSync(directory().root, { recursive: true, force: true })
})
afterAll(() => {
  vi.unstubAllEnvs()
  folder.remove()
})

const directory = () => clusterDirectory('default', folder.path)
const locks = () => readdirSync(directory().root).filter((name) => name.startsWith('.running'))

/** Returns the output of `npm run cluster`. */
async function type(exitCode: number, ...args: string[]): Promise<string> {
  const command = folder.run(['cluster', ...args])
  expect(await command.exitCode, command.output()).toBe(exitCode)
  return command.output()
}

/** A start that is suspended as soon as it has the lock. Like one that waits for tests, it has no components yet. */
async function startAndSuspend() {
  const suspend = `process.on('newListener', (event) => event === 'SIGTERM' && process.argv[1].includes('up.') &&
    process.listenerCount('SIGTERM') === 0 && (console.log('suspended'), process.kill(process.pid, 'SIGSTOP')))`
  const start = folder.run(['up', ...FLAGS], {
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(suspend)}`,
  })
  await start.says(/suspended/)
  return { start, pid: (await holderOf(directory()))!.pid }
}

/** Leaves or refreshes the lock of a supervisor in a dev container. Returns its path. */
function lockElsewhere(): string {
  const path = join(directory().root, '.running-7')
  const note = '{"role":"supervisor","folder":"/workspace/.cluster/default"}'
  const identity =
    '{"host":"devbox","platform":"linux","bootId":"3f2a","pidNamespace":"pid:[4026532713]","startTicks":9}'
  // A refresh never empties the file.
  const flag = existsSync(path) ? 'r+' : 'w'
  writeFileSync(path, ['node up.mjs ', note, identity, Date.now()].join('\0'), { flag })
  return path
}

describe.runIf(process.platform === 'linux')('a cluster', () => {
  it('that is still starting refuses other commands, and "down" ends its start', async () => {
    const { start, pid } = await startAndSuspend()
    expect(await type(1, 'up', ...FLAGS)).toContain(`is starting already (process ${pid})`)
    expect(await type(1, 'up', '--detach', ...FLAGS)).toContain('is starting already')
    expect(await type(1, 'restore')).toContain('Stop it first')
    expect(await type(1, 'status')).toContain('is starting')

    const copy = join(folder.path, 'copy')
    cpSync(directory().root, clusterDirectory('default', copy).root, { recursive: true })
    expect(await holderOf(clusterDirectory('default', copy))).toBeUndefined()

    const down = folder.run(['cluster', 'down'])
    expect(await down.exitCode).toBe(0)
    expect(down.output()).toContain('is stopped')
    expect(isAlive(pid)).toBe(false)
    await start.exitCode
  })

  it('gets one supervisor from two starts at once, and a new one after a crash, which gives way to a successor', async () => {
    const starts = [1, 2].map(() => folder.run(['up', '--detach', ...FLAGS]))
    expect((await Promise.all(starts.map(({ exitCode }) => exitCode))).sort()).toEqual([0, 1])
    const { supervisorPid } = readJsonFile<ClusterState>(directory().stateFile)!
    expect(locks()).toEqual([`.running-${supervisorPid}`])

    process.kill(supervisorPid, 'SIGKILL')
    await expect.poll(() => isAlive(supervisorPid)).toBe(false)
    const start = folder.run(['up', ...FLAGS])
    await start.says(/Ready in/)
    const state = readJsonFile<ClusterState>(directory().stateFile)!
    expect(locks()).toEqual([`.running-${state.supervisorPid}`])

    process.kill(state.supervisorPid, 'SIGSTOP')
    rmSync(join(directory().root, `.running-${state.supervisorPid}`))
    const successor = lockElsewhere()
    // As a member does that has lost its data. The supervisor must neither record that, nor start it again.
    process.kill(state.components['etcd-1']!.pid!, 'SIGKILL')
    process.kill(state.supervisorPid, 'SIGCONT')

    expect(await start.exitCode).toBe(1)
    expect(start.output()).toContain('was taken over by process 7 in the container or on the machine "devbox"')
    await expect.poll(() => Object.values(state.components).filter(({ pid }) => isAlive(pid!))).toEqual([])
    expect(readJsonFile(directory().stateFile)).toEqual(state)
    rmSync(successor)
    await type(0, 'down')
    expect(locks()).toEqual([])
  })

  it('that runs elsewhere is neither started, stopped nor restored from here', async () => {
    mkdirSync(directory().data, { recursive: true })
    const path = lockElsewhere()
    const refreshing = setInterval(lockElsewhere, 200)
    try {
      for (const command of [['up', ...FLAGS], ['down', '--delete-data'], ['status'], ['restore']]) {
        expect(await type(1, ...command)).toMatch(/Waiting up to a minute.*running elsewhere.*"devbox".*\/workspace/s)
      }
      expect(existsSync(directory().data)).toBe(true)
    } finally {
      clearInterval(refreshing)
      rmSync(path)
    }
  })

  it('is neither started nor deleted while another command changes it', async () => {
    mkdirSync(directory().data, { recursive: true })
    const lock = await lockCluster(directory(), 'command')
    expect(await type(1, 'up', ...FLAGS)).toContain('Another command is changing the cluster')
    // It begins after that start, because it would end a start that is just asking for the lock.
    const deletion = folder.run(['cluster', 'down', '--delete-data'])
    expect(await type(1, 'restore')).toContain('Another command is changing the cluster')
    expect(existsSync(directory().data)).toBe(true)
    if ('release' in lock) lock.release()
    expect(await deletion.exitCode).toBe(0)
    expect(existsSync(directory().root)).toBe(false)
  })
})
