/**
 * The downward API for resources: `limits.memory` of a container as a whole number, for its environment and its volumes.
 *
 * Source: kubernetes `pkg/api/v1/resource/helpers.go` (ExtractContainerResourceValue, MergeContainerResourceLimits).
 */
import type { Container, EnvVar, NodeStatus, Pod } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { limitsInPod } from '../sync/pod-resources.ts'
import { ContainerConfigError } from './config-error.ts'

type ResourceField = NonNullable<NonNullable<EnvVar['valueFrom']>['resourceFieldRef']>

/** Without a limit of its own or of its pod, a container may use as much of these as the node has for pods. */
const LIMITED_BY_NODE = ['cpu', 'memory', 'ephemeral-storage']

/**
 * The amount in units of the divisor, rounded up: of `250m` the value is `1`, and `250` with the divisor `1m`.
 *
 * @param allocatable of the node
 */
export function resourceField(
  container: Container | undefined,
  { resource: path, divisor = '0' }: ResourceField,
  allocatable: NodeStatus['allocatable'],
  pod: Pod = {},
): string {
  const [, kind, name = ''] = /^(limits|requests)\.(.+)$/.exec(path) ?? []
  if (!kind) throw new ContainerConfigError(`unsupported container resource: ${path}`)
  const own = (kind === 'limits' ? limitsInPod(pod, container) : container?.resources?.requests)?.[name]
  const ofNode = kind === 'limits' && LIMITED_BY_NODE.includes(name) ? allocatable?.[name] : undefined
  const isSet = own !== undefined && memoryBytes(own) !== 0
  const amount = (isSet ? own : ofNode) ?? '0'
  const count = name === 'cpu' ? cpuMillicores : memoryBytes
  return String(Math.ceil(count(amount) / (count(divisor) || count('1'))))
}
