/** Services and NetworkPolicies. Addresses outside the cluster are from the ranges for examples (RFC 5737). */
import { resources } from '#kit/api/resources.ts'
import type { Random } from '#simulators/random.ts'
import { type App, type Manifest, manifest } from './manifest.ts'
import { OTHER_NAMESPACE, plainPod, replicated, selectorOf } from './pod-templates.ts'

/** @param port all Services share their external addresses, so each needs a port of its own */
export function service(random: Random, app: string, port: number, namespace?: string): Manifest {
  const type = random.pick(['ClusterIP', 'NodePort', 'LoadBalancer'])
  const udp = { name: 'udp', port, targetPort: random.pick([8125, 8125, 'metrics', 'http']), protocol: 'UDP' }
  const spec = {
    type,
    selector: { app },
    ports: [{ name: 'http', port, targetPort: random.pick([8080, 'http']) }, ...(random.chance(0.5) ? [udp] : [])],
    sessionAffinity: random.pick(['None', 'None', 'ClientIP']),
    internalTrafficPolicy: random.pick(['Cluster', 'Cluster', 'Local']),
    publishNotReadyAddresses: random.chance(0.15),
    ...(random.chance(0.3) && { externalIPs: ['192.0.2.10'] }),
    ...(type !== 'ClusterIP' && { externalTrafficPolicy: random.pick(['Cluster', 'Local']) }),
    ...(type === 'LoadBalancer' && random.chance(0.5) && { loadBalancerSourceRanges: ['203.0.113.0/28'] }),
  }
  return manifest(resources.services, app, { spec }, namespace)
}

/** Servers outside the cluster, with EndpointSlices that a user has written, and another name for them. */
export const legacy: App = (random) => {
  const slice = (name: string, port: number, addresses: readonly string[]) =>
    manifest(resources.endpointSlices, name, {
      metadata: { labels: { 'kubernetes.io/service-name': 'legacy' } },
      addressType: 'IPv4',
      ports: [{ name: 'sql', port }],
      endpoints: addresses.map((address) => ({ addresses: [address] })),
    })
  const externalName = 'legacy.default.svc.cluster.local'
  const spec = { ports: [{ name: 'sql', port: 5432 }], ...(random.chance(0.5) && { clusterIP: 'None' }) }
  return [
    manifest(resources.services, 'legacy', { spec }),
    slice('legacy-1', 5432, ['192.0.2.21', '192.0.2.22']),
    slice('legacy-2', random.pick([5432, 5433]), ['192.0.2.22', '192.0.2.23']),
    manifest(resources.services, 'database', { spec: { type: 'ExternalName', externalName } }),
  ]
}

/** Two policies for a server of its own, or for all pods of the namespace, and a client in each of two namespaces. */
export const firewall: App = (random) => [
  manifest(resources.deployments, 'vault', { spec: { ...replicated(random, 'vault'), replicas: 1 } }),
  ...['default', OTHER_NAMESPACE].map((namespace) => plainPod('client', {}, namespace)),
  ...['first', 'second'].map((name) => manifest(resources.networkPolicies, name, { spec: policySpec(random) })),
]

function policySpec(random: Random): object {
  const podSelector = selectorOf(random.pick(['vault', 'client', 'client', 'web']))
  const namespaceSelector = {
    matchLabels: { 'kubernetes.io/metadata.name': random.pick([OTHER_NAMESPACE, 'default']) },
  }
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
    { policyTypes: ['Egress'] },
    { ingress: [{ from: peers }], egress: [{ ports }] },
  ])
  return { podSelector: random.pick([{}, selectorOf('vault')]), ...directions }
}
