import { spawn, spawnSync } from 'node:child_process'
import { chmodSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { bundle } from '#loading/bundle.mjs'
import { clusterDirectory, createDirectories, writeJsonFile } from '../data/cluster-directory.ts'
import { lastStartOf, recordStart } from '../data/last-start.ts'
import { tearDown } from '../operations/teardown.ts'
import { openControlSocket } from './control-socket.ts'
import { orphanedComponents, readState, runningState } from './running-state.ts'
import { startCommand } from './start-command.ts'

it.runIf(process.platform === 'linux')('finds processes of the cluster on a machine without ps', async () => {
  const base = mkdtempSync(join(tmpdir(), 'teardown-'))
  const directory = clusterDirectory('small', base)
  createDirectories(directory)
  const wait = 'setInterval(() => {}, 1000)'
  const ours = spawn(process.execPath, ['-e', wait, join(directory.programs, 'etcd.mjs')])
  // An editor or a pager may have got the id of a component.
  const stranger = spawn(process.execPath, ['-e', wait, directory.logFile('etcd')])
  onTestFinished(() => {
    ours.kill()
    stranger.kill()
    vi.unstubAllEnvs()
    rmSync(base, { recursive: true })
  })
  const components = { etcd: { pid: ours.pid }, kubelet: { pid: stranger.pid } }
  writeJsonFile(directory.stateFile, { supervisorPid: stranger.pid, components })
  vi.stubEnv('PATH', '')
  await expect.poll(() => orphanedComponents(directory)).toEqual([{ name: 'etcd', pid: ours.pid }])
})

/** A cluster whose `state.json` names a process that runs with these arguments. */
function clusterWith(args: readonly string[], controlSocket?: string) {
  const base = mkdtempSync(join(tmpdir(), 'running-state-'))
  const directory = clusterDirectory('finale', base)
  createDirectories(directory)
  const supervisor = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)', ...args])
  onTestFinished(() => {
    supervisor.kill()
    vi.unstubAllEnvs()
    rmSync(base, { recursive: true })
  })
  // `tearDown` also looks for containers.
  vi.stubEnv('DOCKER_HOST', `unix://${join(base, 'no-engine')}`)
  writeJsonFile(directory.stateFile, { supervisorPid: supervisor.pid, controlSocket, components: {} })
  return { directory, supervisor }
}

it('a supervisor is found by its socket, whatever its command line, and only while it listens', async () => {
  const socket = await openControlSocket(() => expect.fail('Nobody has asked to stop.'))
  const { directory, supervisor } = clusterWith([], socket!.path)
  expect(await runningState(directory)).toMatchObject({ supervisorPid: supervisor.pid })
  socket!.close()
  expect(await runningState(directory)).toBeUndefined()
})

it('a supervisor is asked to stop through its socket', async () => {
  const onStop = vi.fn(() => void supervisor.kill('SIGKILL'))
  const socket = await openControlSocket(onStop)
  onTestFinished(() => socket!.close())
  const { directory, supervisor } = clusterWith([], socket!.path)
  expect(await tearDown(directory)).toMatchObject({ found: 'running' })
  expect(onStop).toHaveBeenCalledOnce()
})

it('containers count as left if the supervisor is killed and the engine does not answer', async () => {
  const socket = await openControlSocket(() => void supervisor.kill('SIGKILL'))
  onTestFinished(() => socket!.close())
  const { directory, supervisor } = clusterWith([], socket!.path)
  const engine = process.env.DOCKER_HOST!
  recordStart(directory, engine)
  expect(await tearDown(directory)).toMatchObject({ found: 'running', unreachedEngine: engine })
})

it.runIf(process.getuid)('only the owner may use the socket of a supervisor, whatever the umask', async () => {
  const umask = process.umask(0)
  onTestFinished(() => void process.umask(umask))
  const socket = await openControlSocket(() => expect.fail('Nobody has asked to stop.'))
  onTestFinished(() => socket!.close())
  expect(statSync(socket!.path).mode & 0o777).toBe(0o700)
  expect(process.umask(0)).toBe(0)
})

it('the id of a supervisor in another container is never signalled, even if its socket can be reached', async () => {
  const socket = await openControlSocket(() => {})
  onTestFinished(() => socket!.close())
  const { directory, supervisor: bystander } = clusterWith([], socket!.path)
  writeJsonFile(directory.stateFile, { ...readState(directory), pidNamespace: 'pid:[1]' })
  const kill = vi.spyOn(process, 'kill')
  onTestFinished(() => kill.mockRestore())
  expect(await tearDown(directory)).toMatchObject({ found: 'nothing' })
  expect(kill.mock.calls.filter(([pid, signal]) => pid === bystander.pid && signal !== 0)).toEqual([])
})

it('the supervisor of another cluster is not taken for one that has crashed', async () => {
  const { directory, supervisor } = clusterWith([join(repositoryRoot, '.lab/commands/cli/up.mjs')])
  const startedAt = '2020-01-01T00:00:00.000Z'
  for (const supervisorPid of [supervisor.pid, process.pid]) {
    writeJsonFile(directory.stateFile, { supervisorPid, startedAt, components: {} })
    expect(await runningState(directory)).toBeUndefined()
  }
})

it.runIf(process.getuid)('a cluster of another user is not taken for one that does not run', async () => {
  const base = mkdtempSync(join(tmpdir(), 'another-user-'))
  onTestFinished(() => rmSync(base, { recursive: true }))
  const directory = clusterDirectory('small', base)
  createDirectories(directory)
  chmodSync(directory.root, 0o555)
  // The other user need not be able to read the repository.
  const program = join(base, 'program.mjs')
  chmodSync(base, 0o755)
  const contents = `import { runningState } from './running-state.ts'\nawait runningState(${JSON.stringify(directory)})`
  const stdin = { contents, resolveDir: import.meta.dirname }
  writeFileSync(program, (await bundle({ runsIn: 'node', stdin })).text)
  const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {}
  const { stderr } = spawnSync(process.execPath, [program], { ...user, cwd: base, encoding: 'utf8' })
  chmodSync(directory.root, 0o755)
  expect(stderr).toContain(`EACCES: permission denied, access '${directory.root}'`)
})

it.runIf(process.platform === 'linux')('leaves a crashed cluster with containerd to root', async () => {
  const base = mkdtempSync(join(tmpdir(), 'own-runtime-'))
  const directory = clusterDirectory('default', base)
  createDirectories(directory)
  const getuid = vi.spyOn(process, 'getuid').mockReturnValue(1000)
  onTestFinished(() => {
    getuid.mockRestore()
    rmSync(base, { recursive: true })
  })
  // The two records as version 1.3 writes them.
  const components = { 'containerd-node-1': { restarts: 0 } }
  writeJsonFile(directory.stateFile, { supervisorPid: 0, folder: directory.root, runtime: 'containerd', components })
  const lastStart = { folder: directory.root, engine: 'unix:///var/run/docker.sock', runtime: 'containerd' }
  writeJsonFile(join(directory.root, 'last-start.json'), lastStart)

  await expect(tearDown(directory)).rejects.toThrow('sudo env "PATH=$PATH" npm run cluster -- down')
  expect(startCommand(directory)).toBe('npm start -- --runtime containerd')
  expect(lastStartOf(directory)?.runtime).toBe('containerd')

  // Version 1.4 also records the cloud.
  writeJsonFile(directory.stateFile, { supervisorPid: 0, runtime: 'docker', cloud: true, components })
  expect(startCommand(directory)).toBe('npm start -- --cloud')
})
