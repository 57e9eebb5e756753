/** `subPath`: links that a pod writes into a volume cannot lead the kubelet out of it. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { usedBytes } from '#kubelet/given/volumes/empty-dir.ts'
import { openInside } from '#kubelet/given/volumes/open-inside.ts'
import { deleteFolder, runHere, unmountBelow } from '#kubelet/given/volumes/run-as-root.ts'
import { holdSubPaths } from '#kubelet/given/volumes/sub-path.ts'

let host: string
let volume: string
beforeEach(async () => {
  host = await mkdtemp(join(tmpdir(), 'sub-path-'))
  volume = join(host, 'volume')
  await mkdir(join(volume, 'web', 'pages'), { recursive: true })
  await writeFile(join(volume, 'web', 'pages', 'index'), 'from the volume')
  await mkdir(join(host, 'etc', 'pages'), { recursive: true })
  await writeFile(join(host, 'etc', 'pages', 'index'), 'from the host')
})
afterEach(() => rm(host, { recursive: true, force: true }))

/** The text that a container would read at this path. */
async function textAt(path: string): Promise<string> {
  const file = await openInside(volume, path)
  try {
    return await readFile(`/proc/self/fd/${file.fd}/index`, 'utf8')
  } finally {
    await file.close()
  }
}

describe.runIf(process.platform === 'linux')('a subPath', () => {
  it('follows links that stay in the volume, and no others', async () => {
    await symlink('web/pages', join(volume, 'current'))
    await symlink(join(host, 'etc'), join(volume, 'absolute'))
    await symlink('../etc/pages', join(volume, 'relative'))
    expect(await textAt('current')).toBe('from the volume')
    await expect(textAt('relative')).rejects.toThrow('subPath "relative" leads outside its volume')
    await expect(textAt('absolute/pages')).rejects.toThrow('leads outside its volume')
    // A missing folder is not created outside the volume, either.
    await expect(textAt('absolute/new')).rejects.toThrow('leads outside its volume')
    await expect(stat(join(host, 'etc', 'new'))).rejects.toThrow('ENOENT')
  })

  it('is created with the mode of its volume if it is missing', async () => {
    await (await openInside(volume, 'a/b/')).close()
    const modes = [volume, join(volume, 'a'), join(volume, 'a', 'b')].map(async (path) => (await stat(path)).mode)
    expect(new Set(await Promise.all(modes)).size).toBe(1)
  })

  describe('that a pod replaces by a link and back, in a loop', () => {
    let pod: ChildProcess
    beforeEach(async () => {
      // The kubelet may create the folder while it is missing. That new folder is then removed.
      const script = `const fs = require('node:fs'); process.chdir(process.argv[1]); process.stdout.write('started')
        const attempt = (change) => { try { change() } catch {} }
        for (;;) {
          attempt(() => fs.renameSync('web', 'aside'))
          attempt(() => fs.symlinkSync('../etc', 'web'))
          attempt(() => fs.unlinkSync('web'))
          attempt(() => fs.existsSync('aside') && fs.rmSync('web', { recursive: true }))
          attempt(() => fs.renameSync('aside', 'web'))
        }`
      pod = spawn(process.execPath, ['-e', script, volume], { stdio: ['ignore', 'pipe', 'inherit'] })
      await new Promise((resolve) => pod.stdout?.once('data', resolve))
    })
    afterEach(async () => {
      const ended = new Promise((resolve) => pod.once('exit', resolve))
      pod.kill('SIGKILL')
      await ended
    })

    it('never opens a folder of the host', async () => {
      const seen = new Set<string>()
      for (let attempt = 0; attempt < 40 || !seen.has('from the volume'); attempt++) {
        seen.add(await textAt('web/pages').catch((error: Error) => error.message.replace(/ENOENT.*/, 'ENOENT')))
      }
      expect(seen).not.toContain('from the host')
    })
  })

  it('is given to the runtime in a place that pods cannot reach, both as a folder and as a file', async () => {
    const pod: Pod = { spec: { containers: [], volumes: [{ name: 'v', emptyDir: {} }] } }
    const volumeMounts = ['', 'web', 'web/pages/index'].map((subPath) => ({ name: 'v', mountPath: '/x', subPath }))
    const mounts = volumeMounts.map(({ subPath }) => {
      return { hostPath: join(volume, subPath), containerPath: '/x', readonly: false }
    })
    const folder = join(host, 'places')
    const options = { folder, asRoot: runHere, mayMount: false }
    const held = await holdSubPaths(pod, { name: 'c', volumeMounts }, mounts, { v: volume }, options)
    const [whole, part, file] = held.mounts
    expect(whole).toEqual(mounts[0])
    expect(part).toMatchObject({ hostPath: join(folder, '1'), isOpenFolder: true })
    expect(await readFile(join(part!.hostPath, 'pages', 'index'), 'utf8')).toBe('from the volume')
    expect(await readFile(file!.hostPath, 'utf8')).toBe('from the volume')
    await held.release()
    await expect(stat(folder)).rejects.toThrow('ENOENT')
    expect(await textAt('web/pages'), 'the volume keeps its files').toBe('from the volume')
  })
})

it('deleting a folder spares the files of a mount that a killed kubelet has left in it', async ({ skip }) => {
  // This imitates a home folder on another disk.
  await mkdir(join(host, 'disk', 'pod', 'place'), { recursive: true })
  await symlink('disk', join(host, 'home'))
  const mounted = spawnSync('mount', ['--bind', volume, join(host, 'disk', 'pod', 'place')])
  if (mounted.status !== 0) skip('this user may not mount')
  await unmountBelow(join(host, 'home', 'pod'))
  await deleteFolder(join(host, 'home', 'pod'), runHere)
  expect(await textAt('web/pages')).toBe('from the volume')
})

it('measuring or deleting a volume does not follow the links in it', async () => {
  await writeFile(join(host, 'etc', 'large'), Buffer.alloc(1024 * 1024, 1))
  await symlink(join(host, 'etc'), join(volume, 'link'))
  expect(await usedBytes(volume)).toBeLessThan(1024 * 1024)
  await deleteFolder(volume, runHere)
  expect(await readFile(join(host, 'etc', 'pages', 'index'), 'utf8')).toBe('from the host')
  await expect(stat(volume)).rejects.toThrow('ENOENT')
})
