/** The world of the small kubelet: a machine, pods, and the rules that every call of the runtime must keep. */
import type { Lease, Node, Pod, PodSpec, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Machine } from '#kubelet/given/small/machine.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import { type SceneContainer, SceneRuntime, type SceneSandbox } from './small-runtime.ts'

export type Kubelet = (context: Context, machine: Machine) => Promise<void>

export const MACHINE = { name: 'node-1', ip: '10.244.0.11', allocatable: { cpu: '4', memory: '8Gi', pods: '110' } }

export class KubeletWorld extends FakeCluster {
  readonly runtime: SceneRuntime
  /** Each container that was ever started, by "uid/name", oldest first. */
  readonly #runs = new Map<string, SceneContainer[]>()

  constructor(judge: Judge, kubelet: Kubelet) {
    super(judge, (context, process) =>
      judge.start(kubelet, context, { ...MACHINE, runtime: this.runtime.seenBy(process) }),
    )
    const check = (problem: string | undefined) => problem && judge.report(problem)
    this.runtime = new SceneRuntime(this, {
      runsSandbox: (sandbox) => check(this.#whyNoSandbox(sandbox)),
      starts: (sandbox, container) => {
        check(this.#whyNotStart(sandbox, container))
        this.#runs.set(`${sandbox.podUid}/${container.name}`, [
          ...this.runsOf(sandbox.podUid, container.name),
          container,
        ])
      },
      stops: (sandbox, container, graceSeconds) => check(this.#whyNotStop(sandbox, container, graceSeconds)),
    })
    this.onChange<Pod>(resources.pods, ({ isYours, before, after }) => {
      if (!isYours || !before || (after && after.metadata.deletionTimestamp === before.metadata.deletionTimestamp))
        return
      const { name, uid, deletionTimestamp } = before.metadata
      if (!deletionTimestamp) return check(`You have deleted a pod ${name} that nobody wanted to delete.`)
      if (!after && this.runtime.containersOf(uid).some(({ state }) => state === 'running')) {
        check(`You have removed the object of the pod ${name}, but its containers still run.`)
      }
    })
  }

  /** @param images a container for each */
  addPod(name: string, images: readonly string[] = ['demo'], spec: Partial<PodSpec> = {}): Stored<Pod> {
    const containers = images.map((image, at) => ({ name: at === 0 ? 'main' : `side-${at}`, image }))
    const defaults = { nodeName: MACHINE.name, restartPolicy: 'Always', terminationGracePeriodSeconds: 30 }
    return this.create<Pod>(resources.pods, name, { spec: { ...defaults, containers, ...spec } })
  }

  runsOf(podUid: string, name = 'main'): SceneContainer[] {
    return this.#runs.get(`${podUid}/${name}`) ?? []
  }

  /** Ends the pod's first container, if it runs. */
  exit({ metadata }: Stored<Pod>, exitCode: number): void {
    const container = this.runsOf(metadata.uid).at(-1)
    if (container?.state !== 'running') return
    this.judge.note(`the container "main" of the pod ${metadata.name} ends by itself`)
    this.runtime.exit(container, exitCode)
  }

  /** Waits until all containers of these pods run, and their status says so. */
  running(pods: readonly Stored<Pod>[], withinMs = 15_000): Promise<void> {
    return this.judge.eventually(() => pods.map((pod) => this.#whyNotRunning(pod)).find(Boolean), withinMs)
  }

  /** Waits until the pod's status has this phase, and is not ready. */
  unready({ metadata: { name } }: Stored<Pod>, wanted: string, withinMs = 15_000): Promise<void> {
    return this.judge.eventually(() => {
      const pod = this.get<Pod>(resources.pods, name)
      if (pod?.status?.phase !== wanted)
        return `The pod ${name} has the phase ${pod?.status?.phase}. It should be ${wanted}.`
      return readyOf(pod) === 'True' ? `The pod ${name} is Ready, but not all its containers run.` : undefined
    }, withinMs)
  }

  /** Waits until neither the API server nor the runtime has anything of the pod. */
  gone({ metadata: { name, uid } }: Stored<Pod>, withinMs = 20_000): Promise<void> {
    return this.judge.eventually(() => {
      const sandbox = this.runtime.sandboxes.find(({ podUid }) => podUid === uid)
      if (sandbox) return `The pod ${name} was deleted, but the runtime still has its ${sandbox.id}.`
      return (
        this.#podOf(uid) && `Nothing of the pod ${name} runs, but its object is still there. It waits for its kubelet.`
      )
    }, withinMs)
  }

  /** Waits until the Node is as it should be. */
  registered(withinMs = 15_000): Promise<void> {
    return this.judge.eventually(() => {
      const node = this.get<Node>(resources.nodes, MACHINE.name)
      if (!node) return `There is no Node ${MACHINE.name}.`
      if (readyOf(node) !== 'True') return `The Node's condition Ready is ${readyOf(node)}.`
      const { allocatable = {}, addresses = [] } = node.status!
      const wrong = Object.entries(MACHINE.allocatable).find(([name, amount]) => allocatable[name] !== amount)
      if (wrong) return `The Node's status.allocatable lacks ${wrong.join(': ')}.`
      const hasAddress = addresses.some(({ type, address }) => type === 'InternalIP' && address === MACHINE.ip)
      return hasAddress ? undefined : `The Node's status.addresses lack the InternalIP ${MACHINE.ip}.`
    }, withinMs)
  }

  /** From now on, the Lease must get a new time at least every 20 seconds. */
  expectHeartbeats(): void {
    let lastMs = this.elapsedMs
    this.onChange<Lease>(resources.leases, ({ before, after }) => {
      if (after?.metadata.namespace !== 'kube-node-lease' || after.metadata.name !== MACHINE.name) return
      const renewTime = String(after.spec?.renewTime)
      const isRecent = Math.abs(Date.parse(renewTime) - this.clock.now()) < 10_000
      if (isRecent && /\.\d{6}Z$/.test(renewTime)) {
        if (renewTime !== before?.spec?.renewTime) lastMs = this.elapsedMs
        return
      }
      const wanted = isRecent
        ? `It needs six digits after the point: ${new Date(renewTime).toISOString().replace('Z', '000Z')}`
        : 'It should be the time of clock.now()'
      this.judge.report(`The Lease has the renewTime ${renewTime}. ${wanted}.`)
    })
    const silence = `For 20 seconds, the Lease kube-node-lease/${MACHINE.name} has not got a new spec.renewTime.`
    this.judge.always(() => (this.elapsedMs - lastMs > 20_000 ? silence : undefined))
  }

  #podOf(uid: string): Stored<Pod> | undefined {
    return this.list<Pod>(resources.pods).find(({ metadata }) => metadata.uid === uid)
  }

  #whyNotRunning({ metadata: { name, uid }, spec }: Stored<Pod>): string | undefined {
    const stopped = spec!.containers.find((each) => this.runsOf(uid, each.name).at(-1)?.state !== 'running')
    if (stopped) return `The container "${stopped.name}" of the pod ${name} does not run.`
    const pod = this.#podOf(uid)
    const { phase, podIP, containerStatuses = [] } = pod?.status ?? {}
    const runs = `The pod ${name} runs, but its`
    const ip = this.runtime.sandboxes.find(({ podUid, isRunning }) => podUid === uid && isRunning)?.ip
    if (phase !== 'Running') return `${runs} status.phase is ${phase}.`
    if (podIP !== ip) return `${runs} status.podIP is ${podIP}. Its sandbox has ${ip}.`
    if (readyOf(pod) !== 'True') return `${runs} condition Ready is ${readyOf(pod)}.`
    for (const container of spec!.containers) {
      const status = containerStatuses.find((each) => each.name === container.name)
      const restarts = this.runsOf(uid, container.name).length - 1
      if (!status?.ready)
        return `${runs} status.containerStatuses have no entry for "${container.name}" with ready: true.`
      // The runtime also counts a container that was created and never started.
      const counted = this.runsOf(uid, container.name).at(-1)!.restartCount
      if (status.restartCount >= restarts && status.restartCount <= Math.max(restarts, counted)) continue
      return `${runs} container "${container.name}" has the restartCount ${status.restartCount}. It should be ${restarts}.`
    }
    return undefined
  }

  #whyNoSandbox({ podUid, podName }: SceneSandbox): string | undefined {
    const nodeName = this.#podOf(podUid)?.spec?.nodeName
    if (this.#podOf(podUid) && nodeName !== MACHINE.name)
      return `You run the pod ${podName}, whose nodeName is ${nodeName ?? 'not set'}.`
    const other = this.runtime.sandboxes.find((each) => each.podUid === podUid && each.isRunning)
    return other && `You run a second sandbox for the pod ${podName}. Its ${other.id} still runs.`
  }

  #whyNotStart({ podUid, podName }: SceneSandbox, { name }: SceneContainer): string | undefined {
    const last = this.runsOf(podUid, name).at(-1)
    const policy = this.#podOf(podUid)?.spec?.restartPolicy
    const again = `You start the container "${name}" of the pod ${podName} again`
    if (last?.state === 'running') return `${again}, while ${last.id} still runs.`
    const isFinished = last && (policy === 'Never' || (policy === 'OnFailure' && last.exitCode === 0))
    return isFinished
      ? `${again}. It has exited with the code ${last.exitCode}, and the restartPolicy is ${policy}.`
      : undefined
  }

  #whyNotStop({ podUid, podName }: SceneSandbox, { id }: SceneContainer, graceSeconds: number): string | undefined {
    const pod = this.#podOf(podUid)
    if (!pod) return undefined
    const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata
    if (!deletionTimestamp) return `You stop ${id}, but its pod ${podName} should still run.`
    // The deletionTimestamp is the end of the grace period.
    const leftSeconds = (Date.parse(deletionTimestamp) - this.clock.now()) / 1000
    if (graceSeconds >= leftSeconds - 1 && graceSeconds <= deletionGracePeriodSeconds!) return undefined
    const given = graceSeconds === 0 ? `You kill ${id} at once` : `You give ${id} ${graceSeconds} seconds to end`
    return `${given}. Its pod ${podName} has the deletionGracePeriodSeconds ${deletionGracePeriodSeconds}.`
  }
}

function readyOf(object: Pod | Node | undefined): string {
  return object?.status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'missing'
}
