/** Rules for evictions: a pod is evicted only within its budget, and from a tainted node only when its time is up. */
import type { Lease, Node, Pod, PodDisruptionBudget, Stored, Taint } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { DELIVERY_MS } from './fault-log.ts'
import { tolerates } from './fit.ts'
import { isActive, isReady } from './pod-state.ts'
import {
  beginsDeletion,
  type EndRule,
  type Evidence,
  EXCUSED,
  nameOf,
  objectOf,
  problem,
  type WriteOf,
  type WriteRule,
} from './rule.ts'
import { IMPOSSIBLE, judgeByViews, type View } from './views.ts'

const isHealthy = (pod: Pod | undefined) => !!pod && isActive(pod) && isReady(pod)
const readyOf = (node: Node | undefined) => node?.status?.conditions?.find(({ type }) => type === 'Ready')?.status

/** The default of --node-monitor-grace-period. */
const GRACE_MS = 50_000
/** A kubelet renews its Lease so often. */
const HEARTBEAT_MS = 10_000
const FAILURE_TAINT = /\/(not-ready|unreachable)$/

function evictsHealthyPod(write: WriteOf<Pod>): boolean {
  return !!write.request?.path.endsWith('/eviction') && beginsDeletion(write) && isHealthy(write.before)
}

export const disruptionBudget: WriteRule<Pod> = {
  name: 'disruption-budget',
  statement: 'An eviction leaves as many healthy pods as a PodDisruptionBudget asks for',
  exception: 'The API server trusts the status of the budget, which may not show the latest failures of pods.',
  keptBy: [],
  resource: 'pods',
  appliesTo: evictsHealthyPod,
  check(write, evidence) {
    const budgets = evidence.cluster.list<PodDisruptionBudget>(resources.podDisruptionBudgets, write.namespace)
    const covers = ({ spec }: PodDisruptionBudget, { metadata }: Stored<Pod>) =>
      metadata.namespace === write.namespace && matchesLabelSelector(spec?.selector, metadata.labels)
    // The API server refuses to evict a pod that has several budgets.
    const budget = budgets.find((one) => covers(one, write.before!))
    if (!budget) return undefined
    const { minAvailable } = budget.spec ?? {}
    const needed = typeof minAvailable === 'number' ? minAvailable : (budget.status?.desiredHealthy ?? 0)
    const judge = (view: View) => {
      const left = view.list<Pod>('Pod').filter((pod) => covers(budget, pod) && isHealthy(pod)).length - 1
      if (left >= needed) return undefined
      return `${nameOf(budget)} needs ${needed} pods, and the eviction of ${write.name} left ${left}`
    }
    // The controller manager writes the status of the budget, and the API server subtracts each eviction from it.
    return judgeByViews({ by: 'kube-controller-manager' }, evidence, judge, {
      remembers: (earlier) => evictsHealthyPod(earlier as WriteOf<Pod>),
    })
  },
}

export const silentNodes: WriteRule<Node> = {
  name: 'silent-nodes',
  statement: 'A node is marked as unreachable only when its heartbeats have stopped',
  exception: 'A controller whose copy is behind by about the grace period does not see the heartbeats.',
  keptBy: ['04-controllers/nodes/heartbeat.ts#observeHeartbeat', '05-kubelet/node-status.ts#renewedLease'],
  resource: 'nodes',
  appliesTo: ({ before, after }) => readyOf(before) === 'True' && readyOf(after) === 'Unknown',
  check(write, { cluster, faults }) {
    const informedUntilMs = faults.informedUntilMs(write.by)
    const behindMs = write.atMs - informedUntilMs
    if (behindMs >= GRACE_MS - HEARTBEAT_MS) return EXCUSED
    const node = nameOf(write.after!)
    if (!faults.wasHit(`kubelet-${write.name}`, informedUntilMs)) return `${node} was marked, although its kubelet runs`
    const lease = cluster.get<Lease>(resources.leases, write.name, 'kube-node-lease')
    const silentMs = cluster.clock.now() - Date.parse(lease?.spec?.renewTime ?? '')
    // The controller may not have seen the latest heartbeat.
    const isTooEarly = silentMs > behindMs && silentMs < GRACE_MS - HEARTBEAT_MS
    return isTooEarly ? `${node} was marked ${Math.round(silentMs / 1000)} s after its last heartbeat` : undefined
  },
}

export const taintEviction: WriteRule<Pod> = {
  name: 'taint-eviction',
  statement: 'A pod is evicted only for a NoExecute taint that it does not tolerate, or no longer',
  keptBy: ['04-controllers/nodes/eviction.ts#evictionTimeMs', '04-controllers/nodes/eviction.ts#tolerates'],
  resource: 'pods',
  appliesTo: (write) => write.controller === 'tainteviction' && beginsDeletion(write),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const pod = view.versionOf(write.before!)
      const node = view.named<Node>('Node', pod?.spec?.nodeName)
      if (!pod || !node) return IMPOSSIBLE
      const evicted = `${nameOf(pod)} was evicted from ${node.metadata.name}`
      if (!Number.isFinite(toleratedMs(pod, node))) return `${evicted}, which has no taint that it must leave for`
      const earlyMs = earliestEvictionMs(pod, node, evidence) - write.atMs
      return earlyMs > DELIVERY_MS
        ? `${evicted} ${Math.round(earlyMs / 1000)} s before its toleration ended`
        : undefined
    }),
}

/**
 * A timer starts when the pod and a taint are both on the node. It goes on if another taint takes that one's place, so
 * each version of the node may have set it.
 */
function earliestEvictionMs(pod: Stored<Pod>, { metadata }: Stored<Node>, { history }: Evidence): number {
  const boundMs = history.writesOf<Pod>(pod).find(({ after }) => after?.spec?.nodeName)?.atMs ?? 0
  const writes = history.since(0).filter(({ resource, name }) => resource === 'nodes' && name === metadata.name)
  return Math.min(...writes.map((write) => Math.max(write.atMs, boundMs) + toleratedMs(pod, objectOf<Node>(write))))
}

export const taintsOfUsers: WriteRule<Node> = {
  name: 'taints-of-users',
  statement: 'The node controller removes only the taints of Kubernetes',
  keptBy: ['04-controllers/nodes/taints.ts#wantedTaints'],
  resource: 'nodes',
  appliesTo: ({ before, after, controller }) =>
    controller === 'nodelifecycle' && !!after && userTaintsOf(before).length > 0,
  check({ before, after }) {
    const lost = userTaintsOf(before).find(({ key }) => !userTaintsOf(after).some((taint) => taint.key === key))
    return lost && `${nameOf(after!)} lost its taint ${lost.key}`
  },
}

export const evictingTaints: WriteRule<Node> = {
  name: 'evicting-taints',
  statement: 'The node controller drives pods only from a node that is not ready, and only if another one is',
  keptBy: ['04-controllers/nodes/taints.ts#wantedTaints'],
  resource: 'nodes',
  appliesTo: (write) => write.controller === 'nodelifecycle' && addedEvictingTaint(write) !== undefined,
  check(write, evidence) {
    const { key } = addedEvictingTaint(write)!
    const tainted = `${nameOf(write.after!)} got the taint ${key}:NoExecute`
    if (!FAILURE_TAINT.test(key)) return `${tainted}, which is only meant to keep new pods away`
    return judgeByViews(write, evidence, (view) =>
      view.list<Node>('Node').some((node) => readyOf(node) === 'True') ? undefined : `${tainted}, and no node is ready`,
    )
  },
}

function addedEvictingTaint({ before, after }: WriteOf<Node>): Taint | undefined {
  return evictingTaintsOf(after).find(({ key }) => !evictingTaintsOf(before).some((taint) => taint.key === key))
}

function userTaintsOf(node: Node | undefined): Taint[] {
  return node?.spec?.taints?.filter(({ key }) => !key.startsWith('node.kubernetes.io/')) ?? []
}

export const nodesRecover: EndRule = {
  name: 'nodes-recover',
  statement: 'A node whose kubelet runs is ready, has no taint of a failure, and only pods that tolerate its taints',
  keptBy: [
    '04-controllers/nodes/taints.ts#wantedTaints',
    '04-controllers/nodes/eviction.ts#evictionTimeMs',
    '05-kubelet/node-status.ts#nodeConditions',
  ],
  *check({ cluster }) {
    for (const node of cluster.list<Node>(resources.nodes)) {
      const stale = node.spec?.taints?.find(
        ({ key }) => FAILURE_TAINT.test(key) || (key.endsWith('/unschedulable') && !node.spec?.unschedulable),
      )
      if (readyOf(node) !== 'True') yield problem(node, 'is not ready')
      else if (stale) yield problem(node, `keeps the taint ${stale.key}`)
      for (const pod of cluster.list<Pod>(resources.pods).filter(isActive)) {
        const stays = pod.spec?.nodeName === node.metadata.name && Number.isFinite(toleratedMs(pod, node))
        if (stays) yield problem(pod, `stays on ${node.metadata.name} in spite of a NoExecute taint`)
      }
    }
  },
}

/** How long the pod may stay on the node at least, from the time at which the node gets its taints. */
function toleratedMs({ spec }: Pod, node: Node): number {
  const secondsFor = (taint: Taint) => {
    const tolerations = spec?.tolerations?.filter((toleration) => tolerates(toleration, taint)) ?? []
    const seconds = tolerations.map(({ tolerationSeconds }) => tolerationSeconds ?? Number.POSITIVE_INFINITY)
    // If several tolerations match, the first one counts.
    return seconds[0] ?? 0
  }
  return 1000 * Math.min(...evictingTaintsOf(node).map(secondsFor))
}

function evictingTaintsOf(node: Node | undefined): Taint[] {
  return node?.spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? []
}
