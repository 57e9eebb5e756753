/**
 * What the examination demands. It sees only the writes, the runtimes and the customers, so any design can pass.
 *
 * Where the big cluster's rule fits, it is used. The rules about nodes are stricter than the big cluster's, which excuse
 * nearly everything after an outage, because the guides of the small components promise more.
 */
import type { Deployment, Node, Pod, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { lackOfRoom } from '#simulation/rules/fit.ts'
import { nothingIsLeft } from '#simulation/rules/garbage.ts'
import { isActive, isReady, namesOf } from '#simulation/rules/pod-state.ts'
import { podsRun } from '#simulation/rules/pods.ts'
import { replicasOf } from '#simulation/rules/replica-sets.ts'
import { beginsDeletion, type EndRule, EXCUSED, problem, type Rule, type WriteRule } from '#simulation/rules/rule.ts'
import { isBinding } from '#simulation/rules/scheduling.ts'
import { writesStay } from '#simulation/rules/storage.ts'
import { IMPOSSIBLE, judgeByViews } from '#simulation/rules/views.ts'
import type { RuleSelection } from '#simulation/rules/watch-rules.ts'
import { SHOP } from '../../examples/shop/releases.ts'
import type { FaultEnds } from './fault-ends.ts'

/** After its own fault, a node needs time for its next heartbeat, and the controllers need time to see that. */
const NODE_RECOVERY_MS = 60_000

export const shopServes: Rule = {
  name: 'shop-serves',
  statement: 'The shop serves its customers again in time',
  keptBy: [],
}

export const clusterWorks: Rule = {
  name: 'cluster-works',
  statement: 'The cluster starts, answers, and comes to rest',
  keptBy: [],
}

export const notesStay: Rule = {
  name: 'notes-stay',
  statement: 'No confirmed write is lost',
  keptBy: [],
}

export function examRules(faultEnds: FaultEnds): RuleSelection {
  return {
    writeRules: [healthyNodesKeepPods(faultEnds), noNodeIsOverfull],
    endRules: [writesStay, nothingIsLeft, podsRun, shopIsComplete],
  }
}

export function shopPods(cluster: SimulatedCluster) {
  return cluster.list<Pod>(resources.pods).filter((pod) => pod.metadata.labels?.app === SHOP.name && isActive(pod))
}

function healthyNodesKeepPods(faultEnds: FaultEnds): WriteRule<Pod> {
  return {
    name: 'healthy-nodes-keep-pods',
    statement: 'No healthy node loses its pods',
    exception:
      'A node does not count as healthy if a fault has hit it or its kubelet, and the writer may not know of its end.',
    keptBy: [],
    resource: 'pods',
    appliesTo: (write) => write.by !== 'user' && beginsDeletion(write) && !!write.before!.spec?.nodeName,
    check(write, evidence) {
      const node = write.before!.spec!.nodeName!
      const healthyFromMs = Math.max(faultEnds.endOf(node), faultEnds.endOf(`kubelet-${node}`)) + NODE_RECOVERY_MS
      if (healthyFromMs > evidence.faults.informedUntilMs(write.by)) return EXCUSED
      return judgeByViews(write, evidence, (view) => {
        const pod = view.versionOf(write.before!)
        if (!pod) return IMPOSSIBLE
        const set = view.controllerOf<ReplicaSet>(pod, 'ReplicaSet')
        if (!set || view.controlledBy<Pod>(set, 'Pod').filter(isActive).length > replicasOf(set)) return undefined
        return `${write.by} deleted the pod ${write.name}, although ${node} was healthy, and its ReplicaSet needed it`
      })
    },
  }
}

/** Nodes keep their size, and only the scheduler adds pods to them. So a late cache never shows too much room. */
const noNodeIsOverfull: WriteRule<Pod> = {
  name: 'no-node-is-overfull',
  statement: 'No node is overfull',
  keptBy: [],
  resource: 'pods',
  appliesTo: isBinding,
  check({ after: pod }, { cluster }) {
    const nodes = cluster.list<Node>(resources.nodes)
    const node = nodes.find(({ metadata }) => metadata.name === pod!.spec!.nodeName)
    const lack = node && lackOfRoom({ pod: pod!, node, nodes, pods: cluster.list<Pod>(resources.pods) })
    return lack && `kube-scheduler bound the pod ${pod!.metadata.name} to ${node.metadata.name}, and now ${lack}`
  },
}

const shopIsComplete: EndRule = {
  name: 'shop-is-complete',
  statement: 'In the end, the shop has the pods that its Deployment asks for, and no others',
  keptBy: [],
  *check({ cluster }) {
    const deployment = cluster.get<Deployment>(resources.deployments, SHOP.name)
    if (!deployment) return
    const imageOf = ({ spec }: Pick<Pod, 'spec'>) => spec?.containers[0]?.image
    const image = imageOf(deployment.spec!.template)
    const pods = shopPods(cluster)
    const good = pods.filter((pod) => isReady(pod) && imageOf(pod) === image)
    const others = pods.filter((pod) => !good.includes(pod))
    if (good.length === replicasOf(deployment) && others.length === 0) return
    const wanted = `wants ${replicasOf(deployment)} ready pods with the image ${image}`
    yield problem(deployment, `${wanted}, and has ${good.length}. Its other pods are: ${namesOf(others)}`)
  },
}
