/** Rules for the scheduler: a pod gets a node that fits, and waits only if there is none. */
import { isDeepStrictEqual } from 'node:util'
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { selectsNamespacesByLabels } from '#scheduler/given/namespace-selectors.ts'
import type { SimulatedCluster } from '../cluster.ts'
import type { Write } from '../journal.ts'
import { lackOfRoom, mismatch, type Placement } from './fit.ts'
import { spreadOf, wrongNeighbours } from './neighbours.ts'
import { claimsOf, isWaiting, priorityOf } from './pod-state.ts'
import {
  type EndRule,
  type Evidence,
  EXCUSED,
  nameOf,
  problem,
  type RuleVerdict,
  type WriteOf,
  type WriteRule,
} from './rule.ts'
import { IMPOSSIBLE, judgeByViews, type View } from './views.ts'

const LOST_BINDING = 'A scheduler that got no answer to a binding does not know where all pods are.'
/** The longest back-off of a pod is ten seconds. */
const RETRIED_MS = 12_000
/** Its claims get a volume on the node of their first pod. */
const DEFAULT_STORAGE_CLASS = 'standard'

export function isBinding({ by, before, after }: WriteOf<Pod>): boolean {
  return by === 'kube-scheduler' && !!before && !before.spec?.nodeName && !!after?.spec?.nodeName
}

export const nodeCapacity: WriteRule<Pod> = {
  name: 'node-capacity',
  statement: 'No node is promised more resources than it has, and no host port twice',
  exception: LOST_BINDING,
  keptBy: [
    '03-scheduler/filters/resources.ts#fitsResources',
    '03-scheduler/filters/ports.ts#hasFreePorts',
    '03-scheduler/pod-requests.ts#podRequests',
    '03-scheduler/cache.ts#NodeCache',
  ],
  resource: 'pods',
  appliesTo: isBinding,
  check(write, evidence) {
    if (evidence.faults.mayMissOwnWrites(write.by)) return EXCUSED
    return judgeBinding(write, evidence, lackOfRoom, isBinding)
  },
}

export const nodeMatches: WriteRule<Pod> = {
  name: 'node-matches',
  statement: 'A pod is bound to a node that it selects, and whose taints it tolerates',
  keptBy: [
    '03-scheduler/node-selector.ts#matchesNodeRequirements',
    '03-scheduler/filters/taints.ts#toleratesTaints',
    '03-scheduler/filters/unschedulable.ts#isOpenFor',
  ],
  resource: 'pods',
  appliesTo: isBinding,
  check: (write, evidence) => judgeBinding(write, evidence, mismatch),
}

export const podAffinity: WriteRule<Pod> = {
  name: 'pod-affinity',
  statement: 'A binding respects required pod affinity, anti-affinity and topology spread',
  exception: `${LOST_BINDING} A scheduler counts on the pods whose bindings are on their way, and these can fail.`,
  keptBy: [
    '03-scheduler/filters/pod-affinity.ts#fitsPodAffinity',
    '03-scheduler/filters/topology-spread.ts#fitsSpread',
  ],
  resource: 'pods',
  appliesTo: isBinding,
  check(write, evidence) {
    if (evidence.faults.mayMissOwnWrites(write.by)) return EXCUSED
    const pod = write.after!
    // Bindings run side by side, so a later decision can arrive first. If it had the same limits, it respected this
    // pod.
    const hasSameLimits = ({ spec }: Pod) =>
      spreadOf(pod).length === 0 ||
      isDeepStrictEqual(spec?.topologySpreadConstraints, pod.spec?.topologySpreadConstraints)
    const whyNot = (placement: Placement) =>
      wrongNeighbours(
        placement,
        placement.pods.filter(isWaiting).filter((other) => other !== placement.pod),
      )
    return judgeBinding(write, evidence, whyNot, (other) => isBinding(other) && hasSameLimits(other.after!))
  },
}

/**
 * Judges a binding by the states of the cluster that the scheduler can have seen when it chose the node.
 *
 * @param isAssumed whether the scheduler must know this earlier binding from its own cache, even if its informer lags
 */
function judgeBinding(
  write: WriteOf<Pod>,
  evidence: Evidence,
  whyNot: (placement: Placement) => string | undefined,
  isAssumed: (earlier: WriteOf<Pod>) => boolean = () => false,
): RuleVerdict {
  const bound = write.after!
  const { nodeName } = bound.spec!
  const judge = (view: View) => {
    const node = view.named<Node>('Node', nodeName)
    const pod = node && view.versionOf(bound)
    if (!pod) return IMPOSSIBLE
    const reason = whyNot({ pod, node, nodes: view.list<Node>('Node'), pods: view.list<Pod>('Pod') })
    return reason && `${nameOf(bound)} was bound to ${nodeName}, but ${reason}`
  }
  // A binding waits for the pod's volumes, so the scheduler can have decided at any time since the pod was created.
  const createdMs = claimsOf(bound).length > 0 ? evidence.history.writesOf(bound)[0]?.atMs : undefined
  const sinceMs = evidence.faults.informedUntilMs(write.by, createdMs)
  const remembers = (earlier: Write) => isAssumed(earlier as WriteOf<Pod>)
  return judgeByViews(write, evidence, judge, { sinceMs, remembers })
}

export const podsAreScheduled: EndRule = {
  name: 'pods-are-scheduled',
  statement: 'A pod waits for a node only if it fits on none, even after preemption',
  exception:
    'The rule does not judge a pod with scheduling gates, another scheduler, or a claim that not all nodes can use. ' +
    'It leaves out the nodes on which a pod is being resized.',
  keptBy: [
    '03-scheduler/queue.ts#SchedulingQueue',
    '03-scheduler/scheduling-cycle.ts#findFeasibleNodes',
    '03-scheduler/preemption.ts#selectVictims',
  ],
  part: {
    resources: ['pods', 'nodes', 'persistentvolumeclaims', 'persistentvolumes'],
    components: ['kube-scheduler', 'kube-controller-manager'],
    quietMs: RETRIED_MS,
  },
  *check({ cluster }) {
    const nodes = cluster.list<Node>(resources.nodes)
    const pods = cluster.list<Pod>(resources.pods)
    // A nominated pod waits for its victims to go, and others must leave the room to it.
    // The rules do not know the labels of namespaces, so they cannot tell which pods such a term keeps away.
    if (pods.some(selectsNamespacesByLabels)) return
    const isPreempting = pods.some(({ spec, status }) => !spec?.nodeName && status?.nominatedNodeName)
    if (isPreempting && pods.some(({ metadata }) => metadata.deletionTimestamp)) return
    const isOn = ({ spec }: Pod, node: Stored<Node>) => spec?.nodeName === node.metadata.name
    const candidates = nodes.filter((node) => !pods.some((pod) => isOn(pod, node) && isResizing(pod)))
    for (const pod of pods.filter(isWaiting)) {
      const { schedulingGates, schedulerName, preemptionPolicy } = pod.spec!
      if (schedulingGates?.length || schedulerName !== 'default-scheduler') continue
      if (!claimsOf(pod).every((name) => isUsableEverywhere(name, pod, cluster))) continue
      const mustStay = (other: Pod) => preemptionPolicy === 'Never' || priorityOf(other) >= priorityOf(pod)
      const withoutVictimsOn = (node: Stored<Node>) => pods.filter((other) => !isOn(other, node) || mustStay(other))
      const free = candidates.find((node) => fits({ pod, node, nodes, pods }))
      const freeable = candidates.find((node) => fits({ pod, node, nodes, pods: withoutVictimsOn(node) }))
      if (free) yield problem(pod, `has no node, although it fits on ${free.metadata.name}`)
      else if (freeable) yield problem(pod, `preempts no pod, although ${freeable.metadata.name} has some`)
    }
  },
}

const isResizing = ({ status }: Pod) => status?.conditions?.some(({ type }) => type.startsWith('PodResize'))

export const fits = (placement: Placement): boolean =>
  !mismatch(placement) && !lackOfRoom(placement) && !wrongNeighbours(placement)

/** The claim has a volume that all nodes reach, or will get a volume when its pod has a node. */
function isUsableEverywhere(name: string, pod: Stored<Pod>, cluster: SimulatedCluster): boolean {
  const claim = cluster.get<PersistentVolumeClaim>(resources.persistentVolumeClaims, name, pod.metadata.namespace)
  if (!claim || claim.metadata?.deletionTimestamp || claim.spec?.accessModes?.includes('ReadWriteOncePod')) return false
  if (!claim.spec?.volumeName) return claim.spec?.storageClassName === DEFAULT_STORAGE_CLASS && !claim.spec.selector
  const volume = cluster.get<PersistentVolume>(resources.persistentVolumes, claim.spec.volumeName)
  return !!volume && !volume.spec?.nodeAffinity && claim.status?.phase === 'Bound'
}
