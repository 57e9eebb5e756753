import { daemonTolerations, matchesNode, nodeOfPod } from '#controllers/given/daemon-set/pods.ts'
import type { DaemonSet, Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Write } from '../journal.ts'
import { tolerates } from './fit.ts'
import { isActive, isFinished, isReady, isRefusedPods, namesOf, podsOf, REFUSED_PODS } from './pod-state.ts'
import { beginsDeletion, type EndRule, EXCUSED, isLeaving, nameOf, objectOf, problem, type WriteRule } from './rule.ts'
import { isMadeFrom } from './templates.ts'
import { expectationsOf, IMPOSSIBLE, judgeByViews, type View } from './views.ts'

const LOST_ANSWER = 'After a request that was repeated, or whose answer was lost, the controller can miss a pod.'

/** Whether the DaemonSet's pods select the node, and tolerate all its taints that have one of these effects. */
function fits(set: DaemonSet, node: Stored<Node>, effects: readonly string[]): boolean {
  const taints = node.spec?.taints?.filter(({ effect }) => effects.includes(effect)) ?? []
  const isTolerated = taints.every((taint) => daemonTolerations(set).some((one) => tolerates(one, taint)))
  return isTolerated && matchesNode(set.spec?.template.spec, node)
}

/** Whether the node should get a pod. */
const mayStart = (set: DaemonSet, node: Stored<Node>) => fits(set, node, ['NoSchedule', 'NoExecute'])
/** Whether a pod that is on the node may stay there. A NoSchedule taint keeps only new pods away. */
const mayStay = (set: DaemonSet, node: Stored<Node>) => fits(set, node, ['NoExecute'])

export const daemonsStayAvailable: WriteRule<Pod> = {
  name: 'daemons-stay-available',
  statement: 'A DaemonSet deletes a ready pod only where it does not belong, or for an update within maxUnavailable',
  exception: LOST_ANSWER,
  keptBy: [
    '04-controllers/workloads/updates.ts#daemonPodsToReplace',
    '04-controllers/workloads/daemon-set.ts#daemonPlan',
  ],
  resource: 'pods',
  appliesTo: (write) => write.controller === 'daemonset' && beginsDeletion(write) && isReady(write.before!),
  check(write, evidence) {
    if (evidence.faults.mayMissOwnWrites(write.by)) return EXCUSED
    const judge = (view: View) => {
      const pod = view.versionOf(write.before!)
      const set = view.writerOf<DaemonSet>(pod, write, 'DaemonSet')
      return pod && set ? wrongDeletion(set, pod, view) : IMPOSSIBLE
    }
    // An old pod that is not ready is replaced at once, so its deletion does not count.
    const remembers = (earlier: Write) => expectationsOf(write)(earlier) && isReady(objectOf<Pod>(earlier))
    return judgeByViews(write, evidence, judge, { remembers })
  },
}

/** Says why the DaemonSet should not have deleted this pod. Undefined means that the deletion was right. */
function wrongDeletion(set: Stored<DaemonSet>, pod: Stored<Pod>, view: View): string | undefined {
  const nodes = view.list<Node>('Node').filter((node) => mayStart(set, node))
  const belongsOnItsNode = nodes.some(({ metadata }) => metadata.name === nodeOfPod(pod))
  if (!isReady(pod) || !belongsOnItsNode) return undefined

  const others = view.controlledBy<Pod>(set, 'Pod').filter((other) => other !== pod && isActive(other))
  const hasReplacement = others.some((other) => nodeOfPod(other) === nodeOfPod(pod))
  if (hasReplacement) return undefined

  const servedNodes = others.filter(isReady).map(nodeOfPod)
  const unavailable = nodes.filter(({ metadata }) => !servedNodes.includes(metadata.name)).length
  const maxUnavailable = podsOf(set.spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 0, nodes.length, Math.ceil)
  if (unavailable <= maxUnavailable) return undefined
  return `${nameOf(set)} deleted ${pod.metadata.name}; ${unavailable} nodes have no ready pod, and ${maxUnavailable} may`
}

export const oneDaemonPerNode: WriteRule<Pod> = {
  name: 'one-daemon-per-node',
  statement: 'Without maxSurge, a DaemonSet creates a pod for a node only when the last one there has ended',
  exception: LOST_ANSWER,
  keptBy: ['04-controllers/workloads/daemon-set.ts#daemonPlan'],
  resource: 'pods',
  appliesTo: ({ before, controller }) => !before && controller === 'daemonset',
  check(write, evidence) {
    if (evidence.faults.mayMissOwnWrites(write.by)) return EXCUSED
    const pod = write.after!
    const judge = (view: View) => {
      const set = view.controllerOf<DaemonSet>(pod, 'DaemonSet')
      if (!set) return IMPOSSIBLE
      if (set.spec?.updateStrategy?.rollingUpdate?.maxSurge) return undefined
      const other = view
        .controlledBy<Pod>(set, 'Pod')
        .find((one) => nodeOfPod(one) === nodeOfPod(pod) && !isFinished(one))
      return other && `${nameOf(pod)} was created beside ${other.metadata.name}`
    }
    return judgeByViews(write, evidence, judge, { remembers: expectationsOf(write) })
  },
}

export const daemonSetsAreComplete: EndRule = {
  name: 'daemonsets-are-complete',
  statement: 'A DaemonSet has one pod of its template on each node that fits, and none elsewhere',
  exception: REFUSED_PODS,
  keptBy: [
    '04-controllers/workloads/daemon-set.ts#daemonPlan',
    '04-controllers/workloads/daemon-set.ts#fitsNode',
    '04-controllers/workloads/updates.ts#daemonPodsToReplace',
  ],
  *check({ cluster, history }) {
    for (const set of cluster.list<DaemonSet>(resources.daemonSets)) {
      if (isLeaving(set, cluster) || isRefusedPods(set, cluster)) continue
      const pods = history.controlledBy<Pod>(set, 'Pod')
      const updated = pods.filter((pod) => isMadeFrom(pod, set.spec?.template, history))
      for (const node of cluster.list<Node>(resources.nodes)) {
        const podsOnNode = pods.filter((pod) => nodeOfPod(pod) === node.metadata.name)
        const mistake = mistakeOnNode(set, node, podsOnNode, updated)
        if (mistake) yield problem(set, mistake)
      }
    }
  },
}

/** Whether old pods may stay: with OnDelete, nobody replaces them, and a new pod that is not ready stops a rollout. */
function isRolloutStuck(set: DaemonSet, updated: readonly Pod[]): boolean {
  if (set.spec?.updateStrategy?.type === 'OnDelete') return true
  return !updated.every(isReady)
}

/**
 * @param pods the DaemonSet's pods on this node
 * @param updated its pods on all nodes that have its present template
 */
function mistakeOnNode(
  set: DaemonSet,
  node: Stored<Node>,
  pods: Stored<Pod>[],
  updated: readonly Pod[],
): string | undefined {
  const isStuck = isRolloutStuck(set, updated)
  const needsPod = mayStart(set, node)
  const minPods = needsPod ? 1 : 0
  // A rollout with maxSurge that is stuck leaves an old pod beside the new one.
  const maxPodsIfAllowed = isStuck ? 2 : 1
  const maxPods = mayStay(set, node) ? maxPodsIfAllowed : 0
  if (pods.length < minPods || pods.length > maxPods || !pods.every(isActive)) {
    return `has the wrong pods on ${node.metadata.name}: ${namesOf(pods)}`
  }
  const isUpdated = pods.every((pod) => updated.includes(pod))
  if (needsPod && !isStuck && !isUpdated) return `has not updated ${namesOf(pods)}`
  return undefined
}
