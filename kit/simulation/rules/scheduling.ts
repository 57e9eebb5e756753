/** Rules for the scheduler: a pod gets a node that fits, and waits only if there is none. */
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { lackOfRoom, mismatch, type Placement, scarceFor, wrongNeighbours } from './fit.ts'
import { isActive } from './pod-state.ts'
import {
  beginsDeletion,
  changes,
  type EndRule,
  type Evidence,
  nameOf,
  objectOf,
  problem,
  type WriteOf,
  type WriteRule,
} from './rule.ts'

const LOST_BINDING =
  'A scheduler that was paused, or got no answer to a binding, does not know where all pods are. And a node can change while a binding waits for volumes.'

const priorityOf = ({ spec }: Pod) => spec?.priority ?? 0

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
  check: (write, evidence) => checkBinding(write, evidence, lackOfRoom),
}

export const nodeMatches: WriteRule<Pod> = {
  name: 'node-matches',
  statement: 'A pod is bound to a node that it selects, and whose taints it tolerates',
  exception: LOST_BINDING,
  keptBy: [
    '03-scheduler/node-selector.ts#matchesNodeRequirements',
    '03-scheduler/filters/taints.ts#toleratesTaints',
    '03-scheduler/filters/unschedulable.ts#isOpenFor',
  ],
  resource: 'pods',
  check: (write, evidence) => checkBinding(write, evidence, mismatch),
}

export const podAffinity: WriteRule<Pod> = {
  name: 'pod-affinity',
  statement: 'A binding respects required pod affinity, anti-affinity and topology spread',
  exception: LOST_BINDING,
  keptBy: [
    '03-scheduler/filters/pod-affinity.ts#fitsPodAffinity',
    '03-scheduler/filters/topology-spread.ts#fitsSpread',
  ],
  resource: 'pods',
  check(write, evidence) {
    const wrong = checkBinding(write, evidence, wrongNeighbours)
    if (!wrong) return undefined
    // Bindings run side by side, so they can arrive in another order than the decisions.
    const isMove = (other: WriteOf<Pod>) =>
      other.before && changes<Pod>(other, ({ metadata, spec }) => [metadata.labels, metadata.deletionTimestamp, spec])
    const isOrderFree = wrong.includes('anti-affinity')
    const unseen = evidence.history.unseenBy(write).filter(({ resource }) => resource === 'pods') as WriteOf<Pod>[]
    if (unseen.some((other) => isMove(other) && !(isOrderFree && other.by === write.by))) return undefined
    const isWaiting = (pod: Stored<Pod>) => !pod.spec?.nodeName && !pod.status?.conditions?.length
    return !isOrderFree && evidence.cluster.list<Pod>(resources.pods).some(isWaiting) ? undefined : wrong
  },
}

export const preemption: WriteRule<Pod> = {
  name: 'preemption',
  statement: 'The scheduler deletes a pod only for a waiting pod with a higher priority, which it keeps from running',
  keptBy: ['03-scheduler/preemption.ts#selectVictims'],
  resource: 'pods',
  check(write, { cluster, history, faults }) {
    if (write.by !== 'kube-scheduler' || !beginsDeletion(write)) return undefined
    const victim = objectOf<Pod>(write)
    const unseen = history.unseenBy(write)
    const earlier = unseen.flatMap((other) => (other.resource === 'pods' && other.before) || []) as Stored<Pod>[]
    const all = cluster.list<Pod>(resources.pods)
    const waiting = [...all, ...earlier].filter((pod) => !pod.spec?.nodeName && priorityOf(pod) > priorityOf(victim))
    if (waiting.length === 0) return `${nameOf(victim)} was preempted, but no waiting pod has a higher priority`
    const node = cluster.get<Node>(resources.nodes, victim.spec?.nodeName ?? '')
    if (!node || faults.isBehind(write.by)) return undefined
    const known = all.filter(({ metadata }) => !earlier.some((other) => other.metadata.uid === metadata.uid))
    const gainsRoom = (pod: Stored<Pod>) =>
      !lackOfRoom({ pod, node, nodes: [], pods: known.filter((other) => priorityOf(other) >= priorityOf(pod)) })
    if (!waiting.some(gainsRoom)) return `${nameOf(victim)} was preempted in vain: no waiting pod fits there`
    const isPicky = ({ spec }: Pod) =>
      /affinity|hostPort|topologySpread|persistentVolumeClaim/i.test(JSON.stringify(spec))
    const rivals = [...all, ...earlier].filter(({ spec }) => !spec?.nodeName || spec.nodeName === node.metadata.name)
    const isInTheWay =
      scarceFor(victim, rivals, node) || waiting.some(isPicky) || victim.spec?.affinity?.podAntiAffinity
    return isInTheWay ? undefined : `${nameOf(victim)} was preempted, although it holds nothing that is scarce`
  },
}

export const podsAreScheduled: EndRule = {
  name: 'pods-are-scheduled',
  statement: 'A pod waits for a node only if it fits on none, even after preemption',
  keptBy: [
    '03-scheduler/queue.ts#SchedulingQueue',
    '03-scheduler/scheduling-cycle.ts#findFeasibleNodes',
    '03-scheduler/preemption.ts#selectVictims',
  ],
  // The longest back-off of a pod is ten seconds.
  part: {
    resources: ['pods', 'nodes', 'persistentvolumeclaims', 'persistentvolumes'],
    components: ['kube-scheduler', 'kube-controller-manager'],
    quietMs: 12_000,
  },
  *check({ cluster }) {
    const nodes = cluster.list<Node>(resources.nodes)
    const all = cluster.list<Pod>(resources.pods)
    // A nominated pod waits for its victims to go, and others must leave the room to it.
    const isPreempting = all.some(({ spec, status }) => !spec?.nodeName && status?.nominatedNodeName)
    if (isPreempting && all.some(({ metadata }) => metadata.deletionTimestamp)) return
    for (const pod of all.filter((one) => isActive(one) && !one.spec?.nodeName)) {
      const { schedulingGates, schedulerName, priority = 0, preemptionPolicy, volumes = [] } = pod.spec!
      if (schedulingGates?.length || schedulerName !== 'default-scheduler') continue
      const claims = volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])
      if (!claims.every((name) => isUsableEverywhere(name, pod, cluster))) continue
      const stronger = preemptionPolicy === 'Never' ? all : all.filter(({ spec }) => (spec?.priority ?? 0) >= priority)
      const fits = (placement: Placement) =>
        !mismatch(placement) && !lackOfRoom(placement) && !wrongNeighbours(placement)
      const node = nodes.find((node) => fits({ pod, node, nodes, pods: all }))
      const afterPreemption = nodes.find((node) => {
        const pods = all.filter((other) => other.spec?.nodeName !== node.metadata.name || stronger.includes(other))
        return fits({ pod, node, nodes, pods })
      })
      if (node) yield problem(pod, `has no node, although it fits on ${node.metadata.name}`)
      else if (afterPreemption)
        yield problem(pod, `preempts no pod, although ${afterPreemption.metadata.name} has some`)
    }
  },
}

/** The claim has a volume that all nodes reach, or will get a volume when its pod has a node. */
function isUsableEverywhere(name: string, pod: Stored<Pod>, cluster: Evidence['cluster']): boolean {
  const claim = cluster.get<PersistentVolumeClaim>(resources.persistentVolumeClaims, name, pod.metadata.namespace)
  if (!claim || claim.metadata?.deletionTimestamp) return false
  if (!claim.spec?.volumeName) return claim.spec?.storageClassName === 'standard'
  const volume = cluster.get<PersistentVolume>(resources.persistentVolumes, claim.spec.volumeName)
  return !!volume && !volume.spec?.nodeAffinity && !claim.spec.accessModes?.includes('ReadWriteOncePod')
}

function checkBinding(
  write: WriteOf<Pod>,
  { cluster, history, faults }: Evidence,
  whyNot: (placement: Placement) => string | undefined,
): string | undefined {
  const { before, after: pod } = write
  if (!before || before.spec?.nodeName || !pod?.spec?.nodeName || write.by !== 'kube-scheduler') return undefined
  const node = cluster.get<Node>(resources.nodes, pod.spec.nodeName)
  if (!node || faults.isUnreliable(write.by)) return undefined
  const nodes = cluster.list<Node>(resources.nodes)
  const reason = whyNot({ pod, node, nodes, pods: cluster.list<Pod>(resources.pods) })
  if (!reason) return undefined
  const isNodeNews = (other: WriteOf<Node>) =>
    other.resource === 'nodes' &&
    changes<Node>(other, ({ metadata, spec, status }) => [metadata.labels, spec, status?.allocatable])
  const isBoundByOthers = (other: WriteOf<Pod>) =>
    other.resource === 'pods' && !other.before && other.after?.spec?.nodeName
  const hasClaims = pod.spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim)
  const unseen = [...history.unseenBy(write), ...(hasClaims ? history.since(history.writesOf(pod)[0]!.atMs) : [])]
  if (unseen.some((other) => isNodeNews(other as WriteOf<Node>) || isBoundByOthers(other as WriteOf<Pod>)))
    return undefined
  return `${nameOf(pod)} was bound to ${node.metadata.name}, but ${reason}`
}
