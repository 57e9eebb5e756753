/** Rules about owners: who may adopt and delete an object, and that nothing stays when its owner is gone. */
import {
  type ApiObject,
  type CustomResourceDefinition,
  controllerOf,
  type LabelSelector,
  type Namespace,
  type OwnerReference,
  type Stored,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Labels, matchesLabelSelector, matchesLabels } from '#kit/api/selectors.ts'
import { beginsDeletion, changes, type EndRule, nameOf, objectOf, problem, type WriteRule } from './rule.ts'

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

export const deletesOnlyOwn: WriteRule = {
  name: 'deletes-only-own',
  statement: 'No controller deletes what it does not own',
  exception: 'Controllers delete by name, so a late request can hit an object that has changed its owner.',
  keptBy: ['04-controllers/claims.ts#claim'],
  check(write, { history, faults }) {
    const kind = OWNER_KINDS[write.controller ?? '']
    if (!kind || !beginsDeletion(write) || controllerOf(write.before!)?.kind === kind) return undefined
    if (faults.isUnreliable(write.by)) return undefined
    if (history.hasMissed(write, write.before!, ({ metadata }) => metadata.ownerReferences)) return undefined
    return `The ${kind} controller deleted ${nameOf(write.before!)}, which no ${kind} controls`
  },
}

export const adoption: WriteRule = {
  name: 'adoption',
  statement: 'An owner adopts only what its selector matches and nobody controls, and nothing once it is being deleted',
  exception: 'The owner is read once more before an adoption, and can be deleted between the two requests.',
  keptBy: ['04-controllers/claims.ts#claim'],
  check(write, { history, faults }) {
    const [former, owner] = [write.before, write.after].map((object) => object && controllerOf(object))
    if (!write.before || !owner || owner.uid === former?.uid || !OWNER_KINDS[write.controller ?? '']) return undefined
    if (write.resource === 'persistentvolumeclaims') return undefined
    if (former) return `${nameOf(write.before)} was taken from the ${former.kind} ${former.name}`
    const current = history.get<{ spec?: { selector?: LabelSelector & Labels } }>(owner.uid)
    const selector = current?.spec?.selector
    const matches = owner.kind === 'ReplicationController' ? matchesLabels : matchesLabelSelector
    const isStranger = selector && !matches(selector, write.before.metadata.labels)
    if (isStranger && !history.hasMissed(write, write.before, ({ metadata }) => metadata.labels))
      return `${nameOf(write.before)} was adopted by the ${owner.kind} ${owner.name}, which does not select it`
    if ((current && !current.metadata.deletionTimestamp) || faults.isUnreliable(write.by)) return undefined
    const justNow = history.since(write.atMs - 1_000)
    if (justNow.some((other) => objectOf(other).metadata.uid === owner.uid && beginsDeletion(other))) return undefined
    return `${nameOf(write.after!)} was adopted by the deleted ${owner.kind} ${owner.name}`
  },
}

export const collectsOnlyGarbage: WriteRule = {
  name: 'collects-only-garbage',
  statement: 'The garbage collector deletes an object only if all its owners are gone, or wait for it',
  exception: 'An object can lose its owner while a late request to delete it is on its way.',
  keptBy: ['04-controllers/garbage/collect.ts#collect'],
  check(write, { history }) {
    if (write.controller !== 'garbagecollector' || !beginsDeletion(write)) return undefined
    // The API server itself deletes the Endpoints of a Service, within the request that ends the Service.
    if (write.request?.method !== 'DELETE' || !write.request.path.includes(`/${write.resource}/`)) return undefined
    const object = write.before!
    if (history.hasMissed(write, object, ({ metadata }) => metadata.ownerReferences)) return undefined
    const { ownerReferences = [] } = object.metadata
    if (ownerReferences.length === 0) return `The garbage collector deleted ${nameOf(object)}, which has no owner`
    const waits = ({ metadata }: Stored<ApiObject>) =>
      metadata.deletionTimestamp && metadata.finalizers?.includes('foregroundDeletion')
    const owner = ownerReferences.flatMap(({ uid }) => history.get(uid) ?? []).find((one) => !waits(one))
    if (!owner || history.hasMissed(write, owner, waits)) return undefined
    return `The garbage collector deleted ${nameOf(object)}, although its owner ${nameOf(owner)} exists`
  },
}

export const dependentsFirst: WriteRule = {
  name: 'dependents-first',
  statement:
    'An owner goes only when its orphans are released, or, in the foreground, when its blocking dependents are gone',
  exception: 'The garbage collector does not wait for a dependent that it has not seen yet.',
  keptBy: ['04-controllers/garbage/collect.ts#reconcileGarbage'],
  check(write, { history, faults }) {
    if (write.controller !== 'garbagecollector' || !write.before || faults.isBehind(write.by)) return undefined
    const { uid, finalizers = [] } = write.before.metadata
    const ends = (name: string) => finalizers.includes(name) && !write.after?.metadata.finalizers?.includes(name)
    if (!ends('orphan') && !ends('foregroundDeletion')) return undefined
    const holdsUp = ({ metadata }: Stored<ApiObject>) =>
      metadata.ownerReferences?.some((owner) => owner.uid === uid && (ends('orphan') || owner.blockOwnerDeletion))
    const isNew = (object: Stored<ApiObject>) =>
      history
        .unseenBy(write)
        .some((other) => objectOf(other).metadata.uid === object.metadata.uid && changes(other, holdsUp))
    const dependent = history.all().find((object) => holdsUp(object) && !isNew(object))
    return dependent && `${nameOf(write.before)} was let go before its dependent ${nameOf(dependent)}`
  },
}

export const nothingIsLeft: EndRule = {
  name: 'nothing-is-left',
  statement: 'Every deletion ends, and nothing stays without its owner or its namespace',
  exception: 'An object stays if the kind of its owner is no longer served.',
  keptBy: [
    '04-controllers/garbage/collect.ts#reconcileGarbage',
    '04-controllers/namespaces/reconcile.ts#reconcileNamespace',
    '05-kubelet/termination.ts#mayBeDeleted',
  ],
  *check({ cluster, history }) {
    for (const object of history.all()) {
      const { deletionTimestamp, finalizers = [], ownerReferences = [], namespace } = object.metadata
      if (deletionTimestamp && !isHeld(object)) {
        yield problem(object, `stays Terminating${finalizers.length > 0 ? `, with the finalizers ${finalizers}` : ''}`)
      } else if (!deletionTimestamp && ownerReferences.length > 0 && ownerReferences.every(isGone)) {
        yield problem(object, `stays, although its owner ${ownerReferences[0]!.name} is gone`)
      } else if (namespace && !cluster.get<Namespace>(resources.namespaces, namespace)) {
        yield problem(object, 'stays, although its namespace is gone')
      }
    }

    function isGone({ uid, kind }: OwnerReference): boolean {
      if (history.get(uid)) return false
      const definitions = cluster.list<CustomResourceDefinition>(resources.customResourceDefinitions)
      const kinds = [...Object.values(resources), ...definitions.map(({ spec }) => spec.names)]
      return kinds.some((served) => served.kind === kind)
    }

    /** A claim is protected for as long as a pod uses it, and a volume for as long as it has a claim. Their owners may wait for them. */
    function isHeld(object: Stored<ApiObject>): boolean {
      const { finalizers = [], uid } = object.metadata
      if (finalizers.some((name) => name.endsWith('-protection'))) return isInUse(object)
      const isWaitedFor = ({ metadata }: Stored<ApiObject>) =>
        metadata.finalizers?.some((name) => name.endsWith('-protection')) &&
        metadata.ownerReferences?.some((owner) => owner.uid === uid && owner.blockOwnerDeletion)
      return finalizers.includes('foregroundDeletion') && history.all().filter(isWaitedFor).some(isInUse)
    }

    function isInUse({ kind, metadata }: Stored<ApiObject>): boolean {
      const users = kind === 'PersistentVolume' ? resources.persistentVolumeClaims : resources.pods
      const field = kind === 'PersistentVolume' ? 'volumeName' : 'claimName'
      return JSON.stringify(cluster.list(users, metadata.namespace)).includes(`"${field}":"${metadata.name}"`)
    }
  },
}
