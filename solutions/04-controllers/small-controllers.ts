/**
 * A whole controller manager. A ReplicaSet gets its pods, a Service gets its
 * EndpointSlice, objects whose owner is gone are deleted, and so are the pods of a dead
 * node.
 *
 * The controllers never call each other. One deletes the pods of a dead node; another
 * finds a ReplicaSet with too few pods, and does not ask why. They remember nothing
 * that they have done, so a crash loses nothing.
 *
 * Guarantee: no pod is created or deleted only because a cache lags. The cache says
 * *when* to look, and the API server says what is true.
 * Left out: work queues, adoption, Deployments and other workloads, taints, leader
 * election, and a port name with a different number in each pod.
 *
 * @whole
 */
import {
  emptySliceOf,
  portsOf,
  referenceTo,
} from '#controllers/given/small/object-parts.ts'
import { hasFields } from '#kit/api/has-fields.ts'
import type {
  EndpointSlice,
  Lease,
  Node,
  Pod,
  ReplicaSet,
  Service,
} from '#kit/api/objects.ts'
import { controllerOf, objectKey, type Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'

const NODE_LEASES = { namespace: 'kube-node-lease' }
const NODE_CHECK_MS = 5_000
/** After 40 seconds without a heartbeat, a node counts as dead. */
const MAX_MISSES = 8

/**
 * Keeps the pods of ReplicaSets and the EndpointSlices of Services as they should be,
 * and deletes the pods of dead nodes, until `context.signal` aborts. The guide has the
 * rules and the stages.
 *
 * @lab 4.18 ReplicaSets, EndpointSlices, and the pods of dead nodes
 */
export async function runControllers(context: Context): Promise<void> {
  const { client, clock, signal } = context
  const loop = createControlLoop(context)
  // Each cache waits for its first list. An empty one would say "there are no pods".
  const pods = await loop.cache<Pod>(resources.pods)
  const replicaSets = await loop.cache<ReplicaSet>(resources.replicaSets)
  const services = await loop.cache<Service>(resources.services)
  const slices = await loop.cache<EndpointSlice>(resources.endpointSlices)
  const nodes = await loop.cache<Node>(resources.nodes)

  /** Runs after each change in a cache, and once a second. */
  async function pass(): Promise<void> {
    await each(replicaSets(), syncReplicaSet)
    await each(services(), syncService)
    await collect(resources.pods, pods(), resources.replicaSets, replicaSets())
    await collect(resources.endpointSlices, slices(), resources.services, services())
  }

  // --- The ReplicaSet controller ---

  async function syncReplicaSet(set: Stored<ReplicaSet>): Promise<void> {
    if (set.metadata.deletionTimestamp) return
    const wanted = set.spec?.replicas ?? 1
    const { namespace, uid } = set.metadata
    const counts = (pod: Pod) => controllerOf(pod)?.uid === uid && isActive(pod)
    let own = pods().filter(counts)
    // The cache may lack the pods that we have just created, or still have those that
    // we have deleted.
    if (own.length !== wanted) {
      const { items } = await client.list<Pod>(resources.pods, { namespace })
      own = items.filter(counts)
    }

    // A failed request may still have created its pod. So a failure ends this sync, and
    // the next sync counts again.
    for (let count = own.length; count < wanted; count++) await createPod(set)
    const readyFirst = own.toSorted((a, b) => Number(isReady(b)) - Number(isReady(a)))
    for (const pod of readyFirst.slice(wanted)) await remove(resources.pods, pod)

    const readyReplicas = own.filter(isReady).length
    const status = {
      replicas: own.length,
      readyReplicas,
      // In a big cluster, other controllers also read these two.
      availableReplicas: readyReplicas,
      observedGeneration: set.metadata.generation,
    }
    if (hasFields(set.status, status)) return
    await client.update(resources.replicaSets, { ...set, status }, 'status')
  }

  /** The pod is a copy of the template, and the ReplicaSet is its owner. */
  async function createPod(set: Stored<ReplicaSet>): Promise<void> {
    const template = set.spec?.template
    const metadata = {
      namespace: set.metadata.namespace,
      // The API server adds a few random characters.
      generateName: `${set.metadata.name}-`,
      labels: template?.metadata?.labels,
      annotations: template?.metadata?.annotations,
      ownerReferences: [referenceTo(resources.replicaSets, set)],
    }
    await client.create<Pod>(resources.pods, { metadata, spec: template?.spec })
  }

  // --- The EndpointSlice controller ---

  /**
   * Here a cache that lags does no harm: the API server refuses a second slice of the
   * same name, and an update of an old version.
   */
  async function syncService(service: Stored<Service>): Promise<void> {
    const { namespace, uid } = service.metadata
    const selector = service.spec?.selector ?? {}
    if (Object.keys(selector).length === 0) return
    const selected = pods()
      .filter((pod) => pod.metadata.namespace === namespace && pod.status?.podIP)
      .filter((pod) => matchesLabels(selector, pod.metadata.labels))
      .filter(isActive)
      // The order of the cache is arbitrary, and must not cause a write.
      .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
    const wanted = sliceContent(service, selected)

    const [slice, ...surplus] = slices().filter((one) => controllerOf(one)?.uid === uid)
    if (!slice) {
      const empty = emptySliceOf(service)
      await client.create(resources.endpointSlices, { ...empty, ...wanted })
    } else if (!hasFields(slice, wanted)) {
      await client.update(resources.endpointSlices, { ...slice, ...wanted })
    }
    // A controller that ran before ours may have left several slices.
    for (const other of surplus) await remove(resources.endpointSlices, other)
  }

  // --- The garbage collector ---

  /** Deletes the objects whose owner is gone. */
  async function collect(
    kind: Resource,
    objects: Stored<object>[],
    ownerKind: Resource,
    owners: Stored<object>[],
  ): Promise<void> {
    await each(objects, async (object) => {
      const owner = controllerOf(object)
      if (owner?.kind !== ownerKind.kind || object.metadata.deletionTimestamp) return
      if (owners.some(({ metadata }) => metadata.uid === owner.uid)) return
      // An owner that the cache lacks may just be new. Only the API server can say
      // that it is gone.
      const address = { namespace: object.metadata.namespace, name: owner.name }
      const stored = await unlessMissing(client.get(ownerKind, address))
      if (stored?.metadata.uid !== owner.uid) await remove(kind, object)
    })
  }

  // --- The node controller ---

  /**
   * By the node's name: the last heartbeat, and how many checks in a row have found no
   * newer one.
   */
  let heartbeats = new Map<string, { renewTime?: string; misses: number }>()

  /**
   * A kubelet renews its Lease as a heartbeat. We count our own checks, and compare no
   * times: the node's clock may be wrong, and while we cannot reach the API server, we
   * know nothing about the node.
   */
  async function checkNodes(): Promise<void> {
    const before = heartbeats
    heartbeats = new Map()
    // If this fails, the kubelets may be cut off, too. Then all counts begin again.
    const leases = await client.list<Lease>(resources.leases, NODE_LEASES)
    await each(nodes(), async (node) => {
      const { name } = node.metadata
      const lease = leases.items.find(({ metadata }) => metadata.name === name)
      const renewTime = lease?.spec?.renewTime
      const last = before.get(name)
      const misses = last && last.renewTime === renewTime ? last.misses + 1 : 0
      heartbeats.set(name, { renewTime, misses })
      if (misses >= MAX_MISSES) await giveUp(node)
    })
  }

  /**
   * The node is marked first, so that the scheduler does not choose it for the new
   * pods. The old ones stay until their kubelet confirms their end.
   */
  async function giveUp(node: Stored<Node>): Promise<void> {
    if (isReady(node)) {
      const ready = { type: 'Ready', status: 'Unknown', reason: 'NodeStatusUnknown' }
      const status = { ...node.status, conditions: [ready] }
      await client.update(resources.nodes, { ...node, status }, 'status')
    }
    const stranded = pods().filter((pod) => pod.spec?.nodeName === node.metadata.name)
    await each(stranded.filter(isActive), (pod) => remove(resources.pods, pod))
  }

  // --- For all controllers ---

  /**
   * Deletes only the version that we have judged: by now, the object may have changed,
   * or another one may have its name.
   */
  async function remove(kind: Resource, object: Stored<object>): Promise<void> {
    const { namespace, name, uid, resourceVersion } = object.metadata
    const options = { preconditions: { uid, resourceVersion } }
    await unlessMissing(client.delete(kind, { namespace, name }, options))
  }

  /** Calls `sync` for each object. A failure with one never stops the others. */
  async function each<T extends Stored<object>>(
    objects: T[],
    sync: (object: T) => Promise<void>,
  ): Promise<void> {
    const attempt = (object: T) => loop.attempt(objectKey(object), () => sync(object))
    await Promise.all(objects.map(attempt))
  }

  void loop.run(pass)
  // A heartbeat that does not come causes no event. So this check has a timer.
  while (!signal.aborted) {
    await loop.attempt('checking the nodes', checkNodes)
    await pause(clock, NODE_CHECK_MS, signal)
  }
}

function isReady({ status }: Pod | Node): boolean {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')
  return ready?.status === 'True'
}

/** A pod that has ended or is being deleted is replaced, and gets no traffic. */
function isActive({ metadata, status }: Pod): boolean {
  const hasEnded = status?.phase === 'Succeeded' || status?.phase === 'Failed'
  return !hasEnded && !metadata?.deletionTimestamp
}

/** The endpoints and the ports that the slice of a Service needs for these pods. */
function sliceContent(service: Service, pods: Pod[]): Partial<EndpointSlice> {
  const endpoints = pods.map((pod) => ({
    addresses: [pod.status!.podIP!],
    conditions: { ready: isReady(pod) },
  }))
  return { endpoints, ports: portsOf(service, pods) }
}
