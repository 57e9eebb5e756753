/**
 * The container for submitted code runs none when something of its wall is missing.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { DEMO_IMAGE } from '#cluster/images/recipes.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { buildPrograms } from '../judge/judge-program.ts'
import { PROGRAM } from '../judge/rpc/program-name.ts'
import { CODE_MEMORY_BYTES, type Request } from '../judge/sandbox/pod-isolation.ts'

const LAUNCHER = 'checker/cluster/launcher.mjs'
const API_PORT = 6443
const docker = new Dockerode()
const place = mkdtempSync(join(tmpdir(), 'launcher-'))

beforeAll(async () => {
  await ensureImages(docker, undefined, [DEMO_IMAGE])
  await buildPrograms(repositoryRoot, [LAUNCHER], place)
})
afterAll(() => rmSync(place, { recursive: true, force: true }))

/** What the launcher answers. Without a request, it only says whether there is a wall. */
async function answerIn(name: string, change: Dockerode.HostConfig, request: Request = null): Promise<string> {
  const [shared, nothing] = ['shared', 'nothing'].map((folder) => join(place, name, folder)) as [string, string]
  for (const folder of [shared, nothing]) mkdirSync(folder, { recursive: true })
  const { Binds = [`${nothing}:/kit:ro`], ...rest } = change
  const container = await docker.createContainer({
    Image: DEMO_IMAGE,
    Entrypoint: ['node', `/programs/${LAUNCHER}`],
    Env: ['KUBERNETES_SERVICE_HOST=127.0.0.1', `KUBERNETES_SERVICE_PORT=${API_PORT}`],
    HostConfig: {
      NetworkMode: 'none',
      Memory: CODE_MEMORY_BYTES,
      CapDrop: ['ALL'],
      CapAdd: ['SETGID', 'SETUID'],
      SecurityOpt: ['no-new-privileges'],
      ...rest,
      Binds: [`${place}:/programs:ro`, `${shared}:/shared`, ...Binds],
    },
  })
  try {
    await container.start()
    const ask = () => {
      const socket = connect(join(shared, 'launcher.sock'))
      socket.write(`${JSON.stringify(request)}\n`)
      return text(socket)
    }
    return await vi.waitFor(ask, { timeout: 60_000, interval: 200 })
  } finally {
    await container.remove({ force: true })
  }
}

it.concurrent.each<[string, Dockerode.HostConfig, string]>([
  ['nothing is missing', {}, '"by":"exit"'],
  ['the code has more rights', { CapAdd: ['SETGID', 'SETUID', 'NET_RAW'] }, 'more rights'],
  ['the code could gain rights', { SecurityOpt: [] }, 'more rights'],
  ['there are tests', { Binds: [`${place}:/kit:ro`] }, 'can read the tests'],
  ['there is a token', { Binds: [`${place}:/var/run/secrets/kubernetes.io:ro`] }, 'has a token for the API server'],
  ['memory has no limit', { Memory: 0 }, 'does not enforce limits'],
])('when %s', { timeout: 120_000 }, async (name, change, answer) => {
  expect(await answerIn(name.replaceAll(' ', '-'), change)).toContain(answer)
})

it('when the API server can be reached', async () => {
  const program = `net.createServer((socket) => socket.destroy()).listen(${API_PORT}, () => console.log('listening'))`
  const apiServer = await docker.createContainer({
    Image: DEMO_IMAGE,
    Entrypoint: ['node', '--eval', program],
    HostConfig: { NetworkMode: 'none' },
  })
  onTestFinished(() => apiServer.remove({ force: true }))
  await apiServer.start()
  await expect.poll(async () => String(await apiServer.logs({ stdout: true }))).toContain('listening')
  const answer = await answerIn('network', { NetworkMode: `container:${apiServer.id}` })
  expect(answer).toContain('does not enforce NetworkPolicies')
})

it('gives a program enough memory to start, but not much more', async () => {
  const program = `console.log('started')
    try { Buffer.alloc(2 ** 29) } catch { console.log('refused') }`
  writeFileSync(join(place, PROGRAM), program)
  for (const path of [place, join(place, PROGRAM)]) chmodSync(path, 0o755)
  expect(await answerIn('program', {}, { program: '/programs', pipes: '/shared' })).toMatch(/started.*refused/)
})
