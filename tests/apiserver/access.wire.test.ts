/**
 * RBAC on the complete server: roles and bindings, tested with the real kubectl.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ApiObject, CertificateSigningRequest, ClusterRole } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { describeWith } from '#testing/tools.ts'
import type { Kubectl } from './testing/kubectl.ts'
import { startTestApiServer, type TestApiServer } from './testing/test-api-server.ts'

describeWith(['kubectl'], 'access', () => {
  let server: TestApiServer
  let ann: Kubectl
  let annsClient: ApiClient
  beforeAll(async () => {
    server = await startTestApiServer()
    ann = await server.kubectlAs('ann', ['developers'])
    annsClient = await server.clientAs('ann', ['developers'])
    await server.client.create(resources.namespaces, { metadata: { name: 'shop' } })
  })
  afterAll(async () => {
    await server?.stop()
  })

  const refused = async (command: string) => (await ann(command)).stderr
  /** The server's answer to ann: the kind of what she may read, or the error message. */
  const answerTo = async (path: string) => {
    try {
      return ((await annsClient.raw('GET', path)) as ApiObject).kind
    } catch (error) {
      return (error as Error).message
    }
  }
  const podsIn = (namespace: string) => answerTo(`/api/v1/namespaces/${namespace}/pods`)
  const bind = (name: string, clusterRole: string, subject: object) =>
    server.client.create(resources.roleBindings, {
      metadata: { name, namespace: 'shop' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: clusterRole },
      subjects: [{ apiGroup: 'rbac.authorization.k8s.io', ...subject }],
    })

  it('uses the same default roles as upstream', async () => {
    const { items } = await server.client.list<ClusterRole>(resources.clusterRoles)
    expect(items.map(({ metadata }) => metadata.name)).toContain('system:kube-scheduler')
    const admin = items.find(({ metadata }) => metadata.name === 'admin')
    expect(admin?.rules?.length, 'rules that admin has gathered').toBeGreaterThan(10)
  })

  it("is denied with upstream's message", async () => {
    expect(await refused('get pods -n shop')).toBe(
      'Error from server (Forbidden): pods is forbidden: User "ann" cannot list resource "pods" in API group "" in the namespace "shop"\n',
    )
    expect(await answerTo('/metrics')).toContain('forbidden: User "ann" cannot get path "/metrics"')
  })

  it('is granted by a RoleBinding in its namespace, and ends with it', async () => {
    await server.kubectl.output('create rolebinding devs --clusterrole=edit --group=developers -n shop')
    await expect.poll(() => podsIn('shop')).toBe('PodList')
    expect(await podsIn('default')).toContain('cannot list resource "pods"')
    expect(await answerTo('/api/v1/pods')).toContain('at the cluster scope')
    await server.client.delete(resources.roleBindings, { namespace: 'shop', name: 'devs' })
    await expect.poll(() => podsIn('shop')).toContain('pods is forbidden')
  })

  it('cannot be granted by users who do not have it (escalation)', async () => {
    await bind('boss', 'admin', { kind: 'User', name: 'ann' })
    await expect.poll(() => answerTo('/apis/rbac.authorization.k8s.io/v1/namespaces/shop/roles')).toBe('RoleList')
    await ann.output('create role reader --verb=get,list --resource=pods -n shop')
    expect(await refused('create role breaker --verb=get,list --resource=nodes -n shop')).toBe(
      'Error from server (Forbidden): roles.rbac.authorization.k8s.io "breaker" is forbidden: user "ann" (groups=["developers" "system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n' +
        '{APIGroups:[""], Resources:["nodes"], Verbs:["get" "list"]}\n',
    )
    expect(await refused('create rolebinding all --clusterrole=cluster-admin --user=ann -n shop')).toContain(
      'is attempting to grant RBAC permissions not currently held:\n{APIGroups:["*"], Resources:["*"], Verbs:["*"]}',
    )
    expect(await refused('create rolebinding none --clusterrole=nosuch --user=ann -n shop')).toContain(
      'clusterroles.rbac.authorization.k8s.io "nosuch" not found',
    )
  })

  it('can be checked with kubectl auth can-i and whoami', async () => {
    expect((await ann.output('auth whoami')).split('\n').map(words)).toEqual([
      'ATTRIBUTE VALUE',
      'Username ann',
      'Groups [developers system:authenticated]',
      expect.stringMatching(/^Extra: authentication\.kubernetes\.io\/credential-id \[X509SHA256=[0-9a-f]{64}\]$/),
      '',
    ])
    expect(await server.kubectl.output('auth can-i create pods')).toBe('yes\n')
    expect(await ann('auth can-i create pods')).toMatchObject({ code: 1, stdout: 'no\n' })
    expect(await ann('auth can-i create pods -n shop')).toMatchObject({ code: 0, stdout: 'yes\n' })
    expect(await ann('auth can-i get /metrics')).toMatchObject({ code: 1, stdout: 'no\n' })
  })

  it('can be listed with kubectl auth can-i --list', async () => {
    expect((await server.kubectl.output('auth can-i --list')).split('\n').slice(0, 3).map(words)).toEqual([
      'Resources Non-Resource URLs Resource Names Verbs',
      '*.* [] [] [*]',
      '[*] [] [*]',
    ])
    expect(words(await ann.output('auth can-i --list'))).toContain(
      'selfsubjectreviews.authentication.k8s.io [] [] [create]',
    )
  })

  it('of other users can be checked with a SubjectAccessReview', async () => {
    const review = (user: string, namespace: string) =>
      server.client.raw('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
        spec: { user, resourceAttributes: { namespace, verb: 'list', resource: 'pods' } },
      })
    expect(await review('ann', 'shop')).toMatchObject({
      kind: 'SubjectAccessReview',
      status: {
        allowed: true,
        reason: 'RBAC: allowed by RoleBinding "boss/shop" of ClusterRole "admin" to User "ann"',
      },
    })
    expect(await review('bob', 'shop')).toMatchObject({ status: { allowed: false } })
  })

  it('of another user needs the right to impersonate each part: user, groups, uid', async () => {
    expect(await refused('get pods --as=bob')).toContain(
      'users "bob" is forbidden: User "ann" cannot impersonate resource "users" in API group "" at the cluster scope',
    )
    const asAccount = 'auth can-i list secrets --as=system:serviceaccount:default:default'
    expect(await refused(asAccount)).toContain(
      'serviceaccounts "default" is forbidden: User "ann" cannot impersonate resource "serviceaccounts" in API group "" in the namespace "default"',
    )
    expect(await server.kubectl(asAccount)).toMatchObject({ code: 1, stdout: 'no\n' })

    await server.kubectl.output('create clusterrole actor --verb=impersonate --resource=users --resource-name=bob')
    await server.kubectl.output('create clusterrolebinding actors --clusterrole=actor --user=ann')
    const whoami = async (flags: string) => JSON.parse(await ann.output(`auth whoami -o json ${flags}`)).status.userInfo
    await expect.poll(async () => (await ann('auth whoami --as=bob')).code).toBe(0)
    expect(await whoami('--as=bob')).toEqual({ username: 'bob', groups: ['system:authenticated'] })
    expect(await refused('get pods --as=bob --as-group=system:masters')).toContain(
      'groups "system:masters" is forbidden: User "ann" cannot impersonate resource "groups"',
    )
    expect(await refused('get pods --as=bob --as-uid=7')).toContain(
      'uids.authentication.k8s.io "7" is forbidden: User "ann" cannot impersonate resource "uids" in API group "authentication.k8s.io"',
    )
    expect(await refused('get pods -n shop --as=bob')).toContain('User "bob" cannot list resource "pods"')
  })

  it("of an impersonated user does not include the caller's own groups", async () => {
    const whoami = async (flags: string) =>
      JSON.parse(await server.kubectl.output(`auth whoami -o json ${flags}`)).status.userInfo
    expect(await whoami('--as=carol --as-group=testers --as-group=developers --as-uid=7')).toEqual({
      username: 'carol',
      uid: '7',
      groups: ['testers', 'developers', 'system:authenticated'],
    })
    expect((await whoami('--as=system:serviceaccount:shop:robot')).groups).toEqual([
      'system:serviceaccounts',
      'system:serviceaccounts:shop',
      'system:authenticated',
    ])
    const anonymous = await server.kubectl('get namespaces --as=system:anonymous')
    expect(anonymous.stderr).toContain('User "system:anonymous" cannot list resource "namespaces"')
  })

  it('of a certificate request belongs to its sender, whatever the request says', async () => {
    await server.create(certificateRequest)
    const { spec } = await server.client.get<CertificateSigningRequest>(resources.certificateSigningRequests, {
      name: 'boss',
    })
    expect(spec).toMatchObject({ username: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] })
    expect(spec.uid, 'an invented uid').toBeUndefined()
  })

  it('can be restored by kubectl auth reconcile', async () => {
    const reconcile = (stdin: string) => server.kubectl.output('auth reconcile -f -', { stdin })
    expect(await reconcile(gathering.replaceAll('gathering', 'kept'))).toContain('kept reconciled')
    const type = 'application/merge-patch+json'
    await server.client.patch(resources.clusterRoles, { name: 'part' }, type, { rules: [] })
    await reconcile(gathering.replaceAll('gathering', 'kept'))
    const { rules = [] } = await server.client.get<ClusterRole>(resources.clusterRoles, { name: 'part' })
    expect(rules.flatMap(({ verbs }) => verbs)).toEqual(['get', 'list'])
    for (const name of ['kept', 'part']) await server.client.delete(resources.clusterRoles, { name })
  })

  it('by an aggregated ClusterRole includes the rules of the selected roles', async () => {
    expect(await podsIn('default')).toContain('pods is forbidden')
    await server.create(gathering)
    await server.kubectl.output('create clusterrolebinding gather --clusterrole=gathering --user=ann')
    await expect.poll(() => podsIn('default')).toBe('PodList')
  })
})

function words(line: string): string {
  return line.trim().replace(/ +/g, ' ')
}

const gathering = `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: gathering}
aggregationRule: {clusterRoleSelectors: [{matchLabels: {part-of: gathering}}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: part, labels: {part-of: gathering}}
rules: [{verbs: [get, list], apiGroups: [""], resources: [pods]}]
`

const certificateRequest = `
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: boss}
spec:
  username: somebody-else
  uid: "0"
  request: ${Buffer.from('a request').toString('base64')}
  signerName: example.org/signer
  usages: [client auth]
`
