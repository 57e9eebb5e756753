/**
 * Pods and nodes in one line. The column STATUS is not a field of the pod. It is the most important reason from the pod's
 * phase, its init containers (up to the first unfinished one), its containers and its deletion.
 *
 * Source: kubernetes `pkg/printers/internalversion/printers.go`, `printPod`, `printNode`.
 */
import type { ContainerStatus, Node, Pod } from '#kit/api/objects.ts'
import { conditionOf, isTrue } from '../kinds/conditions.ts'
import {
  age,
  ageColumn,
  column,
  NONE,
  nameColumn,
  type Printer,
  printerAfter,
  printerOf,
  type RowCondition,
  wideColumn,
} from './columns.ts'

export const podPrinter: Printer<Pod> = {
  ...printerAfter(
    (pod) => ({ ...pod, summary: summarizePod(pod) }),
    printerOf<Pod & { readonly summary: PodSummary }>(
      nameColumn,
      column('Ready', 'Ready containers of all containers.', ({ summary }) => `${summary.ready}/${summary.total}`),
      column('Status', 'The phase, or the reason for a more specific state.', 'summary.status'),
      column('Restarts', 'Number of container restarts, and time since the last one.', ({ summary }, nowMs) => {
        const { restarts, lastRestart } = summary
        return restarts > 0 && lastRestart ? `${restarts} (${age(lastRestart, nowMs)} ago)` : `${restarts}`
      }),
      ageColumn,
      wideColumn('IP', "The pod's address.", ({ status }) => status?.podIPs?.[0]?.ip || status?.podIP, NONE),
      wideColumn('Node', 'The node that the pod is bound to.', 'spec.nodeName', NONE),
      wideColumn(
        'Nominated Node',
        'The node on which preemption makes room for the pod.',
        'status.nominatedNodeName',
        NONE,
      ),
      wideColumn('Readiness Gates', 'Passed readiness gates of all readiness gates.', readinessGates),
    ),
  ),
  conditions({ status }) {
    if (status?.phase === 'Succeeded') return completed('Succeeded', 'The pod has completed successfully.')
    return status?.phase === 'Failed' ? completed('Failed', 'The pod failed.') : undefined
  },
}

export interface PodSummary {
  ready: number
  total: number
  /** "Running", "CrashLoopBackOff", "Init:0/2", "Terminating", … */
  status: string
  restarts: number
  /** RFC 3339; undefined when nothing was ever restarted. */
  lastRestart: string | undefined
}

export function summarizePod(pod: Pod): PodSummary {
  const sidecars = new Set(
    pod.spec?.initContainers?.filter((container) => container.restartPolicy === 'Always').map(({ name }) => name),
  )
  const summary: PodSummary = {
    ready: 0,
    total: (pod.spec?.containers?.length ?? 0) + sidecars.size,
    status: pod.status?.reason || pod.status?.phase || '',
    restarts: 0,
    lastRestart: undefined,
  }
  if (conditionOf(pod, 'PodScheduled')?.reason === 'SchedulingGated') summary.status = 'SchedulingGated'

  const initializing = addInitContainers(summary, pod, sidecars)
  if (!initializing || isTrue(pod, 'Initialized')) addContainers(summary, pod, sidecars)
  if (pod.metadata?.deletionTimestamp) summary.status = statusWhenDeleted(pod, summary.status)
  return summary
}

/** Stops at the first init container that holds the others up, and says whether there is one. */
function addInitContainers(summary: PodSummary, pod: Pod, sidecars: ReadonlySet<string>): boolean {
  for (const [index, container] of (pod.status?.initContainerStatuses ?? []).entries()) {
    addRestarts(summary, container)
    if (container.state?.terminated?.exitCode === 0) continue
    if (sidecars.has(container.name) && container.started) {
      if (container.ready) summary.ready++
      continue
    }
    const waiting = container.state?.waiting?.reason
    if (container.state?.terminated) summary.status = `Init:${terminationText(container)}`
    else if (waiting && waiting !== 'PodInitializing') summary.status = `Init:${waiting}`
    else summary.status = `Init:${index}/${pod.spec?.initContainers?.length ?? 0}`
    return true
  }
  return false
}

/** Once the app containers count, restarts of ordinary init containers no longer do. */
function addContainers(summary: PodSummary, pod: Pod, sidecars: ReadonlySet<string>): void {
  summary.restarts = 0
  summary.lastRestart = undefined
  for (const container of pod.status?.initContainerStatuses ?? []) {
    if (sidecars.has(container.name)) addRestarts(summary, container)
  }
  let hasRunning = false
  // From last to first, so that the first container's reason wins.
  for (const container of (pod.status?.containerStatuses ?? []).toReversed()) {
    addRestarts(summary, container)
    if (container.state?.waiting?.reason) summary.status = container.state.waiting.reason
    else if (container.state?.terminated) summary.status = terminationText(container)
    else if (container.ready && container.state?.running) {
      hasRunning = true
      summary.ready++
    }
  }
  if (summary.status !== 'Completed') return
  // "Completed" would be misleading if another container is running, or has failed.
  const failed = pod.status?.containerStatuses?.find(({ state }) => state?.terminated?.exitCode)
  if (hasRunning && isTrue(pod, 'Ready')) summary.status = 'Running'
  else if (failed) summary.status = terminationText(failed)
  else if (hasRunning) summary.status = 'NotReady'
}

function addRestarts(summary: PodSummary, container: ContainerStatus): void {
  summary.restarts += container.restartCount ?? 0
  const finishedAt = container.lastState?.terminated?.finishedAt
  if (finishedAt && (!summary.lastRestart || summary.lastRestart < finishedAt)) summary.lastRestart = finishedAt
}

function terminationText(container: ContainerStatus): string {
  const { reason, signal, exitCode } = container.state!.terminated!
  if (reason) return reason
  return signal ? `Signal:${signal}` : `ExitCode:${exitCode}`
}

function statusWhenDeleted(pod: Pod, status: string): string {
  if (pod.status?.reason === 'NodeLost') return 'Unknown'
  const over = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
  return over ? status : 'Terminating'
}

function readinessGates(pod: Pod): string {
  const gates = pod.spec?.readinessGates ?? []
  if (gates.length === 0) return NONE
  const passed = gates.filter((gate) => isTrue(pod, gate.conditionType))
  return `${passed.length}/${gates.length}`
}

function completed(reason: string, message: string): readonly RowCondition[] {
  return [{ type: 'Completed', status: 'True', reason, message }]
}

const ROLE_PREFIX = 'node-role.kubernetes.io/'

export const nodePrinter = printerOf<Node>(
  nameColumn,
  column('Status', 'Whether the node is ready and takes new pods.', statusOf),
  column('Roles', 'The roles that labels give the node.', (node) => rolesOf(node).join(','), NONE),
  ageColumn,
  column('Version', "The kubelet's version.", 'status.nodeInfo.kubeletVersion'),
  wideColumn('Internal-IP', 'The address within the cluster.', (node) => addressOf(node, 'InternalIP')),
  wideColumn('External-IP', 'The address outside the cluster.', (node) => addressOf(node, 'ExternalIP')),
  wideColumn('OS-Image', 'The operating system.', 'status.nodeInfo.osImage', '<unknown>'),
  wideColumn('Kernel-Version', 'The kernel and its architecture.', ({ status }) => {
    const kernel = status?.nodeInfo?.kernelVersion || '<unknown>'
    return status?.nodeInfo?.architecture ? `${kernel} (${status.nodeInfo.architecture})` : kernel
  }),
  wideColumn(
    'Container-Runtime',
    'The container runtime and its version.',
    'status.nodeInfo.containerRuntimeVersion',
    '<unknown>',
  ),
)

function statusOf(node: Node): string {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')
  const words = [ready ? (ready.status === 'True' ? 'Ready' : 'NotReady') : 'Unknown']
  if (node.spec?.unschedulable) words.push('SchedulingDisabled')
  return words.join(',')
}

/** From labels such as `node-role.kubernetes.io/control-plane`, or the older `kubernetes.io/role: worker`. */
function rolesOf(node: Node): string[] {
  const roles = new Set<string>()
  for (const [label, value] of Object.entries(node.metadata?.labels ?? {})) {
    if (label.startsWith(ROLE_PREFIX) && label.length > ROLE_PREFIX.length) roles.add(label.slice(ROLE_PREFIX.length))
    if (label === 'kubernetes.io/role' && value) roles.add(value)
  }
  return [...roles].sort()
}

function addressOf(node: Node, type: string): string {
  return node.status?.addresses?.find((address) => address.type === type)?.address ?? NONE
}
