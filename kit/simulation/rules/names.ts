/** The rule for the name server: what a pod finds when it looks for a Service. */
import { CLUSTER_DOMAIN } from '#cluster/cluster-services.ts'
import type { Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type EndRule, type Evidence, problem } from './rule.ts'
import { endpointsOf, listed } from './services.ts'

const fullName = ({ metadata }: Stored<Service>) => `${metadata.name}.${metadata.namespace}.svc.${CLUSTER_DOMAIN}`

export const names: EndRule = {
  name: 'names',
  statement:
    'The name of a Service leads to its cluster IP. A headless one has the ' +
    'addresses of its ready pods, and a name for each',
  keptBy: [
    '06-kube-proxy/dns/services.ts#recordsOf',
    '06-kube-proxy/dns/services.ts#answer',
    '06-kube-proxy/dns/endpoints.ts#headlessRecords',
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
