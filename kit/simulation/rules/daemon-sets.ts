/** Rules for DaemonSets: one pod on each node that fits, and updates within their limit. */
import { daemonTolerations, matchesNode, nodeOfPod } from '#controllers/given/daemon-set/pods.ts'
import type { DaemonSet, Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { tolerates } from './fit.ts'
import { hasTemplate, isActive, isFinished, isReady, namesOf, podsOf } from './pod-state.ts'
import { beginsDeletion, type EndRule, nameOf, problem, type WriteOf, type WriteRule } from './rule.ts'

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
  keptBy: [
    '04-controllers/workloads/updates.ts#daemonPodsToReplace',
    '04-controllers/workloads/daemon-set.ts#daemonPlan',
  ],
  resource: 'pods',
  check(write, { cluster, history, faults }) {
    if (write.controller !== 'daemonset' || !beginsDeletion(write) || !isReady(write.before!)) return undefined
    const set = history.controllerOf<DaemonSet>(write.before!, 'DaemonSet')
    const node = cluster.get<Node>(resources.nodes, nodeOfPod(write.before!))
    if (!set || !node || !mayStart(set, node) || faults.isBehind(write.by)) return undefined
    const pods = history.controlledBy<Pod>(set, 'Pod').filter(isActive)
    if (pods.some((pod) => nodeOfPod(pod) === node.metadata.name)) return undefined
    const nodes = cluster.list<Node>(resources.nodes).filter((one) => mayStart(set, one))
    // An old pod that is not ready is replaced at once, and does not count.
    const isServed = (pod: Stored<Pod>) => isReady(pod) || !hasTemplate(pod, set.spec?.template)
    const bare = nodes.filter(({ metadata }) => !pods.some((pod) => nodeOfPod(pod) === metadata.name && isServed(pod)))
    const limit = podsOf(set.spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 0, nodes.length, Math.ceil)
    if (bare.length <= limit || history.hasMissed(write, set, ({ spec }) => spec)) return undefined
    const isNews = ({ resource, before, after, controller }: WriteOf<Pod>) =>
      resource === 'nodes' ||
      (resource === 'pods' &&
        before &&
        isActive(before) &&
        (controller === write.controller ? !isReady(before) : isReady(before) || !after))
    if ((history.unseenBy(write) as WriteOf<Pod>[]).some(isNews)) return undefined
    return `${nameOf(set)} deleted ${write.name}; ${bare.length} nodes have no ready pod, and ${limit} may`
  },
}

export const oneDaemonPerNode: WriteRule<Pod> = {
  name: 'one-daemon-per-node',
  statement: 'Without maxSurge, a DaemonSet creates a pod for a node only when the last one there has ended',
  exception: 'A request that is repeated, or whose answer is lost, can create a pod too many.',
  keptBy: ['04-controllers/workloads/daemon-set.ts#daemonPlan'],
  resource: 'pods',
  check({ before, after: pod, controller, by }, { history, faults }) {
    if (before || !pod || controller !== 'daemonset' || faults.isBehind(by)) return undefined
    const set = history.controllerOf<DaemonSet>(pod, 'DaemonSet')
    if (!set || set.spec?.updateStrategy?.rollingUpdate?.maxSurge) return undefined
    const isTwin = (other: Stored<Pod>) => other !== pod && nodeOfPod(other) === nodeOfPod(pod) && !isFinished(other)
    const twin = history.controlledBy<Pod>(set, 'Pod').find(isTwin)
    return twin && `${nameOf(pod)} was created beside ${twin.metadata.name}`
  },
}

export const daemonSetsAreComplete: EndRule = {
  name: 'daemonsets-are-complete',
  statement: 'A DaemonSet has one pod of its template on each node that fits, and none elsewhere',
  keptBy: [
    '04-controllers/workloads/daemon-set.ts#daemonPlan',
    '04-controllers/workloads/daemon-set.ts#fitsNode',
    '04-controllers/workloads/updates.ts#daemonPodsToReplace',
  ],
  *check({ cluster, history }) {
    for (const set of cluster.list<DaemonSet>(resources.daemonSets)) {
      const pods = history.controlledBy<Pod>(set, 'Pod')
      const isUpdated = (pod: Pod) => hasTemplate(pod, set.spec?.template)
      const isStuck =
        set.spec?.updateStrategy?.type === 'OnDelete' || pods.some((pod) => isUpdated(pod) && !isReady(pod))
      for (const node of cluster.list<Node>(resources.nodes)) {
        const here = pods.filter((pod) => nodeOfPod(pod) === node.metadata.name)
        const least = mayStart(set, node) ? 1 : 0
        const most = mayStay(set, node) ? (isStuck ? 2 : 1) : 0
        if (here.length < least || here.length > most || !here.every(isActive)) {
          yield problem(set, `has the wrong pods on ${node.metadata.name}: ${namesOf(here)}`)
        } else if (!isStuck && least > 0 && !here.every(isUpdated)) {
          yield problem(set, `has not updated ${namesOf(here)}`)
        }
      }
    }
  },
}
