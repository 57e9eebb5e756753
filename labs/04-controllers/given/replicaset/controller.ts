/**
 * The controller that calls `reconcileReplicaSet`. It reads that function's input from the caches, keeps the expectations
 * up to date, and sends the writes that the function has decided on.
 */

import { Expectations } from '#controllers/replicaset/expectations.ts'
import { podSelector, reconcileReplicaSet } from '#controllers/replicaset/reconcile.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { describeError } from '#kit/contracts/log.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import type { Executor } from '../framework/executor.ts'
import { observeExpectedWrites, performExpecting, requeueWhileExpecting } from '../framework/expected-writes.ts'
import type { Informer } from '../framework/informer.ts'
import { isActive } from '../pods.ts'
import type { Replicator, ReplicatorResource } from './replicator.ts'
import { failureUpdate } from './status.ts'
import { withTerminatingReplicas } from './terminating.ts'

/** One controller per resource: ReplicaSets and ReplicationControllers differ in nothing but their name. */
export function startReplicaSetController(
  context: ControllerContext,
  resource: ReplicatorResource = 'replicaSets',
): Controller {
  const kind = resource === 'replicaSets' ? 'ReplicaSet' : 'ReplicationController'
  const component = resource === 'replicaSets' ? 'replicaset-controller' : 'replication-controller'
  const owners = context.informers.of(resource) as Informer<Replicator>
  const pods = context.informers.of('pods')
  const expectations = new Expectations()

  const controller = createController(context, component, [owners, pods], async (key, executor) => {
    const owner = owners.get(key)
    if (!owner) return undefined
    const nowMs = context.clock.now()
    const neighbours = neighboursOf(owner)
    const decision = reconcileReplicaSet({
      owner,
      resource,
      ...(neighbours && { neighbours }),
      pods: pods.byIndex('byNamespace', owner.metadata.namespace ?? ''),
      expectationsMet: expectations.met(key, nowMs),
      nowMs,
    })
    const actions = withAllCounts(decision.actions, owner)
    try {
      await performExpecting({ expectations, executor, clock: context.clock }, key, actions)
    } catch (error) {
      // The failed write has kept the status from being written, so we report the failure there.
      if (!hasReason(error, 'Conflict')) await reportFailure(owner, executor, describeError(error))
      throw error
    }
    return { actions: [], requeueAfterMs: requeueWhileExpecting(expectations.met(key, nowMs), decision.requeueAfterMs) }
  })

  /** The active pods of all ReplicaSets of this one's Deployment. Undefined if it has no Deployment. */
  function neighboursOf(owner: Stored<Replicator>): readonly Stored<Pod>[] | undefined {
    const deployment = controllerOf(owner)
    if (!deployment) return undefined
    const replicaSets = owners.byIndex('byOwner', deployment.uid)
    return replicaSets.flatMap(({ metadata }) => pods.byIndex('byOwner', metadata.uid)).filter(isActive)
  }

  async function reportFailure(owner: Stored<Replicator>, executor: Executor, message: string): Promise<void> {
    const own = pods.byIndex('byOwner', owner.metadata.uid).filter(isActive)
    const update = failureUpdate(owner, resource, own, message, context.clock.now())
    if (update) await executor.perform(withAllCounts([update], owner))
  }

  function withAllCounts(actions: readonly Action[], owner: Stored<Replicator>): readonly Action[] {
    if (resource !== 'replicaSets') return actions
    return withTerminatingReplicas(actions, owner, pods.byIndex('byOwner', owner.metadata.uid))
  }

  /** The key of the owner of this pod, if that owner is of the kind that this controller manages. */
  function ownerKey(pod: Stored<Pod>): string | undefined {
    const owner = controllerOf(pod)
    return owner?.kind === kind ? `${pod.metadata.namespace}/${owner.name}` : undefined
  }

  function enqueuePossibleAdopters(pod: Stored<Pod>): void {
    for (const owner of owners.byIndex('byNamespace', pod.metadata.namespace ?? '')) {
      if (matchesLabelSelector(podSelector(owner), pod.metadata.labels)) controller.loop.enqueue(objectKey(owner))
    }
  }

  observeExpectedWrites(expectations, kind, owners, pods)
  owners.subscribe(({ object }) => controller.loop.enqueue(objectKey(object)))
  pods.subscribe((delta) => {
    const pod = delta.object
    const key = ownerKey(pod)
    const previousKey = delta.type === 'updated' ? ownerKey(delta.previous) : undefined
    if (key) controller.loop.enqueue(key)
    else if (delta.type !== 'deleted') enqueuePossibleAdopters(pod)
    if (previousKey && previousKey !== key) controller.loop.enqueue(previousKey)
  })
  return controller
}
