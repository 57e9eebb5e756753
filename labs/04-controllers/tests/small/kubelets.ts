/** The scheduler and the kubelets in the scenes. They send heartbeats, start pods, and confirm their end. */
import { type Lease, type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { FakeCluster } from '#simulation/judge/fake-cluster.ts'

const HEARTBEAT_MS = 10_000
const POD_START_MS = 300
const POD_STOP_MS = 45_000
const READY = [{ type: 'Ready', status: 'True' }]
/** As in a cluster, Ready is not the first condition of a node. */
const NODE_IS_READY = [{ type: 'MemoryPressure', status: 'False' }, ...READY]

export class Kubelets {
  /** While this is true, new pods get no node and no address. */
  areNewPodsPending = false
  readonly #world: FakeCluster
  /** By the node's name: the time of its last heartbeat, or of its registration if it has sent none. */
  readonly #lastSignMs = new Map<string, number>()
  readonly #alive = new Set<string>()
  #startedPods = 0

  constructor(world: FakeCluster) {
    this.#world = world
    world.onChange<Pod>(resources.pods, ({ before, after }) => {
      if (!after) return
      const isMarkedNow = after.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp
      if (isMarkedNow) world.clock.setTimer(POD_STOP_MS, () => this.#confirmEnd(after))
      else if (!before && !this.areNewPodsPending) world.clock.setTimer(POD_START_MS, () => this.#startPod(after))
    })
  }

  /** Creates a Node that is Ready. It has no Lease yet. */
  register(name: string): void {
    this.#lastSignMs.set(name, this.#world.elapsedMs)
    this.#world.create<Node>(resources.nodes, name, { spec: {}, status: { conditions: NODE_IS_READY } })
  }

  /** From now on, the node sends heartbeats and takes pods. Its clock is wrong by `clockErrorMs`. */
  start(name: string, clockErrorMs = 0): void {
    const world = this.#world
    const key = `kube-node-lease/${name}`
    this.#alive.add(name)
    if (!world.get(resources.leases, key)) world.create<Lease>(resources.leases, key, {})
    const sendHeartbeat = () => {
      if (!this.#alive.has(name)) return
      this.#lastSignMs.set(name, world.elapsedMs)
      const renewTime = new Date(world.clock.now() + clockErrorMs).toISOString().replace('Z', '000Z')
      const spec = { holderIdentity: name, renewTime }
      world.change<Lease>(resources.leases, key, (lease) => Object.assign(lease, { spec }))
      world.clock.setTimer(HEARTBEAT_MS, sendHeartbeat)
    }
    sendHeartbeat()
  }

  kill(name: string): void {
    this.#world.judge.note(`${name} dies: its Lease is not renewed any more`)
    this.#alive.delete(name)
  }

  /** A kubelet that was away does this when it is back. */
  reportReady(name: string): void {
    this.#world.change<Node>(resources.nodes, name, (node) =>
      Object.assign(node, { status: { conditions: NODE_IS_READY } }),
    )
  }

  isAlive(name: string): boolean {
    return this.#alive.has(name)
  }

  /** For how long the node has sent no heartbeat. */
  silenceMs(name: string): number {
    return this.#world.elapsedMs - this.#lastSignMs.get(name)!
  }

  /** The living nodes take turns. */
  #startPod(pod: Stored<Pod>): void {
    if (!this.#exists(pod)) return
    const alive = [...this.#alive]
    const nodeName = alive[this.#startedPods++ % alive.length]
    const status = { phase: 'Running', podIP: `10.244.1.${this.#startedPods}`, conditions: READY }
    this.#world.change<Pod>(resources.pods, objectKey(pod), (stored) => {
      Object.assign(stored, { spec: { ...stored.spec, nodeName }, status })
    })
  }

  #confirmEnd(pod: Stored<Pod>): void {
    if (!this.#exists(pod) || !this.#alive.has(pod.spec!.nodeName!)) return
    this.#world.delete(resources.pods, objectKey(pod), { gracePeriodSeconds: 0 })
  }

  #exists(pod: Stored<Pod>): boolean {
    return this.#world.get(resources.pods, objectKey(pod))?.metadata.uid === pod.metadata.uid
  }
}
