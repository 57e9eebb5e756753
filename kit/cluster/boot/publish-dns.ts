/**
 * The Service `kube-dns`, by which pods reach the cluster's name server. It runs on the host, so this Service has no pods: its
 * EndpointSlice is written here, again at each start, since the address or the port may be others.
 */
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import type { Connection } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { DNS_SERVICE, dnsEndpoints, KUBE_DNS } from '../network/cluster-services.ts'
import type { ClusterLayout } from '../network/layout.ts'

export async function publishDns(
  connection: Connection,
  { network, dnsPort }: Pick<ClusterLayout, 'network' | 'dnsPort'>,
): Promise<void> {
  const client = createApiClient(connection)
  try {
    await put<Service>(client, resources.services, DNS_SERVICE)
    // Simulated pods send no DNS requests, and nothing forwards to loopback.
    if (network.gateway === '127.0.0.1') return
    await put<EndpointSlice>(client, resources.endpointSlices, dnsEndpoints(network.gateway, dnsPort))
  } finally {
    client.close()
  }
}

/** Changes the object that an earlier start has written. To create it again would fail: its address is taken, by itself. */
async function put<T extends Service | EndpointSlice>(client: ApiClient, resource: Resource, object: T): Promise<void> {
  try {
    await client.patch<T>(resource, KUBE_DNS, 'application/merge-patch+json', object)
  } catch (error) {
    if (!hasReason(error, 'NotFound')) throw error
    await client.create<T>(resource, object)
  }
}
