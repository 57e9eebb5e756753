import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type ServerOptions } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createAuthority } from '#cluster/certificates/pki.ts'
import { howToGetPermission, obstacleToInstalling } from '#cluster/engine/ensure-docker-engine.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { useDockerContext } from './use-docker-context.mjs'

let home: string
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'docker-config-'))
  write('config.json', JSON.stringify({ currentContext: 'chosen' }))
  for (const name of ['chosen', 'other']) addContext(name, { Host: `unix:///run/${name}.sock` })
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(home, { recursive: true })
})

function write(path: string, text: string): void {
  mkdirSync(join(home, '.docker', path, '..'), { recursive: true })
  writeFileSync(join(home, '.docker', path), text)
}

function addContext(name: string, endpoint: object, tlsFiles: Record<string, string> = {}): void {
  const id = createHash('sha256').update(name).digest('hex')
  write(`contexts/meta/${id}/meta.json`, JSON.stringify({ Name: name, Endpoints: { docker: endpoint } }))
  for (const [file, text] of Object.entries(tlsFiles)) write(`contexts/tls/${id}/docker/${file}`, text)
}

function environmentFor(asked: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const environment = { ...asked }
  useDockerContext(environment, home)
  return environment
}

function useEnvironmentFor(asked: NodeJS.ProcessEnv): void {
  for (const [name, value] of Object.entries(environmentFor(asked))) vi.stubEnv(name, value)
}

it.each([
  ['the context in use', {}, 'unix:///run/chosen.sock'],
  ['DOCKER_CONTEXT before the context in use', { DOCKER_CONTEXT: 'other' }, 'unix:///run/other.sock'],
  ['DOCKER_HOST before both', { DOCKER_HOST: 'unix:///mine.sock', DOCKER_CONTEXT: 'other' }, 'unix:///mine.sock'],
  ['the local engine for the context "default"', { DOCKER_CONTEXT: 'default' }, undefined],
])('takes %s', (_, asked, host) => {
  expect(environmentFor(asked).DOCKER_HOST).toBe(host)
})

it('reads the contexts in DOCKER_CONFIG', () => {
  const environment: NodeJS.ProcessEnv = { DOCKER_CONFIG: join(home, '.docker') }
  useDockerContext(environment, join(home, 'another'))
  expect(environment.DOCKER_HOST).toBe('unix:///run/chosen.sock')
})

it('does not take the socket of Docker Desktop for the context "default"', () => {
  write('run/docker.sock', '')
  expect(environmentFor({ DOCKER_CONTEXT: 'default' }).DOCKER_HOST).toBe('unix:///var/run/docker.sock')
})

it('uses no engine for a context that does not exist, and says so', async () => {
  useEnvironmentFor({ DOCKER_CONTEXT: 'misspelt' })
  await expect(createDockerClient().ping()).rejects.toThrow('/no/such/context')
  expect(await obstacleToInstalling('silent')).toContain('The Docker context "misspelt" does not exist.')
})

describe('a context with TLS', async () => {
  const authority = await createAuthority()
  const serving = await authority.issue({ commonName: 'engine', usages: ['server'], ips: ['127.0.0.1'] })

  async function ping(endpoint: object, tlsFiles: Record<string, string>, demands: ServerOptions = {}) {
    const engine = createServer({ ...serving, ...demands }, (_, response) => response.end('OK'))
    await new Promise<void>((resolve) => engine.listen(0, '127.0.0.1', resolve))
    onTestFinished(() => void engine.close())
    addContext('remote', { Host: `tcp://127.0.0.1:${(engine.address() as AddressInfo).port}`, ...endpoint }, tlsFiles)
    useEnvironmentFor({ DOCKER_CONTEXT: 'remote' })
    return String(await createDockerClient().ping())
  }

  it('shows its client certificate', async () => {
    const { cert, key } = await authority.issue({ commonName: 'user', usages: ['client'] })
    const files = { 'ca.pem': authority.cert, 'cert.pem': cert, 'key.pem': key }
    expect(await ping({}, files, { ca: authority.cert, requestCert: true })).toBe('OK')
  })

  it('may have only a CA', async () => {
    expect(await ping({}, { 'ca.pem': authority.cert })).toBe('OK')
  })

  it('refuses an engine of another CA', async () => {
    const other = await createAuthority('other')
    await expect(ping({}, { 'ca.pem': other.cert })).rejects.toThrow(/certificate/)
  })

  it('accepts any engine with SkipTLSVerify', async () => {
    expect(await ping({ SkipTLSVerify: true }, {})).toBe('OK')
  })
})

it.each([
  ['linux', undefined, 'usermod'],
  ['linux', 'unix:///run/docker.sock', 'usermod'],
  ['linux', 'unix:///run/user/1000/docker.sock', 'Its socket is unix:///run/user/1000/docker.sock.'],
  ['darwin', undefined, 'Start that engine as your own user'],
  ['win32', 'npipe:////./pipe/dockerDesktopLinuxEngine', 'docker-users'],
] as const)('on %s, the advice for the forbidden socket %s has "%s"', (platform, address, advice) => {
  expect(howToGetPermission(address, platform)).toContain(advice)
})
