/**
 * Plain data for the tests: pods, nodes, and NodeInfos whose sums are written down instead of computed. All of it is frozen:
 * code that changes what it was given fails.
 */
import type { Container, Node, Pod, PodSpec, Taint } from '#kit/api/objects.ts'
import type { FilterResult, HostPort, NodeInfo, QueuedPod } from '#kit/contracts/scheduling.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'

export const MIB = 1024 * 1024
export const GIB = 1024 * MIB

/** A container that requests this much; no argument: nothing. */
export function container(requests?: Record<string, string>): Container {
  return { name: 'c', image: 'img:1', ...(requests && { resources: { requests } }) }
}

export function pod(name: string, spec: Partial<PodSpec> = {}, labels: Record<string, string> = {}): Pod {
  return deepFreeze({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: `uid-of-${name}`, labels },
    spec: { containers: [container()], ...spec },
  })
}

/** A pod that has a node, as the API server would send it. */
export function podOn(nodeName: string, name: string, requests?: Record<string, string>): Pod {
  return pod(name, { nodeName, containers: [container(requests)] })
}

/** The same object in another namespace. */
export function inNamespace<T extends { readonly metadata?: object }>(namespace: string, object: T): T {
  return deepFreeze({ ...object, metadata: { ...object.metadata, namespace } })
}

interface NodeOptions {
  readonly labels?: Record<string, string>
  readonly taints?: readonly Taint[]
  readonly unschedulable?: boolean
  readonly cpu?: string
  readonly memory?: string
  readonly pods?: string
}

export function node(name: string, options: NodeOptions = {}): Node {
  const { labels = {}, taints = [], unschedulable = false, cpu = '4', memory = '8Gi', pods = '110' } = options
  return deepFreeze({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
    spec: { ...(taints.length > 0 && { taints: [...taints] }), ...(unschedulable && { unschedulable }) },
    status: { allocatable: { cpu, memory, pods } },
  })
}

/** An empty node of 4 CPUs, 8 GiB and 110 pods, except for what is given. */
export function nodeInfo(name: string, options: NodeOptions = {}, given: Partial<NodeInfo> = {}): NodeInfo {
  return deepFreeze({
    name,
    node: node(name, options),
    pods: (given.usedPorts ?? []).map(podUsing),
    allocatable: { cpu: 4000, memory: 8 * GIB, pods: 110 },
    requested: {},
    requestedForScoring: {},
    usedPorts: [],
    podsWithAffinity: (given.pods ?? []).filter(({ spec }) => spec?.affinity),
    ...given,
  })
}

/** Each used port belongs to a pod, because a filter may read the node's pods instead of its `usedPorts`. */
function podUsing(port: HostPort, index: number): Pod {
  return pod(`listener-${index}`, { containers: [{ ...container(), ports: [{ containerPort: 80, ...port }] }] })
}

export function queued(of: Pod, given: Partial<QueuedPod> = {}): QueuedPod {
  return deepFreeze({ pod: of, attempts: 1, sinceMs: 0, movesSeen: 0, ...given })
}

/** A filter's result in short: "fits", or its reasons. */
export function reasonsOf(result: FilterResult): string {
  return result.fits ? 'fits' : result.reasons.join(', ')
}

export const UNTOLERATED = 'node(s) had untolerated taint(s)'

/** A reason may also name the taint, as older versions of kube-scheduler did. This turns it into `UNTOLERATED`. */
export function withoutNameOf<Answer>({ key, value = '' }: Taint, answer: Answer): Answer {
  if (answer === undefined) return answer
  return JSON.parse(JSON.stringify(answer).replaceAll(`untolerated taint {${key}: ${value}}`, 'untolerated taint(s)'))
}
