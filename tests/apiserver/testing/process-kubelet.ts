/**
 * A kubelet whose containers are processes of this machine, for tests of the connection between API server and kubelet. It serves
 * streams as our kubelet does, and can be restricted to the protocols of other kubelets.
 *
 * Every pod has a container "main" with three lines of logs. `kubectl exec` runs the command as it is; `attach` finds a shell that repeats
 * each line; ports are those of 127.0.0.1. Any other container "waits to start".
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import type { ServerResponse } from 'node:http'
import { createServer } from 'node:https'
import { type AddressInfo, connect } from 'node:net'
import { Readable } from 'node:stream'
import type { TLSSocket } from 'node:tls'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { PodSandboxConfig, ProcessStreams, RuntimeService } from '#kit/contracts/cri.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { refuseUpgrade } from '#kit/streams/accept-upgrade.ts'
import { offeredProtocols, upgradeOf } from '#kit/streams/protocols.ts'
import { writeTo } from '#kit/streams/remote-command.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { serveStreams } from '#kubelet/given/server/stream-server.ts'
import { containerConfig, sandboxConfig } from '#testing/pod-configs.ts'

/**
 * `all`: as ours. `upstream`: SPDY, and WebSockets up to version 4, as kubelets of 1.32. `spdy`, `websocket`: only that.
 */
export type Speaks = 'all' | 'upstream' | 'spdy' | 'websocket'

export interface ProcessKubelet {
  readonly port: number
  /** Requests without an upgrade: method, path with query, and the client's common name. */
  readonly requests: string[]
  /** Protocols of upgrades that were asked for and, after "!", of those that were refused. */
  readonly upgrades: string[]
  readonly sizes: { readonly width: number; readonly height: number }[]
  readonly running: number
  /** As if the machine were gone. */
  stop(): Promise<void>
}

export interface ProcessKubeletOptions {
  readonly certificate: string
  readonly privateKey: string
  readonly clientCertificateAuthority: string
  /** Default: all. */
  readonly speaks?: Speaks
}

const ATTACHED = ['sh', '-c', 'while read line; do echo "got $line"; done']

export async function startProcessKubelet(options: ProcessKubeletOptions): Promise<ProcessKubelet> {
  const sizes: ProcessKubelet['sizes'] = []
  const processes = new Set<ChildProcess>()
  const start = (command: readonly string[]) => {
    const child = spawn(command[0]!, command.slice(1), { stdio: 'pipe' })
    processes.add(child)
    child.once('close', () => processes.delete(child))
    return processStreams(child, sizes)
  }
  const sandbox = sandboxConfig('web')
  const runtime: RuntimeService = {
    ...(await runtimeWithOneContainer(sandbox)),
    exec: async (_id, command) => start(command),
    attach: async () => start(ATTACHED),
    async portForward(_id, port) {
      const socket = connect({ host: '127.0.0.1', port, allowHalfOpen: true })
      await once(socket, 'connect')
      return socket
    },
  }
  const findPod = (namespace: string, name: string): Stored<Pod> => ({
    metadata: { namespace, name, uid: sandbox.metadata.uid, resourceVersion: '1', creationTimestamp: '' },
    spec: { containers: [{ name: 'main' }] },
  })

  const requests: string[] = []
  const upgrades: string[] = []
  const server = createServer({
    cert: options.certificate,
    key: options.privateKey,
    ca: options.clientCertificateAuthority,
    requestCert: true,
    keepAliveTimeout: 0,
  })
  const sockets = new Set<{ destroy(): void }>()
  server.on('connection', (socket) => sockets.add(socket))
  server.on('request', (request, response) => {
    const { subject } = (request.socket as TLSSocket).getPeerCertificate()
    requests.push(`${request.method} ${request.url} ${subject.CN}`)
    answerLogs(new URL(request.url ?? '/', 'https://kubelet'), response)
  })
  server.on('upgrade', (request, socket, head) => {
    const isSpdy = upgradeOf(request) === 'spdy'
    const offered = offeredProtocols(request, isSpdy ? 'x-stream-protocol-version' : 'sec-websocket-protocol')
    const speaks = {
      all: true,
      upstream: isSpdy || !offered.every((name) => name === 'v5.channel.k8s.io'),
      spdy: isSpdy,
      websocket: !isSpdy,
    }[options.speaks ?? 'all']
    upgrades.push(`${speaks ? '' : '!'}${isSpdy ? 'spdy' : 'websocket'} ${offered[0]}`)
    if (!speaks) refuseUpgrade(socket, 403, 'that is not spoken here')
    else void serveStreams({ runtime, findPod, log: silentLog }, request, socket, head)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return {
    port: (server.address() as AddressInfo).port,
    requests,
    upgrades,
    sizes,
    get running() {
      return processes.size
    },
    async stop() {
      for (const socket of sockets) socket.destroy()
      for (const child of processes) child.kill('SIGKILL')
      server.close()
    },
  }
}

function answerLogs(url: URL, response: ServerResponse): void {
  const [, operation, , pod, container] = url.pathname.split('/')
  if (operation !== 'containerLogs') return void response.writeHead(404).end('404 page not found\n')
  if (container !== 'main') {
    const message = `container "${container}" in pod "${pod}" is waiting to start: ContainerCreating\n`
    return void response.writeHead(400).end(message)
  }
  const tail = Number(url.searchParams.get('tailLines') ?? 3)
  for (const line of ['one', 'two', 'three'].slice(-tail)) response.write(`${line}\n`)
  if (url.searchParams.get('follow') !== 'true') return void response.end()
  const ticking = setInterval(() => response.write('more\n'), 20)
  response.on('close', () => clearInterval(ticking))
}

async function runtimeWithOneContainer(sandbox: PodSandboxConfig): Promise<RuntimeService> {
  const runtime = createFakeRuntime()
  const sandboxId = await runtime.runPodSandbox(sandbox)
  const container = containerConfig(sandbox, 'main', { stdin: true })
  await runtime.startContainer(await runtime.createContainer(sandboxId, container, sandbox))
  return runtime
}

function processStreams(child: ChildProcess & { stdin: NodeJS.WritableStream }, sizes: ProcessKubelet['sizes']) {
  const { stdin, stdout, stderr } = child as ChildProcess & { stdin: import('node:stream').Writable }
  stdin.on('error', () => {})
  const output = new Readable({
    objectMode: true,
    read() {
      stdout?.resume()
      stderr?.resume()
    },
  })
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream]?.on('data', (bytes) => {
      if (!output.push({ stream, bytes })) child[stream]?.pause()
    })
  }
  const exitCode = new Promise<number>((resolve) => {
    child.once('error', (error) => output.destroy(error))
    child.once('close', (code) => {
      output.push(null)
      resolve(code ?? 137)
    })
  })
  const streams: ProcessStreams = {
    write: (input) => writeTo(stdin, input),
    endInput: () => void stdin.end(),
    resize: (size) => void sizes.push({ width: size.width, height: size.height }),
    output,
    exitCode: () => exitCode,
    close: () => void child.kill('SIGKILL'),
  }
  return streams
}
