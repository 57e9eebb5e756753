/**
 * Warnings about an object that is valid: its values are allowed, but deprecated, or probably a mistake.
 *
 * Source: kubernetes `pkg/registry/…/strategy.go` (WarningsOnCreate, WarningsOnUpdate), `pkg/api/service/warnings.go`.
 */
import type { ApiObject, CSIDriver, Secret, Service } from '#kit/api/objects.ts'
import { pemBlocks } from '#kit/api/pem.ts'
import { podWarnings } from './pod-warnings.ts'
import { formatWarnings } from './schema-formats.ts'

const BY_KIND: Readonly<Record<string, (object: never) => string[]>> = {
  'apiextensions.k8s.io/v1 CustomResourceDefinition': formatWarnings,
  'storage.k8s.io/v1 CSIDriver': driverWarnings,
  'v1 Secret': secretWarnings,
  'v1 Service': serviceWarnings,
}

/** @param old the stored object, for an update */
export function warningsAbout(object: ApiObject, old?: ApiObject): string[] {
  const warningsOf = BY_KIND[`${object.apiVersion} ${object.kind}`]
  if (warningsOf) return warningsOf(object as never)
  // A pod itself is updated by programs.
  const isNew = !old || (object.kind !== 'Pod' && object.metadata?.generation !== old.metadata?.generation)
  return isNew ? podWarnings(object) : []
}

function driverWarnings({ spec }: CSIDriver): string[] {
  if (!spec?.tokenRequests?.length || spec.serviceAccountTokenInSecrets !== undefined) return []
  return [
    'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes',
  ]
}

function secretWarnings({ type, data = {} }: Secret): string[] {
  if (type !== 'kubernetes.io/tls') return []
  const inputs = Object.entries({ certificate: data['tls.crt'], key: data['tls.key'] })
  const wrong = inputs.find(([, base64 = '']) => pemBlocks(Buffer.from(base64, 'base64').toString()).length === 0)
  return wrong ? [`tls: failed to find any PEM data in ${wrong[0]} input`] : []
}

const TOPOLOGY_HINTS = 'service.kubernetes.io/topology-aware-hints'

function serviceWarnings({ metadata, spec = {} }: Service): string[] {
  const isHeadless = spec.clusterIP === 'None'
  const isName = spec.type === 'ExternalName'
  const hasExternalIps = Boolean(spec.externalIPs?.length)
  const rules = [
    [
      metadata?.annotations?.[TOPOLOGY_HINTS] !== undefined,
      `annotation ${TOPOLOGY_HINTS} is deprecated, please use service.kubernetes.io/topology-mode instead`,
    ],
    [isHeadless && spec.loadBalancerIP, 'spec.loadBalancerIP is ignored for headless services'],
    [isHeadless && hasExternalIps, 'spec.externalIPs is ignored for headless services'],
    [isHeadless && spec.sessionAffinity === 'ClientIP', 'spec.SessionAffinity is ignored for headless services'],
    [
      hasExternalIps && !isHeadless && !isName,
      'spec.externalIPs is deprecated and may no longer be implemented in some clusters',
    ],
    [hasExternalIps && isName, 'spec.externalIPs is ignored when spec.type is "ExternalName"'],
    [spec.externalName && !isName, 'spec.externalName is ignored when spec.type is not "ExternalName"'],
    [
      spec.trafficDistribution === 'PreferClose',
      'spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"',
    ],
  ] as const
  return rules.flatMap(([applies, warning]) => (applies ? warning : []))
}
