import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ensureHostImage, HOST_IMAGE, hasHostImage } from './host-image.ts'

const BASE = 'mirror.example/node:22'
const PROXIES = {
  default: { httpProxy: 'http://127.0.0.1:1', noProxy: 'localhost' },
  'unix:///second.sock': { httpsProxy: 'http://127.0.0.1:2' },
}
/** In Base64, it has characters that differ between the two alphabets. */
const PASSWORD = '???>>>'
const AUTHS = { 'mirror.example': { auth: btoa(`me:${PASSWORD}`) }, 'other.example': { auth: btoa('me:other') } }

interface BuildOptions {
  readonly labels: Record<string, string>
  readonly abortSignal: AbortSignal
  readonly registryconfig?: { readonly base64: string }
}

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'docker-config-'))
  vi.stubEnv('DOCKER_CONFIG', folder)
  vi.stubEnv('CLUSTER_BASE_IMAGE', BASE)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

function configure(config: object): void {
  writeFileSync(join(folder, 'config.json'), JSON.stringify(config))
}

/** An engine on ARM. @param images the CPU of each image that it has */
function mockEngine(answer: (options: BuildOptions) => Readable, images: Record<string, string> = {}) {
  const builds: BuildOptions[] = []
  const docker = {
    version: async () => ({ Arch: 'arm64' }),
    info: async () => ({}),
    listImages: async () => builds.map(({ labels }) => ({ Labels: labels })),
    getImage: (name: string) => ({
      inspect: () =>
        images[name] ? Promise.resolve({ Architecture: images[name] }) : Promise.reject(new Error('404')),
    }),
    async buildImage(_context: unknown, options: BuildOptions) {
      builds.push(options)
      return answer(options)
    },
  } as never
  return { docker, builds, build: () => ensureHostImage(docker, () => {}) }
}

const success = () => Readable.from('{"stream": "Successfully built"}')
const failure = (message: string) => Readable.from(JSON.stringify({ errorDetail: { message } }))

it('does not keep the image that version 2.0 has built on Node 24', async () => {
  vi.stubEnv('CLUSTER_BASE_IMAGE', '')
  const { docker, builds, build } = mockEngine(success)
  const labels = {
    'brain-and-muscle.host-recipe': 'e29335482cff54fc2c76232f577d55b4db5fe56ddf77f55357a057824e18993d',
    'brain-and-muscle.host-base': 'node:24-bookworm-slim',
  }
  builds.push({ labels, abortSignal: AbortSignal.abort() })
  expect(await hasHostImage(docker)).toBe(false)

  builds.pop()
  await build()
  expect(await hasHostImage(docker)).toBe(true)
})

it.each([
  [
    'unix:///first.sock',
    {
      http_proxy: 'http://127.0.0.1:1',
      HTTP_PROXY: 'http://127.0.0.1:1',
      no_proxy: 'localhost',
      NO_PROXY: 'localhost',
    },
  ],
  ['unix:///second.sock', { https_proxy: 'http://127.0.0.1:2', HTTPS_PROXY: 'http://127.0.0.1:2' }],
])('the first build on %s gets the proxies that "docker build" would get', async (address, expected) => {
  configure({ proxies: PROXIES })
  vi.stubEnv('DOCKER_HOST', address)
  const { build, builds } = mockEngine(() => Readable.from('{"error": "apt-get has failed"}'))
  await expect(build()).rejects.toThrow(`"proxies" in ${join(folder, 'config.json')}`)
  expect(builds[0]).toHaveProperty('buildargs', expected)
})

it('a build fails if the engine reports its error only in errorDetail', async () => {
  await expect(mockEngine(() => failure('no space left')).build()).rejects.toThrow('no space left')
})

it("a build gets the login for the base image's registry, and no other", async () => {
  configure({ auths: AUTHS })
  const { build, builds } = mockEngine(success)
  await build()
  const header = builds[0]!.registryconfig!.base64
  expect(header).toMatch(/^[\w-]+=*$/)
  expect(JSON.parse(Buffer.from(header, 'base64url').toString())).toEqual({
    'mirror.example': { serveraddress: 'mirror.example', username: 'me', password: PASSWORD },
  })
})

it('a build is repeated without the login if the registry refuses that', async () => {
  configure({ auths: AUTHS })
  const { build, builds } = mockEngine(({ registryconfig }) => (registryconfig ? failure('unauthorized') : success()))
  await build()
  expect(builds).toHaveLength(2)
})

it('a base image for another CPU is downloaded again, and one for the right CPU is not', async () => {
  const intel = mockEngine(success, { [BASE]: 'amd64' })
  await intel.build()
  expect(intel.builds[0]).toMatchObject({ pull: true, platform: 'linux/arm64' })
  const arm = mockEngine(success, { [BASE]: 'arm64' })
  await arm.build()
  expect(arm.builds[0]).not.toHaveProperty('pull')
})

it.each([
  ['arm64', true],
  ['amd64', false],
])('an engine on ARM keeps a host image for %s: %s', async (cpu, isKept) => {
  const { docker, build } = mockEngine(success, { [HOST_IMAGE]: cpu })
  await build()
  expect(await hasHostImage(docker)).toBe(isKept)
})

it('a build may be slow, but it is ended when it stalls', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const progress = new PassThrough()
  const { build, builds } = mockEngine(() => progress)
  const failed = expect(build()).rejects.toThrow('The download made no progress for 300 seconds.')
  while (builds.length === 0) await new Promise(setImmediate)
  const report = (current: number) =>
    progress.write(`${JSON.stringify({ status: 'Downloading', progressDetail: { current } })}\n`)
  for (let minute = 0; minute < 10; minute++) {
    report(minute)
    await vi.advanceTimersByTimeAsync(60_000)
  }
  expect(builds[0]!.abortSignal.aborted).toBe(false)
  // The containerd store repeats its last line.
  for (let minute = 0; minute < 5; minute++) {
    report(9)
    await vi.advanceTimersByTimeAsync(60_000)
  }
  await failed
  expect(builds[0]!.abortSignal.aborted).toBe(true)
})
