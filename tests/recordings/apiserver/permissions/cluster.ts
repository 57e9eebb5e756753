/**
 * An API server with the objects and users that the recorded requests need. It is ours in the tests, and upstream's for
 * the recorder.
 *
 * `root` is the administrator, `node` and `new-node` are kubelets, and `anonymous` has no credentials. Every other user
 * is a service account of the namespace guard-a, with the binding guard-of-NAME.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { request as httpRequest, type IncomingMessage } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { basename, dirname } from 'node:path/posix'
import { text as readText } from 'node:stream/consumers'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { Connection } from '#kit/client/kubeconfig.ts'
import { eventually } from '#testing/eventually.ts'
import { startServer } from '#tests/apiserver/testing/start-server.ts'
import { recordedLines } from '../../files.ts'

type Headers = Readonly<Record<string, string>>

export interface UserRequest {
  readonly user: string
  readonly method: string
  readonly path: string
  readonly body?: unknown
  /** The content type, if it is neither JSON nor a merge patch. */
  readonly type?: string | undefined
  readonly headers?: Headers
}

export interface TextResponse {
  readonly status: number
  readonly text: string
}

export interface PreparedCluster {
  send(request: UserRequest): Promise<TextResponse>
  read(path: string): Promise<Stored<ApiObject> | undefined>
  /** Resolves when the watch cache, which the authorizers read, has the newest version of an object. */
  cached(path: string): Promise<void>
  /** Makes an object what it was at the start. If it did not exist then, it is deleted. */
  restore(path: string): Promise<void>
}

export interface RecordedCluster extends PreparedCluster {
  stop(): Promise<void>
}

const ADMIN: Headers = { Authorization: 'Bearer admin' }
const ACCOUNTS = '/api/v1/namespaces/guard-a/serviceaccounts/'

export async function startRecordedCluster(): Promise<RecordedCluster> {
  const { url, stop } = await startServer()
  return { ...(await prepareCluster({ server: url })), stop }
}

/** The server must take the token "admin" as that of an administrator. */
export async function prepareCluster(connection: Connection): Promise<PreparedCluster> {
  const lines = recordedLines<{ path: string; object: ApiObject }>('permission-objects.jsonl')
  const objects = new Map(lines.map(({ path, object }) => [path, object]))
  const users = new Map<string, Headers>([
    ['root', ADMIN],
    ['anonymous', {}],
    ['node', kubeletOf('guard-n1')],
    ['new-node', kubeletOf('guard-new')],
  ])

  const send = (sent: UserRequest): Promise<TextResponse> =>
    sendTo(connection, { ...sent, headers: { ...users.get(sent.user), ...sent.headers } })
  const asRoot = (method: string, path: string, body?: unknown): Promise<TextResponse> =>
    send({ user: 'root', method, path, body })

  async function read(path: string): Promise<Stored<ApiObject> | undefined> {
    const { status, text } = await asRoot('GET', path)
    assert(status === 200 || status === 404, text)
    return status === 200 ? JSON.parse(text) : undefined
  }

  async function cached(path: string): Promise<void> {
    await eventually(async () => {
      const list = await asRoot(
        'GET',
        `${dirname(path)}?resourceVersion=0&fieldSelector=metadata.name=${basename(path)}`,
      )
      const [inCache]: Stored<ApiObject>[] = JSON.parse(list.text).items
      assert.equal(inCache?.metadata.resourceVersion, (await read(path))?.metadata.resourceVersion)
    })
  }

  async function create(path: string, object: ApiObject): Promise<void> {
    // A custom kind is served a moment after its definition.
    await eventually(async () => {
      const { status, text } = await asRoot('POST', dirname(path), object)
      assert.equal(status, 201, text)
    })
    if (object.kind !== 'CertificateSigningRequest' || !object.status) return
    for (const subresource of ['approval', 'status'])
      await asRoot('PATCH', `${path}/${subresource}`, { status: object.status })
  }

  async function restore(path: string): Promise<void> {
    const object = objects.get(path)
    if (object?.kind === 'Namespace' || object?.kind === 'CustomResourceDefinition') {
      // Their deletion would take other objects with it, and the requests change only their metadata.
      await asRoot('PATCH', path, { metadata: { labels: null, annotations: null, finalizers: null } })
      await asRoot('PATCH', path, { metadata: object.metadata })
    } else {
      await asRoot('DELETE', path, { gracePeriodSeconds: 0, propagationPolicy: 'Background' })
      await asRoot('PATCH', path, { metadata: { finalizers: null } })
      if (object) await create(path, object)
    }
    await cached(path)
  }

  for (const [path, object] of objects) {
    await create(path, object)
    await cached(path)
    if (!path.startsWith(ACCOUNTS)) continue
    const { text } = await asRoot('POST', `${path}/token`, { spec: {} })
    users.set(path.slice(ACCOUNTS.length), { Authorization: `Bearer ${JSON.parse(text).status.token}` })
  }
  return { send, read, cached, restore }
}

function kubeletOf(node: string): Headers {
  return { ...ADMIN, 'Impersonate-User': `system:node:${node}`, 'Impersonate-Group': 'system:nodes' }
}

/** Sends the path as it is. `fetch` would resolve its `..` segments. */
async function sendTo(
  { server, certificateAuthority }: Connection,
  { method, path, body, type, headers }: UserRequest,
): Promise<TextResponse> {
  const request = server.startsWith('https:') ? httpsRequest : httpRequest
  const outgoing = request(server, { method, path, headers, ca: certificateAuthority })
  if (body) {
    const json = JSON.stringify(body)
    outgoing.setHeader(
      'Content-Type',
      type ?? (method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'),
    )
    outgoing.setHeader('Content-Length', Buffer.byteLength(json))
    outgoing.write(json)
  }
  const [response] = (await once(outgoing.end(), 'response')) as [IncomingMessage]
  return { status: response.statusCode ?? 0, text: await readText(response) }
}
