/**
 * Warnings about a pod or a template: values that are allowed, but probably a mistake.
 *
 * Source: kubernetes `pkg/api/pod/warnings.go`.
 */
import type { ApiObject, Container, PodSpec, PodTemplateSpec } from '#kit/api/objects.ts'
import { isQuantity, parseQuantity } from '#kit/api/quantity.ts'
import { valueAt } from '../schemas/schemas.ts'
import { repeatedItems } from './checks.ts'
import { labelValueProblem } from './names.ts'

/** Where the template of a workload is. A pod is its own. */
const TEMPLATES: Readonly<Record<string, string>> = {
  'apps/v1 DaemonSet': 'spec.template.',
  'apps/v1 Deployment': 'spec.template.',
  'apps/v1 ReplicaSet': 'spec.template.',
  'apps/v1 StatefulSet': 'spec.template.',
  'batch/v1 CronJob': 'spec.jobTemplate.spec.template.',
  'batch/v1 Job': 'spec.template.',
  'v1 Pod': '',
  'v1 PodTemplate': 'template.',
  'v1 ReplicationController': 'spec.template.',
}

/** The pod, or the template in any workload, and the path of its spec: "spec.template.spec". */
export function podTemplateIn(object: ApiObject) {
  const path = TEMPLATES[`${object.apiVersion} ${object.kind}`]
  if (path === undefined) return undefined
  const template = (path ? valueAt(object, path.slice(0, -1)) : object) as PodTemplateSpec | undefined
  return template && { template, path: `${path}spec` }
}

export function podWarnings(object: ApiObject): string[] {
  const { template, path = '' } = podTemplateIn(object) ?? {}
  return warningsOf(template?.spec, path)
}

function warningsOf(spec: PodSpec | undefined, path: string): string[] {
  if (!spec) return []
  const { hostAliases = [], imagePullSecrets = [], topologySpreadConstraints = [], affinity = {} } = spec
  const secrets = imagePullSecrets.map(({ name = '' }) => name)
  const containers = (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => [`${path}.${list}[${i}]`, container] as const),
  )
  const ports = containers.flatMap(([at, container]) =>
    (container.ports ?? []).map((port, i) => ({ ...port, at: `${at}.ports[${i}]` })),
  )
  return [
    ...preferenceWarnings(affinity.nodeAffinity, `${path}.affinity.nodeAffinity`),
    ...selectorWarnings(topologySpreadConstraints, `${path}.topologySpreadConstraints`),
    ...(spec.volumes ?? []).flatMap(({ gitRepo }, i) =>
      gitRepo ? `${path}.volumes[${i}].gitRepo: deprecated in v1.11, and disabled by default in v1.33+` : [],
    ),
    ...repeated(hostAliases.map(({ ip = '' }) => ip)).map(
      ([i, ip]) => `${path}.hostAliases[${i}].ip: duplicate ip ${JSON.stringify(ip)}`,
    ),
    ...repeated(secrets).map(
      ([i, name]) => `${path}.imagePullSecrets[${i}].name: duplicate name ${JSON.stringify(name)}`,
    ),
    ...secrets.flatMap((name, i) => (name ? [] : [`${path}.imagePullSecrets[${i}].name: invalid empty name ""`])),
    ...containers.flatMap(([at, container]) => containerWarnings(container, at)),
    ...portWarnings(ports),
    ...portNameWarnings(ports),
    ...((spec.terminationGracePeriodSeconds ?? 0) < 0
      ? [`${path}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`]
      : []),
    ...(['podAffinity', 'podAntiAffinity'] as const).flatMap((kind) => {
      const { requiredDuringSchedulingIgnoredDuringExecution: required = [], ...others } = affinity[kind] ?? {}
      const preferred = others.preferredDuringSchedulingIgnoredDuringExecution ?? []
      const at = `${path}.affinity.${kind}`
      const terms = preferred.map(({ podAffinityTerm }) => podAffinityTerm)
      return [
        ...selectorWarnings(required, `${at}.requiredDuringSchedulingIgnoredDuringExecution`),
        ...selectorWarnings(terms, `${at}.preferredDuringSchedulingIgnoredDuringExecution`, '.podAffinityTerm'),
      ]
    }),
  ]
}

/** A value that no label can have. In a required term, it is an error. */
function preferenceWarnings(affinity: NonNullable<PodSpec['affinity']>['nodeAffinity'], path: string): string[] {
  return (affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(({ preference }, i) =>
    (preference?.matchExpressions ?? []).flatMap(({ values = [] }, j) => {
      const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${i}].preference.matchExpressions[${j}]`
      return values.flatMap((value, k) => {
        const problem = labelValueProblem(value)
        return problem ? `${at}.values[${k}]: ${value} is invalid, ${problem}` : []
      })
    }),
  )
}

type Port = NonNullable<Container['ports']>[number] & { readonly at: string }

/** Compares each port with the first one that has its number and protocol. Two host ports may lead to one port. */
function portWarnings(ports: readonly Port[]): string[] {
  const firstPorts = new Map<string, Port>()
  return ports.flatMap((port) => {
    const key = `${port.containerPort}/${port.protocol}`
    const first = firstPorts.get(key)
    if (!first) firstPorts.set(key, port)
    const clash = first && clashOf(first, port)
    return clash ? `${port.at}: ${clash} port definition with ${first.at}` : []
  })
}

/** Within one container, a repeated name is an error. */
function portNameWarnings(ports: readonly Port[]): string[] {
  const firstPlaces = new Map(ports.toReversed().map(({ name, at }) => [name, at]))
  return ports.flatMap(({ name, at }) => {
    const first = firstPlaces.get(name)
    if (!name || first === at) return []
    return `${at}: duplicate port name "${name}" with ${first}, services and probes that select ports by name will use ${first}`
  })
}

function clashOf(one: Port, other: Port): string | undefined {
  const hasSameHostPort = one.hostPort === other.hostPort
  if (hasSameHostPort && one.hostIP === other.hostIP) return 'duplicate'
  if (!one.hostPort || !other.hostPort) return 'overlapping'
  return hasSameHostPort && (!one.hostIP || !other.hostIP) ? 'dangerously ambiguous' : undefined
}

function selectorWarnings(terms: readonly { labelSelector?: object }[], path: string, below = ''): string[] {
  const problem = 'a null labelSelector results in matching no pod'
  return terms.flatMap(({ labelSelector }, i) =>
    labelSelector ? [] : [`${path}[${i}]${below}.labelSelector: ${problem}`],
  )
}

function containerWarnings({ env = [], resources = {} }: Container, path: string): string[] {
  const hidden = repeated(env.map(({ name }) => name)).filter(([i, name]) => {
    const { value = '', valueFrom } = env[i] ?? {}
    const reference = `$(${name})`
    return valueFrom || value === reference || !value.includes(reference)
  })
  const amounts = (['limits', 'requests'] as const).flatMap((part) =>
    ['memory', 'ephemeral-storage'].map((name) => [`${part}[${name}]`, resources[part]?.[name]] as const),
  )
  return [
    ...amounts.flatMap(([field, amount]) =>
      amount !== undefined && isQuantity(amount) && parseQuantity(amount).nanos % 10n ** 9n !== 0n
        ? [`${path}.resources.${field}: fractional byte value ${JSON.stringify(amount)} is invalid, must be an integer`]
        : [],
    ),
    ...hidden.map(
      ([i, name]) =>
        `${path}.env[${i}]: hides previous definition of ${JSON.stringify(name)}, which may be dropped when using apply`,
    ),
  ]
}

/** Values that come again, with their index. */
function repeated(values: readonly string[]): (readonly [index: number, value: string])[] {
  return repeatedItems(values, (value) => value)
}
