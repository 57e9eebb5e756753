import type Dockerode from 'dockerode'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { accessToEngine } from './engine-socket.ts'

const USUAL = '/var/run/docker.sock'
const DESKTOP = '/var/run/docker.sock.raw'
const RANCHER = '/mnt/wsl/rancher-desktop/run/docker.sock'

beforeEach(() => {
  vi.stubEnv('CLUSTER_ENGINE_SOCKET', undefined)
  vi.stubEnv('DOCKER_HOST', undefined)
})
afterEach(() => void vi.unstubAllEnvs())

/** @param pings the exit code of a ping, for each path that the engine can mount */
async function socketOf(OperatingSystem: string, pings: Record<string, number>): Promise<string | undefined> {
  const docker = {
    info: async () => ({ OperatingSystem }),
    async createContainer({ HostConfig }: Dockerode.ContainerCreateOptions) {
      const StatusCode = pings[HostConfig!.Mounts![0]!.Source]
      if (StatusCode === undefined) throw new Error('bind source path does not exist')
      return { start: async () => {}, wait: async () => ({ StatusCode }), logs: async () => '', remove: async () => {} }
    },
  }
  return (await accessToEngine(docker as never)).Mounts?.[0]?.Source
}

it.each([
  ['Docker Desktop', DESKTOP],
  ['Rancher Desktop WSL Distribution', RANCHER],
  ['Ubuntu 24.04.1 LTS', USUAL],
])('with %s, the components get the socket %s', async (system, socket) => {
  expect(await socketOf(system, { [USUAL]: 0, [DESKTOP]: 0, [RANCHER]: 0 })).toBe(socket)
})

it("they get the usual socket if the engine's own is missing, or does not answer", async () => {
  expect(await socketOf('Docker Desktop', {})).toBe(USUAL)
  expect(await socketOf('Docker Desktop', { [DESKTOP]: 1 })).toBe(USUAL)
})

it('they get the socket that Podman shares from another distribution of WSL', async () => {
  const shared = '/mnt/wsl/podman-sockets/machine/podman-root.sock'
  vi.stubEnv('DOCKER_HOST', `unix://${shared}`)
  expect(await socketOf('fedora', { [shared]: 0 })).toBe(shared)
})

it('they get the socket that the user has named', async () => {
  vi.stubEnv('CLUSTER_ENGINE_SOCKET', USUAL)
  expect(await socketOf('Docker Desktop', { [DESKTOP]: 0 })).toBe(USUAL)
})
