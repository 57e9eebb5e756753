/** A container of the fake runtime: its state, its log, and a process that only pretends. */
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import type {
  ContainerConfig,
  ContainerStatus,
  LogEntry,
  LogRequest,
  PodSandbox,
  PodSandboxConfig,
  ProcessStreams,
  Usage,
} from '#kit/contracts/cri.ts'
import { Channel } from './channel.ts'
import type { ContainerProcess, ImageBehaviour, ProcessOutput } from './image-behaviour.ts'
import { PretendProcess } from './pretend-process.ts'

export interface FakeSandbox {
  status: PodSandbox
  readonly config: PodSandboxConfig
}

type OutputChunk = { readonly stream: 'stdout' | 'stderr'; readonly bytes: Uint8Array }

export class FakeContainer {
  status: ContainerStatus
  readonly config: ContainerConfig
  readonly sandbox: FakeSandbox
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #log: LogEntry[] = []
  /** Called when something was logged, and when the container has ended. */
  readonly #followers = new Set<() => void>()
  #process: ContainerProcess | undefined
  #killTimer: Timer | undefined

  /** @param changed is called when the container has started, and when it has ended */
  constructor(id: string, config: ContainerConfig, sandbox: FakeSandbox, clock: Clock, changed: () => void) {
    this.config = config
    this.sandbox = sandbox
    this.#clock = clock
    this.#changed = changed
    this.status = {
      id,
      podSandboxId: sandbox.status.id,
      metadata: config.metadata,
      state: 'CONTAINER_CREATED',
      createdAtMs: clock.now(),
      labels: config.labels,
      annotations: config.annotations,
      resources: config.resources,
      image: config.image,
      imageRef: `sha256:${'0'.repeat(64)}`,
      startedAtMs: 0,
      finishedAtMs: 0,
      exitCode: 0,
      reason: '',
      message: '',
    }
  }

  get isRunning(): boolean {
    return this.status.state === 'CONTAINER_RUNNING'
  }

  /** Undefined unless its image has a behaviour. */
  get usage(): Usage | undefined {
    return this.#process?.usage?.()
  }

  start(behaviour?: ImageBehaviour): void {
    const command = [...(this.config.command ?? []), ...(this.config.args ?? [])]
    const nowMs = this.#clock.now()
    if (!PretendProcess.exists(command)) {
      const message = notFound(command)
      const ended = { state: 'CONTAINER_EXITED', exitCode: 128, reason: 'StartError', message } as const
      this.status = { ...this.status, ...ended, finishedAtMs: nowMs }
      throw new Error(message)
    }
    this.status = { ...this.status, state: 'CONTAINER_RUNNING', startedAtMs: nowMs }
    const { config } = this
    const write = (stream: LogEntry['stream'], text: string) => this.#write(stream, text)
    const exited = (exitCode: number, reason?: string) => this.end(exitCode, reason)
    const unknownCommands = config.endsByItself ? 'succeed' : 'run for ever'
    this.#process =
      behaviour?.createProcess({ id: this.status.id, config, sandbox: this.sandbox.config, write, exited }) ??
      new PretendProcess({ ...this.#surroundings(), command, stdin: config.stdin, unknownCommands, write, exited })
    this.#changed()
    this.#process.start()
  }

  /** Sends SIGTERM, and SIGKILL after this number of seconds. Resolves when the container has ended. */
  async stop(timeoutSeconds: number): Promise<void> {
    this.#process?.terminate()
    if (!this.isRunning) return
    this.#killTimer?.cancel()
    this.#killTimer = this.#clock.setTimer(timeoutSeconds * 1000, () => this.kill())
    while (this.isRunning) await this.#news()
  }

  kill(): void {
    this.#process?.kill()
  }

  end(exitCode: number, reason = exitCode === 0 ? 'Completed' : 'Error'): void {
    if (!this.isRunning) return
    const finishedAtMs = this.#clock.now()
    this.status = { ...this.status, state: 'CONTAINER_EXITED', exitCode, reason, finishedAtMs }
    this.#killTimer?.cancel()
    this.#process?.kill()
    this.#process = undefined
    for (const wake of [...this.#followers]) wake()
    this.#changed()
  }

  exec(command: readonly string[], stdin: boolean, unknownCommands: 'fail' | 'succeed' = 'fail'): ProcessStreams {
    if (!this.isRunning) throw new Error(`container ${this.status.id} is not running`)
    if (!PretendProcess.exists(command)) throw new Error(notFound(command))
    const output = new Channel<OutputChunk>()
    let code = 0
    const processOutput: ProcessOutput = {
      write: (stream, text) => output.push({ stream, bytes: Buffer.from(text) }),
      exited(exitCode) {
        code = exitCode
        output.end()
      },
    }
    const process: ContainerProcess =
      this.#process?.exec?.(command, processOutput) ??
      new PretendProcess({ ...this.#surroundings(), ...processOutput, command, stdin, unknownCommands })
    process.start()
    return {
      write: async (input) => process.input?.(Buffer.from(input).toString('utf8')),
      endInput: () => process.endInput?.(),
      resize() {},
      output,
      exitCode: async () => code,
      close: () => process.kill(),
    }
  }

  /** The container's output from now on, and its input. */
  attach(): ProcessStreams {
    const output = new Channel<OutputChunk>()
    let read = this.#log.length
    const forward = () => {
      for (; read < this.#log.length; read++) {
        const { stream, text } = this.#log[read]!
        output.push({ stream, bytes: Buffer.from(text) })
      }
      if (!this.isRunning) output.end()
    }
    this.#followers.add(forward)
    return {
      write: async (input) => this.#process?.input?.(Buffer.from(input).toString('utf8')),
      endInput: () => this.#process?.endInput?.(),
      resize() {},
      output,
      exitCode: async () => 0,
      close: () => {
        this.#followers.delete(forward)
        output.end()
      },
    }
  }

  async *readLog({ follow, tailLines, sinceMs }: LogRequest, signal: AbortSignal): AsyncIterable<LogEntry> {
    const since = this.#log.filter(({ time }) => sinceMs === undefined || Date.parse(time) >= sinceMs)
    let read = this.#log.length
    yield* tailLines === undefined ? since : tailLines === 0 ? [] : since.slice(-tailLines)
    while (follow && !signal.aborted) {
      while (read < this.#log.length) yield this.#log[read++]!
      if (!this.isRunning) return
      await this.#news(signal)
    }
  }

  #surroundings(): { hostname: string; environment: string[]; clock: Clock } {
    const environment = this.config.envs.map(({ key, value }) => `${key}=${value}`)
    return { hostname: this.sandbox.config.hostname, environment, clock: this.#clock }
  }

  #write(stream: LogEntry['stream'], text: string): void {
    for (const line of text.match(/[^\n]*\n|[^\n]+$/g) ?? []) {
      const time = new Date(this.#clock.now()).toISOString().replace('Z', '000000Z')
      this.#log.push({ stream, time, text: line })
    }
    for (const wake of [...this.#followers]) wake()
  }

  /** Resolves when something was logged, when the container has ended, or when the signal aborts. */
  #news(signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        this.#followers.delete(wake)
        signal?.removeEventListener('abort', wake)
        resolve()
      }
      this.#followers.add(wake)
      signal?.addEventListener('abort', wake)
    })
  }
}

function notFound([program]: readonly string[]): string {
  return `exec: "${program}": executable file not found in $PATH`
}
