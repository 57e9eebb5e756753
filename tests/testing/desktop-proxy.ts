/**
 * A proxy in front of a real Docker engine, with the habits of Docker Desktop and Rancher Desktop:
 *
 * - The engine's bridges seem to be on another machine, and a container that mounts the usual socket gets the proxy.
 * - The list of containers lacks sandboxes with dockershim's label, and containers of the namespace `kube-system`.
 * - Another kubelet kills each container with dockershim's label.
 * - The user's socket does not pass on the end of a command's output, like a named pipe on Windows.
 */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import Dockerode from 'dockerode'

/** A test may change these while the proxy runs. */
export interface Habits {
  /** As from WSL: the source of each bind mount becomes an empty folder. */
  rewritesBinds?: boolean
  /** The engine's own socket can be mounted as `docker.sock.raw`. */
  hasRawSocket?: boolean
  /** More containers to leave out of the list. */
  hides?: (container: Dockerode.ContainerInfo) => boolean
  /** Each request waits for this. */
  delay?: Promise<void>
}

const TYPE_LABEL = 'io.kubernetes.docker.type'

/** @param engineSocket must have the same path for the engine and for this process */
export async function startDesktopProxy(engineSocket: string, habits: Habits = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'desktop-'))
  const userSocket = join(folder, 'user.sock')
  const containerSocket = join(folder, 'container.sock')
  const engine = new Dockerode({ socketPath: engineSocket })
  const connections = new Set<net.Socket>()

  function rewriteRequest(path: string, body: Dockerode.ContainerCreateOptions & Dockerode.NetworkCreateOptions): void {
    // The kit looks for the gateway of this network on its own machine.
    if (path.includes('/networks/') && body.Name.startsWith('bm-probe-')) body.IPAM = { Driver: 'default', Config: [] }
    const config = body.HostConfig ?? {}
    for (const mount of config.Mounts ?? []) {
      if (mount.Source === '/var/run/docker.sock') mount.Source = containerSocket
      if (mount.Source === '/var/run/docker.sock.raw' && habits.hasRawSocket) mount.Source = engineSocket
    }
    if (habits.rewritesBinds && config.Binds) {
      config.Binds = config.Binds.map((bind) => bind.replace(/^\/[^:]*/, join(folder, 'empty')))
    }
  }

  function isHidden(container: Dockerode.ContainerInfo): boolean {
    const { Labels } = container
    const isOfKubernetes =
      Labels[TYPE_LABEL] === 'podsandbox' || Labels['io.kubernetes.pod.namespace'] === 'kube-system'
    return isOfKubernetes || (habits.hides?.(container) ?? false)
  }

  async function killIfClaimed(id: string): Promise<void> {
    const container = engine.getContainer(id)
    if (TYPE_LABEL in (await container.inspect()).Config.Labels) await container.kill()
  }

  async function forward(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const { url = '', method } = request
    const path = url.split('?')[0]!
    await habits.delay
    const isRewritten = /\/(containers|networks)\/create$/.test(path)
    const headers = isRewritten ? { 'content-type': 'application/json' } : request.headers
    const onward = http.request({ socketPath: engineSocket, path: url, method, headers, agent: false })
    onward.on('error', () => response.destroy())
    response.on('close', () => onward.destroy())
    if (isRewritten) {
      const body = (await json(request)) as Parameters<typeof rewriteRequest>[1]
      rewriteRequest(path, body)
      onward.end(JSON.stringify(body))
    } else request.pipe(onward)

    const [answer] = (await once(onward, 'response')) as [http.IncomingMessage]
    const [, started] = /\/containers\/([^/]+)\/start$/.exec(path) ?? []
    if (started) await killIfClaimed(started).catch(() => {})
    // Each request gets a connection of its own, so that `accept` sees its beginning.
    response.setHeader('connection', 'close')
    if (path.endsWith('/containers/json') && answer.statusCode === 200) {
      const containers = (await json(answer)) as Dockerode.ContainerInfo[]
      response.end(JSON.stringify(containers.filter((container) => !isHidden(container))))
    } else if (path.endsWith('/info')) {
      response.end(JSON.stringify({ ...((await json(answer)) as object), OperatingSystem: 'Docker Desktop' }))
    } else {
      response.writeHead(answer.statusCode!, { ...answer.headers, connection: 'close' }).flushHeaders()
      answer.on('error', () => response.destroy()).pipe(response)
    }
  }

  const requests = http.createServer((request, response) => forward(request, response).catch(() => response.destroy()))

  /** The streams of exec and attach are not HTTP, so they are passed on as bytes. */
  function accept(client: net.Socket, passesEnd: boolean): void {
    connections.add(client)
    client.on('error', () => {}).on('close', () => connections.delete(client))
    client.once('data', (first: Buffer) => {
      client.pause().unshift(first)
      if (/^upgrade: /im.test(first.toString('latin1'))) {
        const onward = net.connect({ path: engineSocket, allowHalfOpen: true }).on('error', () => client.destroy())
        client.on('close', () => onward.destroy())
        client.pipe(onward).pipe(client, { end: passesEnd })
      } else {
        requests.emit('connection', client)
        client.resume()
      }
    })
  }

  const servers = [userSocket, containerSocket].map((path) =>
    net.createServer({ allowHalfOpen: true }, (client) => accept(client, path === containerSocket)).listen(path),
  )
  await Promise.all(servers.map((server) => once(server, 'listening')))
  return {
    habits,
    socket: userSocket,
    stop(): void {
      for (const server of servers) server.close()
      for (const connection of connections) connection.destroy()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
