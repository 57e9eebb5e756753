/** Endpoints, Ingresses and network policies. Source: kubernetes `pkg/apis/{core,discovery,networking}/validation`. */
import { isIP } from 'node:net'
import { familyOf, parseCidr } from '#kit/api/ip-address.ts'
import { addressProblem, ipAddress, range } from '../addresses.ts'
import {
  all,
  anyOf,
  between,
  chosen,
  dnsLabel,
  dnsSubdomain,
  domainPrefixedPath,
  each,
  type FieldCheck,
  type FieldChecks,
  ifGiven,
  isMissing,
  labelValue,
  needed,
  port,
  portName,
  textNeeded,
  textThat,
  uniqueBy,
  wordOf,
} from '../checks.ts'
import { forbiddenField, invalidValue, notSupported, required } from '../field-errors.ts'
import { subdomainProblem } from '../names.ts'

const PROTOCOLS = ['TCP', 'UDP', 'SCTP']

/** The addresses of a slice are all of one type. */
const endpointAddresses: FieldCheck = (value, path, { addressType }) =>
  ((value ?? []) as { addresses?: string[] }[]).flatMap(({ addresses = [] }, i) =>
    addresses.flatMap((one, j) => {
      const at = `${path}[${i}].addresses[${j}]`
      if (addressType === 'FQDN') return textNeeded(subdomainProblem)(one, at, {})
      if (addressType !== 'IPv4' && addressType !== 'IPv6') return []
      const isOfOtherFamily = familyOf(one) !== addressType
      const problem = addressProblem(one) ?? (isOfOtherFamily && `must be an ${addressType} address`)
      return problem ? [invalidValue(at, JSON.stringify(one), problem)] : []
    }),
  )

const address: FieldChecks = { ip: ipAddress, hostname: dnsLabel, nodeName: dnsSubdomain }

const namedIfSeveral: FieldCheck = (value, path) =>
  Array.isArray(value) && value.length > 1
    ? value.flatMap(({ name }, i) => needed()(name, `${path}[${i}].name`, {}))
    : []

const backend: FieldCheck = (value, path) => {
  const { service, resource } = value as { service?: { port?: { name?: string; number?: number } }; resource?: unknown }
  if (!service) return resource ? [] : [invalidValue(path, '""', 'resource or service backend is required')]
  if (resource) return [invalidValue(path, '""', 'cannot set both resource and service backends')]
  const { name, number } = service.port ?? {}
  if (name && number) return [invalidValue(path, '""', 'cannot set both port name & port number')]
  return name || number ? [] : [required(path, 'port name or number is required')]
}

const rulesOrBackend: FieldCheck = (value, path) => {
  const { rules, defaultBackend } = value as Record<string, unknown>
  if (!isMissing(rules) || defaultBackend) return []
  return [invalidValue(path, 'null', 'either `defaultBackend` or `rules` must be specified')]
}

const absolutePath: FieldCheck = (value, path, { pathType }) => {
  const isAbsolute = String(value ?? '').startsWith('/') || (pathType === 'ImplementationSpecific' && !value)
  const isKnown = ['Exact', 'ImplementationSpecific', 'Prefix'].includes(pathType as string)
  return isAbsolute || !isKnown ? [] : [invalidValue(path, JSON.stringify(value ?? ''), 'must be an absolute path')]
}

/** Parameters of an IngressClass are in a namespace, or they are not. */
const namespaceOfScope: FieldCheck = (value, path, { scope }) => {
  const why = `\`parameters.scope\` is set to '${scope}'`
  if (scope === 'Cluster' && value) return [forbiddenField(path, why)]
  return scope === 'Namespace' && !value ? [required(path, why)] : []
}

/** "*.example.org" stands for all names below it. */
const host = textThat((text) => {
  if (isIP(text)) return 'must be a DNS name, not an IP address'
  return subdomainProblem(text.replace(/^\*\./, ''))
})

const lastPort: FieldCheck = (value, path, { port: first }) => {
  if (value === undefined) return []
  const invalid = (detail: string) => [invalidValue(path, String(value), detail)]
  if (first === undefined) return invalid('may not be specified when `port` is not specified')
  if (typeof first !== 'number') return invalid('may not be specified when `port` is non-numeric')
  return [
    ...((value as number) < first ? invalid('must be greater than or equal to `port`') : []),
    ...between(1, 65_535)(value, path, {}),
  ]
}

const policyTypes: FieldCheck = (value, path) => {
  const types = (value ?? []) as string[]
  if (types.length > 2) return [invalidValue(path, JSON.stringify(types), 'may not specify more than two policyTypes')]
  return each(wordOf(['Ingress', 'Egress']))(value, path, {})
}

/** The usual cause is a forgotten dash in YAML, which makes one peer of two. */
const blockAlone: FieldCheck = (_value, path, { ipBlock, podSelector, namespaceSelector }) =>
  ipBlock && (podSelector || namespaceSelector)
    ? [forbiddenField(path, 'may not specify both ipBlock and another peer')]
    : []

const insideBlock: FieldCheck = (value, path, { cidr }) => {
  const block = parseCidr(String(cidr))
  const part = parseCidr(String(value))
  if (!block || !part) return []
  const isInside = part.family === block.family && block.first <= part.first && part.last <= block.last
  return isInside && part.length > block.length
    ? []
    : [invalidValue(path, JSON.stringify(value), 'must be a strict subset of `cidr`')]
}

const subjectGroup: FieldCheck = (value, path, { kind }) => {
  const group = kind === 'ServiceAccount' ? '' : 'rbac.authorization.k8s.io'
  return ['ServiceAccount', 'User', 'Group'].includes(kind as string) && (value ?? '') !== group
    ? [notSupported(path, value as string, [group])]
    : []
}

export const networkChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.EndpointSubset': {
    '': anyOf(['addresses', 'notReadyAddresses'], 'must specify `addresses` or `notReadyAddresses`'),
    ports: namedIfSeveral,
  },
  'core.v1.EndpointAddress': address,
  'core.v1.EndpointPort': { name: dnsLabel, port, protocol: wordOf(['SCTP', 'TCP', 'UDP']) },
  'discovery.v1.EndpointSlice': {
    addressType: chosen(['FQDN', 'IPv4', 'IPv6']),
    ports: uniqueBy('name'),
    endpoints: endpointAddresses,
  },
  'discovery.v1.Endpoint': {
    addresses: needed(),
    hostname: dnsLabel,
    nodeName: dnsSubdomain,
  },
  'discovery.v1.EndpointHints': { forZones: uniqueBy('name'), forNodes: uniqueBy('name') },
  'discovery.v1.ForNode': { name: dnsSubdomain },
  'discovery.v1.ForZone': { name: labelValue },
  'discovery.v1.EndpointPort': { name: dnsLabel },
  'networking.v1.IngressSpec': { ingressClassName: dnsSubdomain, '': rulesOrBackend },
  'networking.v1.HTTPIngressRuleValue': { paths: needed() },
  'networking.v1.HTTPIngressPath': {
    pathType: chosen(['Exact', 'ImplementationSpecific', 'Prefix'], 'pathType must be specified'),
    path: absolutePath,
  },
  'networking.v1.IngressBackend': { '': backend },
  'networking.v1.IngressServiceBackend': { name: all(needed(), dnsLabel) },
  'networking.v1.ServiceBackendPort': {
    name: ifGiven(portName),
    number: ifGiven(port),
  },
  'networking.v1.IngressTLS': {
    hosts: each(
      all(
        host,
        textNeeded((text) => (text ? undefined : subdomainProblem(text))),
      ),
    ),
    secretName: dnsSubdomain,
  },
  'networking.v1.IngressRule': { host },
  'networking.v1.IngressClassSpec': { controller: all(needed(), domainPrefixedPath) },
  'networking.v1.IngressClassParametersReference': {
    apiGroup: dnsSubdomain,
    kind: needed(),
    name: needed(),
    scope: wordOf(['Cluster', 'Namespace']),
    namespace: all(dnsLabel, namespaceOfScope),
  },
  'networking.v1.NetworkPolicySpec': { policyTypes },
  'networking.v1.NetworkPolicyPort': { port, endPort: lastPort, protocol: wordOf(PROTOCOLS) },
  'networking.v1.NetworkPolicyPeer': {
    '': all(anyOf(['podSelector', 'namespaceSelector', 'ipBlock'], 'must specify a peer'), blockAlone),
  },
  'networking.v1.IPBlock': {
    cidr: all(needed(), ifGiven(range)),
    except: each(all(range, insideBlock)),
  },
  'rbac.v1.AggregationRule': {
    clusterRoleSelectors: needed('at least one clusterRoleSelector required if aggregationRule is non-nil'),
  },
  'rbac.v1.Subject': {
    apiGroup: subjectGroup,
    name: (value, path, part) => (part.kind === 'ServiceAccount' ? dnsSubdomain(value, path, part) : []),
  },
}
