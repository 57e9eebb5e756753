/** A laptop with Docker Desktop for Linux: the user has a Docker context, and the machine has no `dockerd`. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { writeFiles } from '#kit/system/file-tree.ts'
import { createEngineClient } from '../../engine/engine-client.ts'
import { obstacleToInstalling } from '../../engine/ensure-docker-engine.ts'
import type { Boot } from '../boot-context.ts'
import { findPlace } from './find-place.ts'

let home: string
let programs: string[]

vi.mock('../../images/host-program.ts', async (original) => ({
  ...(await original<object>()),
  findProgram: async (name: string) => (programs.includes(name) ? `/usr/bin/${name}` : undefined),
  runProgram: async () => ({ ok: true, stdout: `ada:x:54321:54321::${home}:/bin/sh\n`, stderr: '' }),
}))
// The machine that runs this test may have Docker Desktop.
vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>()
  return { ...fs, existsSync: (path: string) => path !== '/opt/docker-desktop' && fs.existsSync(path) }
})

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'home-'))
  programs = ['apt-get']
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  rmSync(home, { recursive: true })
})

describe.runIf(process.platform === 'linux')('with Docker Desktop for Linux', () => {
  it('--runtime containerd refuses the engine, and does not advise sudo', async () => {
    vi.spyOn(process, 'getuid').mockReturnValue(54_321)
    vi.stubEnv('DOCKER_HOST', `unix://${home}/desktop.sock`)
    const boot = { options: { runtime: 'containerd' }, docker: createEngineClient() } as Boot
    const message = await findPlace(boot).then(String, String)
    expect(message).toContain('needs a Docker engine that runs as root on this machine')
    expect(message).not.toContain('sudo')
  })

  it.each([
    [{ '.docker/config.json': '{"currentContext": "desktop-linux"}' }, 'the Docker context "desktop-linux"'],
    [{ '.docker/desktop/settings.json': '{}' }, 'Docker Desktop'],
    [{ '.docker/config.json': '{"currentContext": "default"}' }, undefined],
  ])('an engine is installed under sudo only if the user has none: %j', async (files, engine) => {
    writeFiles(home, Object.entries(files))
    vi.spyOn(process, 'getuid').mockReturnValue(0)
    vi.stubEnv('DOCKER_HOST', undefined)
    vi.stubEnv('SUDO_UID', '54321')
    expect(await obstacleToInstalling('silent')).toEqual(engine && expect.stringContaining(`(${engine})`))
    // Rootless Docker brings this program, and root must not start it either.
    programs.push('dockerd')
    expect(await obstacleToInstalling('silent')).toEqual(engine && expect.stringContaining(`(${engine})`))
  })
})
