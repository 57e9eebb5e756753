/**
 * Whether a pod fits on a node, beside the pods that the node has admitted. The scheduler has usually asked the same.
 * But a pod can name its node itself, and a scheduler can be wrong.
 *
 * Guarantee: no pod counts as larger here than for the scheduler.
 *
 * Source: kubernetes `pkg/kubelet/lifecycle/predicate.go`, `pkg/scheduler/eventhandlers.go` (AdmissionCheck).
 */
import { matchesNode } from '#kit/api/node-affinity.ts'
import type { Container, Node, Pod, Stored } from '#kit/api/objects.ts'
import { cpuMillicores, quantityValue } from '#kit/api/quantity.ts'
import { type Amounts, namesAbove, onlyNamed } from '#kit/counting/amounts.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { type PodEnd, rejection } from '../sync/pod-end.ts'
import { withAllocatedResources } from '../sync/resize-verdict.ts'

export interface NodeFacts {
  /** Undefined if the node is not registered. Then nobody knows which labels it will have. */
  readonly object: Stored<Node> | undefined
  readonly allocatable: Amounts
}

/** If several resources are short, the first of these is named. Other resources come after them. */
const USUAL_RESOURCES = ['pods', 'cpu', 'memory', 'ephemeral-storage']
const ALL_ADDRESSES = '0.0.0.0'

type ContainerPort = NonNullable<Container['ports']>[number]

/** Returns the first reason why the pod does not fit, or undefined if it fits. */
export function findMisfit(pod: Pod, admitted: readonly Pod[], node: NodeFacts): PodEnd | undefined {
  const shortage = findShortage(pod, admitted, node.allocatable)
  if (shortage) return shortage
  if (node.object && !matchesNode(pod.spec, node.object)) {
    return failedPredicate('NodeAffinity', "node(s) didn't match Pod's node affinity/selector")
  }
  const usedPorts = new Set(admitted.flatMap(hostPortsOf).flatMap(keysOfUsedPort))
  if (hostPortsOf(pod).some((port) => keysOfCollisions(port).some((key) => usedPorts.has(key)))) {
    return failedPredicate('NodePorts', "node(s) didn't have free ports for the requested pod ports")
  }
  return undefined
}

function failedPredicate(name: string, problem: string): PodEnd {
  return rejection(name, `Predicate ${name} failed: ${problem}`)
}

function findShortage(pod: Pod, admitted: readonly Pod[], allocatable: Amounts): PodEnd | undefined {
  const requests = requestsOf(pod)
  for (const name of new Set([...USUAL_RESOURCES, ...requests.keys()])) {
    const requested = requests.get(name) ?? 0
    // Such a resource may belong to the whole cluster, like a licence.
    const isUnknown = isExtendedResource(name) && allocatable[name] === undefined
    if (requested === 0 || isUnknown) continue
    const used = admitted.reduce((sum, other) => sum + (requestsOf(other).get(name) ?? 0), 0)
    const capacity = numberOf(name, allocatable[name] ?? '0')
    if (requested <= capacity - used) continue
    const figures = `requested: ${requested}, used: ${used}, capacity: ${capacity}`
    return rejection(`OutOf${name}`, `Node didn't have enough resource: ${name}, ${figures}`)
  }
  return undefined
}

/** Such as `example.com/gpu`. */
function isExtendedResource(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/')
}

function numberOf(resource: string, quantity: string): number {
  return resource === 'cpu' ? cpuMillicores(quantity) : quantityValue(quantity)
}

/** Stored objects never change, and each pod is counted for every pod that comes after it. */
const knownRequests = new WeakMap<Pod, ReadonlyMap<string, number>>()

/** With init containers and overhead. Each pod also requests one of the node's `pods`. */
function requestsOf(pod: Pod): ReadonlyMap<string, number> {
  const known = knownRequests.get(pod)
  if (known) return known
  const amounts = Object.entries({ ...countedRequests(pod), pods: '1' })
  const requests = new Map(amounts.map(([name, quantity]) => [name, numberOf(name, quantity)]))
  knownRequests.set(pod, requests)
  return requests
}

/**
 * A pod that waits to grow counts with what it has now. One that shrinks counts with its new size at once, because
 * the scheduler may have given the difference to another pod already.
 */
function countedRequests(pod: Pod): Amounts {
  const wanted = podAmounts(pod.spec ?? { containers: [] }, 'requests')
  const allocated = podAmounts(withAllocatedResources(pod).spec ?? { containers: [] }, 'requests')
  return { ...wanted, ...onlyNamed(allocated, namesAbove(wanted, allocated)) }
}

/** As for the scheduler, the ports of init containers do not count. */
function hostPortsOf({ spec }: Pod): ContainerPort[] {
  return (spec?.containers ?? []).flatMap(({ ports = [] }) => ports).filter(({ hostPort }) => hostPort)
}

/** A used port is noted twice: with its address, and without it. */
function keysOfUsedPort(port: ContainerPort): string[] {
  return [keyOf(port, port.hostIP || ALL_ADDRESSES), keyOf(port, 'any')]
}

/** A port on all addresses collides with that port on any address. */
function keysOfCollisions(port: ContainerPort): string[] {
  const address = port.hostIP || ALL_ADDRESSES
  return address === ALL_ADDRESSES ? [keyOf(port, 'any')] : [keyOf(port, address), keyOf(port, ALL_ADDRESSES)]
}

function keyOf({ protocol = 'TCP', hostPort }: ContainerPort, address: string): string {
  return `${protocol} ${address} ${hostPort}`
}
