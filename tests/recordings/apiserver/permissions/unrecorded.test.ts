/** The same rules hold for kinds, fields and verbs that the recording lacks. These answers are not recorded ones. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RecordedCluster, startRecordedCluster } from './cluster.ts'
import { replay } from './replay.ts'

const CORE = '/api/v1/namespaces/guard-a'
const APPS = '/apis/apps/v1/namespaces/guard-a'
const RBAC = '/apis/rbac.authorization.k8s.io/v1'
const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests'
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const MIRROR = { 'kubernetes.io/config.mirror': 'hash' }
const containers = [{ name: 'c', image: 'none' }]

let cluster: RecordedCluster
beforeAll(async () => {
  cluster = await startRecordedCluster()
})
afterAll(() => cluster.stop())

async function codeOf(user: string, method: string, path: string, body?: object): Promise<number> {
  return (await cluster.send({ user, method, path, body })).status
}

async function create(collection: string, name: string, content: object): Promise<void> {
  expect(await codeOf('root', 'POST', collection, { metadata: { name }, ...content })).toBe(201)
  await cluster.cached(`${collection}/${name}`)
}

describe('a subresource', () => {
  it.each([
    [`${APPS}/deployments/guard-x/status`, { status: { replicas: -1 } }, 'status.replicas'],
    [`${APPS}/replicasets/guard-x/status`, { status: { replicas: 1, readyReplicas: 2 } }, 'status.readyReplicas'],
    [`${APPS}/daemonsets/guard-x/status`, { metadata: { finalizers: ['a b'] } }, 'metadata.finalizers'],
    [`${CORE}/status`, { status: { phase: 'Terminating' } }, 'status.Phase'],
    [`${CORE}/resourcequotas/guard-x/status`, { status: { used: { pods: '-1' } } }, 'status.used[pods]'],
    [`${CORE}/services/guard-x/status`, { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } }, 'spec.type'],
    [`${CORE}/pods/guard-x/status`, { status: { podIP: 'example.com' } }, 'status.podIP'],
    [`${CORE}/pods/guard-x/status`, { status: { qosClass: 'Guaranteed' } }, 'status.qosClass'],
    [`${DEFINITIONS}/spares.guard.test/status`, { status: { acceptedNames: { plural: 'a/b' } } }, 'acceptedNames'],
    [`${REQUESTS}/guard-denied/approval`, { status: { conditions: null } }, 'may not remove'],
    [`${REQUESTS}/guard-x/status`, { status: { certificate: btoa('-----BEGIN CERTIFICATE-----') } }, 'PEM block'],
    [`${CORE}/pods/guard-mirror/resize`, { spec: { containers } }, 'static pods'],
    [`${REQUESTS}/guard-x/status`, { status: { certificate: 'AAAA' } }, 'status.certificate'],
    [
      `${REQUESTS}/guard-denied/approval`,
      { status: { conditions: [{ type: 'Denied', status: 'False' }] } },
      '[0].status',
    ],
  ])('%s refuses %j', async (path, body, words) => {
    const answer = await cluster.send({ user: 'root', method: 'PATCH', path, body })
    expect(answer).toEqual({ status: 422, text: expect.stringContaining(words) })
  })

  it.each([
    [`${CORE}/pods/guard-x`, { qosClass: null }],
    [`${REQUESTS}/guard-denied`, { conditions: [{ type: 'Denied', status: 'True', reason: 'Another' }] }],
  ])('of %s ignores %j', async (path, status) => {
    const before = await cluster.read(path)
    expect(await codeOf('root', 'PATCH', `${path}/status`, { status })).toBe(200)
    expect(await cluster.read(path)).toHaveProperty('status', before!.status)
  })

  it('does not lower a collision count', async () => {
    const write = (collisionCount: number): Promise<number> =>
      codeOf('root', 'PATCH', `${APPS}/deployments/guard-x/status`, { status: { collisionCount } })
    expect([await write(2), await write(1)]).toEqual([200, 422])
  })

  it('refuses a kubelet that tries to change a spec, although the change would be dropped', async () => {
    const claim = `${CORE}/persistentvolumeclaims/guard-n1/status`
    expect(await codeOf('node', 'PATCH', claim, { spec: { volumeName: 'other' } })).toBe(403)
    expect(await codeOf('node', 'PATCH', '/api/v1/nodes/guard-n1/status', { spec: { taints: null } })).toBe(403)
  })

  it('does not take a missing or an outdated spec of a node for such an attempt', async () => {
    const path = '/api/v1/nodes/guard-n1'
    const { metadata } = (await cluster.read(path))!
    const status = { capacity: { pods: '7' } }
    expect(await codeOf('node', 'PUT', `${path}/status`, { metadata, status })).toBe(200)
    expect(await codeOf('node', 'PUT', `${path}/status`, { metadata, spec: {}, status })).toBe(409)
  })

  it('takes only the replicas from an applied Scale', async () => {
    const object = `${APPS}/deployments/guard-x`
    const metadata = { name: 'guard-x', labels: { a: 'marked' }, finalizers: ['guard.test/marked'] }
    const outcome = await replay(cluster, {
      user: 'parts',
      method: 'PATCH',
      path: `${object}/scale?fieldManager=test&force=true`,
      type: 'application/apply-patch+yaml',
      body: { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata, spec: { replicas: 2 } },
      object,
      look: ['spec.replicas'],
    })
    expect(outcome).toMatchObject({ status: 200, effect: ['spec.replicas'] })
  })

  it('adds no ephemeral container with a Secret that the account does not list', async () => {
    await create(`${CORE}/pods`, 'strict', { spec: { containers, serviceAccountName: 'guard-strict' } })
    const add = (envFrom: object[]): Promise<number> => {
      const spec = { ephemeralContainers: [{ name: 'debug', image: 'none', envFrom }] }
      return codeOf('parts', 'PATCH', `${CORE}/pods/strict/ephemeralcontainers`, { spec })
    }
    expect(await add([{ secretRef: { name: 'guard-x' } }])).toBe(403)
    expect(await add([])).toBe(200)
  })
})

it('lets the author of a policy binding use exactly the parameters that the author may read', async () => {
  const subjects = [{ kind: 'ServiceAccount', name: 'policies' }]
  await create(`${RBAC}/namespaces/guard-a/rolebindings`, 'gets-secrets', {
    subjects,
    roleRef: { kind: 'Role', name: 'guard-x' },
  })
  const bind = (policyName: string, reference: object): Promise<number> =>
    codeOf('policies', 'POST', '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings?dryRun=All', {
      metadata: { name: 'new' },
      spec: { policyName, validationActions: ['Warn'], paramRef: { ...reference, parameterNotFoundAction: 'Allow' } },
    })
  expect(await bind('guard-params', { namespace: 'guard-a', name: 'guard-x' })).toBe(201)
  expect(await bind('guard-params', { namespace: 'guard-a', selector: {} })).toBe(422)
  expect(await bind('guard-params', { name: 'guard-x' })).toBe(422)
  expect(await bind('written-later', { namespace: 'guard-a', name: 'guard-x' })).toBe(422)
})

it.each(['cephfs', 'cinder', 'iscsi', 'rbd', 'scaleIO', 'storageos', 'azureFile'])(
  'refuses a mirror pod with a Secret in a volume of the type %s',
  async (type) => {
    const source = type === 'azureFile' ? { secretName: 'guard-x' } : { secretRef: { name: 'guard-x' } }
    const spec = { containers, nodeName: 'guard-n1', volumes: [{ name: 'v', [type]: source }] }
    expect(await codeOf('edit', 'POST', `${CORE}/pods`, { metadata: { name: 'new', annotations: MIRROR }, spec })).toBe(
      403,
    )
  },
)

it('restricts a kubelet even if a role allows it everything', async () => {
  const subjects = [{ kind: 'User', name: 'system:node:guard-new' }]
  await create(`${RBAC}/clusterrolebindings`, 'too-much', {
    subjects,
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
  })
  const others = [
    '/api/v1/nodes/guard-n2',
    `${CORE}/pods/guard-n2`,
    `${CORE}/persistentvolumeclaims/guard-n2`,
    '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/guard-n2',
    '/apis/storage.k8s.io/v1/csinodes/guard-n2',
  ]
  for (const path of others) {
    expect(await codeOf('new-node', 'GET', path), path).toBe(200)
    expect(await codeOf('new-node', 'PATCH', path, {}), path).toBe(403)
    expect(await codeOf('new-node', 'DELETE', path), path).toBe(403)
  }
})

it.each(['exec', 'attach', 'portforward'])('opens %s only for a user who may also create it', async (stream) => {
  const user = `reader-of-${stream}`
  const rule = { apiGroups: [''], resources: [`pods/${stream}`], verbs: ['get'] }
  await create(`${RBAC}/clusterroles`, user, { rules: [rule] })
  const roleRef = { kind: 'ClusterRole', name: user }
  await create(`${RBAC}/clusterrolebindings`, user, { subjects: [{ kind: 'User', name: user }], roleRef })
  const headers = { 'Impersonate-User': user }
  const { status, text } = await cluster.send({
    user: 'root',
    method: 'GET',
    path: `${CORE}/pods/guard-x/${stream}`,
    headers,
  })
  expect([status, JSON.parse(text).message]).toEqual([
    403,
    expect.stringContaining(`cannot create resource "pods/${stream}"`),
  ])
})

it('does not bring a deleted Service back through a late PUT', async () => {
  const path = `${CORE}/services/guard-x`
  const service = await cluster.read(path)
  await codeOf('root', 'DELETE', path)
  await cluster.cached(path)
  expect(await codeOf('root', 'PUT', path, service)).toBe(409)
})

it('reserves the prefix system- of priority classes', async () => {
  const highest = { metadata: { name: 'system-mine' }, value: 2_100_000_000 }
  expect(await codeOf('root', 'POST', '/apis/scheduling.k8s.io/v1/priorityclasses', highest)).toBe(422)
})
