/**
 * Reduces a Service to what the rules need: one record for each of its ports.
 *
 * Guarantee: a Service that needs no rules gives no records. All later code can rely on every field.
 *
 * Source: kubernetes `pkg/proxy/serviceport.go`, `pkg/proxy/util/utils.go` (ShouldSkipService).
 */
import type { Service } from '#kit/api/objects.ts'
import type { Protocol, ServicePortInfo, ServicePortName } from '#kit/contracts/proxy.ts'

/**
 * Session affinity lasts three hours if the Service does not say how long.
 */
export const DEFAULT_AFFINITY_SECONDS = 10_800

/**
 * "namespace/name:port", or "namespace/name" for a port without a name.
 */
export function servicePortName(namespace: string, service: string, port: string | undefined): ServicePortName {
  return port ? `${namespace}/${service}:${port}` : `${namespace}/${service}`
}

/**
 * One record for each port of the Service, in the Service's order. A Service without a cluster IP gives none: the types
 * ExternalName and headless (`clusterIP: None`), and one whose address is not assigned yet.
 *
 * - A field that the Service does not set is 0, false or empty. The default protocol is TCP.
 * - `sessionAffinity: ClientIP` lasts for its `timeoutSeconds`, or for `DEFAULT_AFFINITY_SECONDS`.
 * - Only the type LoadBalancer has `sourceRanges` and `loadBalancerIPs`: each ingress `ip` without `ipMode: Proxy`.
 * - `externalTrafficPolicy` counts only with the type NodePort or LoadBalancer, or with `externalIPs`.
 *
 * @written 6.1 Reduce a Service to one record for each port
 */
export function servicePortsOf(service: Service): ServicePortInfo[] {
  const { spec = {}, metadata = {}, status } = service
  const { clusterIP, type = 'ClusterIP', externalIPs = [] } = spec
  if (type === 'ExternalName' || !clusterIP || clusterIP === 'None') return []

  const isLoadBalancer = type === 'LoadBalancer'
  const ingress = isLoadBalancer ? (status?.loadBalancer?.ingress ?? []) : []
  const fromOutside = isLoadBalancer || type === 'NodePort' || externalIPs.length > 0
  const shared = {
    clusterIP,
    externalIPs,
    // With `ipMode: Proxy` the load balancer terminates the client's connection, and opens its own to a node port. An
    // entry with only a host name has no address to match.
    loadBalancerIPs: ingress.flatMap(({ ip, ipMode }) => (ip && ipMode !== 'Proxy' ? [ip] : [])),
    sourceRanges: isLoadBalancer ? (spec.loadBalancerSourceRanges ?? []) : [],
    healthCheckNodePort: spec.healthCheckNodePort ?? 0,
    affinitySeconds: spec.sessionAffinity === 'ClientIP' ? affinitySecondsOf(service) : 0,
    externalPolicyLocal: fromOutside && spec.externalTrafficPolicy === 'Local',
    internalPolicyLocal: spec.internalTrafficPolicy === 'Local',
  }
  return (spec.ports ?? []).map(({ name, port, protocol = 'TCP', nodePort = 0 }) => ({
    name: servicePortName(metadata.namespace ?? 'default', metadata.name ?? '', name),
    port,
    protocol: protocol as Protocol,
    nodePort,
    ...shared,
  }))
}

function affinitySecondsOf({ spec }: Service): number {
  return spec?.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? DEFAULT_AFFINITY_SECONDS
}
