/**
 * The defaults of a Service. Source: kubernetes `pkg/apis/core/v1/defaults.go` (SetDefaults_Service) and
 * `pkg/registry/core/service/storage/alloc.go` (IP families).
 */
import type { ApiObject, Service, ServiceSpec } from '#kit/api/objects.ts'

/** Three hours, in seconds. */
const AFFINITY_TIMEOUT_SECONDS = 10_800

export function applyServiceDefaults(draft: ApiObject): void {
  const service = draft as Service
  if (service.spec) service.spec = serviceSpecWithDefaults(service.spec)
}

/**
 * The spec of a Service with its defaults. Must not change `spec`. Every Service has a `type` (ClusterIP) and a
 * `sessionAffinity` (None). A port has the `protocol` TCP, and its `targetPort` is its own number.
 *
 * Other fields exist only where they have a meaning:
 *
 * - Every type except ExternalName has traffic: `internalTrafficPolicy` Cluster, `ipFamilies` `['IPv4']`,
 *   `ipFamilyPolicy` SingleStack.
 * - NodePort, LoadBalancer and a ClusterIP with `externalIPs` have traffic from outside: `externalTrafficPolicy`
 *   Cluster. A LoadBalancer also has `allocateLoadBalancerNodePorts` true.
 * - The affinity ClientIP has a timeout: `sessionAffinityConfig.clientIP.timeoutSeconds` 10800.
 *
 * @written 2.4 Add the defaults of a Service
 */
export function serviceSpecWithDefaults(spec: ServiceSpec): ServiceSpec {
  const type = spec.type ?? 'ClusterIP'
  const hasExternalIps = type === 'ClusterIP' && (spec.externalIPs ?? []).length > 0
  const isExternal = type === 'NodePort' || type === 'LoadBalancer' || hasExternalIps
  const timeout = { timeoutSeconds: AFFINITY_TIMEOUT_SECONDS, ...spec.sessionAffinityConfig?.clientIP }
  return {
    type,
    sessionAffinity: 'None',
    ...(type !== 'ExternalName' && {
      internalTrafficPolicy: 'Cluster',
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
    }),
    ...(isExternal && { externalTrafficPolicy: 'Cluster' }),
    ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: true }),
    ...spec,
    ...(spec.sessionAffinity === 'ClientIP' && { sessionAffinityConfig: { clientIP: timeout } }),
    ...(spec.ports && { ports: spec.ports.map((port) => ({ protocol: 'TCP', targetPort: port.port, ...port })) }),
  }
}
