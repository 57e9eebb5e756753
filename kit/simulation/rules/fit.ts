/**
 * Whether a pod fits on a node: a second opinion, which shares no code with the scheduler's filters. Each function
 * returns the reason why the pod does not fit. `neighbours.ts` does the same for affinity and spread.
 */
import { matchesNode } from '#controllers/given/daemon-set/pods.ts'
import { lastingContainers } from '#controllers/given/pods.ts'
import type { ContainerPort, Node, Pod, Stored, Taint, Toleration } from '#kit/api/objects.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { addAmounts, namesAbove } from '#kit/counting/amounts.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { isFinished } from './pod-state.ts'

const ANY_ADDRESS = '0.0.0.0'
const CORDON: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }

export interface Placement {
  readonly pod: Stored<Pod>
  readonly node: Stored<Node>
  readonly nodes: readonly Stored<Node>[]
  /** All pods of the cluster. */
  readonly pods: readonly Stored<Pod>[]
}

export function lackOfRoom(placement: Placement): string | undefined {
  const { pod, node } = placement
  const here = otherBoundPods(placement).filter(({ spec }) => spec?.nodeName === node.metadata.name)
  const scarce = scarceFor(pod, here, node)
  if (scarce) {
    const requested = requestsOf([pod, ...here])[scarce]
    return `its pods request ${requested} of ${scarce}, and it has ${node.status?.allocatable?.[scarce] ?? 0}`
  }
  const port = here.map((other) => sharedHostPort(pod, other)).find(Boolean)
  return port ? `another pod has the host port ${port}` : undefined
}

export function mismatch({ pod, node }: Pick<Placement, 'pod' | 'node'>): string | undefined {
  if (!selectsNode(pod, node)) return 'it does not match the node selector or the node affinity'
  const taint = untolerated(pod, [...(node.spec?.taints ?? []), ...(node.spec?.unschedulable ? [CORDON] : [])])
  return taint && `the pod does not tolerate its taint ${taint.key}:${taint.effect}`
}

export function selectsNode({ spec }: Pod, node: Stored<Node>): boolean {
  return matchesLabels(spec?.nodeSelector ?? {}, node.metadata.labels) && matchesNode(spec, node)
}

/** The first of these taints that keeps the pod away. */
export function untolerated({ spec }: Pod, taints: readonly Taint[] = []): Taint | undefined {
  const isTolerated = (taint: Taint) => spec?.tolerations?.some((toleration) => tolerates(toleration, taint))
  return taints.find((taint) => taint.effect !== 'PreferNoSchedule' && !isTolerated(taint))
}

export function tolerates({ key, operator, value = '', effect }: Toleration, taint: Taint): boolean {
  if ((effect && effect !== taint.effect) || (key && key !== taint.key)) return false
  return operator === 'Exists' || value === (taint.value ?? '')
}

/** A resource that the pod requests, and of which the node has too little for it and the others together. */
export function scarceFor(pod: Pod, others: readonly Pod[], node: Node): string | undefined {
  const own = requestsOf([pod])
  // A node has nothing of a resource that it does not list.
  const none = Object.fromEntries(Object.keys(own).map((name) => [name, '0']))
  const allocatable = { ...none, ...node.status?.allocatable }
  return namesAbove(requestsOf([pod, ...others]), allocatable).find((name) => name in own && own[name] !== '0')
}

/** A host port that keeps the two pods from running on the same node. */
export function sharedHostPort(pod: Pod, other: Pod): number | undefined {
  return hostPorts(pod).find((port) => hostPorts(other).some((taken) => collide(port, taken)))?.hostPort
}

export function otherBoundPods({ pod, pods }: Placement): Stored<Pod>[] {
  return pods.filter((other) => other.spec?.nodeName && !isFinished(other) && other.metadata.uid !== pod.metadata.uid)
}

function requestsOf(pods: readonly Pod[]): Record<string, string> {
  const requests = pods.map(({ spec }) => ({ ...podAmounts(spec!, 'requests'), pods: '1' }))
  return requests.reduce<Record<string, string>>(addAmounts, {})
}

function hostPorts(pod: Pod): ContainerPort[] {
  return lastingContainers(pod).flatMap(({ ports = [] }) => ports.filter(({ hostPort }) => hostPort))
}

function collide(one: ContainerPort, other: ContainerPort): boolean {
  const addresses = [one.hostIP ?? ANY_ADDRESS, other.hostIP ?? ANY_ADDRESS]
  const sharesAddress = addresses.includes(ANY_ADDRESS) || one.hostIP === other.hostIP
  return one.hostPort === other.hostPort && one.protocol === other.protocol && sharesAddress
}
