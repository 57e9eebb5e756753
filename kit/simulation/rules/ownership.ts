/**
 * Rules about owners: who may adopt and delete an object. `garbage.ts` has the rules for what happens when an owner
 * goes.
 */
import { type ApiObject, controllerOf, type LabelSelector, type OwnerReference, type Stored } from '#kit/api/objects.ts'
import { type Labels, matchesLabelSelector, matchesLabels } from '#kit/api/selectors.ts'
import { DELIVERY_MS } from './fault-log.ts'
import { beginsDeletion, nameOf, objectOf, type WriteOf, type WriteRule } from './rule.ts'
import { IMPOSSIBLE, judgeByViews, type View } from './views.ts'

/** A controller → the kind whose dependents it may delete. */
const OWNER_KINDS: Readonly<Record<string, string>> = {
  deployment: 'Deployment',
  replicaset: 'ReplicaSet',
  replicationcontroller: 'ReplicationController',
  statefulset: 'StatefulSet',
  daemonset: 'DaemonSet',
  job: 'Job',
  cronjob: 'CronJob',
}

/** Whether the selector of the owner matches the object. An owner without a selector takes any object. */
export function ownerSelects(owner: Stored<ApiObject>, { metadata }: Stored<ApiObject>): boolean {
  const selector = (owner as { spec?: { selector?: LabelSelector & Labels } }).spec?.selector
  if (!selector) return true
  const matches = owner.kind === 'ReplicationController' ? matchesLabels : matchesLabelSelector
  return matches(selector, metadata.labels)
}

export const ownersShareNamespace: WriteRule = {
  name: 'owners-share-namespace',
  statement: 'An owner is in the namespace of its dependent, or has no namespace',
  keptBy: [],
  appliesTo: (write) => addedOwners(write).length > 0,
  check(write, { history }) {
    const owner = addedOwners(write)
      .flatMap(({ uid }) => history.get(uid) ?? [])
      .find(({ metadata }) => metadata.namespace && metadata.namespace !== write.namespace)
    if (!owner) return undefined
    const effect = write.namespace ? 'deletes the dependent' : 'never deletes the dependent'
    return (
      `${write.by} gave ${nameOf(objectOf(write))} the owner ${nameOf(owner)}. ` +
      `An owner must be in the same namespace, or the garbage collector ${effect}`
    )
  },
}

function addedOwners({ before, after }: WriteOf<ApiObject>): OwnerReference[] {
  const isOld = ({ uid }: OwnerReference) => before?.metadata.ownerReferences?.some((owner) => owner.uid === uid)
  return after?.metadata.ownerReferences?.filter((owner) => !isOld(owner)) ?? []
}

export const deletesOnlyOwn: WriteRule = {
  name: 'deletes-only-own',
  statement: 'No controller deletes what it does not own',
  keptBy: ['04-controllers/claims.ts#claim'],
  appliesTo: (write) => Boolean(OWNER_KINDS[write.controller ?? '']) && beginsDeletion(write),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const kind = OWNER_KINDS[write.controller!]
      const object = view.versionOf(write.before!)
      if (!object) return IMPOSSIBLE
      if (controllerOf(object)?.kind === kind) return undefined
      return `The ${kind} controller deleted ${nameOf(object)}, which no ${kind} controls`
    }),
}

export const adoption: WriteRule = {
  name: 'adoption',
  statement:
    'An owner adopts only what its selector matches and nobody controls, and nothing once either is being deleted',
  exception: 'The owner is read once more before an adoption, and can be deleted between the two requests.',
  keptBy: ['04-controllers/claims.ts#claim'],
  appliesTo({ before, after, controller = '', resource }) {
    if (!before || !after || !OWNER_KINDS[controller] || resource === 'persistentvolumeclaims') return false
    const owner = controllerOf(after)
    return !!owner && owner.uid !== controllerOf(before)?.uid
  },
  check(write, evidence) {
    const adopted = write.before!
    const former = controllerOf(adopted)
    if (former) return `${nameOf(adopted)} was taken from the ${former.kind} ${former.name}`
    const reference = controllerOf(write.after!)!
    const ownerName = `${reference.kind} ${reference.name}`

    const wrongObject = judgeByViews(write, evidence, (view) => {
      const owner = view.get(reference)
      const object = view.versionOf(adopted)
      if (!owner || !object) return IMPOSSIBLE
      if (object.metadata.deletionTimestamp) return `${nameOf(adopted)} was adopted while it was being deleted`
      if (ownerSelects(owner, object)) return undefined
      return `${nameOf(adopted)} was adopted by the ${ownerName}, which does not select it`
    })
    if (typeof wrongObject === 'string') return wrongObject

    const judgeOwner = (view: View) => {
      const owner = view.get(reference)
      if (owner && !owner.metadata.deletionTimestamp) return undefined
      return `${nameOf(adopted)} was adopted by the deleted ${ownerName}`
    }
    // The controller reads the owner from the API server, so an informer that is behind is no excuse.
    const freshRead = evidence.faults.mayBeLate(write.by) ? {} : { sinceMs: write.atMs - DELIVERY_MS }
    return judgeByViews(write, evidence, judgeOwner, freshRead)
  },
}
