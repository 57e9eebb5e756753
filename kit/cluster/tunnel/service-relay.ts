/**
 * Leads a browser to a Service. A cluster IP exists only in the packet rules of the nodes, so each request is made from
 * inside a node. A port-forward would go around these rules.
 *
 * Guarantees: it listens only on 127.0.0.1, and reaches only this one Service. Each request gets one new connection,
 * and is never repeated.
 */
import { once } from 'node:events'
import { createServer, type IncomingMessage, request as send } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type Duplex, pipeline } from 'node:stream'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { DEMO_IMAGE } from '../images/recipes.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { CLUSTER_LABEL } from '../network/network.ts'
import { NODE_LABEL, nodeContainerName } from '../network/node-container.ts'
import { openTunnel, type Tunnel } from './tunnel.ts'

export interface Relay {
  readonly url: string
  stop(): void
}

const MAX_CONNECTIONS = 256
const NOT_LOCAL = 'This relay takes only requests for 127.0.0.1 or localhost.'

/**
 * A tunnel into the network of the first node that is on. Its container ends when that node is switched off, and
 * is removed with the cluster.
 */
export async function enterNode(docker: Dockerode, { dockerName = '', nodes }: ClusterLayout): Promise<Tunnel> {
  const filters = { label: [`${CLUSTER_LABEL}=${dockerName}`], status: ['running'] }
  const running = (await docker.listContainers({ filters })).flatMap(({ Names }) => Names)
  const node = nodes.find(({ name }) => running.includes(`/${nodeContainerName(dockerName, name)}`))?.name
  if (!node) throw new Error('No node of this cluster is on. "docker ps --all" shows their containers.')
  return openTunnel(docker, {
    Image: DEMO_IMAGE,
    Labels: { [CLUSTER_LABEL]: dockerName, [NODE_LABEL]: node },
    HostConfig: { NetworkMode: `container:${nodeContainerName(dockerName, node)}`, CapDrop: ['ALL'] },
  })
}

/**
 * @param connect opens a connection to the Service
 * @param port 0 takes a free one
 */
export async function startRelay(connect: () => Promise<Duplex>, port = 0): Promise<Relay> {
  const server = createServer(async (request, response) => {
    const fail = (status: number, text: string) => {
      if (response.headersSent) return void response.destroy()
      response.writeHead(status, { 'Content-Type': 'text/plain', 'Cache-Control': 'no-store', Connection: 'close' })
      response.end(text)
    }
    if (!isLocal(request)) return fail(403, NOT_LOCAL)
    try {
      const connection = await connect()
      response.on('close', () => connection.destroy())
      if (response.destroyed) return void connection.destroy()
      const headers = { ...request.headers, connection: 'close' }
      const outgoing = send({ method: request.method, path: request.url, headers, createConnection: () => connection })
      request.pipe(outgoing).on('error', () => {})
      const [answer] = (await once(outgoing, 'response')) as [IncomingMessage]
      // A browser repeats a request by itself if a connection that it has used before breaks.
      response.writeHead(answer.statusCode!, { ...answer.headers, connection: 'close' })
      pipeline(answer, response, () => {})
    } catch (error) {
      // An app that has just been applied does not answer yet. So a browser loads the page again each second.
      if (request.method === 'GET' && !response.headersSent) response.setHeader('Refresh', '1')
      fail(502, `The Service has not answered: ${describeError(error)}`)
    }
  })
  server.on('upgrade', (request, socket, head) => void upgrade(request, socket, head, connect))
  server.maxConnections = MAX_CONNECTIONS
  await once(server.listen(port, '127.0.0.1'), 'listening')
  const { address, port: chosen } = server.address() as AddressInfo
  return { url: `http://${address}:${chosen}/`, stop: () => server.close().closeAllConnections() }
}

/** A WebSocket: after the request, bytes are passed on in both directions. */
async function upgrade(request: IncomingMessage, socket: Duplex, head: Buffer, connect: () => Promise<Duplex>) {
  socket.on('error', () => {})
  if (!isLocal(request)) return socket.end('HTTP/1.1 403 Forbidden\r\n\r\n')
  const connection = await connect().catch(() => undefined)
  if (!connection) return socket.end('HTTP/1.1 502 Bad Gateway\r\n\r\n')
  const headers = Object.entries(request.headers).map(([name, value]) => `${name}: ${value}\r\n`)
  connection.write(`${request.method} ${request.url} HTTP/1.1\r\n${headers.join('')}\r\n`, 'latin1')
  connection.write(head)
  return pipeline(socket, connection, socket, () => {})
}

/** Another site could point its own name at 127.0.0.1, and then read the answers. */
function isLocal({ headers, url = '' }: IncomingMessage): boolean {
  return /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? '') && url.startsWith('/')
}
