/** The shell around `reconcileDaemonSet`: gathers its world from the caches. Given. */
import { isDeepStrictEqual } from 'node:util'
import { Expectations } from '#controllers/replicaset/expectations.ts'
import { controllerOf, type Node, objectKey, type Stored } from '#kit/api/objects.ts'
import { otherConcernedOwners } from '../framework/concerned-owners.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { observeExpectedWrites, performExpecting, requeueWhileExpecting } from '../framework/expected-writes.ts'
import { PodFailureBackoff } from '../job/backoff.ts'
import { nodeOfPod } from './pods.ts'
import { reconcileDaemonSet } from './reconcile.ts'

export function startDaemonSetController(context: ControllerContext): Controller {
  const { clock, informers } = context
  const [daemonSets, revisions, nodes, pods] = informers.all('daemonSets', 'controllerRevisions', 'nodes', 'pods')
  const needs = [daemonSets, revisions, nodes, pods]
  const expectations = new Expectations()
  const backoff = new PodFailureBackoff(1_000, 900_000)

  const controller = createController(context, 'daemonset-controller', needs, async (key, executor) => {
    const daemonSet = daemonSets.get(key)
    if (!daemonSet) return undefined
    const nowMs = clock.now()
    const world = {
      daemonSet,
      nodes: nodes.list(),
      pods: pods.byIndex('byNamespace', daemonSet.metadata.namespace ?? ''),
      revisions: revisions.byIndex('byNamespace', daemonSet.metadata.namespace ?? ''),
      expectationsMet: expectations.met(key, nowMs),
      backoffMs: (node: string) => backoff.remainingMs(`${key} ${node}`, nowMs),
      nowMs,
    }
    const { actions, requeueAfterMs } = reconcileDaemonSet(world)
    await performExpecting({ expectations, executor, clock }, key, actions)
    return { actions: [], requeueAfterMs: requeueWhileExpecting(expectations.met(key, nowMs), requeueAfterMs) }
  })
  const { enqueue } = controller.loop
  const enqueueAll = () => {
    for (const daemonSet of daemonSets.list()) enqueue(objectKey(daemonSet))
  }

  observeExpectedWrites(expectations, 'DaemonSet', daemonSets, pods)
  daemonSets.subscribe(({ object }) => enqueue(objectKey(object)))
  nodes.subscribe((delta) => {
    if (delta.type !== 'updated' || !isDeepStrictEqual(placeOf(delta.previous), placeOf(delta.object))) enqueueAll()
  })
  pods.subscribe((delta) => {
    const { type, object } = delta
    const owner = controllerOf(object)
    if (owner?.kind === 'DaemonSet') {
      const key = `${object.metadata.namespace}/${owner.name}`
      const hasFailed = type === 'deleted' && object.status?.phase === 'Failed'
      if (hasFailed) backoff.podEnded(`${key} ${nodeOfPod(object)}`, object, clock.now())
      enqueue(key)
    }
    for (const key of otherConcernedOwners(delta, 'DaemonSet', daemonSets)) enqueue(key)
  })
  return controller
}

/** The fields that decide whether pods fit on the node; heartbeats do not change them. */
const placeOf = ({ metadata, spec }: Stored<Node>) => [metadata.labels, spec?.taints]
