/**
 * A cluster's data belongs to one folder and one engine, whatever happens to either. The engines are mocks.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { clusterDirectory, createDirectories, readJsonFile, writeJsonFile } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import { recordFailure, recordStart } from '#cluster/data/last-start.ts'
import { inodeOf } from '#cluster/data/other-folders.ts'
import { claimVolume, ensureVolume, volumeOf } from '#cluster/host/host-volume.ts'
import { CLUSTER_LABEL, FOLDER_LABEL } from '#cluster/network/network.ts'
import { claimClusterNetwork, refuseSecondCopy } from '#cluster/network/ownership.ts'
import { problemAtEngine } from '#cluster/operations/engine-problems.ts'
import { runningState } from '#cluster/processes/running-state.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { isAlive } from '#kit/system/processes.ts'
import { createKitFolder, type KitFolder } from '#tests/testing/kit-folder.ts'
import { type MockEngine, startMockEngine } from '#tests/testing/mock-engine.ts'

const START = join(repositoryRoot, 'cli/start.mjs')

let home: KitFolder
let engine: MockEngine
let otherEngine: MockEngine

beforeEach(async () => {
  home = createKitFolder()
  engine = await startMockEngine()
  otherEngine = await startMockEngine()
  vi.stubEnv('DOCKER_HOST', engine.address)
})
afterEach(() => {
  vi.unstubAllEnvs()
  engine.stop()
  otherEngine.stop()
  home.remove()
})

const pathOf = (kit: string) => join(home.path, kit)
const clusterIn = (kit: string) => clusterDirectory('default', pathOf(kit))
const copy = (from: string, to: string) => cpSync(pathOf(from), pathOf(to), { recursive: true })
const rename = (from: string, to: string) => renameSync(pathOf(from), pathOf(to))

/** Types `npm run cluster -- …` in this copy of the kit, and resolves with the output. */
async function type(kit: string, words: string): Promise<string> {
  const run = home.shell(`mkdir -p ${kit} && cd ${kit} && '${process.execPath}' '${START}' cluster ${words}`)
  await run.exitCode
  return run.output()
}

/** What a start with the components in a container does with the data. */
async function start(kit: string, { docker, address } = engine) {
  const directory = clusterIn(kit)
  const warnings: string[] = []
  await claimVolume(docker, directory, (warning) => warnings.push(warning))
  createDirectories(directory)
  writeJsonFile(directory.layoutFile, { dockerName: 'default', network: { subnet: '10.244.0.0/16' } })
  recordStart(directory, address)
  const { name: volume } = await ensureVolume(docker, directory)
  return { volume, said: warnings.join('\n') }
}

function addContainers(kit: string, isStopped = false): void {
  const Labels = { [CLUSTER_LABEL]: 'default' }
  engine.items.networks.push({ Name: 'bm-default', Labels: { ...Labels, [FOLDER_LABEL]: clusterIn(kit).root } })
  engine.items.containers.push(
    { Name: 'bm-default-node-1', Labels, isStopped },
    { Name: 'bm-default-node-2', Labels, isStopped },
  )
}

describe.runIf(process.platform === 'linux')('a copy of the folder', () => {
  it('starts empty, with a volume of its own, and says so', async () => {
    const { volume } = await start('original')
    copy('original', 'copy')
    const second = await start('copy')
    expect(second.volume).not.toBe(volume)
    expect(second.said).toContain(`starts empty, because its folder is a copy`)
    expect(await start('original')).toEqual({ volume, said: '' })
  })

  it('with the components on this machine, starts only while its original is stopped', async () => {
    for (const kit of ['original', 'unrelated']) {
      createDirectories(clusterIn(kit))
      writeFileSync(join(clusterIn(kit).pki, 'ca.crt'), `the authority of ${kit}`)
    }
    copy('original', 'copy')
    const check = (kit: string) => refuseSecondCopy(engine.docker, clusterIn(kit))
    await expect(check('copy')).resolves.toBeUndefined()
    addContainers('original')
    await expect(check('copy')).rejects.toThrow(`type in ${pathOf('original')}: npm run cluster -- down`)
    for (const kit of ['original', 'unrelated', 'new']) await expect(check(kit)).resolves.toBeUndefined()
  })

  it('deletes neither the containers nor the data of the original', async () => {
    const { volume } = await start('original')
    addContainers('original')
    copy('original', 'copy')
    expect(await type('copy', 'down --delete-data')).toContain(`${volume} stays, because it belongs to`)
    expect(engine.names('volumes')).toEqual([volume])
    expect(engine.names('containers')).toHaveLength(2)
  })

  it('does not delete the data of an original that has been renamed', async () => {
    const { volume } = await start('original')
    copy('original', 'copy')
    rename('original', 'renamed')
    expect(await type('copy', 'down --delete-data')).toContain('The data stays')
    expect(await start('renamed')).toMatchObject({ volume })
  })

  it('does not share the volume with an original that has been renamed', async () => {
    const { volume } = await start('original')
    copy('original', 'copy')
    rename('original', 'renamed')
    expect(await start('renamed')).toMatchObject({ volume })
    expect((await start('copy')).volume).not.toBe(volume)
  })

  it('takes the volume of an original that it cannot find only after the command that it names', async () => {
    const { volume } = await start('original')
    copy('original', 'copy')
    expect(await type('copy', `adopt ${volume}`)).toContain('belongs to')
    rename('original', 'renamed')
    await expect(start('copy')).rejects.toThrow(`npm run cluster -- adopt ${volume}`)
    await type('copy', `adopt ${volume}`)
    expect(await type('renamed', 'down --delete-data')).toContain(`${volume} stays`)
    expect(await start('copy')).toEqual({ volume, said: '' })
  })

  it("does not delete the original's data from the original's path", async () => {
    const { volume } = await start('kit')
    rename('kit', 'kit.old')
    copy('kit.old', 'kit')
    expect(await type('kit', 'down --delete-data')).toContain('The data stays')
    expect(await start('kit.old')).toMatchObject({ volume })
  })

  it('does not take a volume that is in use, even if it cannot see the original', async () => {
    const { volume } = await start('original')
    engine.items.containers.push({ Name: 'bm-default-host', Labels: {}, volume })
    rename('original', 'copy')
    await expect(start('copy')).rejects.toThrow('still uses the Docker volume')
  })
})

describe.runIf(process.platform === 'linux')('a renamed folder', () => {
  it('keeps its data, also beside a new kit under the old name, and deletes only its own', async () => {
    const { volume } = await start('kit')
    rename('kit', 'renamed')
    const fresh = await start('kit')
    expect(await start('renamed')).toEqual({ volume, said: expect.stringContaining('keeps its data') })
    expect(await type('renamed', 'down --delete-data')).toContain('its data is deleted')
    expect(engine.names('volumes')).toEqual([fresh.volume])
  })

  it('names the cause and the containers after a restart of the engine, and removes them', async () => {
    const { volume } = await start('kit')
    addContainers('kit')
    recordFailure(clusterIn('kit'), 'The engine has restarted.')
    rename('kit', 'renamed')
    expect(await type('renamed', 'status')).toMatch(/The engine has restarted.*has left 2 containers/s)
    expect(await type('renamed', 'down --delete-data')).toContain(`npm run cluster -- clean ${volume}`)
    await type('renamed', `clean ${volume}`)
    expect(engine.items).toEqual({ volumes: [], networks: [], containers: [], images: [] })
  })

  it('does not start empty if the cluster itself has been renamed', async () => {
    await start('kit')
    rename('kit/.cluster/default', 'kit/.cluster/backup')
    const claimed = claimVolume(engine.docker, clusterDirectory('backup', pathOf('kit')), () => {})
    await expect(claimed).rejects.toThrow('back to "default"')
  })
})

describe.runIf(process.platform === 'linux')('the volume of a released version', () => {
  const volume = 'bm-default-0a1b2c3d'

  /** As e8ec336a and 2dae8ae9 have written it, or with the inode as d796a670 has. */
  function writeReleased(hasInode: boolean): void {
    const directory = clusterIn('kit')
    createDirectories(directory)
    const later = hasInode ? { engine: engine.address, inode: inodeOf(directory.root) } : {}
    writeJsonFile(join(directory.root, 'volume.json'), { name: volume, etcdMembers: 3, ...later })
    engine.items.volumes.push({ Name: volume, Labels: { 'brain-and-muscle.folder': directory.root } })
  }

  it.each([false, true])('is opened and deleted by its folder, and not by a copy (inode: %s)', async (hasInode) => {
    writeReleased(hasInode)
    copy('kit', 'copy')
    expect(await start('kit')).toEqual({ volume, said: '' })
    rename('kit', 'renamed')
    rename('copy', 'kit')
    await expect(start('kit')).rejects.toThrow('may be a copy')
    await start('renamed')
    await type('renamed', 'down --delete-data')
    expect(engine.names('volumes')).toEqual([])
  })

  it('follows a renamed folder that has its inode', async () => {
    writeReleased(true)
    rename('kit', 'renamed')
    copy('renamed', 'kit')
    await expect(start('kit')).rejects.toThrow('may be a copy')
    expect(await start('renamed')).toMatchObject({ volume })
  })

  it('follows a renamed folder without an inode when the user says so', async () => {
    writeReleased(false)
    rename('kit', 'renamed')
    await expect(start('renamed')).rejects.toThrow(`adopt ${volume}`)
    await type('renamed', `adopt ${volume}`)
    expect(await start('renamed')).toEqual({ volume, said: '' })
  })
})

describe.runIf(process.platform === 'linux')('adopt', () => {
  it("gives a copy that has started the deleted original's data, and can be undone", async () => {
    const { volume } = await start('original')
    copy('original', 'copy')
    const own = await start('copy')
    rmSync(pathOf('original'), { recursive: true })
    expect(await type('copy', `adopt ${volume}`)).toContain(`${own.volume}, has not been changed`)
    expect(volumeOf(clusterIn('copy'))).toMatchObject({ name: volume })
    await type('copy', `adopt ${own.volume}`)
    expect(await start('copy')).toEqual({ volume: own.volume, said: '' })
  })

  it('is offered to a new clone, and gives it the data under the same name only', async () => {
    const { volume } = await start('kit')
    rmSync(pathOf('kit'), { recursive: true })
    expect(await type('kit', 'down')).toContain(`npm run cluster -- adopt ${volume}`)
    expect(await type('kit', `adopt ${volume} --name other`)).toContain('with another name')
    expect(await type('kit', `adopt ${volume}`)).toContain('now has the data')
    expect(await start('kit')).toEqual({ volume, said: '' })
  })
})

describe.runIf(process.platform === 'linux')('a damaged volume.json', () => {
  it.each(['{"na', '{}'])('neither offers the volume for removal nor starts empty: %s', async (text) => {
    const { volume } = await start('kit')
    writeFileSync(join(clusterIn('kit').root, 'volume.json'), text)
    expect(await type('other', `clean ${volume}`)).toContain('nothing was removed')
    await expect(start('kit')).rejects.toThrow(/is damaged.*adopt VOLUME/)
    await type('kit', `adopt ${volume}`)
    expect(await start('kit')).toEqual({ volume, said: '' })
  })
})

describe.runIf(process.platform === 'linux')('a deleted folder', () => {
  it('has left things that "down" names, and that only "clean" removes', async () => {
    const { volume } = await start('kit')
    addContainers('kit', true)
    const other = await start('other')
    rmSync(pathOf('kit'), { recursive: true })
    const said = await type('other', 'down')
    expect(engine.names('containers')).toHaveLength(2)
    const commands = said.match(/(?<=npm run cluster -- )clean \S+/g)!
    expect(commands).toEqual(['clean bm-default', `clean ${volume}`])
    for (const command of commands) await type('other', command)
    expect(await type('third', `clean ${other.volume}`)).toContain('nothing was removed')
    expect(engine.items).toMatchObject({ volumes: [{ Name: other.volume }], networks: [], containers: [] })
  })

  it('is not cleaned while its containers run', async () => {
    await start('kit')
    addContainers('kit')
    rmSync(pathOf('kit'), { recursive: true })
    const said = await type('other', 'clean bm-default')
    expect(said).toMatch(/still runs.*"docker stop bm-default-node-1 bm-default-node-2"/s)
    expect(engine.names('containers')).toHaveLength(2)
  })

  it('has no data of which "down" could say that it is deleted', async () => {
    expect(await type('kit', 'down --delete-data')).toContain('no data was deleted')
  })
})

describe.runIf(process.platform === 'linux')('an engine', () => {
  it('without the volume does not start an empty cluster, and does not say that the data is deleted', async () => {
    const { volume } = await start('kit')
    vi.stubEnv('DOCKER_HOST', otherEngine.address)
    await expect(start('kit', otherEngine)).rejects.toThrow(`It was last on the engine at ${engine.address}`)
    const said = await type('kit', 'down --delete-data')
    expect(said).not.toContain('data is deleted')
    expect(said).toContain(`npm run cluster -- clean ${volume}`)
    vi.stubEnv('DOCKER_HOST', engine.address)
    await type('kit', `clean ${volume}`)
    expect(engine.names('volumes')).toEqual([])
  })

  it.each([
    ['network bm-default has active endpoints', 403],
    ['"bm-default" has associated containers with it: network is being used', 500],
  ])('that keeps an empty network is quoted, and the next start has that network: %s', async (refusal, status) => {
    await start('kit')
    addContainers('kit')
    const IPAM = { Config: [{ Subnet: '10.249.0.0/16' }] }
    Object.assign(engine.items.networks[0]!, { refusal, refusalStatus: status, IPAM })
    const said = await type('kit', 'down --delete-data')
    for (const text of ['its data is deleted', refusal, 'restart Docker']) expect(said).toContain(text)
    expect([engine.names('containers'), engine.names('volumes')]).toEqual([[], []])
    expect(existsSync(clusterIn('kit').root)).toBe(false)
    const network = await claimClusterNetwork(engine.docker, clusterIn('kit'), { avoid: [] })
    expect(network).toMatchObject({ dockerName: 'default', subnet: '10.249.0.0/16' })
  })

  it('whose volumes were pruned starts an empty cluster only after the command that it names', async () => {
    await start('kit')
    engine.items.volumes = []
    await expect(start('kit')).rejects.toThrow(/docker volume prune.*npm run cluster -- down --delete-data/s)
    await type('kit', 'down --delete-data')
    expect(await start('kit')).toMatchObject({ said: '' })
  })

  it('is named if its images were pruned under a running cluster, or if the terminal uses another one', async () => {
    await start('kit')
    const directory = clusterIn('kit')
    writeJsonFile(directory.stateFile, { supervisorPid: process.pid, runtime: 'docker', components: {} })
    for (const image of ['pause:1', 'demo:1', 'shop:1', 'shop:2']) {
      engine.items.images.push({ Name: `brain-and-muscle/${image}`, Labels: {} })
    }
    expect(await problemAtEngine(engine.docker, directory)).toContain('prune --all": brain-and-muscle/shop:3.')
    engine.items.images.push({ Name: 'brain-and-muscle/shop:3', Labels: {} })
    expect(await problemAtEngine(engine.docker, directory)).toBeUndefined()
    vi.stubEnv('DOCKER_HOST', otherEngine.address)
    expect(await problemAtEngine(otherEngine.docker, directory)).toContain(
      `runs on the Docker engine at ${engine.address}`,
    )
  })
})

describe.runIf(process.platform === 'linux')('a cluster that runs', () => {
  it('is not stopped from a copy of its folder, and stops whole when its folder is renamed', async () => {
    const flags = '--small --name default --runtime fake --nodes 1'
    const up = home.shell(`mkdir kit && cd kit && '${process.execPath}' '${START}' up ${flags}`, { HOME: home.path })
    onTestFinished(() => void spawnSync('kill', ['--', `-${up.process.pid}`]))
    await up.says(/Things to try/)
    const { components } = readJsonFile<ClusterState>(clusterIn('kit').stateFile)!
    const pids = Object.values(components).flatMap(({ pid }) => pid ?? [])

    createDirectories(clusterIn('copy'))
    cpSync(clusterIn('kit').stateFile, clusterIn('copy').stateFile)
    expect(await type('copy', 'down')).toContain('was not running')
    expect(await runningState(clusterIn('kit'))).toBeDefined()

    rename('kit', 'renamed')
    process.kill(components['kube-scheduler']!.pid!, 'SIGKILL')
    expect(await up.exitCode).toBe(1)
    expect(up.output()).toMatch(/has been moved or deleted.*Stopped: no container, network or process is left/s)
    expect(pids.filter(isAlive)).toEqual([])
    expect(existsSync(join(clusterIn('renamed').data, 'etcd-1'))).toBe(true)
  })
})
