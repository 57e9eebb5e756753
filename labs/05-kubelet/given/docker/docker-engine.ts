/**
 * The part of the Docker Engine API that this kit uses, over dockerode. It takes and returns plain data, errors have
 * their HTTP status, and streams are already divided into stdout and stderr. The Docker runtime (lab 5) decides which
 * calls to make. Two labels are renamed on their way to the engine and back: see `docker-labels.ts`.
 *
 * Source: Docker Engine API v1.41, https://docs.docker.com/engine/api/v1.41/.
 */
import type { Duplex, Readable } from 'node:stream'
import type Docker from 'dockerode'
import type { AuthConfig, Image, LogEntry, LogRequest, ProcessStreams, StreamOptions } from '#kit/contracts/cri.ts'
import { writeTo } from '#kit/streams/remote-command.ts'
import { attachTo, createDockerClient, isPodman } from './docker-client.ts'
import { labelsForEngine, labelsFromEngine } from './docker-labels.ts'
import { hidesOrigin, type ImageStore, isContainerdStore, isLocalImage, withDigest } from './docker-local-images.ts'
import { logEntries, openLog, ROTATED_LOG } from './docker-logs.ts'
import { type PullOptions, pullWithCredentials } from './docker-pull.ts'
import { asStdout, demultiplex, lines, withoutStartFailure } from './docker-streams.ts'
import { createSharedDownloadWatchdog, type ProgressLine, unlessStalled, watchDownload } from './download-watchdog.ts'
import { createNamedVolumes, removeNamedVolumes } from './podman-volumes.ts'

/** How long a pod with a local image waits for a registry that does not answer. */
const REGISTRY_TIMEOUT_MS = 10_000

/** The body of `POST /containers/create`. */
export type ContainerCreateBody = Omit<Docker.ContainerCreateOptions, 'name'>

/** The part of `GET /containers/<id>/json` that matters here. */
export interface ContainerInspection {
  readonly Id: string
  /** RFC 3339. "0001-01-01T00:00:00Z" means never. */
  readonly Created: string
  readonly State: {
    readonly Status: string
    readonly Running: boolean
    readonly Paused?: boolean
    readonly OOMKilled: boolean
    readonly ExitCode: number
    readonly Error: string
    readonly StartedAt: string
    readonly FinishedAt: string
  }
  /** The image's id. */
  readonly Image: string
  readonly Config: {
    readonly Image: string
    readonly Tty?: boolean
    readonly Labels: Readonly<Record<string, string>>
    readonly StopSignal?: string
    /** Its input ends when the first who attached has ended it. */
    readonly StdinOnce?: boolean
  }
  readonly HostConfig?: ResourceOptions
  readonly Mounts?: readonly { readonly Source: string; readonly Destination: string }[]
}

/** Zero, like absent, means no limit. */
export interface ResourceOptions {
  readonly CpuShares?: number | undefined
  readonly CpuQuota?: number | undefined
  readonly CpuPeriod?: number | undefined
  readonly Memory?: number | undefined
  readonly MemorySwap?: number | undefined
}

/** The part of `GET /containers/{id}/stats` that matters here. */
export interface ContainerStatistics {
  /** RFC 3339. The zero time for a container that does not run, and absent for one that ends while it is asked. */
  readonly read?: string
  readonly cpu_stats: { readonly cpu_usage: { readonly total_usage: number } }
  readonly memory_stats: { readonly usage?: number; readonly stats?: Readonly<Record<string, number>> }
}

/** The part of a `GET /containers/json` entry that matters here. */
export interface ContainerSummary {
  readonly Id: string
  /** Seconds since the Unix epoch. */
  readonly Created: number
  /** "created", "running", "paused", "exited", "dead", … */
  readonly State: string
  readonly Labels: Readonly<Record<string, string>>
}

/**
 * An error of the engine, with its HTTP status: 404 no such container, 409 name taken or wrong state, 400 bad options.
 */
export class DockerError extends Error {
  override readonly name = 'DockerError'
  readonly statusCode: number

  constructor(statusCode: number, message: string) {
    super(message)
    this.statusCode = statusCode
  }
}

export interface ExecOptions extends StreamOptions {
  /** "KEY=value", added to the container's environment. */
  readonly env?: readonly string[]
}

export interface DockerEngine {
  version(): Promise<string>
  /** Returns the id. Throws DockerError 409 when the name is taken, 404 when the image is missing. */
  createContainer(name: string, body: ContainerCreateBody): Promise<string>
  /** Succeeds if the container is already running. */
  startContainer(id: string): Promise<void>
  /**
   * Sends the stop signal, and SIGKILL after this time. Succeeds if the container has stopped already or does not
   * exist.
   */
  stopContainer(id: string, timeoutSeconds: number): Promise<void>
  /** Kills the container if necessary. Succeeds if it does not exist. */
  removeContainer(id: string): Promise<void>
  updateContainer(id: string, resources: ResourceOptions): Promise<void>
  /** Undefined when there is none. */
  statistics(id: string): Promise<ContainerStatistics | undefined>
  /** By id or name; undefined when there is none. */
  inspectContainer(id: string): Promise<ContainerInspection | undefined>
  /** Bytes that the container has written outside of its volumes. */
  writtenBytes?(id: string): Promise<number>
  /** All containers, running or not, that carry all of these labels. */
  listContainers(labels: Readonly<Record<string, string>>): Promise<readonly ContainerSummary[]>
  exec(id: string, command: readonly string[], options: ExecOptions): Promise<ProcessStreams>
  attach(id: string, options: StreamOptions): Promise<ProcessStreams>
  logs(id: string, request: LogRequest & { tty: boolean }, signal: AbortSignal): AsyncIterable<LogEntry>
  /** One item whenever a container with these labels ended, was paused, or the like: the container's labels. */
  events(
    labels: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ): AsyncIterable<{ readonly labels: Readonly<Record<string, string>> }>
  inspectImage(image: string): Promise<Image | undefined>
  listImages(): Promise<readonly Image[]>
  /** Succeeds if the image does not exist, or if a container uses it. */
  removeImage(image: string): Promise<void>
  /**
   * Does nothing for a local image.
   *
   * @param credentials to try first, before the user's own `docker login`
   */
  pullImage(image: string, credentials?: readonly AuthConfig[]): Promise<void>
}

/** Connects as the docker command does. Nothing is sent before the first call. */
export function connectDocker(docker: Docker = createDockerClient()): DockerEngine {
  let talksToPodman: boolean | undefined
  const watchSharedDownload = createSharedDownloadWatchdog()
  return {
    version: async () => (await call(() => docker.version())).Version,

    async createContainer(name, body) {
      talksToPodman ??= await call(() => isPodman(docker))
      const options = talksToPodman ? await withSharedHostname(docker, body) : body
      const Labels = body.Labels && labelsForEngine(body.Labels)
      // The engine's default log driver may keep no logs, or need a server that is out of reach.
      const HostConfig = { LogConfig: ROTATED_LOG, ...body.HostConfig }
      const { Mounts } = HostConfig
      if (talksToPodman && Mounts) HostConfig.Mounts = await call(() => createNamedVolumes(docker, Mounts, Labels))
      // Kubernetes has probes instead, and never runs the HEALTHCHECK of an image.
      const settings = { ...options, name, Labels, HostConfig, Healthcheck: { Test: ['NONE'] } }
      const container = await call(() => docker.createContainer(settings)).catch(async (error: unknown) => {
        await removeNamedVolumes(docker, HostConfig.Mounts?.map(({ Source }) => Source) ?? [])
        throw isNameTaken(error) ? new DockerError(409, error.message) : error
      })
      return container.id
    },
    startContainer: (id) => tolerate([304], () => docker.getContainer(id).start()),
    stopContainer: (id, timeoutSeconds) =>
      tolerate([304, 404], () => docker.getContainer(id).stop({ t: timeoutSeconds })),
    async removeContainer(id) {
      talksToPodman ??= await call(() => isPodman(docker))
      const container = docker.getContainer(id)
      const found = talksToPodman ? await unlessMissing(() => container.inspect()) : undefined
      await tolerate([404, 409], () => container.remove({ force: true, v: true }))
      await removeNamedVolumes(docker, found?.Mounts.map(({ Name }) => Name) ?? [])
    },
    async updateContainer(id, resources) {
      await call(() => docker.getContainer(id).update(resources))
    },
    statistics: (id) => unlessMissing(async () => docker.getContainer(id).stats({ stream: false, 'one-shot': true })),
    async inspectContainer(id) {
      const found = await unlessMissing(() => docker.getContainer(id).inspect())
      return found && { ...found, Config: { ...found.Config, Labels: labelsFromEngine(found.Config.Labels) } }
    },
    async writtenBytes(id) {
      const found = await call(() => docker.listContainers({ all: true, size: true, filters: { id: [id] } }))
      return (found[0] as { SizeRw?: number } | undefined)?.SizeRw ?? 0
    },
    async listContainers(labels) {
      const found = await call(() => docker.listContainers({ all: true, filters: { label: pairs(labels) } }))
      return found.map((container) => ({ ...container, Labels: labelsFromEngine(container.Labels) }))
    },

    async exec(id, command, options) {
      const exec = await call(() =>
        docker.getContainer(id).exec({
          Cmd: [...command],
          AttachStdin: options.stdin,
          AttachStdout: options.stdout,
          AttachStderr: options.stderr,
          Tty: options.tty,
          DetachKeys: NEVER_DETACH,
          Env: [...(options.env ?? [])],
        }),
      )
      const stream = await call(() => exec.start({ hijack: true, stdin: options.stdin, Tty: options.tty }))
      const exitCode = async () => (await call(() => exec.inspect())).ExitCode ?? 0
      const resize = ({ width, height }: { width: number; height: number }) => exec.resize({ w: width, h: height })
      const streams = processStreams(stream, options, { resize, exitCode })
      return { ...streams, output: withoutStartFailure(streams.output, exitCode) }
    },

    async attach(id, options) {
      const container = docker.getContainer(id)
      const { stdin, stdout, stderr } = options
      const stream = await call(() => attachTo(container, { stdin, stdout, stderr, detachKeys: NEVER_DETACH }))
      const streams = processStreams(stream, options, {
        resize: ({ width, height }) => container.resize({ w: width, h: height }),
        exitCode: async () => 0,
      })
      const { Config } = (await call(() => container.inspect())) as ContainerInspection
      // A caller without input still wants the output. The engine would end both, unless the input may end only once.
      return Config.StdinOnce ? streams : { ...streams, endInput() {} }
    },

    async *logs(id, { follow, tailLines, sinceMs, tty }, signal) {
      const query = { follow, tail: tailLines, since: sinceMs === undefined ? undefined : sinceMs / 1000 }
      const log = await call(() => openLog(docker, id, query, signal))
      signal.addEventListener('abort', () => log.destroy(), { once: true })
      yield* logEntries(log, tty)
    },

    async *events(labels, signal) {
      const filters = { type: ['container'], event: [...TELLING_EVENTS], label: pairs(labels) }
      const stream = (await call(() =>
        docker.getEvents({ filters: JSON.stringify(filters), abortSignal: signal } as object),
      )) as unknown as Readable
      signal.addEventListener('abort', () => stream.destroy(), { once: true })
      for await (const line of lines(stream))
        yield { labels: labelsFromEngine(JSON.parse(line.toString('utf8')).Actor?.Attributes) }
    },

    async inspectImage(image) {
      const found = await unlessMissing(() => docker.getImage(image).inspect())
      return found && { id: found.Id, repoTags: found.RepoTags ?? [], sizeBytes: found.Size, user: found.Config?.User }
    },
    async listImages() {
      const images = await call(() => docker.listImages())
      return images.map(({ Id, RepoTags, Size }) => ({ id: Id, repoTags: RepoTags ?? [], sizeBytes: Size }))
    },
    removeImage: (image) => tolerate([404, 409], () => docker.getImage(image).remove()),
    async pullImage(image, credentials = []) {
      const store: ImageStore = await call(() => docker.info())
      const present = await unlessMissing(() => docker.getImage(image).inspect())
      if (present && isLocalImage(image, present, store)) {
        if (!hidesOrigin(present, store)) return
        // In this store, an image's id is its digest.
        if (!(await isInRegistry(docker, withDigest(image, present.Id), credentials, store))) return
      }
      const watch = isContainerdStore(store) ? watchDownload : watchSharedDownload
      await pullWithCredentials(image, credentials, store.IndexServerAddress ?? '', async (options) => {
        const pull = (name: string) =>
          watch((abortSignal) => call(() => docker.pull(name, { ...options, abortSignal })))
        // If the image got its tag before its second name, a pod without credentials could take it for a local one.
        const digest = !present && isContainerdStore(store) && (await digestInRegistry(docker, image, options))
        if (digest) await pull(withDigest(image, digest))
        await pull(image)
        const pulled = await call(() => docker.getImage(image).inspect())
        if (!isContainerdStore(store) || !isLocalImage(image, pulled, store)) return
        // The tag has moved to a new image.
        await pull(withDigest(image, pulled.Id))
      })
    },
  }
}

/** Docker answers 409 for a name that is taken, and some versions of Podman answer 500. */
function isNameTaken(error: unknown): error is DockerError {
  return error instanceof DockerError && (error.statusCode === 409 || /name .*is already in use/.test(error.message))
}

/** In Docker, a container that joins the network of another one gets its hostname, too. Podman must be told so. */
async function withSharedHostname(docker: Docker, body: ContainerCreateBody): Promise<ContainerCreateBody> {
  const [, joined] = /^container:(.+)$/.exec(body.HostConfig?.NetworkMode ?? '') ?? []
  if (!joined) return body
  const { Config } = await call(() => docker.getContainer(joined).inspect())
  return { ...body, Hostname: Config.Hostname }
}

/** False also if the registry refuses or does not answer, so that a local image runs without a network. */
function isInRegistry(
  docker: Docker,
  image: string,
  credentials: readonly AuthConfig[],
  store: ImageStore,
): Promise<boolean> {
  // All credentials share one limit. It begins when they are known, because a credential helper may be slow.
  let abortSignal: AbortSignal | undefined
  const asking = pullWithCredentials(image, credentials, store.IndexServerAddress ?? '', (options) => {
    abortSignal ??= AbortSignal.timeout(REGISTRY_TIMEOUT_MS)
    return askRegistry(docker, image, { ...options, abortSignal })
  })
  return asking.then(
    () => true,
    () => false,
  )
}

/** Resolves if the registry has the image. dockerode's own `distribution` would drop the signal. */
function askRegistry(
  docker: Docker,
  image: string,
  options: PullOptions & { abortSignal: AbortSignal },
): Promise<void> {
  const request = { ...options, path: `/distribution/${image}/json`, method: 'GET', statusCodes: { 200: true } }
  return new Promise((resolve, reject) => docker.modem.dial(request, (error) => (error ? reject(error) : resolve())))
}

/** Undefined if the registry refuses. The pull of the tag then gives the better message. */
async function digestInRegistry(docker: Docker, image: string, options: PullOptions): Promise<string | undefined> {
  const asking = docker.getImage(image).distribution(options)
  const answer = await unlessStalled(() => asking.catch(() => undefined))
  return answer?.Descriptor.digest
}

/**
 * Follows an import or a local build to its end. The engine answers 200 as soon as it begins, so an error that comes later is only told
 * in the last lines of the answer.
 */
export async function untilDone(docker: Docker, progress: NodeJS.ReadableStream): Promise<void> {
  const lines = await new Promise<readonly ProgressLine[]>((resolve, reject) =>
    docker.modem.followProgress(progress, (error, output) => (error ? reject(error) : resolve(output ?? []))),
  )
  const failure = lines.find(({ error, errorDetail }) => error !== undefined || errorDetail !== undefined)
  if (failure) throw new Error(failure.errorDetail?.message ?? failure.error)
}

/**
 * With a terminal, the engine looks for keys that mean "detach", and holds them back: Ctrl-P, by default, until the
 * next key comes. This cannot be disabled, so we choose an unlikely sequence of keys.
 */
const NEVER_DETACH = 'ctrl-^,ctrl-@,ctrl-^,ctrl-@'

/** Events that can change a pod. We do not need those of our own actions (create, start). */
const TELLING_EVENTS = ['die', 'oom', 'pause', 'unpause', 'destroy'] as const

const pairs = (labels: Readonly<Record<string, string>>) =>
  Object.entries(labelsForEngine(labels)).map(([key, value]) => `${key}=${value}`)

async function call<T>(run: () => Promise<T>): Promise<T> {
  try {
    return await run()
  } catch (error) {
    const { statusCode, json, message } = error as {
      statusCode?: number
      json?: { message?: string }
      message?: string
    }
    if (statusCode === undefined) throw error
    // Without a parsed body, dockerode puts its own words before the engine's.
    const text = json?.message ?? message?.replace(/^\(HTTP code \d+\) [\w ]+ - /, '')
    throw new DockerError(statusCode, text?.trim() ?? `HTTP ${statusCode}`)
  }
}

async function tolerate(statusCodes: readonly number[], run: () => Promise<unknown>): Promise<void> {
  try {
    await call(run)
  } catch (error) {
    if (!(error instanceof DockerError && statusCodes.includes(error.statusCode))) throw error
  }
}

async function unlessMissing<T>(run: () => Promise<T>): Promise<T | undefined> {
  try {
    return await call(run)
  } catch (error) {
    if (error instanceof DockerError && error.statusCode === 404) return undefined
    throw error
  }
}

function processStreams(
  stream: Duplex,
  { tty }: StreamOptions,
  process: { resize(size: { width: number; height: number }): Promise<unknown>; exitCode(): Promise<number> },
): ProcessStreams {
  // If the connection breaks, the output ends. The exit code then shows the reason.
  stream.on('error', () => stream.destroy())
  return {
    write: (input) => writeTo(stream, input),
    endInput: () => void stream.end(),
    resize: (size) => void process.resize(size).catch(() => {}),
    output: tty ? asStdout(stream) : demultiplex(stream),
    exitCode: process.exitCode,
    close: () => void stream.destroy(),
  }
}
