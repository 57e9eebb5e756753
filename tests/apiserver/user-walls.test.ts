/** Limits for users and kubelets: each test is named after the limit. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type PlainServer, startPlainServer } from './testing/plain-server.ts'

const KUBELET = 'system:node:node-1'
const MANAGER = 'system:kube-controller-manager'
const RBAC = '/apis/rbac.authorization.k8s.io/v1'
const SECRETS = '/api/v1/namespaces/shop/secrets'

let server: PlainServer
beforeAll(async () => {
  const ann = { name: 'ann', groups: [] }
  server = await startPlainServer(
    new Map([
      ['ann', ann],
      [KUBELET, { name: KUBELET, groups: ['system:nodes'] }],
      [MANAGER, { name: MANAGER, groups: [] }],
    ]),
  )
  await create('/api/v1/namespaces', { metadata: { name: 'shop' } })
  await create('/api/v1/namespaces/shop/serviceaccounts', { metadata: { name: 'default' } })
})
afterAll(() => server?.stop())

const create = (path: string, body: object, user = 'admin') => as(user, 'POST', path, body)

/** The status code of the answer. */
async function as(user: string, method: string, path: string, body?: object): Promise<number> {
  const contentType = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  const headers = { Authorization: `Bearer ${user}`, ...(body && { 'Content-Type': contentType }) }
  return (await server.ask(path, { method, headers, ...(body && { body }) })).status
}

/** Gives ann a ClusterRole with these rules, in a namespace or everywhere. */
async function allow(name: string, rules: readonly object[], namespace?: string): Promise<void> {
  expect(await create(`${RBAC}/clusterroles`, { metadata: { name }, rules })).toBe(201)
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name }
  const subjects = [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'ann' }]
  const path = namespace ? `namespaces/${namespace}/rolebindings` : 'clusterrolebindings'
  expect(await create(`${RBAC}/${path}`, { metadata: { name }, roleRef, subjects })).toBe(201)
}

describe('a role that others aggregate', () => {
  const label = (role: string) => ({
    metadata: { labels: { [`rbac.authorization.k8s.io/aggregate-to-${role}`]: 'true' } },
  })

  it('cannot be made by a label of a user who does not have its rules', async () => {
    const roles = [{ verbs: ['get', 'patch'], apiGroups: ['rbac.authorization.k8s.io'], resources: ['clusterroles'] }]
    await allow('labels-roles', roles)
    await expect.poll(() => as('ann', 'GET', `${RBAC}/clusterroles/view`)).toBe(200)
    expect(await as('ann', 'PATCH', `${RBAC}/clusterroles/cluster-admin`, label('view'))).toBe(403)
    expect(await as('ann', 'PATCH', `${RBAC}/clusterroles/edit`, label('view')), 'itself aggregated').toBe(403)
    expect(await as('ann', 'PATCH', `${RBAC}/clusterroles/labels-roles`, label('view')), 'of her own').toBe(200)
  })

  it('can still be finalized and orphaned by the garbage collector', async () => {
    const path = `${RBAC}/clusterrolebindings/cluster-admin`
    expect(await as(MANAGER, 'PATCH', path, { metadata: { finalizers: ['example.org/kept'] } })).toBe(200)
    expect(await as(MANAGER, 'PATCH', path, { metadata: { labels: { team: 'shop' } } })).toBe(403)
    expect(await as(MANAGER, 'PATCH', path, { metadata: { finalizers: null } })).toBe(200)
  })
})

describe('a right for one name', () => {
  /** An escaped comma belongs to the value. */
  const trick = (field: string, wanted: string) => encodeURIComponent(`${field}!=a\\,${wanted}`)

  it('does not open other names through a field selector', async () => {
    for (const name of ['mine', 'theirs']) expect(await create(SECRETS, { metadata: { name } })).toBe(201)
    const rule = { verbs: ['list', 'watch'], apiGroups: [''], resources: ['secrets'], resourceNames: ['mine'] }
    await allow('reads-mine', [rule], 'shop')
    const list = (selector: string) => as('ann', 'GET', `${SECRETS}?fieldSelector=${selector}`)
    await expect.poll(() => list('metadata.name%3Dmine')).toBe(200)
    expect(await list('type%3DOpaque,metadata.name%3D%3Dmine')).toBe(200)
    expect(await list(trick('type', 'metadata.name=mine'))).toBe(403)
    expect(await list('metadata.name%3Dtheirs')).toBe(403)
    expect(await list('type')).toBe(403)
    const watch = `/api/v1/watch/namespaces/shop/secrets/mine?timeoutSeconds=1&fieldSelector=`
    expect(await as('ann', 'GET', watch + trick('type', 'metadata.name=mine'))).toBe(400)
  })

  it('does not open the pods of other nodes to a kubelet', async () => {
    const list = (selector: string) => as(KUBELET, 'GET', `/api/v1/pods?fieldSelector=${selector}`)
    expect(await list('spec.nodeName%3Dnode-1')).toBe(200)
    expect(await list(trick('metadata.name', 'spec.nodeName=node-1'))).toBe(403)
    expect(await list('spec.nodeName!%3Dnode-1')).toBe(403)
  })
})

describe('a kubelet', () => {
  it('cannot delete its own Node, and so shed its taints', async () => {
    expect(await create('/api/v1/nodes', { metadata: { name: 'node-1' } }, KUBELET)).toBe(201)
    expect(await as(KUBELET, 'GET', '/api/v1/nodes/node-1')).toBe(200)
    expect(await as(KUBELET, 'DELETE', '/api/v1/nodes/node-1')).toBe(403)
    expect(await as(KUBELET, 'DELETE', '/api/v1/nodes?fieldSelector=metadata.name%3Dnode-1')).toBe(403)
  })

  it('reads only volumes whose claims its pods use', async () => {
    for (const name of ['used', 'other']) {
      const claimRef = { kind: 'PersistentVolumeClaim', namespace: 'shop', name }
      const spec = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/x' }, claimRef }
      expect(await create('/api/v1/persistentvolumes', { metadata: { name }, spec })).toBe(201)
    }
    const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'used' } }]
    const spec = { nodeName: 'node-1', containers: [{ name: 'c', image: 'i' }], volumes }
    expect(await create('/api/v1/namespaces/shop/pods', { metadata: { name: 'p' }, spec })).toBe(201)
    await expect.poll(() => as(KUBELET, 'GET', '/api/v1/persistentvolumes/used')).toBe(200)
    expect(await as(KUBELET, 'GET', '/api/v1/persistentvolumes/other')).toBe(403)
    const claims = '/api/v1/namespaces/shop/persistentvolumeclaims'
    expect(await as(KUBELET, 'PATCH', `${claims}/used/status`, {}), 'allowed, but not there').toBe(404)
    expect(await as(KUBELET, 'PATCH', `${claims}/other/status`, {})).toBe(403)
  })

  it('reads the Secret of an ephemeral container', async () => {
    const pods = '/api/v1/namespaces/shop/pods'
    const spec = { nodeName: 'node-1', containers: [{ name: 'c', image: 'i' }] }
    expect(await create(pods, { metadata: { name: 'debugged' }, spec })).toBe(201)
    expect(await create(SECRETS, { metadata: { name: 'debug' } })).toBe(201)
    expect(await as(KUBELET, 'GET', `${SECRETS}/debug`)).toBe(403)
    const ephemeralContainers = [{ name: 'd', image: 'i', envFrom: [{ secretRef: { name: 'debug' } }] }]
    expect(await as('admin', 'PATCH', `${pods}/debugged/ephemeralcontainers`, { spec: { ephemeralContainers } })).toBe(
      200,
    )
    await expect.poll(() => as(KUBELET, 'GET', `${SECRETS}/debug`)).toBe(200)
  })

  it('gets nothing from other API groups whose resources have the same names', async () => {
    expect(await as(KUBELET, 'GET', '/api/v1/services')).toBe(200)
    expect(await as(KUBELET, 'GET', '/apis/serving.example.org/v1/services')).toBe(403)
  })
})

it('the roles edit and admin cannot write Endpoints (CVE-2021-25740)', async () => {
  for (const role of ['edit', 'admin']) {
    const { body } = await server.ask(`${RBAC}/clusterroles/${role}`)
    const writing = (body.rules as { verbs: string[]; resources: string[] }[]).filter(
      ({ verbs, resources: of }) =>
        of.includes('endpoints') && verbs.some((verb) => !['get', 'list', 'watch'].includes(verb)),
    )
    expect(writing, role).toEqual([])
  }
})
