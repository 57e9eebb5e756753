/**
 * What the small kubelet is handed: its machine, and a container runtime with seven calls. The runtime outlives the
 * kubelet.
 */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'

export interface Machine {
  /** The name of its Node. */
  readonly name: string
  readonly ip: string
  /** For the Node's status: `{ cpu: '4', memory: '8Gi', pods: '110' }`. */
  readonly allocatable: Readonly<Record<string, string>>
  readonly runtime: Runtime
}

/** Every call takes time, and can fail. To stop what has stopped, or to remove what is gone, succeeds. */
export interface Runtime {
  /** Of one pod, or of all. The oldest comes first. Each sandbox is frozen. */
  listSandboxes(podUid?: string): Promise<Sandbox[]>
  /** Starts a new sandbox with a free address, even if the pod has one already. Returns its id. */
  runSandbox(pod: Stored<Pod>): Promise<string>
  /** Kills its containers at once, and removes them, too. */
  removeSandbox(id: string): Promise<void>
  /**
   * Pulls the image, and creates a new container, even if there is one with this name. It does not run yet. Returns its
   * id.
   */
  createContainer(sandboxId: string, spec: Container): Promise<string>
  /** Only for a container in the state `created`. One that has exited never runs again. */
  startContainer(id: string): Promise<void>
  /** Sends SIGTERM, and SIGKILL after the grace period. Resolves when the container has exited. */
  stopContainer(id: string, graceSeconds: number): Promise<void>
  /** Kills it at once, if it still runs. */
  removeContainer(id: string): Promise<void>
}

/** The network that the containers of a pod share. It holds the pod's address, so containers can come and go. */
export interface Sandbox {
  readonly id: string
  readonly podUid: string
  readonly ip: string
  /** False after a restart of the machine. Then all its containers have exited, and it takes no new ones. */
  readonly isRunning: boolean
  /** The oldest comes first. */
  readonly containers: readonly RuntimeContainer[]
}

/** One run of a container of the pod's spec. */
export interface RuntimeContainer {
  readonly id: string
  /** As in the pod's spec. */
  readonly name: string
  /**
   * One more than that of the pod's newest container with this name, when this one was created. 0 if there was none.
   */
  readonly restartCount: number
  readonly state: 'created' | 'running' | 'exited'
  /** 0 until it has exited. */
  readonly exitCode: number
  /** As `clock.now()`. 0 until it has exited. */
  readonly finishedAtMs: number
}
