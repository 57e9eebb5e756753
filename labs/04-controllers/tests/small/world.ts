/** The world of the small controllers: nodes with their kubelets, and a user who creates ReplicaSets and Services. */

import type { Node, Pod, ReplicaSet, Service, ServiceSpec, Stored } from '#kit/api/objects.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { type Change, FakeCluster } from '#simulation/judge/fake-cluster.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { scenesIn } from '#simulation/judge/scenes.ts'
import { RecentPast } from '../support/recent-past.ts'
import { isActive, whyNotEvacuated, whyWrongPods, whyWrongSlices, whyWrongStatus } from './checks.ts'
import { Kubelets } from './kubelets.ts'
import { nodeProblem, podProblem } from './rules.ts'
import { Surprises } from './surprises.ts'

export type Controllers = (context: Context) => Promise<void>
export type DefineScene = ReturnType<typeof scenesIn<ControllersWorld>>

/** The guide gives the controllers this time to act on a change. */
export const REACTION_MS = 30_000
/** After this time without a heartbeat, a node must count as dead. */
export const MAX_SILENCE_MS = 90_000
const POD_SPEC = { containers: [{ name: 'web', image: 'demo', ports: [{ name: 'http', containerPort: 8080 }] }] }
const SHOWN_KINDS = [
  resources.replicaSets,
  resources.services,
  resources.endpointSlices,
  resources.pods,
  resources.nodes,
  resources.leases,
]

export class ControllersWorld extends FakeCluster {
  readonly kubelets: Kubelets
  readonly past: RecentPast<ReplicaSet> = new RecentPast(this, resources.replicaSets)
  readonly surprises: Surprises = new Surprises(this)
  /** A lesson may let the scene go on for a while, to show where the mistake leads. */
  onWrongWrite = (problem: Finding): void => this.judge.report(problem)

  constructor(judge: Judge, controllers: Controllers) {
    super(judge, (context) => judge.start(controllers, context))
    judge.describeMoment = (finding) => this.describeMoment(finding, SHOWN_KINDS)
    this.kubelets = new Kubelets(this)
    this.addNode('node-1')
    this.#checkWrites<Pod>(resources.pods, (change) => podProblem(this, change))
    this.#checkWrites<Node>(resources.nodes, (change) => nodeProblem(this, change))
  }

  /** The node sends heartbeats. Its clock is wrong by `clockErrorMs`. */
  addNode(name: string, clockErrorMs = 0): void {
    this.kubelets.register(name)
    this.kubelets.start(name, clockErrorMs)
  }

  /** Whether the sender of the present write can have taken this node for dead. */
  mayBeDead(name: string): boolean {
    return this.kubelets.looksDead(name) || this.past.canHaveMissed(this.kubelets.returnedMs(name))
  }

  addReplicaSet(key: string, replicas: number, app = 'web'): Stored<ReplicaSet> {
    const template = { metadata: { labels: { app } }, spec: POD_SPEC }
    return this.create<ReplicaSet>(resources.replicaSets, key, {
      spec: { replicas, selector: { matchLabels: { app } }, template },
    })
  }

  scale(key: string, replicas: number): void {
    this.change<ReplicaSet>(resources.replicaSets, key, ({ spec }) => Object.assign(spec!, { replicas }))
  }

  /** The pod runs, and is ready, a moment later. */
  addPod(key: string, app = 'web', owner?: Stored<ReplicaSet | Node>): void {
    const ownerReferences = owner && [referenceTo(owner)]
    this.create<Pod>(resources.pods, key, { metadata: { labels: { app }, ownerReferences }, spec: POD_SPEC })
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

  changeService(key: string, changes: ServiceSpec): void {
    this.change<Service>(resources.services, key, ({ spec }) => Object.assign(spec!, changes))
  }

  /** For this time, neither your controllers nor the kubelets can reach the API server. */
  async outage(ms: number): Promise<void> {
    const reconnections = [this.disconnect(), this.kubelets.cutOff()]
    await this.judge.run(ms)
    for (const reconnect of reconnections) reconnect()
  }

  /** Calls `replace` just before your first deletion of this kind arrives. Waits until that has happened. */
  async replaceBeforeDeletion(kind: Resource, replace: () => void, whyNotYet: string, withinMs: number): Promise<void> {
    let isReplaced = false
    // The server asks this before it carries out a request.
    this.server.refuses = ({ verb, resource }) => {
      if (isReplaced || verb !== 'delete' || resource !== kind) return false
      isReplaced = true
      replace()
      return false
    }
    await this.judge.eventually(() => (isReplaced ? undefined : whyNotYet), withinMs)
  }

  /** The active pods of a ReplicaSet. */
  podsOf(set: Stored<ReplicaSet>): Stored<Pod>[] {
    return this.list<Pod>(resources.pods).filter((pod) => controllerOf(pod)?.uid === set.metadata.uid && isActive(pod))
  }

  /** Waits until each ReplicaSet has its pods, and these run. */
  rightPods(withinMs = REACTION_MS, exceptKey?: string): Promise<void> {
    return this.judge.eventually(() => {
      const sets = this.list<ReplicaSet>(resources.replicaSets).filter((set) => objectKey(set) !== exceptKey)
      return sets.map((set) => whyWrongPods(this, set)).find(Boolean)
    }, withinMs)
  }

  /** Waits until the status of the ReplicaSet counts its pods. */
  rightStatus(key: string): Promise<void> {
    return this.judge.eventually(() => whyWrongStatus(this, key), REACTION_MS)
  }

  /** Waits until the slices of each Service with a selector lead to its ready pods. */
  rightSlices(withinMs = REACTION_MS, exceptKey?: string): Promise<void> {
    return this.judge.eventually(() => {
      const services = this.list<Service>(resources.services).filter((service) => objectKey(service) !== exceptKey)
      return services.map((service) => whyWrongSlices(this, service)).find(Boolean)
    }, withinMs)
  }

  /** Waits until a dead node is marked as such, and its pods are being deleted. */
  evacuated(name: string, withinMs = MAX_SILENCE_MS): Promise<void> {
    return this.judge.eventually(() => whyNotEvacuated(this, name), withinMs)
  }

  #checkWrites<T>(resource: Resource, problemOf: (change: Change<T>) => string | undefined): void {
    this.onChange<T>(resource, (change) => {
      const problem = change.isYours && problemOf(change)
      if (problem) this.onWrongWrite(about((change.after ?? change.before)!.metadata.uid, problem))
    })
  }
}

export function referenceTo({ apiVersion, kind, metadata: { name, uid } }: Stored<ReplicaSet | Node | Service>) {
  return { apiVersion: apiVersion!, kind: kind!, name, uid, controller: true }
}
