/** Rules for requests about objects of any kind. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type PlainServer, startPlainServer } from './testing/plain-server.ts'

let server: PlainServer
beforeAll(async () => {
  server = await startPlainServer()
})
afterAll(() => server.stop())

const create = (path: string, body: object) => server.ask(path, { method: 'POST', body })

describe('a body', () => {
  it('is read only after the user is known', async () => {
    const headers = { Authorization: 'Bearer unknown', 'Content-Type': 'application/json' }
    const url = `${server.url}/api/v1/namespaces/default/pods`
    expect((await fetch(url, { method: 'POST', headers, body: '{"not JSON' })).status).toBe(401)
  })

  it.each([
    ['a quota’s scope', '/api/v1/namespaces/default/resourcequotas', { spec: { scopes: ['constructor'] } }],
    ['a schedule', '/apis/batch/v1/namespaces/default/cronjobs', { spec: { schedule: 'constructor' } }],
  ])('can have the name of a JavaScript property where only some words are allowed: %s', async (_, path, object) => {
    expect((await create(path, { metadata: { name: 'a' }, ...object })).status).toBe(422)
  })

  it('can have such a name where every word is allowed', async () => {
    const secret = { metadata: { name: 'a' }, type: 'constructor' }
    expect((await create('/api/v1/namespaces/default/secrets', secret)).status).toBe(201)
  })
})

describe('an update of the status', () => {
  const update = async (path: string, object: { metadata: object }) => {
    await create(path, object)
    const answer = await server.ask(`${path}/web/status`, {
      method: 'PATCH',
      headers: { 'Content-Type': 'application/merge-patch+json' },
      body: { metadata: { labels: { app: 'new' }, annotations: { note: 'new' } } },
    })
    return answer.body.metadata
  }
  const metadata = { name: 'web', labels: { app: 'old' } }
  const template = { metadata: { labels: { app: 'old' } }, spec: { containers: [{ name: 'main', image: 'web:1' }] } }
  const spec = { selector: { matchLabels: { app: 'old' } }, template }

  it('does not change the labels of a Deployment', async () => {
    const path = '/apis/apps/v1/namespaces/default/deployments'
    expect(await update(path, { metadata, spec } as never)).toMatchObject({
      labels: { app: 'old' },
      annotations: { note: 'new' },
    })
  })

  it('changes the labels of a ReplicaSet', async () => {
    const path = '/apis/apps/v1/namespaces/default/replicasets'
    expect(await update(path, { metadata, spec } as never)).toMatchObject({ labels: { app: 'new' } })
  })

  it('changes no metadata of an APIService', async () => {
    const group = { group: 'example.com', version: 'v1', groupPriorityMinimum: 100, versionPriority: 10 }
    const path = '/apis/apiregistration.k8s.io/v1/apiservices'
    const service = { metadata: { name: 'v1.example.com' }, spec: { ...group, service: { name: 'a', namespace: 'b' } } }
    expect((await create(path, { ...service, spec: { ...service.spec, insecureSkipTLSVerify: true } })).status).toBe(
      201,
    )
    const changed = await server.ask(`${path}/v1.example.com/status`, {
      method: 'PATCH',
      headers: { 'Content-Type': 'application/merge-patch+json' },
      body: { metadata: { labels: { a: 'b' } } },
    })
    expect(changed.status).toBe(200)
    expect(changed.body.metadata?.labels).toBeUndefined()
  })
})

describe('the form of the answer', () => {
  const asTable = 'application/json;as=Table;v=v1;g=meta.k8s.io'

  it('is no Table for a kind that cannot be listed', async () => {
    const ask = (Accept: string) =>
      server.ask('/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
        method: 'POST',
        headers: { Accept },
        body: { spec: { resourceAttributes: { verb: 'get', resource: 'pods' } } },
      })
    expect((await ask(asTable)).status).toBe(406)
    expect((await ask(`${asTable},application/json`)).body.kind).toBe('SelfSubjectAccessReview')
  })

  it.each([
    ['application/json', 'NamespaceList'],
    ['application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io', 'PartialObjectMetadataList'],
    [asTable, 'NamespaceList'],
  ])('is named after the initial events of a watch: %s', async (Accept, kind) => {
    const lines = await server.watch(
      '/api/v1/namespaces?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true',
      ({ type }) => type === 'BOOKMARK',
      { Accept },
    )
    const [, blueprint = ''] = /"kubernetes.io\/initial-events-list-blueprint":"([^"]+)"/.exec(JSON.stringify(lines))!
    expect(JSON.parse(Buffer.from(blueprint, 'base64').toString())).toMatchObject({ kind })
  })
})
