/**
 * Validates Services. Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidateService,
 * ValidateServiceUpdate).
 */
import { oneOf, portRange } from '#apiserver/validation/pod.ts'
import { familyOf } from '#kit/api/ip-address.ts'
import type { ApiObject, Service, ServiceSpec, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { ipAddress } from './addresses.ts'
import { duplicate, forbiddenField, goValue, invalidValue, notSupported, required } from './field-errors.ts'
import { goJson } from './go-json.ts'
import { dnsLabelProblem } from './names.ts'

/**
 * Everything wrong with a Service:
 * - `spec.ports` is required, unless it is headless (cluster IP "None") or an ExternalName;
 * - with more than one port, each needs a name (a DNS label), and no two the same;
 * - `port`, `targetPort` (when it is a number) and, where given, `nodePort` are from 1 to 65535; `protocol` is SCTP, TCP or
 *   UDP; no two ports are alike in number and protocol (`spec.ports[1]`: "Duplicate value");
 * - `spec.type` and `spec.sessionAffinity` are known ones;
 * - only some types have addresses. What they may be, `chooseFamilies` has checked.
 *
 * Order per port: name, port, protocol, targetPort, nodePort.
 */
export function validateService(object: ApiObject): readonly FieldError[] {
  const { spec } = object as Service
  if (!spec) return [required('spec.ports')]
  const { ports = [], type, clusterIP, sessionAffinity } = spec
  const errors: FieldError[] = []
  if (ports.length === 0 && clusterIP !== 'None' && type !== 'ExternalName') errors.push(required('spec.ports'))

  const names = new Set<string>()
  const numbers = new Set<string>()
  for (const [i, { name, port, targetPort, nodePort, protocol }] of ports.entries()) {
    const path = `spec.ports[${i}]`
    const nameProblem = name && dnsLabelProblem(name)
    if (!name && ports.length > 1) errors.push(required(`${path}.name`))
    if (nameProblem) errors.push(invalidValue(`${path}.name`, JSON.stringify(name), nameProblem))
    if (name && names.has(name)) errors.push(duplicate(`${path}.name`, JSON.stringify(name)))
    names.add(name ?? '')
    errors.push(...portRange(`${path}.port`, port))
    errors.push(...oneOf(`${path}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']))
    if (typeof targetPort === 'number') errors.push(...portRange(`${path}.targetPort`, targetPort))
    if (nodePort) errors.push(...portRange(`${path}.nodePort`, nodePort))
    const number = `${port}/${protocol}`
    if (numbers.has(number)) errors.push(duplicate(path, goJson('core/v1.ServicePort', { port, protocol })))
    numbers.add(number)
  }
  errors.push(...oneOf('spec.type', type, ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort']))
  errors.push(...oneOf('spec.sessionAffinity', sessionAffinity, ['ClientIP', 'None']))
  if (type === 'ExternalName') errors.push(...validateNoAddresses(spec))
  if (clusterIP === 'None' && (type === 'NodePort' || type === 'LoadBalancer')) {
    const problem = `may not be set to 'None' for ${type} services`
    errors.push(invalidValue('spec.clusterIPs[0]', '"None"', problem))
  }
  return [...errors, ...healthCheckPort(spec)]
}

/** Whether a load balancer has to ask each node if it has endpoints. */
export function needsHealthCheck({ type, externalTrafficPolicy }: ServiceSpec): boolean {
  return type === 'LoadBalancer' && externalTrafficPolicy === 'Local'
}

/** Whether traffic from outside the cluster can reach the Service. */
export function isExternallyAccessible({ type = 'ClusterIP', externalIPs = [] }: ServiceSpec): boolean {
  return type === 'LoadBalancer' || type === 'NodePort' || (type === 'ClusterIP' && externalIPs.length > 0)
}

/** Source: `validateServiceExternalTrafficPolicy`. */
function healthCheckPort(spec: ServiceSpec): readonly FieldError[] {
  const { healthCheckNodePort: port } = spec
  if (!port) return []
  if (needsHealthCheck(spec)) return portRange('spec.healthCheckNodePort', port)
  const problem = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
  return [invalidValue('spec.healthCheckNodePort', String(port), problem)]
}

/**
 * A cluster IP is for life: `spec.clusterIPs[0]`, invalid, showing the new list: "may not change once set". Not for
 * Services that are or were of type ExternalName, which have none. The port for health checks is for as long as the
 * Service needs one.
 */
export function validateServiceUpdate(object: ApiObject, old: Stored<ApiObject>): readonly FieldError[] {
  const spec = (object as Service).spec
  const before = (old as Stored<Service>).spec
  if (!spec || !before?.clusterIP) return []
  if (spec.type === 'ExternalName' || before.type === 'ExternalName') return []
  const keepsPort = !before.healthCheckNodePort || spec.healthCheckNodePort === before.healthCheckNodePort
  if (needsHealthCheck(spec) && needsHealthCheck(before) && !keepsPort) {
    return [forbiddenField('spec.healthCheckNodePort', 'field is immutable')]
  }
  const isBalancer = spec.type === 'LoadBalancer' && before.type === 'LoadBalancer'
  if (isBalancer && spec.loadBalancerClass !== before.loadBalancerClass) {
    return [invalidValue('spec.loadBalancerClass', goValue(spec.loadBalancerClass), 'may not change once set')]
  }
  return validateKeptAddresses(spec, before)
}

const FAMILIES = ['IPv4', 'IPv6']
const POLICIES = ['PreferDualStack', 'RequireDualStack', 'SingleStack']

/** An address that is stored already may keep its form. */
export function validateClusterIps(spec: ServiceSpec, before?: ServiceSpec): readonly FieldError[] {
  const { clusterIP, clusterIPs = [], ipFamilies = [], ipFamilyPolicy } = spec
  const errors: FieldError[] = []
  const wrongIps = (problem: string) => errors.push(invalidValue('spec.clusterIPs', goValue(clusterIPs), problem))
  if (clusterIP && clusterIPs[0] !== clusterIP) wrongIps('first value must match `clusterIP`')
  if (!clusterIP && clusterIPs.length > 0) wrongIps('must be empty when `clusterIP` is not specified')
  for (const [i, family] of ipFamilies.entries()) {
    if (!FAMILIES.includes(family)) errors.push(notSupported(`spec.ipFamilies[${i}]`, family, FAMILIES))
    if (ipFamilies.indexOf(family) < i) errors.push(duplicate(`spec.ipFamilies[${i}]`, goValue(family)))
  }
  if (ipFamilyPolicy !== undefined && !POLICIES.includes(ipFamilyPolicy)) {
    errors.push(notSupported('spec.ipFamilyPolicy', ipFamilyPolicy, POLICIES))
  }
  if (clusterIPs[0] === 'None') {
    if (clusterIPs.length > 1) wrongIps("'None' must be the first and only value")
    return errors
  }

  const malformed = clusterIPs.flatMap((ip, i) =>
    before?.clusterIPs?.includes(ip) ? [] : ipAddress(ip, `spec.clusterIPs[${i}]`, {}),
  )
  errors.push(...malformed)
  if (clusterIPs.length > 2) wrongIps('may only hold up to 2 values')
  if (malformed.length > 0) return errors
  if (clusterIPs.length > 1 && new Set(clusterIPs.map(familyOf)).size === 1) {
    wrongIps('may specify no more than one IP for each IP family')
  }
  for (const [i, family] of ipFamilies.slice(0, clusterIPs.length).entries()) {
    const ip = clusterIPs[i] ?? ''
    if (familyOf(ip) === family) continue
    const problem = `expected an ${family} value as indicated by \`ipFamilies[${i}]\``
    errors.push(invalidValue(`spec.clusterIPs[${i}]`, goValue(ip), problem))
  }
  return errors
}

/** An ExternalName is only a name: it has no address, and so no families. */
function validateNoAddresses(spec: ServiceSpec): readonly FieldError[] {
  const fields = (['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const).filter((field) => spec[field]?.length)
  return fields.map((field) => forbiddenField(`spec.${field}`, 'may not be set for ExternalName services'))
}

/** A Service keeps the addresses that it has. It may get a second one, and give it up. */
function validateKeptAddresses(spec: ServiceSpec, before: ServiceSpec): readonly FieldError[] {
  const now = spec.clusterIPs ?? []
  const old = before.clusterIPs ?? []
  const changed = [...old.entries()].filter(([i, ip]) => i < now.length && ip !== now[i])
  return changed.map(([i]) => invalidValue(`spec.clusterIPs[${i}]`, goValue(now), 'may not change once set'))
}
