/** kube-proxy in IPVS mode, with the table and the rules in memory. ipvs.docker.test.ts sends real packets. */
import { beforeEach, describe, expect, it } from 'vitest'
import { readUpFlags } from '#cli/up/cluster-options.ts'
import { checkOptions } from '#cluster/boot/boot-options.ts'
import { hasIpvs, parseIpvsTable } from '#cluster/network/node-ipvs.ts'
import type { CoreEvent, Endpoint, EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { serviceChain } from '#proxy/given/chain-names.ts'
import { MemoryIpvs } from '#proxy/given/ipvs/memory-ipvs.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { startKubeProxy } from '#proxy/given/proxier.ts'
import { servicePortsOf } from '#proxy/service-ports.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { createPartialCluster } from '../partial-cluster.ts'

/** Long enough for a second sync, and shorter than the time between two full ones. */
const SYNC_MS = 5_000
const NODE_IP = '10.244.0.11'
const HERE: Endpoint = { addresses: ['10.244.1.5'], nodeName: 'node-1' }
const THERE: Endpoint = { addresses: ['10.244.2.7'], nodeName: 'node-2' }
const MERGE = 'application/merge-patch+json'

describe('kube-proxy with IPVS', () => {
  let cluster: SimulatedCluster
  let stack: MemoryIptables
  let ipvs: MemoryIpvs
  let commands: string[]

  beforeEach(async () => {
    stack = new MemoryIptables()
    commands = []
    ipvs = new MemoryIpvs((text) => commands.push(text))
    const options = {
      nodeName: 'node-1',
      config: { clusterCidr: '10.244.1.0/24', nodeIp: NODE_IP },
      applier: stack,
      ipvs: { applier: ipvs, nodeIp: NODE_IP },
    }
    cluster = await createPartialCluster({ 'kube-proxy': (context) => startKubeProxy({ ...context, ...options }) })
  })

  const keyOf = (number: number) => ({ namespace: 'default', name: `web-${number}` })

  /** Its cluster IP is 10.96.5.<number>. */
  async function createService(number: number, spec: Service['spec'] = {}, endpoints = [HERE, THERE]): Promise<void> {
    const metadata = keyOf(number)
    await cluster.client.create<Service>(resources.services, {
      metadata,
      spec: { clusterIP: `10.96.5.${number}`, ports: [{ port: 80 }], ...spec },
    })
    await cluster.client.create<EndpointSlice>(resources.endpointSlices, {
      metadata: { ...metadata, labels: { 'kubernetes.io/service-name': metadata.name } },
      addressType: 'IPv4',
      ports: [{ port: 8080, protocol: spec.ports?.[0]?.protocol ?? 'TCP' }],
      endpoints,
    })
    await cluster.run(SYNC_MS)
  }

  async function setEndpoints(number: number, endpoints: readonly Endpoint[]): Promise<void> {
    await cluster.client.patch(resources.endpointSlices, keyOf(number), MERGE, { endpoints })
    await cluster.run(SYNC_MS)
  }

  /** Such as "10.244.1.5:8080*1", with the weight. Undefined without such a virtual server. */
  const realServers = (address: string) =>
    ipvs.servers
      .find((server) => server.address === address)
      ?.realServers.map(({ address, weight }) => `${address}*${weight}`)

  /** The rules that lead an external address to this Service. */
  function capturesOf(number: number): string[] {
    const [port] = servicePortsOf({
      metadata: keyOf(number),
      spec: { clusterIP: `10.96.5.${number}`, ports: [{ port: 80 }] },
    })
    return (stack.rules.nat['KUBE-SERVICES'] ?? []).filter((rule) => rule.includes(serviceChain('EXT', port!)))
  }

  function setConnections(connections: number): void {
    ipvs.servers = ipvs.servers.map((server) => ({
      ...server,
      realServers: server.realServers.map((realServer) => ({ ...realServer, connections })),
    }))
  }

  const warnings = () =>
    cluster
      .list<CoreEvent>(resources.coreEvents)
      .filter(({ type }) => type === 'Warning')
      .map(({ involvedObject, reason, count }) => `${involvedObject.name} ${reason} ${count}`)

  const nodePort = { type: 'NodePort', ports: [{ port: 80, nodePort: 30_001 }] } satisfies Service['spec']
  const both = ['10.244.1.5:8080*1', '10.244.2.7:8080*1']

  it('gives each address a virtual server, leaves the choice of an endpoint to it, and then rests', async () => {
    await createService(1, { ...nodePort, externalIPs: ['192.0.2.9'], sessionAffinity: 'ClientIP' })
    for (const address of ['10.96.5.1:80', '192.0.2.9:80', `${NODE_IP}:30001`])
      expect(realServers(address)).toEqual(both)
    expect(commands.join('')).toContain('-A -t 10.96.5.1:80 -s rr -p 10800\n')
    expect(JSON.stringify(stack.rules)).not.toMatch(/-j DNAT|-m recent/)
    expect(stack.rules.nat['KUBE-IPVS-HAIRPIN']).toEqual(['-s 10.244.1.5/32 -d 10.244.1.5/32 -j MASQUERADE'])

    const written = [commands.length, stack.applied.length]
    await cluster.run(120_000)
    expect([commands.length, stack.applied.length]).toEqual(written)
    expect(warnings()).toEqual([])

    await cluster.client.delete(resources.services, keyOf(1))
    await cluster.run(SYNC_MS)
    expect(JSON.stringify([ipvs.servers, stack.rules])).not.toMatch(/10\.96\.5\.1|192\.0\.2\.9|30001/)
  })

  it('keeps an endpoint that leaves until its connections have ended, but not for UDP', async () => {
    await createService(1)
    await createService(2, { ports: [{ port: 80, protocol: 'UDP' }] })
    setConnections(2)
    await setEndpoints(1, [THERE])
    await setEndpoints(2, [THERE])
    expect(realServers('10.96.5.1:80')).toEqual(['10.244.1.5:8080*0', '10.244.2.7:8080*1'])
    expect(realServers('10.96.5.2:80')).toEqual(['10.244.2.7:8080*1'])
    setConnections(0)
    await cluster.run(SYNC_MS)
    expect(realServers('10.96.5.1:80')).toEqual(['10.244.2.7:8080*1'])
  })

  it('follows both traffic policies, and warns that pods cannot be told from clients outside', async () => {
    await createService(1, { internalTrafficPolicy: 'Local' })
    await createService(2, { ...nodePort, externalTrafficPolicy: 'Local' })
    expect(realServers('10.96.5.1:80')).toEqual(['10.244.1.5:8080*1'])
    expect(realServers('10.96.5.2:80')).toEqual(both)
    expect(realServers(`${NODE_IP}:30001`)).toEqual(['10.244.1.5:8080*1'])
    await cluster.run(120_000)
    expect(warnings()).toEqual(['web-2 LocalEndpointsOnly 1'])

    await setEndpoints(2, [THERE])
    expect(realServers(`${NODE_IP}:30001`)).toEqual(['10.244.2.7:8080*1'])
    expect(stack.rules.filter['KUBE-EXTERNAL-SERVICES']?.at(-1)).toMatch(/--dport 30001 -j DROP$/)
  })

  it('gives an address to one Service only, and deletes its virtual server before another gets it', async () => {
    await createService(1, { externalIPs: ['192.0.2.9'] }, [HERE])
    await createService(2, { externalIPs: ['192.0.2.9', '10.96.5.1'] }, [THERE])
    for (const address of ['192.0.2.9:80', '10.96.5.1:80']) expect(realServers(address)).toEqual(['10.244.1.5:8080*1'])
    expect(capturesOf(2)).toEqual([])
    expect(new Set(warnings())).toEqual(new Set(['web-2 AddressInUse 1']))

    setConnections(1)
    await cluster.client.delete(resources.services, keyOf(1))
    await cluster.run(SYNC_MS)
    expect(realServers('192.0.2.9:80')).toEqual(['10.244.2.7:8080*1'])
    expect(capturesOf(2)).toContainEqual(expect.stringContaining('192.0.2.9'))
  })

  it('does not serve a Service whose source ranges the kernel refuses, and serves the others', async () => {
    stack.refuses = (rule) => rule.includes('198.51.100.0/24')
    await createService(1, { ...nodePort, type: 'LoadBalancer', loadBalancerSourceRanges: ['198.51.100.0/24'] })
    const status = { loadBalancer: { ingress: [{ ip: NODE_IP }] } }
    await cluster.client.patch(resources.services, { ...keyOf(1), subresource: 'status' }, MERGE, { status })
    await createService(2)
    for (const address of [`${NODE_IP}:80`, '10.96.5.1:80']) expect(realServers(address)).toBeUndefined()
    expect(realServers('10.96.5.2:80')).toEqual(both)
    expect(warnings()).toEqual(['web-1 RulesRefused 1'])
  })

  it('serves nothing until the packets of IPVS pass the NetworkPolicies, also after a restart of the node', async () => {
    await createService(1)
    stack.refuses = (rule) => rule.includes('-m ipvs')
    ipvs.servers = []
    stack.reset()
    await cluster.run(60_000)
    expect(ipvs.servers).toEqual([])

    stack.refuses = () => false
    await cluster.run(60_000)
    expect(realServers('10.96.5.1:80')).toEqual(both)
    expect(stack.rules.filter.OUTPUT).toContain('-m ipvs --ipvs -j KUBE-IPVS-FORWARD')
    expect(stack.rules.filter['KUBE-IPVS-FORWARD']?.at(-1)).toMatch(/-j KUBE-FORWARD$/)
  })

  it('warns the Service whose commands IPVS refuses, and tries again', async () => {
    await createService(1)
    const restore = ipvs.restore.bind(ipvs)
    ipvs.restore = () => Promise.reject(new Error('Invalid argument'))
    await createService(2)
    expect(warnings()).toEqual(['web-2 RulesRefused 1'])
    ipvs.restore = restore
    await cluster.run(SYNC_MS)
    expect(realServers('10.96.5.2:80')).toEqual(both)
  })
})

it('reads the table of ipvsadm', () => {
  const text = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn
TCP  10.96.5.1:80 rr persistent 600
  -> 10.244.1.5:8080              Masq    0      2          1
SCTP 10.96.5.2:80 rr
`
  const realServers = [{ address: '10.244.1.5:8080', weight: 0, connections: 3 }]
  expect(parseIpvsTable(text)).toEqual([
    { protocol: 'TCP', address: '10.96.5.1:80', affinitySeconds: 600, realServers },
    { protocol: 'SCTP', address: '10.96.5.2:80', affinitySeconds: 0, realServers: [] },
  ])
})

describe('the start with --proxy-mode ipvs', async () => {
  const options = readUpFlags(['--proxy-mode', 'ipvs'])

  it('refuses dual stack, and components in a container', async () => {
    expect(() => readUpFlags(['--proxy-mode=ipvs', '--ip-family=dual'])).toThrow('only IPv4')
    await expect(checkOptions(options, true)).rejects.toThrow('whose image has no ipvsadm')
  })

  it.skipIf(await hasIpvs())('refuses a kernel without IPVS, unless the nodes are simulated', async () => {
    await expect(checkOptions(options)).rejects.toThrow('has no module ip_vs')
    await checkOptions({ ...options, runtime: 'fake' })
  })
})
