import { release } from 'node:os'
import { expect, it } from 'vitest'
import { strongestIsolation, suitsSandboxes, whyNoSandbox } from './choose-isolation.ts'
import { processIsolation } from './isolate.ts'

it('makes no Linux image of the programs of a Mac, and says what to do there', async () => {
  expect(await strongestIsolation('darwin')).toBe(processIsolation)
  expect(whyNoSandbox('darwin')).toMatch(/dev container.*--on-cluster/)
})

it.each([
  ['in a virtual machine', { KernelVersion: '6.10.14-linuxkit' }, false, false],
  ['that hides its processes, as Docker Desktop in WSL does', { KernelVersion: release() }, false, true],
  ['that is rootless', { KernelVersion: release(), SecurityOptions: ['name=rootless'] }, true, true],
])('decides about an engine %s', async (_, info, withBubblewrap, withoutBubblewrap) => {
  // Its bridges are not on this machine.
  const docker = {
    version: async () => ({}),
    info: async () => info,
    listNetworks: async () => [],
    createNetwork: async () => ({ remove: async () => {} }),
  } as never
  expect(await suitsSandboxes(docker, () => true)).toBe(withBubblewrap)
  expect(await suitsSandboxes(docker, () => false)).toBe(withoutBubblewrap)
})
