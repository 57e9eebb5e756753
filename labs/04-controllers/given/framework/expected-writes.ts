/**
 * Carries out a decision and remembers the pods that it creates and deletes, so that the controller does not count them
 * again before its cache shows them. Given.
 */
import type { Expectations } from '#controllers/replicaset/expectations.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Action, AnyObject, Write } from '#kit/contracts/controllers.ts'
import { ownerKey } from './concerned-owners.ts'
import type { Executor, Observer } from './executor.ts'
import type { Informer } from './informer.ts'

export async function performExpecting(
  { expectations, executor, clock }: { expectations: Expectations; executor: Executor; clock: Clock },
  key: string,
  actions: readonly Action[],
): Promise<void> {
  const writes = actions.flatMap((action) => (action.do === 'together' ? action.writes : []))
  const creations = writes.filter((write) => write.do === 'create').length
  const deletions = writes.filter((write) => write.do === 'delete').map((write) => `${write.namespace}/${write.name}`)
  if (creations + deletions.length > 0) expectations.expect(key, { creations, deletions }, clock.now())
  // Not a Set: equal creations may be one object.
  const unanswered = [...writes]
  const stopExpecting = (write: Write) => {
    if (write.do === 'create') expectations.creationSeen(key)
    if (write.do === 'delete') expectations.deletionSeen(key, `${write.namespace}/${write.name}`)
  }
  const observe: Observer = (write, outcome) => {
    const index = unanswered.indexOf(write)
    if (index < 0) return
    unanswered.splice(index, 1)
    if ('error' in outcome) stopExpecting(write)
  }
  try {
    await executor.perform(actions, observe)
  } finally {
    // The writes after a failed one were never sent, so no watch will show them.
    for (const write of unanswered) stopExpecting(write)
  }
}

/**
 * Tells the expectations what the informers see. Their key is a name, and a new owner can have the name of a deleted
 * one. The new owner must neither wait for the objects of its predecessor, nor take them for those that it waits for.
 *
 * Source: kubernetes `pkg/controller/replicaset/replica_set.go` (deleteRS, addPod, resolveControllerRef).
 */
export function observeExpectedWrites<Owner extends AnyObject, Owned extends AnyObject>(
  expectations: Expectations,
  kind: string,
  owners: Informer<Owner>,
  owned: Informer<Owned>,
): void {
  owners.subscribe(({ type, object }) => {
    if (type === 'deleted') expectations.forget(objectKey(object))
  })
  owned.subscribe(({ type, object }) => {
    const key = ownerKey(object, kind)
    if (!key) return
    const isOfPresentOwner = owners.get(key)?.metadata.uid === controllerOf(object)?.uid
    if (type === 'added' && isOfPresentOwner) expectations.creationSeen(key)
    if (type === 'deleted' || object.metadata.deletionTimestamp) expectations.deletionSeen(key, objectKey(object))
  })
}

const RECHECK_MS = 60_000

/**
 * When to reconcile again. A pod can come and go while a watch is broken. Then no event meets the expectation, and no
 * event says that it has expired, so the controller must ask again by itself.
 */
export function requeueWhileExpecting(isMet: boolean, requeueAfterMs?: number): number | undefined {
  return isMet ? requeueAfterMs : Math.min(requeueAfterMs ?? RECHECK_MS, RECHECK_MS)
}
