/** What the kit asks of a mock engine for a cluster's network and nodes, where a real test would need another machine. */
import type Dockerode from 'dockerode'
import { expect, it, vi } from 'vitest'
import { parseRoutes } from './host-routes.ts'
import { chooseSubnet, claimNetwork, hasCollision } from './network.ts'
import { ensureNodeContainer, type NodeContainerOptions } from './node-container.ts'
import { removeCluster } from './remove-cluster.ts'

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

async function subnetBeside(routes: readonly string[]): Promise<string> {
  const lastTime = { subnet: '10.244.0.0/16', gateway: '10.244.0.1' }
  const options = { lastTime, avoid: parseRoutes(routes.join('\n')) }
  return (await chooseSubnet({ listNetworks: async () => [] } as never, 'test', options)).subnet
}

it.each([
  [['default via 192.168.1.1 dev wlan0', '0.0.0.0/1 dev tun0', '128.0.0.0/1 dev tun0'], '10.244.0.0/16'],
  [['throw 10.0.0.0/8 table 52'], '10.244.0.0/16'],
  [['10.244.7.7 via 10.8.0.1 dev tun0'], '10.245.0.0/16'],
  [['10.0.0.0/8 dev vpn0 table 52 scope link'], '172.31.0.0/16'],
  [['blackhole 10.0.0.0/8 table 7', '172.16.0.0/12 dev vpn0'], '198.18.0.0/16'],
])('beside the routes %j, a cluster gets %s', async (routes, subnet) => {
  expect(await subnetBeside(routes)).toBe(subnet)
})

it('if no range is free, the error names the interfaces', async () => {
  const ofVpn = ['172.16.0.0/12', '198.18.0.0/15', '100.64.0.0/10'].map((cidr) => `${cidr} dev vpn0`)
  await expect(subnetBeside(['10.0.0.0/8 dev wlan0', ...ofVpn])).rejects.toThrow(/interface wlan0\n.*interface vpn0/)
})

it('a network that is left from a crash collides with a new Wi-Fi, but not with its own bridge', () => {
  const own = parseRoutes('10.244.0.0/16 dev br-1\nlocal 10.244.0.1 dev br-1 table local')
  expect(hasCollision('10.244.0.0/16', own)).toBe(false)
  expect(hasCollision('10.244.0.0/16', [...own, ...parseRoutes('10.0.0.0/8 dev wlan0')])).toBe(true)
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

it('a cluster is removed from Podman, which keeps a container as long as another one depends on it', async () => {
  // Each one uses the namespaces of the one before it.
  const left = ['node', 'sandbox', 'web']
  // A kubelet was killed after it had created the first one, and before it had created its container.
  const volumes = new Set(['bm-mount-1', 'data-of-the-cluster'])
  const docker = {
    listVolumes: async () => ({ Volumes: [...volumes].map((Name) => ({ Name })) }),
    getVolume: (name: string) => ({ remove: async () => volumes.delete(name) }),
    listNetworks: async () => [],
    listContainers: async () => left.map((Id) => ({ Id, Names: [], Labels: {} })),
    getContainer: (id: string) => ({
      async remove() {
        if (id !== left.at(-1)) throw new Error(`container ${id} has dependent containers`)
        left.pop()
      },
    }),
  }
  expect(await removeCluster(docker as never, 'test')).toBe(3)
  expect(left).toEqual([])
  expect([...volumes]).toEqual(['data-of-the-cluster'])
})
