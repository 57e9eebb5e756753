/** Whether a pod fits on a node: a second opinion, which shares no code with the scheduler's filters. */

import { matchesNode } from '#controllers/given/daemon-set/pods.ts'
import type { ContainerPort, Node, Pod, PodAffinityTerm, Stored, Taint, Toleration } from '#kit/api/objects.ts'
import { matchesLabelSelector, matchesLabels } from '#kit/api/selectors.ts'
import { addAmounts, namesAbove } from '#kit/counting/amounts.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { isFinished } from './pod-state.ts'

export interface Placement {
  readonly pod: Stored<Pod>
  readonly node: Stored<Node>
  readonly nodes: readonly Stored<Node>[]
  /** All pods of the cluster. */
  readonly pods: readonly Stored<Pod>[]
}

/** Each returns the reason why the pod does not fit. */
export function lackOfRoom(placement: Placement): string | undefined {
  const { pod, node } = placement
  const here = placed(placement).filter(({ spec }) => spec?.nodeName === node.metadata.name)
  const scarce = scarceFor(pod, here, node)
  if (scarce)
    return `its pods request ${sumOf([pod, ...here])[scarce]} of ${scarce}, and it has ${node.status?.allocatable?.[scarce]}`
  const port = hostPorts(pod).find((one) => here.flatMap(hostPorts).some((other) => collide(one, other)))
  return port && `another pod has the host port ${port.hostPort}`
}

/** A resource that the pod requests, and of which the node has too little for it and the others together. */
export function scarceFor(pod: Pod, others: readonly Pod[], node: Node): string | undefined {
  return namesAbove(sumOf([pod, ...others]), node.status?.allocatable ?? {}).find((name) => name in sumOf([pod]))
}

function sumOf(pods: readonly Pod[]): Record<string, string> {
  const requests = pods.map(({ spec }) => ({ ...podAmounts(spec!, 'requests'), pods: '1' }))
  return requests.reduce<Record<string, string>>(addAmounts, {})
}

export function mismatch({ pod: { spec }, node }: Pick<Placement, 'pod' | 'node'>): string | undefined {
  if (!matchesLabels(spec?.nodeSelector ?? {}, node.metadata.labels) || !matchesNode(spec, node)) {
    return 'it does not match the node selector or the node affinity'
  }
  const cordon = node.spec?.unschedulable ? [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }] : []
  const taint = [...(node.spec?.taints ?? []), ...cordon].find(
    (one) => one.effect !== 'PreferNoSchedule' && !spec?.tolerations?.some((toleration) => tolerates(toleration, one)),
  )
  return taint && `the pod does not tolerate its taint ${taint.key}:${taint.effect}`
}

export function wrongNeighbours(placement: Placement): string | undefined {
  const { pod, node, nodes } = placement
  const others = placed(placement)
  const domainOf = (other: Pod, key: string) =>
    nodes.find(({ metadata }) => metadata.name === other.spec?.nodeName)?.metadata.labels?.[key]
  const isNear = (other: Pod, key: string) =>
    node.metadata.labels?.[key] !== undefined && domainOf(other, key) === node.metadata.labels[key]
  const repels = (one: Pod, target: Pod, other: Pod) =>
    one.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.some(
      (term) => selects(term, one, target) && isNear(other, term.topologyKey),
    )
  const enemy = others.find((other) => repels(pod, other, other) || repels(other, pod, other))
  if (enemy) return `anti-affinity keeps it away from ${enemy.metadata.name}`

  const wishes = pod.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  const isFriend = (other: Pod) => wishes.every((term) => selects(term, pod, other))
  const friends = others.filter((other) => isFriend(other) && wishes.some((term) => domainOf(other, term.topologyKey)))
  const isFirst = friends.length === 0 && isFriend(pod)
  for (const term of wishes) {
    if (node.metadata.labels?.[term.topologyKey] === undefined) return `it has no label ${term.topologyKey}`
    if (!isFirst && !friends.some((other) => isNear(other, term.topologyKey)))
      return 'no pod there satisfies its affinity'
  }

  const constraints =
    pod.spec?.topologySpreadConstraints?.filter((one) => one.whenUnsatisfiable === 'DoNotSchedule') ?? []
  const hasAllKeys = ({ metadata }: Stored<Node>) =>
    constraints.every((one) => metadata.labels?.[one.topologyKey] !== undefined)
  for (const constraint of constraints) {
    const { topologyKey: key, maxSkew } = constraint
    const own = node.metadata.labels?.[key]
    if (own === undefined) return `it has no label ${key}`
    const allowed = nodes.filter((one) => matchesNode(pod.spec, one) && hasAllKeys(one))
    const counted = others
      .filter((other) => !other.metadata.deletionTimestamp && selects(constraint, pod, other))
      .filter(({ spec }) => allowed.some(({ metadata }) => metadata.name === spec?.nodeName))
    const countIn = (domain: string) => counted.filter((other) => domainOf(other, key) === domain).length
    const domains = allowed.flatMap((one) => one.metadata.labels?.[key] ?? [])
    const skew = countIn(own) + (selects(constraint, pod, pod) ? 1 : 0) - Math.min(...domains.map(countIn))
    if (skew > maxSkew) return `the skew over ${key} is ${skew}, and maxSkew is ${maxSkew}`
  }
  return undefined
}

export function tolerates({ key, operator, value = '', effect }: Toleration, taint: Taint): boolean {
  if ((effect && effect !== taint.effect) || (key && key !== taint.key)) return false
  return operator === 'Exists' || value === (taint.value ?? '')
}

function placed({ pod, pods }: Placement): Stored<Pod>[] {
  return pods.filter((other) => other.spec?.nodeName && !isFinished(other) && other.metadata.uid !== pod.metadata.uid)
}

function selects({ labelSelector, namespaces }: PodAffinityTerm, owner: Pod, { metadata }: Pod): boolean {
  const isInScope = (namespaces ?? [owner.metadata?.namespace]).some((namespace) => namespace === metadata?.namespace)
  return isInScope && matchesLabelSelector(labelSelector, metadata?.labels)
}

function hostPorts({ spec }: Pod): ContainerPort[] {
  return spec?.containers.flatMap(({ ports }) => ports ?? []).filter(({ hostPort }) => hostPort) ?? []
}

function collide(one: ContainerPort, other: ContainerPort): boolean {
  const addresses = [one.hostIP ?? '0.0.0.0', other.hostIP ?? '0.0.0.0']
  const sharesAddress = addresses.includes('0.0.0.0') || one.hostIP === other.hostIP
  return one.hostPort === other.hostPort && one.protocol === other.protocol && sharesAddress
}
