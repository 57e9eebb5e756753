/**
 * The engine runs on this machine here, so the tests can see what it has done to files that the kubelet could not.
 *
 * @module-tag slow
 */
import { mkdir, mkdtemp, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import { checkedHostPath } from '#kubelet/given/volumes/volumes.ts'
import { describeWith } from '#testing/tools.ts'
import { ensureImages } from '../images/ensure-images.ts'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { CLUSTER_LABEL } from '../network/network.ts'
import { engineFiles } from './engine-files.ts'

const cluster = `engine-files-${process.pid}`

describeWith(['docker'], "the files of the engine's machine", () => {
  const docker = new Dockerode()
  const files = engineFiles(docker, cluster, '/not/shared')
  let machine: string
  let volume: string

  beforeAll(() => ensureImages(docker))
  beforeEach(async () => {
    machine = await mkdtemp(join(tmpdir(), 'engine-files-'))
    volume = join(machine, 'volume')
    await mkdir(join(volume, 'part'), { recursive: true })
    await writeFile(join(volume, 'part', 'file'), 'of the volume')
    await mkdir(join(machine, 'private'))
    await writeFile(join(machine, 'private', 'file'), 'of the machine')
  })
  afterEach(async () => {
    await rm(machine, { recursive: true })
    const filters = { label: [`${CLUSTER_LABEL}=${cluster}`] }
    await expect.poll(() => docker.listContainers({ all: true, filters })).toEqual([])
  })

  it('have the type that a hostPath demands, or are created', async () => {
    const check = (type: string, path: string) => checkedHostPath({ type, path: join(machine, path) }, files)
    await check('Directory', 'private')
    await check('File', 'private/file')
    await expect(check('File', 'private')).rejects.toThrow('is not a file')
    await expect(check('Directory', 'missing')).rejects.toThrow('is not a directory')
    await check('DirectoryOrCreate', 'folder')
    await check('FileOrCreate', 'empty')
    expect((await readdir(machine)).sort()).toEqual(['empty', 'folder', 'private', 'volume'])
    expect((await stat(join(machine, 'empty'))).isFile()).toBe(true)
  })

  it('stay mounted as a subPath when its path becomes a link, and are kept after the mount', async () => {
    const mounted = await files.mountFolder(volume, 'part')
    await rename(join(volume, 'part'), join(volume, 'aside'))
    await symlink('../private', join(volume, 'part'))
    const access = { Binds: [`${mounted.path}:/part`] }
    const { output } = await runInContainer(docker, {
      image: PAUSE_IMAGE,
      command: ['cat', '/part/file'],
      label: {},
      access,
    })
    await mounted.unmount()
    expect(output).toBe('of the volume')
    expect(await readFile(join(volume, 'aside', 'file'), 'utf8')).toBe('of the volume')
  })

  it('are not mounted through a link that leaves the volume', async () => {
    await symlink('../private', join(volume, 'relative'))
    // For the container that checks the mount, these two lead to folders that exist.
    await mkdir(join(machine, 'part'))
    await symlink('../part', join(volume, 'mounted'))
    await symlink('..', join(volume, 'above'))
    for (const name of ['relative', 'mounted', 'above']) {
      await expect(files.mountFolder(volume, name)).rejects.toThrow(`subPath "${name}" leads outside its volume`)
    }
    expect(await readdir(join(machine, 'private'))).toEqual(['file'])
  })

  it('are refused with the same message each time if the engine cannot mount them', async () => {
    const refusal = 'The engine cannot mount subPath "part/file" as a folder. Mount the whole volume.'
    await expect(files.mountFolder(volume, 'part/file')).rejects.toHaveProperty('message', refusal)
  })
})
