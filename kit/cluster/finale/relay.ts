/**
 * Leads a browser to a Service. A cluster IP exists only in the packet rules of the nodes, so each request is made from
 * inside a node. A port-forward would go around these rules.
 *
 * Guarantees: it listens only on 127.0.0.1, and reaches only this one Service. Each request gets one new connection,
 * and is never repeated.
 */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createInterface } from 'node:readline'
import { PassThrough } from 'node:stream'
import type Dockerode from 'dockerode'
import { DEMO_IMAGE } from '../images/recipes.ts'
import { CLUSTER_LABEL } from '../network/network.ts'
import { nodeContainerName } from '../network/node-container.ts'
import { commandOf } from './app.ts'

export interface Answer {
  readonly status: number
  readonly type?: string
  readonly body: string
}

/** Sends a GET to the Service. It never rejects: a failure has the status 502. */
export type AskService = (path: string) => Promise<Answer>

export const RELAY_NODE = 'node-1'
const LIFETIME_SECONDS = 365 * 24 * 3600
const MAX_CONNECTIONS = 64
const ENDED: Answer = { status: 502, body: `The relay's container in ${RELAY_NODE} has ended.` }

/** Starts a container in the network of the node. It has the cluster's label, so it is removed with the cluster. */
export async function enterNode(docker: Dockerode, clusterName: string, clusterIp: string): Promise<AskService> {
  const container = await docker.createContainer({
    name: `bm-${clusterName}-relay`,
    Image: DEMO_IMAGE,
    Cmd: ['sleep', String(LIFETIME_SECONDS)],
    Env: [`CLUSTER_IP=${clusterIp}`],
    Labels: { [CLUSTER_LABEL]: clusterName },
    HostConfig: {
      NetworkMode: `container:${nodeContainerName(clusterName, RELAY_NODE)}`,
      CapDrop: ['ALL'],
    },
  })
  await container.start()
  const exec = await container.exec({ Cmd: commandOf('ask-service.mjs'), AttachStdin: true, AttachStdout: true })
  const stream = await exec.start({ hijack: true, stdin: true })
  const output = new PassThrough()
  docker.modem.demuxStream(stream, output, output)
  const waiting = new Map<number, (answer: Answer) => void>()
  let lastId = 0
  let hasEnded = false
  createInterface({ input: output }).on('line', (line) => {
    const { id, ...answer } = JSON.parse(line)
    waiting.get(id)?.(answer)
    waiting.delete(id)
  })
  for (const event of ['end', 'close', 'error']) {
    stream.on(event, () => {
      hasEnded = true
      for (const resolve of waiting.values()) resolve(ENDED)
    })
  }
  return (path) =>
    new Promise((resolve) => {
      if (hasEnded) return resolve(ENDED)
      waiting.set(++lastId, resolve)
      stream.write(`${JSON.stringify({ id: lastId, path })}\n`)
    })
}

/** Listens on a free port of 127.0.0.1. */
export async function startRelay(ask: AskService): Promise<{ readonly url: string; stop(): void }> {
  const server = createServer(async ({ method, url = '', headers }, response) => {
    // Another site could point its own name at 127.0.0.1, and then read the answers.
    const isLocal = /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? '')
    const isAllowed = isLocal && method === 'GET' && url.startsWith('/')
    const refusal: Answer = { status: 403, body: 'This relay takes only GET requests for 127.0.0.1.' }
    const { status, type = 'text/plain', body } = isAllowed ? await ask(url) : refusal
    // A browser repeats a request by itself if a connection that it has used before breaks.
    response.writeHead(status, { 'Content-Type': type, 'Cache-Control': 'no-store', Connection: 'close' })
    response.end(body)
  })
  server.maxConnections = MAX_CONNECTIONS
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { address, port } = server.address() as AddressInfo
  return { url: `http://${address}:${port}/`, stop: () => server.close().closeAllConnections() }
}
