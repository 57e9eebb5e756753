/**
 * The container runtime in the scenes of step 5.15. Nothing runs. The name of an image says what its container does:
 *
 * - `missing` cannot be pulled.
 * - `large` takes a minute to pull.
 * - `crashing` exits after a second.
 * - `stubborn` ignores SIGTERM.
 * - All others run until they are stopped, and need 3 seconds after SIGTERM.
 */

import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import { deepFreeze } from '#kit/deep-freeze.ts'
import type { Runtime, RuntimeContainer, Sandbox } from '#kubelet/given/small/machine.ts'
import type { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import type { Process } from '#simulation/process.ts'

type Mutable<T> = { -readonly [Field in keyof T]: T[Field] }
export type SceneContainer = Mutable<RuntimeContainer> & {
  readonly image: string
  /** What the kubelet has handed to `createContainer`. */
  readonly spec: Container
  startedAtMs: number
}
export type SceneSandbox = Mutable<Omit<Sandbox, 'containers'>> & {
  readonly podName: string
  containers: SceneContainer[]
}

/** What the learner's code is about to do. */
export interface Listener {
  runsSandbox(sandbox: SceneSandbox): void
  starts(sandbox: SceneSandbox, container: SceneContainer): void
  /** @param graceSeconds 0 for SIGKILL */
  stops(sandbox: SceneSandbox, container: SceneContainer, graceSeconds: number): void
}

export const RUNTIME_CALLS: readonly (keyof Runtime)[] = [
  'listSandboxes',
  'runSandbox',
  'removeSandbox',
  'createContainer',
  'startContainer',
  'stopContainer',
  'removeContainer',
]

const SHUTDOWN_MS = 3_000
const KILLED = 137

export class SceneRuntime {
  sandboxes: SceneSandbox[] = []
  /** Says whether a call fails, before or after its work. */
  fails: (call: keyof Runtime, moment: 'before' | 'after') => boolean = () => false
  /** Meanwhile, each call fails. */
  isDown = false
  /** The latest call that has failed. */
  refusal: { readonly message: string; readonly atMs: number } | undefined
  /** The runtime calls this after each call that has changed something. */
  onChange: () => void = () => {}
  /** The runtime calls this before it carries out one of these calls. An error lets the call fail. */
  beforeCall: (call: 'startContainer' | 'stopContainer' | 'removeSandbox', id: string) => void = () => {}
  /** The slow work that is going on, by the id of its sandbox or container. */
  readonly slowWork = new Map<string, 'pulling' | 'stopping'>()
  readonly #world: FakeCluster
  readonly #listener: Listener
  #ids = 0

  constructor(world: FakeCluster, listener: Listener) {
    this.#world = world
    this.#listener = listener
  }

  /** Oldest first. */
  containersOf(podUid: string, name?: string): SceneContainer[] {
    const own = this.sandboxes.filter((sandbox) => sandbox.podUid === podUid).flatMap(({ containers }) => containers)
    return own.filter((container) => container.name === (name ?? container.name))
  }

  exit(container: SceneContainer, exitCode: number): void {
    if (container.state === 'exited') return
    Object.assign(container, { state: 'exited', exitCode, finishedAtMs: this.#world.clock.now() })
    this.#world.judge.record(`${container.id} exits with the code ${exitCode}`)
  }

  reboot(): void {
    this.#world.judge.note('the machine restarts: all sandboxes and containers have stopped')
    for (const sandbox of this.sandboxes) {
      sandbox.isRunning = false
      for (const container of sandbox.containers) this.exit(container, KILLED)
    }
  }

  /** As `docker rm --force` of all containers. */
  removeAll(): void {
    this.#world.judge.note('somebody removes all sandboxes and containers from the runtime')
    for (const container of this.sandboxes.flatMap(({ containers }) => containers)) this.exit(container, KILLED)
    this.sandboxes = []
  }

  /** Leaves a sandbox whose container has exited just now, after so many restarts. */
  addCrashed({ metadata, spec }: Stored<Pod>, restartCount: number): void {
    const sandbox = this.#newSandbox(metadata.uid, metadata.name)
    const [container] = spec!.containers
    const nowMs = this.#world.clock.now()
    const run = { state: 'exited', exitCode: 1, startedAtMs: nowMs, finishedAtMs: nowMs, restartCount } as const
    const { name, image = '' } = container!
    sandbox.containers.push({ id: `container-${++this.#ids}`, name, image, spec: container!, ...run })
    this.sandboxes.push(sandbox)
  }

  #newSandbox(podUid: string, podName: string): SceneSandbox {
    const number = ++this.#ids
    const ip = `10.244.${1 + Math.floor(number / 250)}.${(number % 250) + 1}`
    return { id: `sandbox-${number}`, podUid, podName, ip, isRunning: true, containers: [] }
  }

  /** The runtime for one process of the kubelet. A call that has begun is finished, also if that process crashes. */
  seenBy(process: Process): Runtime {
    const { judge, random, clock } = this.#world
    const sleep = (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve))
    const call = async <T>(what: string, maxMs: number, work: () => T | Promise<T>): Promise<T> => {
      this.#world.countCall()
      const caller = judge.caller()
      const name = RUNTIME_CALLS.find((each) => what.startsWith(each))!
      const maybeFail = (moment: 'before' | 'after') => {
        if (this.isDown || this.fails(name, moment)) throw new Error('the runtime does not answer')
      }
      const perform = async () => {
        await sleep(1 + random.below(maxMs))
        maybeFail('before')
        const result = await judge.actFor(caller, work)
        maybeFail('after')
        return result
      }
      const remember = (error: Error): never => {
        this.refusal = { message: error.message, atMs: judge.nowMs }
        judge.record(`your call ${what} fails: ${error.message}`)
        throw error
      }
      return process.receive(perform().catch(remember))
    }
    const recordChange = (what: string) => {
      judge.record(`you ${what}`)
      this.onChange()
    }
    const find = (id: string) => {
      const sandbox = this.sandboxes.find(({ containers }) => containers.some((each) => each.id === id))
      return sandbox && { sandbox, container: sandbox.containers.find((each) => each.id === id)! }
    }
    const kill = (sandbox: SceneSandbox, container: SceneContainer) => {
      if (container.state === 'running') this.#listener.stops(sandbox, container, 0)
      this.exit(container, KILLED)
    }
    const runningSandbox = (id: string) => {
      const sandbox = this.sandboxes.find((each) => each.id === id)
      if (!sandbox?.isRunning) throw new Error(`the sandbox ${id} ${sandbox ? 'is not running' : 'does not exist'}`)
      return sandbox
    }

    return {
      listSandboxes: (podUid) =>
        call('listSandboxes', 5, () =>
          this.sandboxes
            .filter((sandbox) => sandbox.podUid === (podUid ?? sandbox.podUid))
            .map(({ podName, containers, ...sandbox }) => ({
              ...sandbox,
              containers: containers.map(({ image, spec, startedAtMs, ...rest }) => rest),
            }))
            .map(deepFreeze),
        ),
      runSandbox: ({ metadata: { name: podName, uid: podUid } }) =>
        call(`runSandbox for the pod ${podName}`, 200, () => {
          const sandbox = this.#newSandbox(podUid, podName)
          this.#listener.runsSandbox(sandbox)
          this.sandboxes.push(sandbox)
          recordChange(`ran ${sandbox.id} for the pod ${podName}`)
          return sandbox.id
        }),
      removeSandbox: (id) =>
        call(`removeSandbox(${id})`, 100, () => {
          this.beforeCall('removeSandbox', id)
          const sandbox = this.sandboxes.find((each) => each.id === id)
          if (!sandbox) return
          for (const container of sandbox.containers) kill(sandbox, container)
          this.sandboxes = this.sandboxes.filter((other) => other !== sandbox)
          recordChange(`removed ${id} of the pod ${sandbox.podName}`)
        }),
      createContainer: (sandboxId, spec) =>
        call(`createContainer in ${sandboxId}`, 200, async () => {
          const { name, image = '' } = spec
          if (image === 'missing') throw new Error('the image "missing" cannot be pulled')
          if (image === 'large') {
            judge.record(`the runtime begins to pull a large image for ${sandboxId}`)
            this.slowWork.set(sandboxId, 'pulling')
            await sleep(60_000)
            this.slowWork.delete(sandboxId)
          }
          const sandbox = runningSandbox(sandboxId)
          const restartCount = (this.containersOf(sandbox.podUid, name).at(-1)?.restartCount ?? -1) + 1
          const id = `container-${++this.#ids}`
          const notStarted = { state: 'created', exitCode: 0, startedAtMs: 0, finishedAtMs: 0 } as const
          sandbox.containers.push({ id, name, image, spec, restartCount, ...notStarted })
          recordChange(`created ${id}, "${name}" of the pod ${sandbox.podName}`)
          return id
        }),
      startContainer: (id) =>
        call(`startContainer(${id})`, 200, () => {
          this.beforeCall('startContainer', id)
          const { sandbox, container } = find(id) ?? {}
          if (!sandbox || container?.state !== 'created')
            throw new Error(`${id} cannot start: it is ${container?.state ?? 'unknown'}`)
          this.#listener.starts(sandbox, container)
          container.state = 'running'
          container.startedAtMs = clock.now()
          if (container.image === 'crashing') clock.setTimer(1_000, () => this.exit(container, 1))
          recordChange(`started ${id}, "${container.name}" of the pod ${sandbox.podName}`)
        }),
      stopContainer: (id, graceSeconds) =>
        call(`stopContainer(${id})`, 20, async () => {
          this.beforeCall('stopContainer', id)
          const { sandbox, container } = find(id) ?? {}
          if (!sandbox || container?.state !== 'running') return
          this.#listener.stops(sandbox, container, graceSeconds)
          judge.record(`you sent SIGTERM to ${id}, with ${graceSeconds} seconds of grace`)
          const endsInTime = container.image !== 'stubborn' && SHUTDOWN_MS <= graceSeconds * 1000
          this.slowWork.set(id, 'stopping')
          await sleep(endsInTime ? SHUTDOWN_MS : graceSeconds * 1000)
          this.slowWork.delete(id)
          this.exit(container, endsInTime ? 0 : KILLED)
        }),
      removeContainer: (id) =>
        call(`removeContainer(${id})`, 50, () => {
          const { sandbox, container } = find(id) ?? {}
          if (!sandbox || !container) return
          kill(sandbox, container)
          sandbox.containers = sandbox.containers.filter((other) => other !== container)
          recordChange(`removed ${id}`)
        }),
    }
  }
}
