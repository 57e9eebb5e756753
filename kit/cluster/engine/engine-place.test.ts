import { afterEach, describe, expect, it, vi } from 'vitest'
import { isEngineHere } from './engine-place.ts'

afterEach(() => void vi.unstubAllEnvs())

/** This machine has the address of the engine's default gateway, but it does not get the engine's new bridges. */
function mockEngine(KernelVersion: string, component = 'Engine') {
  return {
    version: async () => ({ Components: [{ Name: component }] }),
    info: async () => ({ KernelVersion }),
    listNetworks: async () => [{ Name: 'bridge', IPAM: { Config: [{ Gateway: '127.0.0.1' }] } }],
    createNetwork: async () => ({ remove: async () => {} }),
  } as never
}

describe.runIf(process.platform === 'linux')('whether the engine is on this machine', () => {
  it.each([
    ['6.8.0-generic', true],
    ['6.6.87.2-microsoft-standard-WSL2', false],
  ])('with the kernel %s, the default gateway proves it: %s', async (kernel, expected) => {
    vi.stubEnv('DOCKER_HOST', undefined)
    expect(await isEngineHere(mockEngine(kernel))).toBe(expected)
  })

  it.each([
    ['unix:///run/podman/podman.sock', true],
    ['unix:///mnt/wsl/podman-sockets/machine/podman-root.sock', false],
    ['tcp://127.0.0.1:1', false],
  ])('Podman at %s is here: %s', async (address, expected) => {
    vi.stubEnv('DOCKER_HOST', address)
    expect(await isEngineHere(mockEngine('6.8.0', 'Podman Engine'))).toBe(expected)
  })
})
