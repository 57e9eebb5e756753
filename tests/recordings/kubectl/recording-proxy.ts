/** Stands between kubectl and a real API server, and notes each request with its answer. */
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { createServer, request } from 'node:https'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { CertificateAndKey } from '#cluster/certificates/pki.ts'
import type { Connection } from '#kit/client/kubeconfig.ts'

export interface Exchange {
  readonly method: string | undefined
  readonly url: string
  readonly contentType: string | undefined
  readonly request: unknown
  readonly status: number | undefined
  readonly response: unknown
}

export interface RecordingProxy extends Disposable {
  readonly url: string
  /** The exchanges since the last call. */
  take(): Exchange[]
}

/** Discovery and OpenAPI have recordings of their own, and no test replays a watch. */
const NOT_NOTED = /^\/(openapi\/|(api(\/v1)?|apis(\/[^/]+){0,2})(\?|$))|[?&]watch=true/

export async function startRecordingProxy(
  { server: target, certificateAuthority }: Connection,
  { cert, key }: CertificateAndKey,
): Promise<RecordingProxy> {
  const exchanges: Exchange[] = []
  const server = createServer({ cert, key }, async (incoming, outgoing) => {
    const { method, url = '' } = incoming
    const { 'accept-encoding': _, ...headers } = incoming.headers
    const sent = await buffer(incoming)
    const forwarded = request(target + url, { method, headers, ca: certificateAuthority }, (answer) => {
      const chunks: Buffer[] = []
      answer.on('data', (chunk) => chunks.push(chunk))
      answer.on('end', () => {
        if (NOT_NOTED.test(url)) return
        const bodies = { request: bodyOf(sent, incoming), response: bodyOf(Buffer.concat(chunks), answer) }
        exchanges.push({ method, url, contentType: headers['content-type'], status: answer.statusCode, ...bodies })
      })
      outgoing.writeHead(answer.statusCode!, answer.headers).flushHeaders()
      answer.pipe(outgoing)
    })
    forwarded.on('error', () => outgoing.destroy())
    outgoing.on('close', () => forwarded.destroy())
    forwarded.end(sent)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    take: () => exchanges.splice(0),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  }
}

function bodyOf(bytes: Buffer, { headers }: IncomingMessage): unknown {
  const type = headers['content-type'] ?? ''
  if (bytes.length === 0) return undefined
  if (type.includes('protobuf')) return { protobufBase64: bytes.toString('base64') }
  return type.includes('json') ? JSON.parse(bytes.toString()) : { text: bytes.toString() }
}
