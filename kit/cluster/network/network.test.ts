/** What the kit asks of a mock engine for a cluster's network and nodes, where a real test would need another machine. */
import type Dockerode from 'dockerode'
import { expect, it, vi } from 'vitest'
import { claimNetwork } from './network.ts'
import { ensureNodeContainer, type NodeContainerOptions } from './node-container.ts'

const MTU = 'com.docker.network.driver.mtu'

it.each([
  [{ [MTU]: '1380' }, { [MTU]: '1380' }],
  [{ [MTU]: '65535' }, {}],
  [undefined, {}],
])("with the default network's options %j, a cluster's network gets %j", async (Options, expected) => {
  const createNetwork = vi.fn(async (_: Dockerode.NetworkCreateOptions) => {})
  await claimNetwork({ listNetworks: async () => [{ Name: 'bridge', Options }], createNetwork } as never, 'test')
  expect(createNetwork.mock.calls[0]![0].Options).toEqual(expected)
})

it('SELinux does not confine a node, because its rules need kernel modules', async () => {
  const createContainer = vi.fn((_: Dockerode.ContainerCreateOptions) => Promise.reject(new Error('enough')))
  const docker = {
    getImage: () => ({ inspect: async () => ({ Id: 'image' }) }),
    getContainer: () => ({ inspect: () => Promise.reject({ statusCode: 404 }) }),
    createContainer,
  }
  const options: NodeContainerOptions = {
    clusterName: 'test',
    nodeName: 'node-1',
    nodeIp: '10.244.0.11',
    podCidr: '10.244.1.0/24',
    clusterCidr: '10.244.0.0/16',
    gateway: '10.244.0.1',
    kubeletPort: 20250,
    peers: [],
  }
  await expect(ensureNodeContainer(docker as never, options)).rejects.toThrow('enough')
  expect(createContainer.mock.calls[0]![0].HostConfig?.SecurityOpt).toEqual(['label=disable'])
})
