/**
 * Serves a simulated cluster over HTTP on loopback, so that the real kubectl can talk to it. It has no watches, and no
 * time passes.
 */
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { decodeProtobuf } from '#apiserver/given/extensions/protobuf/decode-message.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'

export async function serveSimulation(cluster: SimulatedCluster): Promise<{ url: string; close(): void }> {
  const server = createServer((request, response) => {
    answer(cluster, request, response).catch((error: Error) => response.writeHead(500).end(error.message))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => void server.close() }
}

async function answer(cluster: SimulatedCluster, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { pathname: path, searchParams } = new URL(request.url!, 'http://localhost')
  const { accept, 'content-type': type = 'application/json', 'impersonate-user': user } = request.headers
  const bytes = await buffer(request)
  const isProtobuf = type.includes('protobuf')
  const answered = await cluster.play({
    type: 'request',
    method: request.method!,
    path,
    query: Object.fromEntries(searchParams),
    // kubectl then asks for each group, as it does with an old server.
    accept: accept?.includes('as=Table') ? accept : undefined,
    body: bytes.length === 0 ? undefined : isProtobuf ? decodeProtobuf(bytes) : JSON.parse(bytes.toString()),
    contentType: isProtobuf ? 'application/json' : type,
    impersonate: user ? { user: String(user), groups: [], extra: {} } : undefined,
  })
  const { code, object, warnings = [] } = answered!
  response.writeHead(code, {
    'content-type': typeof object === 'string' ? 'text/plain' : 'application/json',
    Warning: warnings.map((text) => `299 - ${JSON.stringify(text)}`),
  })
  response.end(typeof object === 'string' ? object : JSON.stringify(object))
}
