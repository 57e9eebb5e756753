/** Rules for DaemonSets: one pod on each node that fits, and updates within their limit. */
import { daemonTolerations, matchesNode, nodeOfPod } from '#controllers/given/daemon-set/pods.ts'
import type { DaemonSet, Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Write } from '../journal.ts'
import { tolerates } from './fit.ts'
import {
  hasTemplate,
  isActive,
  isFinished,
  isReady,
  isRefusedPods,
  namesOf,
  podsOf,
  REFUSED_PODS,
} from './pod-state.ts'
import { beginsDeletion, type EndRule, EXCUSED, isLeaving, nameOf, objectOf, problem, type WriteRule } from './rule.ts'
import { expectationsOf, IMPOSSIBLE, judgeByViews, type View } from './views.ts'

const LOST_ANSWER = 'After a request that was repeated, or whose answer was lost, the controller can miss a pod.'

/** @param effects of the taints that keep the pods away */
function fits(set: DaemonSet, node: Stored<Node>, effects: readonly string[]): boolean {
  const taints = node.spec?.taints?.filter(({ effect }) => effects.includes(effect)) ?? []
  const isTolerated = taints.every((taint) => daemonTolerations(set).some((one) => tolerates(one, taint)))
  return isTolerated && matchesNode(set.spec?.template.spec, node)
}
const mayStart = (set: DaemonSet, node: Stored<Node>) => fits(set, node, ['NoSchedule', 'NoExecute'])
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
      const set = view.controllerOf<DaemonSet>(pod, 'DaemonSet')
      return pod && set ? wrongDeletion(set, pod, view) : IMPOSSIBLE
    }
    // An old pod that is not ready is replaced at once, so its deletion does not count.
    const remembers = (earlier: Write) => expectationsOf(write)(earlier) && isReady(objectOf<Pod>(earlier))
    return judgeByViews(write, evidence, judge, { remembers })
  },
}

function wrongDeletion(set: Stored<DaemonSet>, pod: Stored<Pod>, view: View): string | undefined {
  const nodes = view.list<Node>('Node').filter((node) => mayStart(set, node))
  if (!isReady(pod) || !nodes.some(({ metadata }) => metadata.name === nodeOfPod(pod))) return undefined
  const others = view.controlledBy<Pod>(set, 'Pod').filter((other) => other !== pod && isActive(other))
  if (others.some((other) => nodeOfPod(other) === nodeOfPod(pod))) return undefined
  const served = others.filter((other) => isReady(other) || !hasTemplate(other, set.spec?.template)).map(nodeOfPod)
  const unserved = nodes.filter(({ metadata }) => !served.includes(metadata.name)).length
  const limit = podsOf(set.spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 0, nodes.length, Math.ceil)
  if (unserved <= limit) return undefined
  return `${nameOf(set)} deleted ${pod.metadata.name}; ${unserved} nodes have no ready pod, and ${limit} may`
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
      const isUpdated = (pod: Pod) => hasTemplate(pod, set.spec?.template)
      const isStuck =
        set.spec?.updateStrategy?.type === 'OnDelete' || pods.some((pod) => isUpdated(pod) && !isReady(pod))
      for (const node of cluster.list<Node>(resources.nodes)) {
        const here = pods.filter((pod) => nodeOfPod(pod) === node.metadata.name)
        const least = mayStart(set, node) ? 1 : 0
        // A rollout with maxSurge that is stuck leaves an old pod beside the new one.
        const mostIfAllowed = isStuck ? 2 : 1
        const most = mayStay(set, node) ? mostIfAllowed : 0
        if (here.length < least || here.length > most || !here.every(isActive)) {
          yield problem(set, `has the wrong pods on ${node.metadata.name}: ${namesOf(here)}`)
        } else if (!isStuck && least > 0 && !here.every(isUpdated)) {
          yield problem(set, `has not updated ${namesOf(here)}`)
        }
      }
    }
  },
}
