/**
 * How the fake runtime learns what some images do. A simulated cluster has such images: see `kit/simulation/images/`.
 */
import type { ContainerConfig, PodSandboxConfig, RuntimeService, Usage } from '#kit/contracts/cri.ts'

export interface ImageBehaviour {
  /** Whether the registry has the repository, but not this tag. */
  lacks(image: string): boolean
  /** Undefined for an image that it does not know. */
  createProcess(surroundings: ProcessSurroundings): ContainerProcess | undefined
  readonly probe: NonNullable<RuntimeService['pretendProbe']>
}

export interface ProcessOutput {
  write(stream: 'stdout' | 'stderr', text: string): void
  exited(exitCode: number, reason?: string): void
}

export interface ProcessSurroundings extends ProcessOutput {
  readonly id: string
  readonly config: ContainerConfig
  readonly sandbox: PodSandboxConfig
}

/** A process of a container. */
export interface ContainerProcess {
  start(): void
  /** SIGTERM. */
  terminate(): void
  /** SIGKILL. */
  kill(): void
  input?(text: string): void
  endInput?(): void
  usage?(): Usage
  /** Creates another process in the same container, for a probe or a hook. Undefined leaves that to the runtime. */
  exec?(command: readonly string[], output: ProcessOutput): ContainerProcess | undefined
}
