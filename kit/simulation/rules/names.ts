/** The rule for the name server: what a pod finds when it looks for a Service. */
import { CLUSTER_DOMAIN } from '#cluster/network/cluster-services.ts'
import { reverseName } from '#kit/api/ip-address.ts'
import type { Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type EndRule, type Evidence, problem } from './rule.ts'
import { endpointsOf, listed } from './services.ts'

const fullName = ({ metadata }: Stored<Service>) => `${metadata.name}.${metadata.namespace}.svc.${CLUSTER_DOMAIN}`

export const names: EndRule = {
  name: 'names',
  statement:
    'The name of a Service leads to its cluster IP. A headless one has the ' +
    'addresses of its ready pods, and a name for each. Addresses and named ports have records, too',
  keptBy: [
    '06-kube-proxy/dns/services.ts#recordsOf',
    '06-kube-proxy/dns/services.ts#answer',
    '06-kube-proxy/dns/endpoints.ts#headlessRecords',
    '06-kube-proxy/dns/endpoints.ts#portRecords',
  ],
  part: { resources: ['services', 'endpointslices'], components: ['cluster-dns', 'kube-proxy'], quietMs: 2_500 },
  *check({ cluster }) {
    const [node] = cluster.nodes
    if (!node) return
    for (const service of cluster.list<Service>(resources.services)) {
      const addresses = addressesOf(service, cluster)
      if (!addresses) continue
      const { name, namespace } = service.metadata
      const members = service.spec?.clusterIP === 'None' ? endpointsOf(service, cluster) : []
      const questions: [string, string[]][] = [
        [`${name}.${namespace}`, addresses],
        [`${fullName(service).toUpperCase()}.`, addresses],
        ...members
          .filter(({ ready, hostname }) => ready && hostname)
          .map(({ hostname }): [string, string[]] => [
            `${hostname}.${fullName(service)}`,
            members.filter((one) => one.ready && one.hostname === hostname).map(({ ip }) => ip),
          ]),
      ]
      for (const [host, expected] of questions) {
        const { found } = cluster.connect({ node: node.name }, host, 1)
        const actual = found === 'no-answer' ? 'no answer' : listed(found?.addresses ?? [])
        if (actual !== listed(expected)) yield problem(service, `has ${listed(expected)}, and ${host} gives ${actual}`)
      }
      if (service.spec?.clusterIP && addresses.length > 0) {
        for (const wrong of wrongRecords(service, cluster)) yield problem(service, wrong)
      }
    }
  },
}

/** Undefined for an alias of anything but a Service with addresses of its own. */
function addressesOf(service: Stored<Service>, cluster: Evidence['cluster']): string[] | undefined {
  const { clusterIP, externalName } = service.spec!
  if (clusterIP === 'None') return endpointsOf(service, cluster).flatMap(({ ready, ip }) => (ready ? ip : []))
  if (clusterIP) return [clusterIP]
  const target = cluster.list<Service>(resources.services).find((one) => fullName(one) === externalName)
  return target?.spec?.clusterIP ? addressesOf(target, cluster) : undefined
}

/** The other questions that clients ask about a Service with addresses. */
function* wrongRecords(service: Stored<Service>, cluster: Evidence['cluster']): Iterable<string> {
  const name = fullName(service)
  const results = [
    { name, type: 'AAAA', expected: 'found' },
    { name: `no_such_pod.${name}`, type: 'A', expected: 'no such name' },
    { name: `not-${CLUSTER_DOMAIN}`, type: 'A', expected: 'elsewhere' },
  ]
  for (const { expected, ...question } of results) {
    const result = cluster.lookUp(question)?.result
    if (result !== expected) yield `gets "${result}" for ${question.type} ${question.name}, instead of "${expected}"`
  }

  function answersTo(type: string, name: string): string[] {
    const answer = cluster.lookUp({ name, type })
    const records = answer?.result === 'found' ? answer.records : []
    return records.map(({ data }) => (typeof data === 'string' ? data : `${data.target}:${data.port}`))
  }
  const addresses = answersTo('A', name)
  if (new Set(addresses).size < addresses.length) yield `has an address twice: ${addresses.join(', ')}`
  for (const { ip, host, ports } of hostsOf(service, cluster)) {
    if (!answersTo('PTR', reverseName(ip)).includes(host)) yield `has no PTR record from ${ip} to ${host}`
    for (const { name: portName, protocol = 'TCP', port } of ports.filter((one) => one.name && one.port)) {
      const srv = `_${portName}._${protocol.toLowerCase()}.${name}`
      if (!answersTo('SRV', srv).includes(`${host}:${port}`)) yield `has no SRV record from ${srv} to ${host}:${port}`
    }
  }
}

/** What clients connect to: the Service itself, or the ready endpoints of a headless one. */
function hostsOf(service: Stored<Service>, cluster: Evidence['cluster']) {
  const { clusterIP = '', ports = [] } = service.spec!
  if (clusterIP !== 'None') return [{ ip: clusterIP, host: fullName(service), ports }]
  return endpointsOf(service, cluster)
    .filter(({ ready }) => ready)
    .map(({ ip, hostname, ports }) => ({
      ip,
      host: `${hostname ?? ip.replaceAll('.', '-')}.${fullName(service)}`,
      ports,
    }))
}
