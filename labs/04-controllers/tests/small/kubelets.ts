/** The scheduler and the kubelets in the scenes. They send heartbeats, start pods, and confirm their end. */
import { type Lease, type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import { isReady } from './checks.ts'

const HEARTBEAT_MS = 10_000
/** A node that has been silent for less than this is not dead. */
const MIN_SILENCE_MS = 30_000
const POD_START_MS = 300
const POD_STOP_MS = 45_000
const READY = [{ type: 'Ready', status: 'True' }]
/** As in a cluster, Ready is not the first condition of a node. */
const NODE_IS_READY = [{ type: 'MemoryPressure', status: 'False' }, ...READY]

interface Kubelet {
  clockErrorMs: number
  /** The time of its last heartbeat, or of its registration if it has sent none. */
  lastSignMs: number
  /** Whether it has been dead since then. Otherwise, only an outage can have silenced it. */
  hasDied: boolean
  /** When a heartbeat has last ended a silence that was long enough to give the node up. */
  returnedMs?: number
  /** Counts the planned heartbeats. Only the last one is sent. */
  plannedBeats: number
}

export class Kubelets {
  /** While this is true, new pods get no node and no address. */
  areNewPodsPending = false
  /** While this is true, a kubelet that finds its node given up reports it as Ready, with its next heartbeat. */
  reportsReadyAgain = false
  /** By the name of each node that is dead: when it has died. */
  readonly deaths = new Map<string, number>()
  /** When the last outage of the kubelets has ended. */
  reconnectedMs: number | undefined
  readonly #world: FakeCluster
  readonly #kubelets = new Map<string, Kubelet>()
  readonly #alive = new Set<string>()
  /** During an outage: the writes of pods that wait for its end. */
  #waiting: (() => void)[] | undefined
  #startedPods = 0

  constructor(world: FakeCluster) {
    this.#world = world
    world.onChange<Pod>(resources.pods, ({ before, after }) => {
      if (!after) return
      const isMarkedNow = after.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp
      if (isMarkedNow) this.#writeLater(POD_STOP_MS, () => this.#confirmEnd(after))
      else if (!before && !this.areNewPodsPending) this.#writeLater(POD_START_MS, () => this.#startPod(after))
    })
  }

  get areCutOff(): boolean {
    return this.#waiting !== undefined
  }

  /** Creates a Node that is Ready. It has no Lease yet. */
  register(name: string): void {
    this.#kubelets.set(name, { clockErrorMs: 0, lastSignMs: this.#world.elapsedMs, hasDied: true, plannedBeats: 0 })
    this.#world.create<Node>(resources.nodes, name, { spec: {}, status: { conditions: NODE_IS_READY } })
  }

  /** From now on, the node sends heartbeats and takes pods. Its clock is wrong by `clockErrorMs`. */
  start(name: string, clockErrorMs = 0): void {
    this.#alive.add(name)
    this.deaths.delete(name)
    this.setClock(name, clockErrorMs)
    this.#sendHeartbeat(name)
  }

  kill(name: string): void {
    this.#world.judge.note(`${name} dies: its Lease is not renewed any more`)
    this.#alive.delete(name)
    this.deaths.set(name, this.#world.elapsedMs)
    this.#of(name).hasDied = true
  }

  /** Starts a dead node again, with the clock that it had. */
  revive(name: string): void {
    if (this.isAlive(name)) return
    this.#world.judge.note(`${name} is back, and renews its Lease again`)
    this.start(name, this.#of(name).clockErrorMs)
  }

  setClock(name: string, errorMs: number): void {
    this.#of(name).clockErrorMs = errorMs
  }

  /**
   * No kubelet reaches the API server, until the returned function is called. Then each one sends its first heartbeat
   * within ten seconds, and often at the last moment.
   */
  cutOff(): () => void {
    const { judge, random } = this.#world
    judge.note('the kubelets cannot reach the API server')
    const waiting: (() => void)[] = []
    this.#waiting = waiting
    return () => {
      this.#waiting = undefined
      this.reconnectedMs = this.#world.elapsedMs
      for (const write of waiting) write()
      for (const name of this.#alive) {
        this.#planHeartbeat(name, random.chance(0.5) ? HEARTBEAT_MS : random.below(HEARTBEAT_MS))
      }
    }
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
    return this.#world.elapsedMs - this.#of(name).lastSignMs
  }

  /** Whether the node has been silent for long enough, and not only because of an outage. */
  looksDead(name: string): boolean {
    return this.#of(name).hasDied && this.silenceMs(name) >= MIN_SILENCE_MS
  }

  /** When the node has last stopped looking dead. */
  returnedMs(name: string): number | undefined {
    return this.#of(name).returnedMs
  }

  #of(name: string): Kubelet {
    return this.#kubelets.get(name)!
  }

  #sendHeartbeat(name: string): void {
    if (!this.#alive.has(name) || this.areCutOff) return
    const world = this.#world
    const kubelet = this.#of(name)
    if (this.looksDead(name)) kubelet.returnedMs = world.elapsedMs
    kubelet.lastSignMs = world.elapsedMs
    kubelet.hasDied = false

    const key = `kube-node-lease/${name}`
    if (!world.get(resources.leases, key)) world.create<Lease>(resources.leases, key, {})
    const renewTime = new Date(world.clock.now() + kubelet.clockErrorMs).toISOString().replace('Z', '000Z')
    const spec = { holderIdentity: name, renewTime }
    world.change<Lease>(resources.leases, key, (lease) => Object.assign(lease, { spec }))
    if (this.reportsReadyAgain && !isReady(world.get<Node>(resources.nodes, name))) this.reportReady(name)
    this.#planHeartbeat(name, HEARTBEAT_MS)
  }

  #planHeartbeat(name: string, inMs: number): void {
    const kubelet = this.#of(name)
    const number = ++kubelet.plannedBeats
    this.#world.clock.setTimer(inMs, () => {
      if (number === kubelet.plannedBeats) this.#sendHeartbeat(name)
    })
  }

  #writeLater(inMs: number, write: () => void): void {
    this.#world.clock.setTimer(inMs, () => {
      if (this.#waiting) this.#waiting.push(write)
      else write()
    })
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
