import { spawnSync } from 'node:child_process'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { clusterDirectory } from '../data/cluster-directory.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { nodeOptionsOf, planComponents } from './components.ts'

const layout: ClusterLayout = {
  network: { subnet: '10.244.0.0/16', gateway: '10.244.0.1' },
  apiServerPort: 6443,
  dnsPort: 10_053,
  etcdMembers: [1, 2, 3].map((ordinal) => ({
    name: `etcd-${ordinal}`,
    clientPort: 1000 + ordinal,
    peerPort: 2000 + ordinal,
  })),
  nodes: [1, 2].map((ordinal) => ({
    name: `node-${ordinal}`,
    ip: `10.244.0.1${ordinal}`,
    podCidr: `10.244.${ordinal}.0/24`,
    kubeletPort: 10_249 + ordinal,
  })),
}
const directory = clusterDirectory('demo', '/somewhere')

const flag = (args: readonly string[], name: string) => args[args.indexOf(name) + 1]

describe('the planned components', () => {
  it('include each component once', () => {
    const names = planComponents({ directory, layout, runtime: 'docker' }).map(({ name }) => name)
    expect(names).toEqual([
      'etcd-1',
      'etcd-2',
      'etcd-3',
      'kube-apiserver',
      'kube-scheduler',
      'kube-controller-manager',
      'cloud-controller-manager',
      'cluster-dns',
      'kubelet-node-1',
      'kube-proxy-node-1',
      'kubelet-node-2',
      'kube-proxy-node-2',
    ])
  })

  it('give only the API server access to etcd, and listen only on loopback and the bridge', () => {
    for (const { program, args } of planComponents({ directory, layout, runtime: 'docker' })) {
      if (program !== 'kube-apiserver') expect(args, program).not.toContain('--etcd-servers')
      expect(args.join(' '), program).not.toContain('0.0.0.0')
    }
  })

  it("give the API server the addresses of all etcd members, or of the user's own etcd", () => {
    const [own] = planComponents({ directory, layout, runtime: 'docker' }).filter(
      ({ program }) => program === 'kube-apiserver',
    )
    expect(flag(own!.args, '--etcd-servers')).toBe(
      'https://127.0.0.1:1001,https://127.0.0.1:1002,https://127.0.0.1:1003',
    )
    const components = planComponents({
      directory,
      layout,
      runtime: 'docker',
      etcdEndpoints: ['http://127.0.0.1:2379'],
    })
    const [foreign] = components
    expect(foreign!.program).toBe('kube-apiserver')
    expect(flag(foreign!.args, '--etcd-servers')).toBe('http://127.0.0.1:2379')
    expect(foreign!.args).not.toContain('--etcd-certfile')
  })

  it('get ranges and addresses of both families in a dual-stack cluster', () => {
    const components = planComponents({ directory, layout, runtime: 'fake', ipFamily: 'dual' })
    const flagOf = (component: string, name: string) =>
      flag(components.find((one) => one.name === component)?.args ?? [], name)
    expect(flagOf('kube-apiserver', '--service-cluster-ip-range')).toBe('10.96.0.0/16,fd00:10:96::/112')
    expect(flagOf('kube-controller-manager', '--cluster-cidr')).toBe('10.244.0.0/16,fd00:10:244::/64')
    expect(flagOf('kubelet-node-2', '--pod-cidr')).toBe('10.244.2.0/24,fd00:10:244:0:2::/80')
    expect(flagOf('kubelet-node-2', '--node-ip')).toBe('10.244.0.12,fd00:10:244::12')
    expect(flagOf('kube-proxy-node-2', '--cluster-cidr')).toBe('10.244.2.0/24,fd00:10:244:0:2::/80')
  })

  it('leave the network unchanged if pods run in the fake runtime', () => {
    const proxies = planComponents({ directory, layout, runtime: 'fake' }).filter(
      ({ program }) => program === 'kube-proxy',
    )
    expect(proxies).toHaveLength(2)
    for (const { args } of proxies) expect(args).not.toContain('--node-container')
  })
})

describe('the name of a cluster', () => {
  it.each(['a', 'demo', 'team-2'])('may be "%s"', (name) => {
    expect(clusterDirectory(name, '/x').kubeconfig).toBe(`/x/.cluster/${name}/kubeconfig`)
  })
  it.each(['', 'Demo', '../up', '-a', 'a'.repeat(21)])(
    'may not be "%s", because it is used as a directory and in container names',
    (name) => {
      expect(() => clusterDirectory(name, '/x')).toThrow(/cannot name a cluster/)
    },
  )
})

describe("a company's setting that Node shall trust the system's certificates", () => {
  it('does not keep this Node from running a component', () => {
    const { flags, environment } = nodeOptionsOf('etcd')
    const env = { ...process.env, NODE_USE_SYSTEM_CA: '1', ...environment }
    const { status, stderr } = spawnSync(process.execPath, [...flags, '--eval', ''], { env, encoding: 'utf8' })
    expect(status, stderr).toBe(0)
  })

  it('is turned off where Node knows it, but not for the Node of the host container', () => {
    vi.spyOn(process, 'allowedNodeEnvironmentFlags', 'get').mockReturnValue(new Set(['--use-system-ca']))
    onTestFinished(() => void vi.restoreAllMocks())
    expect(nodeOptionsOf('etcd').flags).toContain('--no-use-system-ca')
    expect(nodeOptionsOf('etcd', false).flags).not.toContain('--no-use-system-ca')
  })
})
