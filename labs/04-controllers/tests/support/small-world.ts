/** The world of the small controllers: it plays scheduler and kubelets, and checks each pod that the controllers create or delete. */
import { hasFields } from '#kit/api/has-fields.ts'
import type { EndpointSlice, Lease, Node, Pod, ReplicaSet, Service, ServiceSpec, Stored } from '#kit/api/objects.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import type { Judge } from '#simulation/judge/judge.ts'

export type Controllers = (context: Context) => Promise<void>

const HEARTBEAT_MS = 10_000
/** A node that has been silent for less is not dead. */
const MIN_SILENCE_MS = 30_000
const SPEC = { containers: [{ name: 'web', image: 'demo', ports: [{ name: 'http', containerPort: 8080 }] }] }

export class ControllersWorld extends FakeCluster {
  /** By node: the time of its last heartbeat, and whether more will come. */
  readonly #nodes = new Map<string, { lastBeatMs: number; isAlive: boolean }>()
  #started = 0

  constructor(judge: Judge, controllers: Controllers) {
    super(judge, (context) => judge.start(controllers, context))
    this.addNode('node-1')
    this.onChange<Pod>(resources.pods, ({ isYours, before, after }) => {
      const beginsDeletion =
        before && !before.metadata.deletionTimestamp && (!after || after.metadata.deletionTimestamp)
      const isForced = before?.spec?.nodeName && !after && isActive({ status: before.status })
      let problem: string | undefined
      if (isYours && isForced)
        problem = `You have removed the pod ${objectKey(before)} at once. Its containers may still run: only its kubelet may do that.`
      else if (isYours && beginsDeletion) problem = this.#whyKeep(before)
      else if (isYours && !before) problem = this.#whyNotCreate(after!)
      if (problem) judge.report(problem)
      if (after && (!before || beginsDeletion))
        this.clock.setTimer(before ? 15_000 : 300, () => this.#playKubelet(after))
    })
    this.onChange<Node>(resources.nodes, ({ isYours, before, after }) => {
      if (!isYours || !before || isReady(after) || this.#mayBeDead(before.metadata.name)) return
      judge.report(`You have given up ${before.metadata.name}, but ${this.#lastBeatOf(before.metadata.name)}.`)
    })
  }

  /** @param clockErrorMs what its clock is wrong by */
  addNode(name: string, clockErrorMs = 0): void {
    const node = { lastBeatMs: 0, isAlive: true }
    this.#nodes.set(name, node)
    this.create<Node>(resources.nodes, name, { status: { conditions: [{ type: 'Ready', status: 'True' }] } })
    this.create<Lease>(resources.leases, `kube-node-lease/${name}`, {})
    const beat = () => {
      if (!node.isAlive) return
      node.lastBeatMs = this.elapsedMs
      const renewTime = new Date(this.clock.now() + clockErrorMs).toISOString().replace('Z', '000Z')
      const spec = { holderIdentity: name, renewTime }
      this.change<Lease>(resources.leases, `kube-node-lease/${name}`, (lease) => Object.assign(lease, { spec }))
      this.clock.setTimer(HEARTBEAT_MS, beat)
    }
    beat()
  }

  killNode(name: string): void {
    this.judge.note(`${name} dies: its Lease is not renewed any more`)
    this.#nodes.get(name)!.isAlive = false
  }

  addReplicaSet(key: string, replicas: number, app = 'web'): Stored<ReplicaSet> {
    const template = { metadata: { labels: { app } }, spec: SPEC }
    return this.create<ReplicaSet>(resources.replicaSets, key, {
      spec: { replicas, selector: { matchLabels: { app } }, template },
    })
  }

  scale(key: string, replicas: number): void {
    this.change<ReplicaSet>(resources.replicaSets, key, ({ spec }) => Object.assign(spec!, { replicas }))
  }

  /** It runs and is ready 300 ms later. */
  addPod(key: string, app = 'web', owner?: Stored<ReplicaSet>): void {
    const { name = '', uid = '' } = owner?.metadata ?? {}
    const ownerReferences = owner && [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid, controller: true }]
    this.create<Pod>(resources.pods, key, { metadata: { labels: { app }, ownerReferences }, spec: SPEC })
  }

  setStatus(key: string, phase: string, ready: 'True' | 'False'): void {
    const conditions = [{ type: 'Ready', status: ready }]
    this.change<Pod>(resources.pods, key, ({ status }) => Object.assign(status!, { phase, conditions }))
  }

  addService(key: string, spec: ServiceSpec = {}): void {
    const ports = [{ protocol: 'TCP', port: 80, targetPort: 8080 }]
    this.create<Service>(resources.services, key, {
      spec: { clusterIP: '10.96.0.10', selector: { app: 'web' }, ports, ...spec },
    })
  }

  /** The active pods of a ReplicaSet. */
  podsOf(set: Stored<ReplicaSet>): Stored<Pod>[] {
    return this.list<Pod>(resources.pods).filter((pod) => controllerOf(pod)?.uid === set.metadata.uid && isActive(pod))
  }

  /** Waits until each ReplicaSet has its pods, and these run. */
  rightPods(withinMs = 10_000, except?: string): Promise<void> {
    return this.judge.eventually(() => {
      for (const set of this.list<ReplicaSet>(resources.replicaSets).filter((each) => objectKey(each) !== except)) {
        const pods = this.podsOf(set)
        const wanted = set.spec!.replicas
        if (pods.length !== wanted)
          return `The ReplicaSet ${objectKey(set)} wants ${wanted} active pods, and has ${pods.length}.`
        if (pods.some(({ spec }) => !spec?.nodeName)) return `The pods of ${objectKey(set)} are too new to run.`
      }
      return undefined
    }, withinMs)
  }

  slicesOf(service: Stored<Service>): Stored<EndpointSlice>[] {
    const { namespace, name } = service.metadata
    return this.list<EndpointSlice>(resources.endpointSlices).filter(
      ({ metadata }) => metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name,
    )
  }

  /** Waits until the slices of each Service with a selector lead to its ready pods. */
  rightSlices(withinMs = 10_000): Promise<void> {
    const problems = () => this.list<Service>(resources.services).map((service) => this.#wrongSlices(service))
    return this.judge.eventually(() => problems().find(Boolean), withinMs)
  }

  #wrongSlices(service: Stored<Service>): string | undefined {
    const { selector, ports = [] } = service.spec!
    if (!selector) return undefined
    const slices = this.slicesOf(service)
    const about = `The EndpointSlices with the label kubernetes.io/service-name=${service.metadata.name}`
    if (slices.some(({ addressType }) => addressType !== 'IPv4')) return `${about} need the addressType IPv4.`
    if (slices.some((slice) => controllerOf(slice)?.uid !== service.metadata.uid))
      return `${about} need their Service as their controlling owner.`
    const target = (ip: unknown, port: unknown, protocol = 'TCP', name = '') =>
      `${ip}:${port}/${protocol}${name && ` as "${name}"`}`
    const wanted = this.list<Pod>(resources.pods)
      .filter(
        ({ metadata }) => metadata.namespace === service.metadata.namespace && matchesLabels(selector, metadata.labels),
      )
      .filter((pod) => isActive(pod) && isReady(pod))
      .flatMap(({ status }) =>
        ports.map(({ name, protocol, targetPort }) =>
          target(status?.podIP, targetPort === 'http' ? 8080 : targetPort, protocol, name),
        ),
      )
    const found = slices.flatMap(({ endpoints, ports }) =>
      (endpoints ?? [])
        .filter(({ conditions }) => conditions?.ready !== false)
        .flatMap(({ addresses }) =>
          (ports ?? []).map(({ name, protocol, port }) => target(addresses?.[0], port, protocol, name)),
        ),
    )
    const [is, should] = [found, wanted].map((targets) => targets.sort().join(', ') || 'nothing')
    return is === should
      ? undefined
      : `${about} lead to ${is}. The ready pods of ${objectKey(service)} are at ${should}.`
  }

  #ownerOf(pod: Stored<Pod>): Stored<ReplicaSet> | undefined {
    return this.list<ReplicaSet>(resources.replicaSets).find(({ metadata }) => metadata.uid === controllerOf(pod)?.uid)
  }

  #whyNotCreate(pod: Stored<Pod>): string | undefined {
    const created = `You have created the pod ${objectKey(pod)}`
    const owner = controllerOf(pod)
    const set = this.#ownerOf(pod)
    if (!owner?.uid) return `${created} without an owner reference that has a uid and controller: true.`
    // The cache may still have had the ReplicaSet.
    if (!set) return undefined
    const reference = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: set.metadata.name }
    if (!hasFields(owner, reference)) return `${created}, but its owner reference lacks ${JSON.stringify(reference)}.`
    if (pod.metadata.namespace !== set.metadata.namespace)
      return `${created} for the ReplicaSet ${objectKey(set)}, in another namespace.`
    if (!hasFields(pod, set.spec!.template)) return `${created}, but it lacks the labels or the spec of the template.`
    const count = this.podsOf(set).length
    const wanted = set.spec!.replicas!
    return count > wanted
      ? `${created}. Now ${objectKey(set)} has ${count} active pods, and wants ${wanted}.`
      : undefined
  }

  #whyKeep(pod: Stored<Pod>): string | undefined {
    const deleted = `You have deleted the pod ${objectKey(pod)}`
    const node = pod.spec?.nodeName
    const set = this.#ownerOf(pod)
    if (!isActive(pod) || (node && this.#mayBeDead(node)) || (controllerOf(pod) && !set)) return undefined
    const alive = node ? ` Its node is ${node}, and ${this.#lastBeatOf(node)}.` : ''
    if (!set) return `${deleted}, which belongs to no ReplicaSet.${alive}`
    const count = this.podsOf(set).length
    const wanted = set.spec!.replicas!
    return count < wanted
      ? `${deleted}. Its owner ${objectKey(set)} exists, wants ${wanted} active pods, and now has ${count}.${alive}`
      : undefined
  }

  #mayBeDead(node: string): boolean {
    return this.elapsedMs - this.#nodes.get(node)!.lastBeatMs >= MIN_SILENCE_MS
  }

  #lastBeatOf(node: string): string {
    return `its last heartbeat was ${Math.round((this.elapsedMs - this.#nodes.get(node)!.lastBeatMs) / 1000)} seconds ago`
  }

  /** Starts a new pod on a living node, or confirms the end of one that is being deleted. */
  #playKubelet(seen: Stored<Pod>): void {
    const key = objectKey(seen)
    const pod = this.get<Pod>(resources.pods, key)
    if (pod?.metadata.uid !== seen.metadata.uid || !pod.spec) return
    const alive = [...this.#nodes].filter(([, { isAlive }]) => isAlive).map(([name]) => name)
    if (seen.metadata.deletionTimestamp) {
      if (alive.includes(pod.spec.nodeName!)) this.delete(resources.pods, key, { gracePeriodSeconds: 0 })
      return
    }
    const nodeName = alive[this.#started++ % alive.length]
    const status = {
      phase: 'Running',
      podIP: `10.244.1.${this.#started}`,
      conditions: [{ type: 'Ready', status: 'True' }],
    }
    this.change<Pod>(resources.pods, key, (each) => Object.assign(each, { spec: { ...each.spec, nodeName }, status }))
  }
}

export function isActive({ metadata, status }: Pod): boolean {
  return !metadata?.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed'
}

export function isReady(object: Pod | Node | undefined): boolean {
  return object?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
}
