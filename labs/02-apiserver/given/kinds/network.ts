/** Special rules for Services. Source: kubernetes `pkg/registry/core/service/strategy.go` (PrepareForUpdate). */

import { isDeepStrictEqual } from 'node:util'
import { applyServiceDefaults } from '#apiserver/kinds/service-defaults.ts'
import type { ApiObject, EndpointSlice, NetworkPolicy, Service, ServiceSpec, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import {
  isExternallyAccessible,
  needsHealthCheck,
  validateService,
  validateServiceUpdate,
} from '../validation/service.ts'
import { type Draft, keepStatus, own, plainRow, proxy, rowWithStatus } from './row-parts.ts'

const TOPOLOGY_MODE = 'service.kubernetes.io/topology-mode'

export const serviceRow = plainRow<Service>(resources.services, {
  subresources: [proxy('ServiceProxyOptions'), own(resources.services, 'status')],
  storagePrefix: 'services/specs',
  allowCreateOnUpdate: true,
  applyDefaults: applyDefaultsButFamilies,
  prepareForCreate(draft) {
    draft.status = { loadBalancer: {} }
    if (draft.spec) listClusterIp(draft.spec)
  },
  prepareForUpdate,
  validate: validateService,
  fieldsWithoutEffect: ({ metadata }) =>
    metadata?.annotations?.[TOPOLOGY_MODE] ? [`the annotation ${TOPOLOGY_MODE}`] : [],
  validateUpdate: validateServiceUpdate,
  nameFormat: 'dns-label',
  selectableFields: ({ spec }) => ({ 'spec.clusterIP': spec?.clusterIP ?? '', 'spec.type': spec?.type ?? '' }),
  returnsDeletedObject: true,
})

/** Only the server knows which families the cluster has, and which the Service had: `chooseFamilies` sets them later. */
function applyDefaultsButFamilies(service: Service): void {
  const { ipFamilies, ipFamilyPolicy } = service.spec ?? {}
  // Clients in Go send 0 for a target port that is not set.
  for (const port of service.spec?.ports ?? []) if (!port.targetPort) delete port.targetPort
  applyServiceDefaults(service as ApiObject)
  const { spec } = service
  if (spec && spec.sessionAffinity !== 'ClientIP') delete spec.sessionAffinityConfig
  if (spec && !ipFamilies?.length) delete spec.ipFamilies
  if (spec && !ipFamilyPolicy) delete spec.ipFamilyPolicy
}

/** Old clients know only the field for one address. */
function listClusterIp(spec: ServiceSpec): void {
  if (spec.clusterIP && !spec.clusterIPs?.length) spec.clusterIPs = [spec.clusterIP]
}

/**
 * An update keeps the status and the allocated values. So if the new object has no cluster IP, as after `kubectl
 * replace` of the original manifest, the Service keeps its cluster IP, and also the node ports of ports that keep
 * their name, and the port for health checks. The draft has no defaults yet: without a `type`, it is a ClusterIP.
 */
function prepareForUpdate(draft: Draft<Service>, old: Stored<Draft<Service>>): void {
  keepStatus(draft, old)
  const { spec } = draft
  const { spec: before } = old
  if (!spec || !before) return
  dropFieldsOfOldType(spec, before)
  if (before.type === 'ExternalName') listClusterIp(spec)
  if (spec.type === 'ExternalName' || before.type === 'ExternalName') return
  if (!spec.clusterIP && before.clusterIP) spec.clusterIP = before.clusterIP
  if (!spec.clusterIPs?.length && before.clusterIPs) spec.clusterIPs = before.clusterIPs
  // Old clients change only the first address, and send the list back as it was.
  if (spec.clusterIP && spec.clusterIP !== before.clusterIP && isDeepStrictEqual(spec.clusterIPs, before.clusterIPs)) {
    spec.clusterIPs = [spec.clusterIP]
  }
  if (needsHealthCheck(spec) && before.healthCheckNodePort) spec.healthCheckNodePort ||= before.healthCheckNodePort
  if (isExposed(spec)) keepNodePorts(spec, before)
}

function keepNodePorts(spec: ServiceSpec, before: ServiceSpec): void {
  const taken = new Set(nodePortsOf(spec))
  const byName = new Map(before.ports?.map(({ name, nodePort }) => [name, nodePort]))
  for (const port of spec.ports ?? []) {
    const kept = byName.get(port.name)
    if (!port.nodePort && kept && !taken.has(kept)) port.nodePort = kept
  }
}

const nodePortsOf = ({ ports = [] }: ServiceSpec) => ports.flatMap(({ nodePort }) => nodePort || [])
const isExposed = ({ type }: ServiceSpec) => type === 'NodePort' || type === 'LoadBalancer'

/**
 * If a user changes the type of a Service, the server removes the fields that it has set for the old type. Fields that
 * the user changes in the same request stay, and validation checks them.
 *
 * Source: kubernetes `pkg/registry/core/service/strategy.go` (dropTypeDependentFields).
 */
function dropFieldsOfOldType(spec: ServiceSpec, before: ServiceSpec): void {
  const drop = (...fields: (keyof ServiceSpec)[]) => {
    for (const field of fields) if (isDeepStrictEqual(spec[field], before[field])) delete spec[field]
  }
  if (spec.type === 'ExternalName')
    drop('clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'internalTrafficPolicy')
  if (spec.type !== 'LoadBalancer') drop('allocateLoadBalancerNodePorts', 'loadBalancerClass')
  if (!needsHealthCheck(spec)) drop('healthCheckNodePort')
  if (isExternallyAccessible(before) && !isExternallyAccessible(spec)) drop('externalTrafficPolicy')
  if (isExposed(spec) || !isExposed(before)) return
  const allocated = new Set(nodePortsOf(before))
  if (nodePortsOf(spec).every((number) => allocated.has(number)))
    for (const port of spec.ports ?? []) delete port.nodePort
}

/** Endpoints, Ingresses, and network policies. */
export const networkRows: readonly KindRow[] = [
  plainRow(resources.endpoints, {
    storagePrefix: 'services/endpoints',
    deprecation: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
    allowCreateOnUpdate: true,
  }),
  plainRow<Partial<EndpointSlice>>(resources.endpointSlices, {
    // Missing lists are returned as null, because upstream's clients expect the field.
    applyDefaults(draft) {
      const { endpoints = null, ports = null } = draft
      Object.assign(draft, { endpoints, ports })
    },
    hasGeneration: true,
  }),
  plainRow(resources.ingressClasses, {
    hasGeneration: true,
  }),
  rowWithStatus(resources.ingresses, {
    emptyStatus: { loadBalancer: {} },
    // The name from the group in which Ingresses began, and which no longer exists.
    storagePrefix: 'ingress',
    hasGeneration: true,
  }),
  plainRow<NetworkPolicy>(resources.networkPolicies, {
    // A policy is about incoming traffic, and about outgoing traffic if it says something about that.
    applyDefaults(draft) {
      const spec = { podSelector: {}, ...draft.spec }
      draft.spec = spec
      if (!spec.policyTypes?.length) spec.policyTypes = spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress']
    },
    hasGeneration: true,
  }),
]
