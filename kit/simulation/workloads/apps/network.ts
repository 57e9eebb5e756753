/** Services and NetworkPolicies. Addresses outside the cluster are from the ranges for examples (RFC 5737). */
import { resources } from '#kit/api/resources.ts'
import type { Random } from '#testing/simulators/random.ts'
import { type App, type Manifest, manifest } from './manifest.ts'
import { replicated, selectorOf } from './pod-templates.ts'

/** @param port all Services share their external addresses, so each needs a port of its own */
export function service(random: Random, app: string, port: number, namespace?: string): Manifest {
  const type = random.pick(['ClusterIP', 'NodePort', 'LoadBalancer'])
  const udp = { name: 'udp', port, targetPort: random.pick([8125, 'metrics', 'http']), protocol: 'UDP' }
  const spec = {
    type,
    selector: { app },
    ports: [{ name: 'http', port, targetPort: random.pick([8080, 'http']) }, ...(random.chance(0.4) ? [udp] : [])],
    sessionAffinity: random.pick(['None', 'None', 'ClientIP']),
    internalTrafficPolicy: random.pick(['Cluster', 'Cluster', 'Local']),
    ...(random.chance(0.3) && { externalIPs: ['192.0.2.10'] }),
    ...(type !== 'ClusterIP' && { externalTrafficPolicy: random.pick(['Cluster', 'Local']) }),
    ...(type === 'LoadBalancer' && random.chance(0.5) && { loadBalancerSourceRanges: ['203.0.113.0/28'] }),
  }
  return manifest(resources.services, app, { spec }, namespace)
}

/** Servers outside the cluster, with EndpointSlices that a user has written, and another name for them. */
export const legacy: App = () => {
  const slice = (name: string, addresses: readonly string[]) =>
    manifest(resources.endpointSlices, name, {
      metadata: { labels: { 'kubernetes.io/service-name': 'legacy' } },
      addressType: 'IPv4',
      ports: [{ port: 5432 }],
      endpoints: addresses.map((address) => ({ addresses: [address] })),
    })
  const externalName = 'legacy.default.svc.cluster.local'
  return [
    manifest(resources.services, 'legacy', { spec: { ports: [{ port: 5432 }] } }),
    slice('legacy-1', ['192.0.2.21', '192.0.2.22']),
    slice('legacy-2', ['192.0.2.22', '192.0.2.23']),
    manifest(resources.services, 'database', { spec: { type: 'ExternalName', externalName } }),
  ]
}

/** Two policies for a server of its own, or for all pods of the namespace. */
export const firewall: App = (random) => [
  manifest(resources.deployments, 'vault', { spec: { ...replicated(random, 'vault'), replicas: 2 } }),
  ...['first', 'second'].map((name) => manifest(resources.networkPolicies, name, { spec: policySpec(random) })),
]

function policySpec(random: Random): object {
  const podSelector = selectorOf(random.pick(['vault', 'web', 'web', 'db']))
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': random.pick(['team', 'default']) } }
  const peers = random.pick([
    [],
    [{ podSelector }],
    [{ podSelector: {} }],
    [{ podSelector, namespaceSelector }],
    [{ podSelector }, { namespaceSelector }],
    [{ ipBlock: { cidr: '10.244.0.0/16', except: ['10.244.2.0/24'] } }],
  ])
  const ports = random.pick([
    [],
    [{ port: 8080 }],
    [{ port: 'http' }],
    [{ port: 'metrics' }],
    [{ port: 8000, endPort: 8100 }],
    [{ port: 8125, protocol: 'UDP' }],
  ])
  const directions = random.pick([
    { ingress: [{ from: peers, ports }] },
    { ingress: [{ from: peers, ports }] },
    { ingress: [] },
    { egress: [{ to: peers, ports }], policyTypes: ['Egress'] },
    { ingress: [{ from: peers }], egress: [{ ports }] },
  ])
  return { podSelector: random.pick([{}, selectorOf('vault')]), ...directions }
}
