/** Rules for ReplicaSets and ReplicationControllers: each has the right number of pods. */
import { isAvailable } from '#controllers/given/pods.ts'
import { type ApiObject, controllerOf, type Pod, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { ownerSelects } from './ownership.ts'
import { isActive, isReady, isRefusedPods, namesOf, REFUSED_PODS } from './pod-state.ts'
import {
  beginsDeletion,
  type EndRule,
  EXCUSED,
  isCreation,
  isLeaving,
  nameOf,
  objectOf,
  problem,
  type WriteRule,
} from './rule.ts'
import { expectationsOf, IMPOSSIBLE, judgeByViews, type View } from './views.ts'

/** The name of a controller → the kind that it looks after. */
const KINDS: Readonly<Record<string, string>> = {
  replicaset: 'ReplicaSet',
  replicationcontroller: 'ReplicationController',
}
/** The status may count a pod as available so much later than the pod is. Times in objects have only whole seconds. */
const AVAILABILITY_SLACK_MS = 3_000

export const replicasOf = (owner: { spec?: { replicas?: number } } | undefined) => owner?.spec?.replicas ?? 0

export const replicaCount: WriteRule<Pod> = {
  name: 'replica-count',
  statement: 'A ReplicaSet creates no pod above its replicas, deletes none below, and keeps ready pods before others',
  exception: 'After a request that was repeated, or whose answer was lost, the controller can count its pods wrongly.',
  keptBy: [
    '04-controllers/replicaset/reconcile.ts#reconcileReplicaSet',
    '04-controllers/replicaset/expectations.ts#Expectations',
  ],
  resource: 'pods',
  appliesTo: (write) => Boolean(KINDS[write.controller ?? '']) && (isCreation(write) || beginsDeletion(write)),
  check(write, evidence) {
    if (evidence.faults.mayMissOwnWrites(write.by)) return EXCUSED
    const judge = (view: View) => {
      const pod = write.before ? view.versionOf(write.before) : objectOf(write)
      const set = view.writerOf<ReplicaSet>(pod, write, KINDS[write.controller!]!)
      if (!pod || !set) return IMPOSSIBLE
      if (set.metadata.deletionTimestamp) return `${nameOf(set)} is being deleted, and still changed its pods`
      const others = podsToCount(set, view).filter((other) => other !== pod)
      return write.before ? wrongDeletion(set, pod, others) : wrongCreation(set, others)
    }
    return judgeByViews(write, evidence, judge, { remembers: expectationsOf(write) })
  },
}

/** The owner counts the orphans that it is about to adopt, and not the pods that it is about to release. */
function podsToCount(set: Stored<ApiObject>, view: View): Stored<Pod>[] {
  const { uid, namespace } = set.metadata
  return view
    .list<Pod>('Pod')
    .filter((pod) => pod.metadata.namespace === namespace && (controllerOf(pod)?.uid ?? uid) === uid)
    .filter((pod) => isActive(pod) && ownerSelects(set, pod))
}

function wrongCreation(set: Stored<ReplicaSet>, others: readonly Stored<Pod>[]): string | undefined {
  if (others.length < replicasOf(set)) return undefined
  return `${nameOf(set)} wants ${replicasOf(set)} pods, and has ${others.length + 1} after it created one`
}

function wrongDeletion(set: Stored<ReplicaSet>, pod: Pod, others: readonly Stored<Pod>[]): string | undefined {
  if (others.length < replicasOf(set)) {
    return `${nameOf(set)} wants ${replicasOf(set)} pods, and has ${others.length} after it deleted one`
  }
  // Deletions run side by side, so only the last one shows which pods stay.
  if (others.length > replicasOf(set) || !isReady(pod)) return undefined
  const worse = others.find((other) => !isReady(other))
  return worse && `${nameOf(set)} deleted a ready pod, and kept ${worse.metadata.name}`
}

export const replicaSetsAreComplete: EndRule = {
  name: 'replicasets-are-complete',
  statement: 'A ReplicaSet has as many pods as it asks for, and its status counts them',
  exception: REFUSED_PODS,
  keptBy: [
    '04-controllers/replicaset/reconcile.ts#reconcileReplicaSet',
    '04-controllers/informer-store.ts#InformerStore',
    '04-controllers/workqueue.ts#Workqueue',
  ],
  part: {
    resources: ['pods', 'replicasets', 'replicationcontrollers'],
    components: ['kube-controller-manager'],
    quietMs: 8_000,
  },
  *check({ cluster, history }) {
    const sets = [resources.replicaSets, resources.replicationControllers].flatMap((resource) =>
      cluster.list<ReplicaSet>(resource),
    )
    for (const set of sets.filter((one) => !isLeaving(one, cluster))) {
      const pods = history.controlledBy<Pod>(set, 'Pod').filter(isActive)
      const unselected = pods.filter((pod) => !ownerSelects(set, pod))
      if (unselected.length > 0) yield problem(set, `keeps ${namesOf(unselected)}, which its selector does not match`)
      const wanted = replicasOf(set)
      if (pods.length > wanted || (pods.length < wanted && !isRefusedPods(set, cluster))) {
        yield problem(set, `wants ${wanted} pods, and has ${pods.length}`)
        continue
      }
      const wrong = wrongStatus(set, pods, cluster.clock.now())
      if (wrong) yield problem(set, wrong)
    }
  },
}

function wrongStatus({ spec, status }: ReplicaSet, pods: readonly Pod[], nowMs: number): string | undefined {
  const { replicas = 0, readyReplicas = 0, availableReplicas = 0 } = status ?? {}
  const ready = pods.filter(isReady).length
  const availableAt = (ms: number) => pods.filter((pod) => isAvailable(pod, spec?.minReadySeconds ?? 0, ms)).length
  const countsAvailable =
    availableReplicas >= availableAt(nowMs - AVAILABILITY_SLACK_MS) && availableReplicas <= availableAt(nowMs)
  if (replicas === pods.length && readyReplicas === ready && countsAvailable) return undefined
  const counted = `${replicas} pods, ${readyReplicas} ready and ${availableReplicas} available`
  return `counts ${counted}, and has ${pods.length}, of which ${ready} are ready`
}
