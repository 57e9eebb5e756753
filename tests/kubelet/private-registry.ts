/** An image registry on loopback that requires a name and a password. It has one tiny image, `secret/web:1`. */
import { createHash, randomBytes } from 'node:crypto'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { pack } from 'tar-stream'

const TYPE = 'application/vnd.oci.image'

export interface PrivateRegistry {
  /** "127.0.0.1:40123" */
  readonly address: string
  readonly image: string
  /** The credentials of the requests: "user:password", or "" for none. */
  readonly callers: Set<string>
  /** Moves the tag to another image. */
  pushNewImage(): Promise<void>
  stop(): void
}

/** @param login "user:password" */
export async function startPrivateRegistry(login: string): Promise<PrivateRegistry> {
  const blobs = new Map<string, Buffer>()
  const add = (content: Buffer) => {
    const digest = digestOf(content)
    blobs.set(digest, content)
    return { digest, size: content.length }
  }
  async function makeManifest(): Promise<Buffer> {
    const tar = pack()
    // Random content, so that the engine does not have the image already.
    tar.entry({ name: 'content' }, randomBytes(8).toString('hex'))
    tar.finalize()
    const layer = add(await buffer(tar))
    const rootfs = { type: 'layers', diff_ids: [layer.digest] }
    const config = add(Buffer.from(JSON.stringify({ architecture: 'amd64', os: 'linux', config: {}, rootfs })))
    const manifest = Buffer.from(
      JSON.stringify({
        schemaVersion: 2,
        mediaType: `${TYPE}.manifest.v1+json`,
        config: { mediaType: `${TYPE}.config.v1+json`, ...config },
        layers: [{ mediaType: `${TYPE}.layer.v1.tar`, ...layer }],
      }),
    )
    add(manifest)
    return manifest
  }
  let tagged = await makeManifest()
  const callers = new Set<string>()
  const server = createServer((request, response) => {
    const [, credentials = ''] = /^Basic (.*)$/.exec(request.headers.authorization ?? '') ?? []
    const caller = Buffer.from(credentials, 'base64').toString('utf8')
    callers.add(caller)
    if (caller !== login) return response.writeHead(401, { 'www-authenticate': 'Basic realm="private"' }).end()
    if (request.url === '/v2/') return response.end()
    const [, kind, reference = ''] = /\/(manifests|blobs)\/(.*)$/.exec(request.url ?? '') ?? []
    const content = reference === '1' ? tagged : blobs.get(reference)
    if (!content) return response.writeHead(404).end()
    response.setHeader('content-type', kind === 'manifests' ? `${TYPE}.manifest.v1+json` : 'application/octet-stream')
    response.setHeader('docker-content-digest', digestOf(content))
    response.setHeader('content-length', content.length)
    return response.end(request.method === 'HEAD' ? undefined : content)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return {
    address,
    image: `${address}/secret/web:1`,
    callers,
    async pushNewImage() {
      tagged = await makeManifest()
    },
    stop() {
      server.close()
      server.closeAllConnections()
    },
  }
}

function digestOf(content: Buffer): string {
  return `sha256:${createHash('sha256').update(content).digest('hex')}`
}
