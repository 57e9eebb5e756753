/** The addresses and names of Services that are the same in every cluster. */
import type { EndpointSlice, Service } from '#kit/api/objects.ts'

export const SERVICE_CIDR = '10.96.0.0/16'
export const KUBERNETES_SERVICE_IP = '10.96.0.1'
/** Where pods ask for names: the Service `kube-dns`. */
export const CLUSTER_DNS_IP = '10.96.0.10'
export const CLUSTER_DOMAIN = 'cluster.local'
export const TOKEN_ISSUER = `https://kubernetes.default.svc.${CLUSTER_DOMAIN}`

export const KUBE_DNS = { namespace: 'kube-system', name: 'kube-dns' }
const PROTOCOLS = { dns: 'UDP', 'dns-tcp': 'TCP' } as const
const ports = (port: number) => Object.entries(PROTOCOLS).map(([name, protocol]) => ({ name, protocol, port }))

export const DNS_SERVICE: Service = {
  metadata: { ...KUBE_DNS, labels: { 'k8s-app': 'kube-dns', 'kubernetes.io/name': 'CoreDNS' } },
  spec: { clusterIP: CLUSTER_DNS_IP, ports: ports(53) },
}

/** The name server is no pod, so no controller writes its EndpointSlice. */
export function dnsEndpoints(address: string, port: number): EndpointSlice {
  return {
    metadata: { ...KUBE_DNS, labels: { 'kubernetes.io/service-name': KUBE_DNS.name } },
    addressType: 'IPv4',
    endpoints: [{ addresses: [address] }],
    ports: ports(port),
  }
}
