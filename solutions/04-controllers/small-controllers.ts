/**
 * A whole controller manager. A ReplicaSet gets its pods, a Service gets its EndpointSlice, what has lost its owner is deleted, and so are
 * the pods of a dead node.
 *
 * The controllers never call each other. One deletes the pods of a dead node; another finds a ReplicaSet with too few pods, and does not
 * ask why. They remember nothing that they have done, so a crash loses nothing.
 *
 * Guarantee: no pod is created or deleted only because a cache lags. The cache says *when* to look, and the API server says what is true.
 * Left out: work queues, adoption, Deployments and other workloads, taints, leader election, and a port name with a different number in
 * each pod.
 *
 * @whole
 */
import { hasFields } from '#kit/api/has-fields.ts'
import type { EndpointSlice, Lease, Node, OwnerReference, Pod, ReplicaSet, Service } from '#kit/api/objects.ts'
import { controllerOf, objectKey, type Stored } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'

type AnyObject = Stored<object>

const NODE_CHECK_MS = 5_000
/** After 40 seconds without a heartbeat, a node counts as dead. */
const MAX_SILENT_CHECKS = 8

/**
 * Keeps the pods of ReplicaSets and the EndpointSlices of Services as they should be, and deletes the pods of dead nodes, until
 * `context.signal` aborts. The guide has the rules and the stages.
 *
 * @lab 4.18 ReplicaSets, EndpointSlices, and the pods of dead nodes
 */
export async function runControllers(context: Context): Promise<void> {
  const { client, clock, signal } = context
  const loop = createControlLoop(context)
  const [pods, replicaSets, services, slices, nodes] = await Promise.all([
    loop.cache<Pod>(resources.pods),
    loop.cache<ReplicaSet>(resources.replicaSets),
    loop.cache<Service>(resources.services),
    loop.cache<EndpointSlice>(resources.endpointSlices),
    loop.cache<Node>(resources.nodes),
  ])

  async function syncReplicaSet(set: Stored<ReplicaSet>): Promise<void> {
    const { namespace, name, uid, generation, deletionTimestamp } = set.metadata
    const { replicas: wanted = 1, template } = set.spec!
    if (deletionTimestamp) return
    const counts = (pod: Stored<Pod>) => controllerOf(pod)?.uid === uid && isActive(pod)
    let own = pods().filter(counts)
    // The cache may lack the pods that we have just created, or still have those that we have deleted.
    if (own.length !== wanted) own = (await client.list<Pod>(resources.pods, { namespace })).items.filter(counts)

    // A creation that fails may have happened. So it ends this sync, and the next one counts again.
    for (let count = own.length; count < wanted; count++) {
      const ownerReferences = [referenceTo(resources.replicaSets, set)]
      const { labels, annotations } = template?.metadata ?? {}
      const metadata = { namespace, generateName: `${name}-`, labels, annotations, ownerReferences }
      await client.create<Pod>(resources.pods, { metadata, spec: template?.spec })
    }
    const readyFirst = own.toSorted((a, b) => Number(isReady(b)) - Number(isReady(a)))
    for (const pod of readyFirst.slice(wanted)) await remove(resources.pods, pod)

    const ready = own.filter(isReady).length
    const status = {
      replicas: own.length,
      readyReplicas: ready,
      availableReplicas: ready,
      observedGeneration: generation,
    }
    if (!hasFields(set.status, status)) await client.update(resources.replicaSets, { ...set, status }, 'status')
  }

  /**
   * Here a cache that lags does no harm: the API server refuses a second slice of the same name, and an update of an
   * old version.
   */
  async function syncService(service: Stored<Service>): Promise<void> {
    const { namespace, name, uid } = service.metadata
    const { selector = {}, ports: servicePorts = [] } = service.spec ?? {}
    if (Object.keys(selector).length === 0) return
    const selected = pods()
      .filter(({ metadata }) => metadata.namespace === namespace && matchesLabels(selector, metadata.labels))
      .filter((pod) => isActive(pod) && pod.status?.podIP)
      // The order of the cache is an accident, and must not cause a write.
      .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
    const endpoints = selected.map((pod) => ({ addresses: [pod.status!.podIP!], conditions: { ready: isReady(pod) } }))
    const podPorts = selected.flatMap(({ spec }) => spec!.containers.flatMap(({ ports = [] }) => ports))
    const ports = servicePorts.flatMap(({ name = '', protocol, targetPort: target }) => {
      const port = typeof target === 'number' ? target : podPorts.find((each) => each.name === target)?.containerPort
      return port === undefined ? [] : [{ name, protocol, port }]
    })

    const [slice, ...surplus] = slices().filter((each) => controllerOf(each)?.uid === uid)
    if (!slice) {
      const labels = {
        'kubernetes.io/service-name': name,
        'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
      }
      const metadata = { namespace, name, labels, ownerReferences: [referenceTo(resources.services, service)] }
      await client.create(resources.endpointSlices, { metadata, addressType: 'IPv4', endpoints, ports })
    } else if (!hasFields(slice, { endpoints, ports })) {
      await client.update(resources.endpointSlices, { ...slice, endpoints, ports })
    }
    for (const other of surplus) await remove(resources.endpointSlices, other)
  }

  /**
   * The garbage collector. An owner that the cache lacks may just be new: only the API server can say that it is gone.
   */
  async function collect(kind: Resource, object: AnyObject, ownerKind: Resource, owners: AnyObject[]): Promise<void> {
    const { namespace, deletionTimestamp } = object.metadata
    const owner = controllerOf(object)
    if (owner?.kind !== ownerKind.kind || deletionTimestamp) return
    if (owners.some(({ metadata }) => metadata.uid === owner.uid)) return
    const stored = await unlessMissing(client.get(ownerKind, { namespace, name: owner.name }))
    if (stored?.metadata.uid !== owner.uid) await remove(kind, object)
  }

  /** By the node's name: the last heartbeat, and how many checks in a row have found no newer one. */
  let heartbeats = new Map<string, { readonly renewTime: string | undefined; readonly silentChecks: number }>()

  /**
   * A kubelet renews its Lease as a heartbeat. We count our own checks, and compare no times: the node's clock may be
   * wrong, and while we cannot reach the API server, we know nothing about the node.
   */
  async function checkNodes(): Promise<void> {
    const leases = await client.list<Lease>(resources.leases, { namespace: 'kube-node-lease' })
    const before = heartbeats
    heartbeats = new Map()
    await each(nodes(), async (node) => {
      const { name } = node.metadata
      const renewTime = leases.items.find(({ metadata }) => metadata.name === name)?.spec?.renewTime
      const last = before.get(name)
      const silentChecks = last && last.renewTime === renewTime ? last.silentChecks + 1 : 0
      heartbeats.set(name, { renewTime, silentChecks })
      if (silentChecks >= MAX_SILENT_CHECKS) await evacuate(node)
    })
  }

  /**
   * First the node, so that the scheduler does not choose it for the new pods. The old ones stay until their kubelet
   * confirms their end.
   */
  async function evacuate(node: Stored<Node>): Promise<void> {
    if (isReady(node)) {
      const conditions = [{ type: 'Ready', status: 'Unknown', reason: 'NodeStatusUnknown' }]
      await client.update(resources.nodes, { ...node, status: { ...node.status, conditions } }, 'status')
    }
    const stranded = pods().filter((pod) => pod.spec?.nodeName === node.metadata.name && isActive(pod))
    await each(stranded, (pod) => remove(resources.pods, pod))
  }

  /** Only the version that we have judged: by now, the object may have changed, or another one may have its name. */
  function remove(kind: Resource, { metadata: { namespace, name, uid, resourceVersion } }: AnyObject): Promise<void> {
    return unlessMissing(client.delete(kind, { namespace, name }, { preconditions: { uid, resourceVersion } }))
  }

  /** A failure with one object never stops the others. */
  async function each<T extends AnyObject>(objects: T[], sync: (object: T) => Promise<void>): Promise<void> {
    await Promise.all(objects.map((object) => loop.attempt(objectKey(object), () => sync(object))))
  }

  void loop.run(async () => {
    await each(replicaSets(), syncReplicaSet)
    await each(services(), syncService)
    await each(pods(), (pod) => collect(resources.pods, pod, resources.replicaSets, replicaSets()))
    await each(slices(), (slice) => collect(resources.endpointSlices, slice, resources.services, services()))
  })
  // A heartbeat that does not come causes no event. So this check has a timer.
  while (!signal.aborted) {
    await loop.attempt('checking the nodes', checkNodes)
    await pause(clock, NODE_CHECK_MS, signal)
  }
}

function referenceTo(kind: Resource, { metadata: { name, uid } }: AnyObject): OwnerReference {
  return { apiVersion: apiVersionOf(kind), kind: kind.kind, name, uid, controller: true }
}

/** A pod that has ended or is being deleted needs a replacement, and gets no more traffic. */
function isActive({ metadata, status }: Pod): boolean {
  return !metadata?.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed'
}

function isReady({ status }: Pod | Node): boolean {
  return status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false
}
