/**
 * Services. Their ports and addresses are in ../service.ts. Source: kubernetes
 * `pkg/apis/core/validation/validation.go`.
 */
import { parseCidr, parseIp } from '#kit/api/ip-address.ts'
import type { Service, ServiceSpec } from '#kit/api/objects.ts'
import { ipAddress, range } from '../addresses.ts'
import {
  all,
  each,
  type FieldCheck,
  type FieldChecks,
  isMissing,
  labels,
  needed,
  numberThat,
  port,
  qualifiedName,
  repeatedItems,
  textThat,
  wordOf,
} from '../checks.ts'
import { forbiddenField, invalidValue } from '../field-errors.ts'
import { subdomainProblem } from '../names.ts'
import { isExternallyAccessible } from '../service.ts'

const externalName: FieldCheck = (value, path, { type }) =>
  type === 'ExternalName'
    ? all(
        needed(),
        textThat((text) => subdomainProblem(text.replace(/\.$/, ''))),
      )(value, path, {})
    : []

/** Upstream shows the field with a capital letter. */
const sourceRanges: FieldCheck = (value, path, part) =>
  each(range)(
    (value as string[] | undefined)?.map((one) => one.trim()),
    path.replace('loadBalancer', 'LoadBalancer'),
    part,
  )

/** Fields that only load balancers have. */
const balancing: FieldCheck = (value, path) => {
  const spec = value as Record<string, unknown>
  if (spec.type === 'LoadBalancer') return []
  const fields = ['loadBalancerSourceRanges', 'allocateLoadBalancerNodePorts', 'loadBalancerClass']
  const detail = "may only be used when `type` is 'LoadBalancer'"
  return fields
    .filter((field) => !isMissing(spec[field]))
    .map((field) => forbiddenField(`${path}.${field.replace('loadBalancerS', 'LoadBalancerS')}`, detail))
}

const nodePorts: FieldCheck = (value, path, { type }) => {
  const detail = "may not be used when `type` is 'ClusterIP'"
  return ((value ?? []) as { nodePort?: number }[]).flatMap(({ nodePort }, i) =>
    nodePort && type === 'ClusterIP' ? [forbiddenField(`${path}[${i}].nodePort`, detail)] : [],
  )
}

const uniqueNodePorts: FieldCheck = (value, path) =>
  repeatedItems((value as ServiceSpec['ports']) ?? [], ({ nodePort, protocol }) => `${nodePort}/${protocol}`).flatMap(
    ([i, { nodePort }]) =>
      nodePort ? [invalidValue(`${path}[${i}].nodePort`, String(nodePort), 'provided port is already allocated')] : [],
  )

/** These addresses mean something else on each machine. */
const SPECIAL_RANGES = {
  loopback: ['127.0.0.0/8', '::1/128'],
  'link-local': ['169.254.0.0/16', 'fe80::/10'],
  'link-local multicast': ['224.0.0.0/24', 'ff02::/10'],
}

const ordinaryAddress = textThat((text) => {
  const ip = parseIp(text)
  if (!ip) return undefined
  if (ip.number === 0n) return `may not be unspecified (${text})`
  const contains = (cidr: string) => {
    const { family, first, last } = parseCidr(cidr)!
    return family === ip.family && first <= ip.number && ip.number <= last
  }
  const special = Object.entries(SPECIAL_RANGES).find(([, ranges]) => ranges.some(contains))
  return special && `may not be in the ${special[0]} range (${special[1].join(', ')})`
})

const externalTrafficPolicy: FieldCheck = (value, path, spec) =>
  value && !isExternallyAccessible(spec)
    ? [invalidValue(path, JSON.stringify(value), 'may only be set for externally-accessible services')]
    : wordOf(['Cluster', 'Local'])(value, path, spec)

const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges'
const TOPOLOGY_MODE = 'service.kubernetes.io/topology-mode'
const TOPOLOGY_HINTS = 'service.kubernetes.io/topology-aware-hints'

const annotations: FieldCheck = (value) => {
  const { metadata, spec } = value as Service
  const { [SOURCE_RANGES]: ranges, [TOPOLOGY_MODE]: mode, [TOPOLOGY_HINTS]: hints } = metadata?.annotations ?? {}
  const differs = `must match annotations[${TOPOLOGY_HINTS}] when both are specified`
  return [
    ...(ranges !== undefined && spec?.type !== 'LoadBalancer'
      ? [forbiddenField(`metadata.annotations[${SOURCE_RANGES}]`, "may only be used when `type` is 'LoadBalancer'")]
      : []),
    ...(mode !== undefined && hints !== undefined && mode !== hints
      ? [invalidValue(`metadata.annotations[${TOPOLOGY_MODE}]`, JSON.stringify(mode), differs)]
      : []),
  ]
}

export const serviceChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.Service': { '': annotations },
  'core.v1.ServiceSpec': {
    selector: labels,
    externalIPs: each(all(ipAddress, ordinaryAddress)),
    externalTrafficPolicy,
    loadBalancerSourceRanges: sourceRanges,
    loadBalancerClass: qualifiedName,
    externalName,
    trafficDistribution: wordOf(['PreferClose', 'PreferSameZone', 'PreferSameNode']),
    ports: all(nodePorts, uniqueNodePorts),
    '': balancing,
  },
  'core.v1.ServicePort': { targetPort: port, appProtocol: qualifiedName },
  'core.v1.ClientIPConfig': {
    timeoutSeconds: numberThat((value) => value > 0 && value <= 86_400, 'must be greater than 0 and less than 86400'),
  },
}
