/**
 * A way into a container that needs nothing but the Docker API, so it works wherever the engine is.
 *
 * The container runs `agent.mjs`. Its standard input and output carry HTTP/2, which lets many connections and programs
 * share this one stream.
 *
 * Guarantee: the container ends, and is removed, when this process is gone. That holds also if the process is killed.
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { type ClientHttp2Stream, connect, type IncomingHttpHeaders } from 'node:http2'
import { Duplex, PassThrough } from 'node:stream'
import type Dockerode from 'dockerode'
import { attachTo } from '#kubelet/given/docker/docker-client.ts'
import { withinLimit } from '../images/time-limit.ts'

/** The exit code, or the signal that has ended the program. */
export type ProgramEnd = readonly [code: number | null, signal: NodeJS.Signals | null]

export interface RemoteProgram {
  /** In the container. */
  readonly pid: number
  /** Standard output and standard error. Somebody must read it. */
  readonly output: NodeJS.ReadableStream
  readonly ended: Promise<ProgramEnd>
  kill(signal: NodeJS.Signals): void
}

export interface Tunnel {
  /** Opens a TCP connection from inside the container. Rejects if that fails. */
  connect(host: string, port: number): Promise<Duplex>
  /** @param environment changes to that of the container. `undefined` removes a variable. */
  run(command: readonly string[], environment?: NodeJS.ProcessEnv): Promise<RemoteProgram>
  /** Resolves when the tunnel has broken, with the errors that the container has printed. */
  readonly broken: Promise<string>
  /** Removes the container. */
  close(): Promise<void>
}

/** "kill -1" ends all processes but the shell. */
const RUN_AGENT = 'node --input-type=module --eval "$1"; kill -9 -1 2>/dev/null; shift; exec "$@"'
const PING_EVERY_MS = 5_000
/** How long the last errors of a container that has exited may take to arrive. */
const LAST_OUTPUT_MS = 2_000
const ANSWER_TIMEOUT_MS = 120_000
const MAX_SESSION_MEMORY_MIB = 200
const MAX_KEPT_ERRORS = 2_000

/** @param options of a container whose image has `sh` and `node`. Its `Cmd` runs when the agent has ended. */
export async function openTunnel(docker: Dockerode, options: Dockerode.ContainerCreateOptions): Promise<Tunnel> {
  const agent = readFileSync(new URL('./agent.mjs', import.meta.url), 'utf8')
  const container = await docker.createContainer({
    ...options,
    // The shell begins its errors with its first argument.
    Entrypoint: ['sh', '-c', RUN_AGENT, 'sh', agent],
    Cmd: options.Cmd ?? ['true'],
    OpenStdin: true,
    StdinOnce: true,
    // A log would keep all traffic.
    HostConfig: { ...options.HostConfig, AutoRemove: true, LogConfig: { Type: 'none', Config: {} } },
  })
  // It fails if the container has removed itself.
  const remove = () => container.remove({ force: true }).catch(() => {})
  try {
    // No sequence of bytes may mean "detach".
    const socket = await attachTo(container, { stdin: true, stdout: true, stderr: true, detachKeys: '' })
    await container.start()
    void closeAfterExit(container, socket)
    return speakWithAgent(docker, socket, remove)
  } catch (error) {
    await remove()
    throw error
  }
}

/** On Windows, Rancher Desktop and Podman end the connection in a way that Node does not notice. */
async function closeAfterExit(container: Dockerode.Container, socket: Duplex): Promise<void> {
  const hasExited = await container.wait().then(
    () => true,
    ({ statusCode }: { statusCode?: number }) => statusCode === 404,
  )
  if (hasExited) setTimeout(() => socket.destroy(), LAST_OUTPUT_MS).unref()
}

function speakWithAgent(docker: Dockerode, socket: Duplex, remove: () => Promise<void>): Tunnel {
  const output = new PassThrough()
  let errors = ''
  const errorOutput = new PassThrough().on('data', (text) => (errors = `${errors}${text}`.slice(-MAX_KEPT_ERRORS)))
  docker.modem.demuxStream(socket, output, errorOutput)
  const session = connect('http://agent', {
    // @ts-expect-error: Node joins a pair of its own streams, too, but its types know only those of the web.
    createConnection: () => Duplex.from({ readable: output, writable: socket }),
    maxSessionMemory: MAX_SESSION_MEMORY_MIB,
  })
  const pings = setInterval(() => session.destroyed || session.ping(() => {}), PING_EVERY_MS).unref()
  const broken = new Promise<string>((resolve) => {
    const end = () => {
      session.destroy()
      resolve(errors.trim())
    }
    session.on('error', end)
    for (const event of ['end', 'close', 'error']) socket.on(event, end)
  })

  async function order(path: string, details: unknown): Promise<[ClientHttp2Stream, IncomingHttpHeaders]> {
    const hasEnded = () => new Error(`its container has ended. ${errors}`.trim())
    if (session.destroyed) throw hasEnded()
    const text = JSON.stringify(details, (_, value) => value ?? null)
    const stream = session.request({ ':method': 'POST', ':path': path, order: encodeURIComponent(text) })
    stream.on('error', () => {})
    const answer = Promise.race([once(stream, 'response'), once(stream, 'close')]).catch(() => [])
    const [headers] = await withinLimit(answer, ANSWER_TIMEOUT_MS, 'its container did not answer').catch((error) => {
      stream.destroy()
      throw error
    })
    if (headers?.[':status'] === 200) return [stream, headers]
    stream.end().resume()
    throw headers ? new Error(decodeURIComponent(headers.reason)) : hasEnded()
  }

  return {
    broken,
    async connect(host, port) {
      const [stream] = await order('/connect', { host, port })
      return stream
    },
    async run(command, environment = {}) {
      const [stream, { pid }] = await order('/run', { command, environment })
      let end: ProgramEnd = [null, 'SIGKILL']
      stream.on('trailers', (trailers) => (end = JSON.parse(String(trailers.end))))
      stream.on('end', () => stream.end())
      return {
        pid: Number(pid),
        output: stream,
        ended: new Promise((resolve) => stream.on('close', () => resolve(end))),
        kill: (signal) => void stream.write(`${signal}\n`),
      }
    },
    async close() {
      clearInterval(pings)
      await remove()
      socket.destroy()
    },
  }
}
