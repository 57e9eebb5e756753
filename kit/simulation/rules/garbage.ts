/**
 * Rules for the garbage collector: it deletes only garbage, in the right order, and nothing stays when its owner is
 * gone.
 */
import type {
  ApiObject,
  CustomResourceDefinition,
  OwnerReference,
  PersistentVolumeClaim,
  Pod,
  Stored,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '../cluster.ts'
import { claimsOf } from './pod-state.ts'
import { beginsDeletion, type EndRule, type Evidence, nameOf, problem, type WriteOf, type WriteRule } from './rule.ts'
import { IMPOSSIBLE, judgeByViews } from './views.ts'

const FOREGROUND = 'foregroundDeletion'
const ORPHAN = 'orphan'

const hasFinalizer = (object: Stored<ApiObject> | undefined, name: string) =>
  object?.metadata.finalizers?.includes(name) ?? false
const waitsForDependents = (owner: Stored<ApiObject>) =>
  !!owner.metadata.deletionTimestamp && hasFinalizer(owner, FOREGROUND)
const removesFinalizer = ({ before, after }: WriteOf<ApiObject>, name: string) =>
  hasFinalizer(before, name) && !hasFinalizer(after, name)

export const collectsOnlyGarbage: WriteRule = {
  name: 'collects-only-garbage',
  statement: 'The garbage collector deletes an object only if all its owners are gone, or wait for it',
  keptBy: ['04-controllers/garbage/collect.ts#collect'],
  appliesTo(write) {
    // The API server itself deletes the Endpoints of a Service, within the request that ends the Service.
    const isAskedFor = write.request?.method === 'DELETE' && write.request.path.includes(`/${write.resource}/`)
    return write.controller === 'garbagecollector' && isAskedFor && beginsDeletion(write)
  },
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const object = view.versionOf(write.before!)
      if (!object) return IMPOSSIBLE
      const { ownerReferences = [], namespace } = object.metadata
      if (ownerReferences.length === 0) return `The garbage collector deleted ${nameOf(object)}, which has no owner`
      const owner = ownerReferences
        // The collector must ask the API server about an owner that its informer does not show yet.
        .flatMap((reference) => view.get(reference) ?? evidence.history.get(reference.uid) ?? [])
        // An owner in another namespace counts as gone.
        .filter(({ metadata }) => !metadata.namespace || metadata.namespace === namespace)
        .find((one) => !waitsForDependents(one))
      return owner && `The garbage collector deleted ${nameOf(object)}, although its owner ${nameOf(owner)} exists`
    }),
}

export const dependentsFirst: WriteRule = {
  name: 'dependents-first',
  statement:
    'An owner goes only when its orphans are released, or, in the foreground, when its blocking dependents are gone',
  keptBy: ['04-controllers/garbage/collect.ts#reconcileGarbage'],
  appliesTo: (write) =>
    write.controller === 'garbagecollector' && (removesFinalizer(write, ORPHAN) || removesFinalizer(write, FOREGROUND)),
  check(write, evidence) {
    const owner = write.before!
    const isOrphaning = removesFinalizer(write, ORPHAN)
    const blocks = (object: Stored<ApiObject> | undefined) =>
      object?.metadata.ownerReferences?.some(
        ({ uid, blockOwnerDeletion }) => uid === owner.metadata.uid && (isOrphaning || blockOwnerDeletion),
      )
    const dependents = evidence.history.all().filter(blocks)
    return judgeByViews(write, evidence, (view) => {
      const seen = dependents.find(({ kind, metadata: { uid } }) => blocks(view.get({ kind: String(kind), uid })))
      return seen && `${nameOf(owner)} was let go before its dependent ${nameOf(seen)}`
    })
  },
}

export const namespaceGoesLast: WriteRule = {
  name: 'namespace-goes-last',
  statement: 'The namespace controller lets a namespace go only when its pods are gone',
  keptBy: ['04-controllers/namespaces/reconcile.ts#reconcileNamespace'],
  resource: 'namespaces',
  appliesTo: ({ after, by }) => !after && by === 'kube-controller-manager',
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const pod = view.list<Pod>('Pod').find(({ metadata }) => metadata.namespace === write.name)
      return pod && `${nameOf(write.before!)} was let go before ${nameOf(pod)}`
    }),
}

export const nothingIsLeft: EndRule = {
  name: 'nothing-is-left',
  statement: 'Every deletion ends, and nothing stays without its owner or its namespace',
  exception:
    'An object stays if the kind of its owner is no longer served. A claim or a volume stays while it is in use.',
  keptBy: [
    '04-controllers/garbage/collect.ts#reconcileGarbage',
    '04-controllers/namespaces/reconcile.ts#reconcileNamespace',
    '05-kubelet/termination.ts#mayBeDeleted',
  ],
  *check(evidence) {
    const { cluster, history } = evidence
    const isGone = (owner: OwnerReference) => !history.get(owner.uid) && isServed(owner.kind, cluster)
    for (const object of history.all()) {
      const { deletionTimestamp, finalizers = [], ownerReferences = [], namespace } = object.metadata
      if (deletionTimestamp && !waitsForStorage(object, evidence)) {
        yield problem(object, `stays Terminating${finalizers.length > 0 ? `, with the finalizers ${finalizers}` : ''}`)
      } else if (!deletionTimestamp && ownerReferences.length > 0 && ownerReferences.every(isGone)) {
        yield problem(object, `stays, although its owner ${ownerReferences[0]!.name} is gone`)
      } else if (namespace && !cluster.isSmall && !cluster.get(resources.namespaces, namespace)) {
        yield problem(object, 'stays, although its namespace is gone')
      }
    }
  },
}

function isServed(kind: string, cluster: SimulatedCluster): boolean {
  const definitions = cluster.list<CustomResourceDefinition>(resources.customResourceDefinitions)
  const served = [...Object.values(resources), ...definitions.map(({ spec }) => spec.names)]
  return served.some((names) => names.kind === kind)
}

/** Whether the object is a claim or a volume that is in use, or an owner that waits for one. */
function waitsForStorage(object: Stored<ApiObject>, { cluster, history }: Evidence): boolean {
  if (isInUse(object, cluster)) return true
  const blocks = ({ metadata }: Stored<ApiObject>) =>
    metadata.ownerReferences?.some(({ uid, blockOwnerDeletion }) => uid === object.metadata.uid && blockOwnerDeletion)
  return hasFinalizer(object, FOREGROUND) && history.all().some((other) => blocks(other) && isInUse(other, cluster))
}

function isInUse({ kind, metadata: { name, namespace } }: Stored<ApiObject>, cluster: SimulatedCluster): boolean {
  if (kind === 'PersistentVolumeClaim') {
    return cluster.list<Pod>(resources.pods, namespace).some((pod) => claimsOf(pod).includes(name))
  }
  const claims = cluster.list<PersistentVolumeClaim>(resources.persistentVolumeClaims)
  return kind === 'PersistentVolume' && claims.some(({ spec }) => spec?.volumeName === name)
}
