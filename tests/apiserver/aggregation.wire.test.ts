/** Aggregated APIs: an extension API server, written with plain Node, behind a Service of the cluster. */
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { createServer, request as httpsRequest, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { withUser } from '#apiserver/given/extensions/aggregation/extension-server.ts'
import { type CertificateAndKey, createAuthority } from '#cluster/certificates/pki.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { eventually } from '#testing/eventually.ts'
import { startTestApiServer, type TestApiServer } from './testing/test-api-server.ts'

const GROUP = 'gadgets.example.com'
const GADGETS: Resource = {
  group: GROUP,
  version: 'v1',
  kind: 'Gadget',
  plural: 'gadgets',
  singular: 'gadget',
  namespaced: true,
  shortNames: [],
  categories: [],
}
const RESOURCES = [
  { name: 'gadgets', singularName: 'gadget', namespaced: true, kind: 'Gadget', verbs: ['get', 'create'] },
  { name: 'gadgets/scale', singularName: '', namespaced: true, kind: 'Scale', verbs: ['get'] },
]

const seen: { readonly request: IncomingMessage; readonly body: string; readonly client: string }[] = []
let server: TestApiServer
let extension: Server
let caBundle = ''
/** The extension server answers discovery only after this. */
let discoveryDelay = Promise.resolve()
/** With certificates of the cluster's authority (admin), and of the front proxies' one. */
let clients: Readonly<Record<'proxy' | 'admin' | 'stranger', CertificateAndKey>>

beforeAll(async () => {
  const authority = await createAuthority('front-proxy')
  const client = await authority.issue({ commonName: 'front-proxy-client', usages: ['client'] })
  const dnsNames = ['gadgets.default.svc']
  const serving = await authority.issue({ commonName: 'gadgets', usages: ['server'], dnsNames })
  caBundle = Buffer.from(authority.cert).toString('base64')
  const tls = { ...serving, ca: authority.cert, requestCert: true, rejectUnauthorized: true }
  extension = createServer({ ...tls, keepAliveTimeout: 0 }, answer)
  extension.listen(0, '127.0.0.1')
  await once(extension, 'listening')
  const proxyClient = { certificate: client.cert, privateKey: client.key }
  const requestHeader = {
    clientCertificateAuthority: authority.cert,
    allowedNames: ['front-proxy-client'],
    usernameHeaders: ['X-Remote-User'],
    groupHeaders: ['X-Remote-Group'],
    extraHeadersPrefix: ['X-Remote-Extra-'],
  }
  server = await startTestApiServer(createSimEtcdStore(), { proxyClient, requestHeader })
  const admin = { commonName: 'admin', organizations: ['system:masters'], usages: ['client'] } as const
  clients = { proxy: client, admin: await server.authority.issue(admin), stranger: await authority.issue(admin) }
})

afterAll(async () => {
  await server?.stop()
  extension?.closeAllConnections()
  extension?.close()
})

async function answer(request: IncomingMessage, response: { end(text: string): void; statusCode: number }) {
  let body = ''
  for await (const chunk of request.setEncoding('utf8')) body += chunk
  const client = String((request.socket as TLSSocket).getPeerCertificate().subject.CN)
  seen.push({ request, body, client })
  const type = { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: `${GROUP}/v1` }
  const isKnown = request.url?.startsWith(`/apis/${GROUP}/v1`)
  response.statusCode = isKnown ? 200 : 404
  if (!request.url?.includes('/namespaces/')) await discoveryDelay
  if (request.url === `/apis/${GROUP}/v1`) response.end(JSON.stringify({ ...type, resources: RESOURCES }))
  else response.end(JSON.stringify({ kind: 'Gadget', apiVersion: `${GROUP}/v1`, metadata: { name: 'a' } }))
}

/** A Service with one endpoint, which is a pod that pretends to be where the extension server is. */
async function createService(name: string): Promise<void> {
  const { client } = server
  const metadata = { name, namespace: 'default' }
  const spec = { nodeName: 'node-1', containers: [{ name: 'main', image: 'web' }] }
  const pod = await client.create(resources.pods, { metadata, spec })
  await client.update(resources.pods, { ...pod, status: { podIPs: [{ ip: '127.0.0.1' }] } }, 'status')
  await client.create(resources.services, { metadata, spec: { ports: [{ port: 443 }] } })
  const addresses = [{ ip: '127.0.0.1', targetRef: { kind: 'Pod', namespace: 'default', name } }]
  const { port } = extension.address() as AddressInfo
  await client.create(resources.endpoints, { metadata, subsets: [{ addresses, ports: [{ port }] }] })
}

const registration = (version: string, more: object): ApiObject => ({
  metadata: { name: `${version}.${GROUP}` },
  spec: {
    group: GROUP,
    version,
    groupPriorityMinimum: 1000,
    versionPriority: 10,
    service: { name: 'gadgets', namespace: 'default' },
    ...more,
  },
})

/** Waits for the condition `Available` with this reason, and returns its message. */
function messageFor(version: string, reason: string): Promise<string> {
  return eventually(async () => {
    const service = await server.client.get(resources.apiServices, { name: `${version}.${GROUP}` })
    const { conditions = [] } = (service.status ?? {}) as { conditions?: { reason: string; message: string }[] }
    const found = conditions.find((condition) => condition.reason === reason)
    if (!found) throw new Error(`${version} is not ${reason}: ${JSON.stringify(conditions)}`)
    return found.message
  })
}

it('forwards requests to the Service of an APIService, when it is available', async () => {
  const { client } = server
  await client.create(resources.apiServices, registration('v1', { caBundle }))
  expect(await messageFor('v1', 'ServiceNotFound')).toBe('service/gadgets in "default" is not present')
  const gadget = { namespace: 'default', name: 'a' }
  await expect(client.get(GADGETS, gadget)).rejects.toMatchObject({ code: 503, reason: 'ServiceUnavailable' })

  await createService('gadgets')
  expect(await messageFor('v1', 'Passed')).toBe('all checks passed')
  expect(await client.get(GADGETS, gadget)).toMatchObject({ kind: 'Gadget', metadata: { name: 'a' } })
  await client.create(GADGETS, { metadata: gadget, size: 3 } as ApiObject)
  const { request, body, client: certificate } = seen.at(-1)!
  expect(request).toMatchObject({ method: 'POST', url: `/apis/${GROUP}/v1/namespaces/default/gadgets` })
  expect(JSON.parse(body)).toMatchObject({ size: 3 })
  expect(certificate).toBe('front-proxy-client')
  expect(request.headers).toMatchObject({ 'x-remote-user': 'kubernetes-admin', host: 'gadgets.default.svc' })
  expect(request.headers['x-remote-group']).toBe('system:masters, system:authenticated')
  expect(request.headers).not.toHaveProperty('authorization')
})

it('shows the kinds of an extension server in discovery', async () => {
  const groups = (await server.client.raw('GET', '/apis')) as { groups: { name: string }[] }
  expect(groups.groups.find(({ name }) => name === GROUP)).toMatchObject({ preferredVersion: { version: 'v1' } })
  expect(await server.client.raw('GET', `/apis/${GROUP}/v1`)).toMatchObject({ resources: RESOURCES })
})

it('keeps forwarding requests while it checks a changed APIService again', async () => {
  const { client } = server
  let release = () => {}
  discoveryDelay = new Promise((resolve) => {
    release = resolve
  })
  const before = seen.length
  try {
    const patch = { spec: { versionPriority: 400 } }
    await client.patch(resources.apiServices, { name: `v1.${GROUP}` }, 'application/merge-patch+json', patch)
    await eventually(() => expect(seen.length, 'the new check has begun').toBeGreaterThan(before))
    expect(await client.get(GADGETS, { namespace: 'default', name: 'a' })).toMatchObject({ kind: 'Gadget' })
    expect(await client.raw('GET', `/apis/${GROUP}`)).toMatchObject({ preferredVersion: { version: 'v1' } })
  } finally {
    release()
  }
})

it('does not believe an extension server with a certificate of somebody else', async () => {
  await server.client.create(resources.apiServices, registration('v2', {}))
  expect(await messageFor('v2', 'FailedDiscoveryCheck')).toContain('certificate signed by unknown authority')
  await server.client.create(resources.apiServices, registration('v3', { insecureSkipTLSVerify: true }))
  expect(await messageFor('v3', 'FailedDiscoveryCheck')).toContain('bad status from https://127.0.0.1:')
})

/** Whom the API server takes this client for, if it says that it is Änne. */
async function whoIs(client: CertificateAndKey): Promise<unknown> {
  const headers = {
    'Content-Type': 'application/json',
    ...withUser({}, { name: 'Änne', groups: ['developers'], extra: { 'example.com/team': ['a'] } }),
  }
  const options = { method: 'POST', headers, ca: server.authority.cert, ...client, agent: false } as const
  const call = httpsRequest(`${server.url}/apis/authentication.k8s.io/v1/selfsubjectreviews`, options)
  // With a text as its first part, Node would write the headers in UTF-8 once more.
  call.end(Buffer.from('{}'))
  const [response] = (await once(call, 'response')) as [IncomingMessage]
  let text = ''
  for await (const chunk of response.setEncoding('utf8')) text += chunk
  const { status } = JSON.parse(text) as { status: { userInfo?: object } }
  return status.userInfo ?? response.statusCode
}

it('believes a front proxy who the user is, and nobody else', async () => {
  expect(await whoIs(clients.proxy)).toEqual({
    username: 'Änne',
    groups: ['developers', 'system:authenticated'],
    extra: { 'example.com/team': ['a'] },
  })
  expect(await whoIs(clients.admin)).toMatchObject({ username: 'admin' })
  expect(await whoIs(clients.stranger)).toBe(401)
})

it('lets no client say itself who it is', () => {
  const user = { name: 'anna', groups: ['developers'], extra: { 'example.com/Team': ['a'] } }
  expect(withUser({ accept: '*/*', 'X-Remote-User': 'admin', 'x-remote-group': 'system:masters' }, user)).toEqual({
    accept: '*/*',
    'x-remote-user': 'anna',
    'x-remote-group': ['developers'],
    'x-remote-extra-example.com%2Fteam': ['a'],
  })
})
