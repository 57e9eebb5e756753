/** The world of the small kubelet: a machine with a container runtime, and pods that are bound to its node. */

import { nodeRules } from '#apiserver/given/bootstrap/roles.ts'
import { type Lease, type Node, objectKey, type Pod, type PodSpec, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Machine } from '#kubelet/given/small/machine.ts'
import type { Write } from '#simulation/journal.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { scenesIn } from '#simulation/judge/scenes.ts'
import { storeName } from '#simulators/api-server/store.ts'
import { readyOf, renewTimeProblem, whyNotGone, whyNotRegistered, whyNotRunning, whyNotUnready } from './checks.ts'
import {
  countProblem,
  deletionProblem,
  nodeProblem,
  pauseProblem,
  sandboxProblem,
  startProblem,
  stopProblem,
} from './rules.ts'
import { type SceneContainer, SceneRuntime } from './runtime.ts'

export type Kubelet = (context: Context, machine: Machine) => Promise<void>
export type DefineScene = ReturnType<typeof scenesIn<KubeletWorld>>

/** The guide gives a kubelet this time to act on a change. */
export const REACTION_MS = 30_000
/** The guide allows this pause before each of the first two restarts. */
export const EARLY_RESTART_MS = 60_000
/** A kubelet may give this grace period to the containers of a pod that is gone. */
export const DEFAULT_GRACE_MS = 30_000
export const MAX_PAUSE_MS = 300_000
const MAX_HEARTBEAT_GAP_MS = 20_000

export class KubeletWorld extends FakeCluster {
  readonly machine = {
    name: 'node-1',
    ip: '10.244.0.11',
    allocatable: Object.freeze({ cpu: '4', memory: '8Gi', pods: '110' }),
  }
  readonly runtime: SceneRuntime
  isKubeletUp = false
  kubeletKills = 0
  /** The seconds that the kubelet gave each container to end, by its id. They are 0 if it was killed at once. */
  readonly graceGiven = new Map<string, number>()
  /**
   * The uids of pods that must not restart, and whose container was only created when the machine lost its power. A
   * kubelet may start it anew, or take it for failed.
   */
  readonly cutShort = new Set<string>()
  /** Each container that was ever started, by "uid/name", oldest first. */
  readonly #runs = new Map<string, SceneContainer[]>()

  constructor(judge: Judge, kubelet: Kubelet) {
    super(judge, (context, process) =>
      judge.start(kubelet, context, { ...this.machine, runtime: this.runtime.seenBy(process) }),
    )
    judge.describeMoment = (finding) => this.describeMoment(finding, [resources.pods, resources.nodes])
    this.server.permissions = {
      rules: nodeRules,
      advice:
        'A kubelet gets its Lease by name, and does not list or watch Leases. It changes a pod only through its status.',
    }
    const report = (problem: Finding | undefined) => problem && judge.report(problem)
    this.runtime = new SceneRuntime(this, {
      runsSandbox: (sandbox) => report(sandboxProblem(this, sandbox)),
      starts: (sandbox, container) => {
        report(startProblem(this, sandbox, container) ?? pauseProblem(this, sandbox, container))
        const earlier = this.runsOf(sandbox.podUid, container.name)
        this.#runs.set(`${sandbox.podUid}/${container.name}`, [...earlier, container])
      },
      stops: (sandbox, container, graceSeconds) => {
        this.graceGiven.set(container.id, graceSeconds)
        report(stopProblem(this, sandbox, container, graceSeconds))
      },
    })
    this.onChange<Pod>(resources.pods, (change) => {
      if (change.isYours) report(deletionProblem(this, change) ?? countProblem(this, change))
    })
    this.onChange<Node>(resources.nodes, (change) => change.isYours && report(nodeProblem(change)))
  }

  override start(): void {
    this.isKubeletUp = true
    super.start()
  }

  override kill(): void {
    this.isKubeletUp = false
    this.kubeletKills++
    super.kill()
  }

  protected override describe(write: Write): string {
    const { by, verb, resource, name, after } = write
    if (by !== 'you' || verb !== 'update') return super.describe(write)
    if (resource === storeName(resources.leases)) return `you updated the Lease ${name}`
    const pod = after as Pod
    const isPodStatus = resource === storeName(resources.pods) && !pod.metadata?.deletionTimestamp
    if (!isPodStatus) return super.describe(write)
    return `you reported the pod ${name} as ${pod.status?.phase}, ${readyOf(pod) === 'True' ? 'ready' : 'not ready'}`
  }

  /** The pod has a container for each image. They have the names "main", "side-1", "side-2" and so on. */
  addPod(key: string, images: readonly string[] = ['demo'], spec: Partial<PodSpec> = {}): Stored<Pod> {
    const containers = images.map((image, at) => ({ name: at === 0 ? 'main' : `side-${at}`, image }))
    const defaults = { nodeName: this.machine.name, restartPolicy: 'Always', terminationGracePeriodSeconds: 30 }
    return this.create<Pod>(resources.pods, key, { spec: { ...defaults, containers, ...spec } })
  }

  /** A pod whose container has crashed so often under an earlier process of the kubelet. */
  addCrashLoop(key: string, restartCount: number): void {
    this.judge.note(`the container of the pod ${key} has been restarted ${restartCount} times, and crashes again`)
    this.runtime.addCrashed(this.addPod(key, ['crashing']), restartCount)
  }

  reboot(): void {
    for (const { podUid, containers } of this.runtime.sandboxes) {
      const isNever = this.podOf(podUid)?.spec?.restartPolicy === 'Never'
      if (isNever && containers.some(({ state }) => state === 'created')) this.cutShort.add(podUid)
    }
    this.runtime.reboot()
  }

  /** With a grace period of 0, the object is removed by force. Otherwise it is only marked. */
  deletePod(pod: Stored<Pod>, gracePeriodSeconds: number): void {
    this.delete(resources.pods, objectKey(pod), { gracePeriodSeconds })
  }

  /** The pod as it is stored now. */
  podOf(uid: string): Stored<Pod> | undefined {
    return this.list<Pod>(resources.pods).find(({ metadata }) => metadata.uid === uid)
  }

  runsOf(podUid: string, name = 'main'): SceneContainer[] {
    return this.#runs.get(`${podUid}/${name}`) ?? []
  }

  /** For a message about what the runtime has of a pod. The picture marks its newest sandbox, or else the pod. */
  aboutSandboxOf({ metadata: { uid } }: Stored<Pod>, message: string): Finding {
    return about(this.runtime.sandboxes.findLast(({ podUid }) => podUid === uid)?.id ?? uid, message)
  }

  /** Ends a container of the pod, if it runs. */
  exit({ metadata }: Stored<Pod>, exitCode: number, name = 'main'): void {
    const container = this.runsOf(metadata.uid, name).at(-1)
    if (container?.state !== 'running') return
    this.judge.note(`the container "${name}" of the pod ${metadata.name} ends by itself`)
    this.runtime.exit(container, exitCode)
  }

  /** A controller does this when it misses the heartbeats. */
  markNodeUnknown(): void {
    const conditions = [{ type: 'Ready', status: 'Unknown' }]
    this.change<Node>(resources.nodes, this.machine.name, ({ status }) => Object.assign(status!, { conditions }))
  }

  /** Waits until all containers of these pods run, and their status says so. */
  running(pods: readonly Stored<Pod>[], withinMs = REACTION_MS): Promise<void> {
    return this.judge.eventually(() => pods.map((pod) => whyNotRunning(this, pod)).find(Boolean), withinMs)
  }

  /** As `running`, with time for the pause before a restart. */
  runningAgain(pod: Stored<Pod>): Promise<void> {
    return this.running([pod], EARLY_RESTART_MS + REACTION_MS)
  }

  /** Waits until the pod's status has this phase, and is not ready. */
  unready(pod: Stored<Pod>, phase: string): Promise<void> {
    return this.judge.eventually(() => whyNotUnready(this, pod, phase), REACTION_MS)
  }

  /** Waits until neither the API server nor the runtime has anything of the pod. */
  gone(pod: Stored<Pod>, graceMs = 0): Promise<void> {
    return this.judge.eventually(() => whyNotGone(this, pod), graceMs + REACTION_MS)
  }

  /** Waits until the Node is as it should be. */
  registered(withinMs = REACTION_MS): Promise<void> {
    return this.judge.eventually(() => {
      const problem = whyNotRegistered(this)
      return problem && about('Node', problem)
    }, withinMs)
  }

  /** From now on, the Lease must get a new time again and again. */
  expectHeartbeats(): void {
    const key = `kube-node-lease/${this.machine.name}`
    let lastMs = this.elapsedMs
    this.onChange<Lease>(resources.leases, ({ before, after }) => {
      if (!after || objectKey(after) !== key) return
      const problem = renewTimeProblem(String(after.spec?.renewTime), this.clock.now())
      if (problem) this.judge.report(about('Lease', problem))
      if (after.spec?.renewTime !== before?.spec?.renewTime) lastMs = this.elapsedMs
    })
    const silence = `For ${MAX_HEARTBEAT_GAP_MS / 1000} seconds, the Lease ${key} has not got a new spec.renewTime.`
    this.judge.always(() => (this.elapsedMs - lastMs > MAX_HEARTBEAT_GAP_MS ? about('Lease', silence) : undefined))
  }
}
