/** The table of nftables mode in a real kernel, with Services of every kind. */
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { NODE_IMAGE } from '#cluster/images/recipes.ts'
import { createNodeNftables } from '#cluster/network/node-nftables.ts'
import { untilRulesWritten } from '#cluster/readiness/proxy-readiness.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { Fragments } from '#proxy/given/fragments.ts'
import { KernelTable } from '#proxy/given/nftables/kernel-table.ts'
import { parseNftTable, parseSetTimeouts } from '#proxy/given/nftables/parse-table.ts'
import { inSpellingOf } from '#proxy/given/nftables/rule-spelling.ts'
import { type NodeTable, nodeTable } from '#proxy/given/nftables/table.ts'
import { describeWith } from '#testing/tools.ts'

const config = { clusterCidr: '10.244.0.0/16', nodeIp: '10.244.0.11' }
const endpoint = (ip: string): EndpointInfo => ({
  ip,
  port: 8080,
  ready: true,
  serving: true,
  terminating: false,
  isLocal: ip.startsWith('10.244.1.'),
})
const kinds: Partial<ServicePortInfo>[] = [
  {},
  { protocol: 'UDP', affinitySeconds: 600, nodePort: 30_001 },
  { externalPolicyLocal: true, nodePort: 30_002 },
  { internalPolicyLocal: true, externalIPs: ['192.0.2.9'] },
  { loadBalancerIPs: ['203.0.113.7'], sourceRanges: ['198.51.100.0/24', '9.0.0.0/8', '10.0.0.0/8'] },
  { nodePort: 30_003 },
]
const services = kinds.map(
  (kind, i): ServicePortInfo => ({
    name: `default/s${i}:p`,
    clusterIP: `10.96.9.${i + 1}`,
    port: 80,
    protocol: 'TCP',
    nodePort: 0,
    externalIPs: [],
    loadBalancerIPs: [],
    sourceRanges: [],
    healthCheckNodePort: 0,
    affinitySeconds: 0,
    externalPolicyLocal: false,
    internalPolicyLocal: false,
    ...kind,
  }),
)
/** The last Service has no endpoints. */
const endpoints = Object.fromEntries(
  services.slice(0, -1).map(({ name }) => [name, [endpoint('10.244.1.5'), endpoint('10.244.2.7')]]),
)

describeWith(['docker', 'nft'], 'nftables mode', () => {
  const docker = new Dockerode()
  let container: Dockerode.Container
  beforeAll(async () => {
    await ensureImages(docker)
    const forever = ['sh', '-c', 'while true; do sleep 60; done']
    const HostConfig = { CapAdd: ['NET_ADMIN'], AutoRemove: true }
    container = await docker.createContainer({ Image: NODE_IMAGE, Entrypoint: forever, HostConfig })
    await container.start()
  })
  afterAll(() => container?.remove({ force: true }))

  it('the kernel takes the table, prints the same one, and lets it go; a cluster is ready only with it', async () => {
    const applier = createNodeNftables(docker, container.id)
    const present = async () => {
      const { maps, chains } = parseNftTable((await applier.list()) ?? '')
      return {
        serviceIps: maps['service-ips'],
        chains: Object.keys(chains).filter((name) => name.includes('default/')),
      }
    }
    const wanted = nodeTable(services, endpoints, config)
    /** One that knows nothing of the others, as after a restart. */
    const written: string[] = []
    const log = { ...silentLog, info: (message: string) => void written.push(message) }
    const apply = (table: NodeTable) => {
      const tables = new Fragments<NodeTable>()
      tables.set('all', table)
      return new KernelTable(applier, config, systemClock, log).apply(tables)
    }

    const isReady = () =>
      untilRulesWritten(docker, [container.id], {
        proxyMode: 'nftables',
        isDual: false,
        timeoutMs: 0,
        hopeless: () => false,
      })
    expect(await isReady()).toBe(false)
    await apply(wanted)
    expect(await isReady()).toBe(true)
    const { chains } = parseNftTable((await applier.list())!)
    expect(inSpellingOf(wanted.chains, chains)).toMatchObject(wanted.chains)
    written.length = 0
    await apply(wanted)
    expect(written).toEqual([])
    expect((await present()).serviceIps).toEqual(wanted.maps['service-ips'])

    const patient = services.map((service) => ({ ...service, affinitySeconds: service.affinitySeconds && 5_401 }))
    await apply(nodeTable(patient, endpoints, config))
    const renewed = (await applier.list())!
    expect(Object.values(parseSetTimeouts(renewed)), 'the timeouts of session affinity').toEqual([5_401, 5_401])
    expect(inSpellingOf(wanted.chains, parseNftTable(renewed).chains)).toMatchObject(wanted.chains)

    await apply(nodeTable(services.slice(0, 2), endpoints, config))
    await apply(wanted)
    expect((await present()).chains.sort()).toEqual(Object.keys(wanted.chains).sort())
    await apply(nodeTable([], {}, config))
    expect(await present()).toEqual({ serviceIps: {}, chains: [] })
  })
})
