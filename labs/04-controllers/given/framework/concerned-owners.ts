/**
 * Which controllers must look again after a change of an object that they own, have lost, or could adopt. Given.
 *
 * Source: kubernetes `pkg/controller/replicaset/replica_set.go` (addPod, updatePod).
 */
import { controllerOf, type LabelSelector, objectKey, type Stored } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import type { AnyObject } from '#kit/contracts/controllers.ts'
import type { Informer } from './informer.ts'

export interface Change {
  readonly type: string
  readonly object: Stored<AnyObject>
  readonly previous?: Stored<AnyObject>
}

/** The key of the object's controller, if that is of this kind. */
export function ownerKey(object: Stored<AnyObject>, kind: string): string | undefined {
  const owner = controllerOf(object)
  return owner?.kind === kind ? `${object.metadata.namespace}/${owner.name}` : undefined
}

/** The keys of those that could adopt the object, and of the one that has just lost it. Its present owner is left out. */
export function otherConcernedOwners<Owner extends AnyObject & { spec?: { selector?: LabelSelector } }>(
  { type, object, previous }: Change,
  kind: string,
  owners: Informer<Owner>,
): string[] {
  const isOrphan = type !== 'deleted' && !controllerOf(object)
  const candidates = isOrphan ? owners.byIndex('byNamespace', object.metadata.namespace ?? '') : []
  const adopters = candidates.filter(({ spec }) => matchesLabelSelector(spec?.selector, object.metadata.labels))
  const formerOwner = previous && ownerKey(previous, kind)
  const hasLost = formerOwner !== undefined && formerOwner !== ownerKey(object, kind)
  return [...adopters.map(objectKey), ...(hasLost ? [formerOwner] : [])]
}
