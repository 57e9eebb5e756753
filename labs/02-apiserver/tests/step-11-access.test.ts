/** Step 2.11: who asks, and may they? */
import { describe, expect } from 'vitest'
import * as authenticateModule from '#apiserver/auth/authenticate.ts'
import * as nodeAuthorizerModule from '#apiserver/auth/node-authorizer.ts'
import * as rbacModule from '#apiserver/auth/rbac.ts'
import type { BindingObject, RoleObject } from '#apiserver/auth/role-objects.ts'
import * as roleObjectsModule from '#apiserver/auth/role-objects.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { Credentials } from '#kit/contracts/apiserver.ts'
import { expectSameItems, inAnyOrder } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRefusal, expectRows, requestInfo } from './fixtures.ts'

const { authenticate } = withFrozenInputs(authenticateModule)
const { nodeMay, nodeNameOf } = withFrozenInputs(nodeAuthorizerModule)
const { isAllowed, ruleAllows } = withFrozenInputs(rbacModule)
const { resolveBindings } = withFrozenInputs(roleObjectsModule)

const RBAC = 'kubernetes pkg/apis/rbac/v1/evaluation_helpers.go'
const NODE = 'kubernetes plugin/pkg/auth/authorizer/node/node_authorizer.go'

describe('who is asking', () => {
  const tokens = new Map([['secret', { name: 'ann', uid: 'u1', groups: ['developers'] }]])
  /** The order of the groups does not matter. */
  const userOf = (credentials: Credentials, table: authenticateModule.TokenTable = tokens) => {
    noteInput(credentials)
    const user = authenticate(credentials, table)
    return { ...user, groups: inAnyOrder(user.groups) }
  }

  labTest(
    'is identified by a certificate',
    {
      scenario:
        'The admin’s certificate: CN kubernetes-admin, O system:masters. Alone, and with a token of somebody else.',
      rule: 'The common name is the user, and the organizations are the groups. Every known user is also in system:authenticated, once.',
      source: 'apiserver pkg/authentication/request/x509/x509.go (CommonNameUserConversion)',
    },
    () => {
      const certificate = { commonName: 'kubernetes-admin', organizations: ['system:masters'] }
      expect(userOf({ certificate })).toEqual({
        name: 'kubernetes-admin',
        groups: ['system:authenticated', 'system:masters'],
      })
      const organizations = ['a', 'b', 'system:authenticated']
      expect(userOf({ certificate: { commonName: 'ann', organizations } }).groups).toEqual(organizations)
      noteRule('A certificate has priority over a token, also over a wrong one.')
      for (const bearerToken of ['secret', 'guess'])
        expect(userOf({ certificate, bearerToken }).name).toBe('kubernetes-admin')
    },
  )

  labTest(
    'is identified by a token',
    {
      scenario:
        'A token of the table; one whose user is in system:authenticated already; one beside a certificate without a name.',
      rule: 'The user is that of the table, and is also in system:authenticated, once.',
      source: 'apiserver pkg/authentication/token/tokenfile',
    },
    () => {
      expect(userOf({ bearerToken: 'secret' })).toEqual({
        name: 'ann',
        uid: 'u1',
        groups: ['developers', 'system:authenticated'],
      })
      const again = new Map([['t', { name: 'bob', groups: ['system:authenticated'] }]])
      expect(userOf({ bearerToken: 't' }, again).groups).toEqual(['system:authenticated'])
      noteRule('A certificate without a common name is ignored.')
      const nameless = { commonName: '', organizations: ['system:masters'] }
      expect(userOf({ certificate: nameless, bearerToken: 'secret' }).name).toBe('ann')
      noteRule('The table must not be changed.')
      expect(tokens.get('secret')?.groups, 'the groups of ann in the table').toEqual(['developers'])
    },
  )

  labTest(
    'is anonymous without credentials',
    {
      scenario: 'No certificate and no token; a certificate with an empty name.',
      rule: 'The user is system:anonymous in the group system:unauthenticated, so rules can apply to it.',
      source: 'apiserver pkg/authentication/request/anonymous',
    },
    () => {
      const anonymous = { name: 'system:anonymous', groups: ['system:unauthenticated'] }
      expect(userOf({})).toEqual(anonymous)
      const nameless = { commonName: '', organizations: ['system:masters'] }
      expect(userOf({ certificate: nameless })).toEqual(anonymous)
    },
  )

  labTest(
    'is refused with a wrong token',
    {
      scenario: 'A token that is not in the table.',
      rule: 'A wrong token is refused with 401. The user must not become anonymous instead.',
      source: 'apiserver pkg/endpoints/filters/authentication.go',
    },
    () => {
      expectRefusal({ bearerToken: 'guess' }, userOf, { code: 401, reason: 'Unauthorized', message: 'Unauthorized' })
    },
  )
})

describe('a rule', () => {
  const readPods = { verbs: ['get', 'list'], apiGroups: [''], resources: ['pods'] }
  const getPod = requestInfo({ verb: 'get', resource: 'pods', namespace: 'shop', name: 'web' })

  labTest(
    'allows a request if all of its lists match',
    {
      scenario:
        'get and list of pods of the core group: asked for the same, another verb, another group, another resource. A rule that names no groups.',
      rule: 'Verb, group and resource must all be in the rule. A missing list matches nothing.',
      source: RBAC,
    },
    () => {
      expect({
        'the same': ruleAllows(readPods, getPod),
        'another verb': ruleAllows(readPods, { ...getPod, verb: 'delete' }),
        'another group': ruleAllows(readPods, { ...getPod, apiGroup: 'metrics.k8s.io' }),
        'another resource': ruleAllows(readPods, { ...getPod, resource: 'secrets' }),
        'of a rule with stars': ruleAllows({ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }, getPod),
        'of a rule without groups': ruleAllows({ verbs: ['*'], resources: ['*'] }, getPod),
      }).toEqual({
        'the same': true,
        'another verb': false,
        'another group': false,
        'another resource': false,
        'of a rule with stars': true,
        'of a rule without groups': false,
      })
      noteRule('One matching item in each list is enough, wherever it is.')
      const several = {
        verbs: ['list', 'get'],
        apiGroups: ['apps', ''],
        resources: ['nodes', 'pods'],
        resourceNames: ['db', 'web'],
      }
      expectRows(
        (rule: rbacModule.PolicyRule) => ruleAllows(rule, getPod),
        [
          [several, true],
          [{ verbs: ['list', '*'], apiGroups: ['apps', '*'], resources: ['nodes', '*'] }, true],
        ],
      )
    },
  )

  labTest(
    'compares whole words',
    {
      scenario: 'A rule about pods is asked about podtemplates and pod; a rule for get* about get.',
      rule: 'Names must be equal. Prefixes and patterns do not count, because the rule would allow too much.',
      source: RBAC,
    },
    () => {
      expect({
        podtemplates: ruleAllows(readPods, { ...getPod, resource: 'podtemplates' }),
        pod: ruleAllows(readPods, { ...getPod, resource: 'pod' }),
        'get, of a rule for get*': ruleAllows({ ...readPods, verbs: ['get*'] }, getPod),
      }).toEqual({ podtemplates: false, pod: false, 'get, of a rule for get*': false })
    },
  )

  labTest(
    'for a resource does not include its subresources',
    {
      scenario: 'pods/exec, asked of rules for pods, pods/exec, */exec, *, pods/log, */log and pods/*.',
      rule: 'Permission to read a pod does not include permission to run commands in it.',
      source: `${RBAC} (ResourceMatches)`,
    },
    () => {
      const exec = { ...getPod, subresource: 'exec' }
      const allowedBy = ['pods', 'pods/exec', '*/exec', '*', 'pods/log', '*/log', 'pods/*'].filter((resource) =>
        ruleAllows({ ...readPods, resources: [resource] }, exec),
      )
      expect(allowedBy).toEqual(['pods/exec', '*/exec', '*'])
      noteRule('A rule for a subresource allows neither the object itself, nor that subresource of another resource.')
      expect(
        ruleAllows({ ...readPods, resources: ['pods/exec', '*/exec'] }, getPod),
        'the pod, by pods/exec and */exec',
      ).toBe(false)
      expect(ruleAllows({ ...readPods, resources: ['nodes/exec'] }, exec), 'pods/exec, by nodes/exec').toBe(false)
    },
  )

  labTest(
    'with resourceNames allows only these names',
    {
      scenario: 'A rule for the Lease kube-scheduler: asked for it, for another, for a list, for a creation.',
      rule: 'A request without a name concerns all objects, so a rule with names does not allow it.',
      source: `${RBAC} (ResourceNameMatches)`,
    },
    () => {
      const rule = {
        verbs: ['*'],
        apiGroups: ['coordination.k8s.io'],
        resources: ['leases'],
        resourceNames: ['kube-scheduler'],
      }
      const lease = requestInfo({ apiGroup: 'coordination.k8s.io', resource: 'leases', name: 'kube-scheduler' })
      expect({
        'get kube-scheduler': ruleAllows(rule, lease),
        'get other': ruleAllows(rule, { ...lease, name: 'other' }),
        list: ruleAllows(rule, { ...lease, verb: 'list', name: '' }),
        create: ruleAllows(rule, { ...lease, verb: 'create', name: '' }),
      }).toEqual({ 'get kube-scheduler': true, 'get other': false, list: false, create: false })
      const list = { ...lease, verb: 'list', name: '' }
      noteRule('A list has a name if its field selector has one. Then a rule for this name allows it.')
      expect(ruleAllows(rule, { ...list, name: 'kube-scheduler' })).toBe(true)
      noteRule('An empty list of resourceNames allows all names.')
      expect(ruleAllows({ ...rule, resourceNames: [] }, lease)).toBe(true)
    },
  )

  labTest(
    'is about resources or about paths',
    {
      scenario:
        '/healthz and /healthz/* asked for /healthz, /healthz/etcd, /healthzy; /health* for the same; a rule for all resources asked for /version.',
      rule: 'Paths may end in *. Rules for paths do not allow resources, and rules for resources do not allow paths.',
      source: `${RBAC} (NonResourceURLMatches)`,
    },
    () => {
      const path = (text: string) => requestInfo({ isResourceRequest: false, path: text })
      const health = { verbs: ['get'], nonResourceURLs: ['/healthz', '/healthz/*'] }
      expect(['/healthz', '/healthz/etcd', '/healthzy', '/'].filter((one) => ruleAllows(health, path(one)))).toEqual([
        '/healthz',
        '/healthz/etcd',
      ])
      const anyHealth = { verbs: ['get'], nonResourceURLs: ['/health*'] }
      expect(
        ['/healthz', '/healthz/etcd', '/healthzy', '/'].filter((one) => ruleAllows(anyHealth, path(one))),
        'by /health*',
      ).toEqual(['/healthz', '/healthz/etcd', '/healthzy'])
      expect({
        '/version, of all resources': ruleAllows(
          { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
          path('/version'),
        ),
        'a pod, of all paths': ruleAllows({ verbs: ['*'], nonResourceURLs: ['*'] }, getPod),
        'POST /healthz, of get': ruleAllows(health, { ...path('/healthz'), verb: 'post' }),
      }).toEqual({ '/version, of all resources': false, 'a pod, of all paths': false, 'POST /healthz, of get': false })
      noteRule('Only an entry that ends with * is a prefix, and the path must begin with all the text before the *.')
      const allows = ({ entry, asked }: { entry: string; asked: string }) =>
        ruleAllows({ verbs: ['get'], nonResourceURLs: [entry] }, path(asked))
      expectRows(allows, [
        [{ entry: '*', asked: '/version' }, true],
        [{ entry: '/healthz', asked: '/healthz/etcd' }, false],
        [{ entry: '/healthz/*', asked: '/healthz' }, false],
        [{ entry: '/healthz*', asked: '/healthz' }, true],
        [{ entry: '/healthz*', asked: '/x/healthz' }, false],
      ])
    },
  )
})

describe('bindings', () => {
  const rules = [{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }]
  const ann = { name: 'ann', groups: ['developers', 'system:authenticated'] }
  const getPod = requestInfo({ resource: 'pods', namespace: 'shop', name: 'web' })

  labTest(
    'give roles to users and groups',
    {
      scenario: 'Bindings for ann, for developers, for bob, for a user who is called like ann’s group.',
      rule: 'A subject matches a user by name, or a group. A user and a group may have the same name.',
      source: 'kubernetes pkg/registry/rbac/validation/rule.go (appliesToUser)',
    },
    () => {
      const nobodys = { users: ['bob'], rules: [] }
      const secrets = { verbs: ['get'], apiGroups: [''], resources: ['secrets'] }
      expect({
        ann: isAllowed(ann, getPod, [{ users: ['ann'], rules }]),
        'developers, after a binding of bob': isAllowed(ann, getPod, [nobodys, { groups: ['developers'], rules }]),
        'developers or testers': isAllowed(ann, getPod, [{ groups: ['testers', 'developers'], rules }]),
        'ann, by the second of two rules': isAllowed(ann, getPod, [{ users: ['ann'], rules: [secrets, ...rules] }]),
        'ann as a group': isAllowed(ann, getPod, [{ users: ['bob', 'developers'], groups: ['ann'], rules }]),
        'no bindings': isAllowed(ann, getPod, []),
      }).toEqual({
        ann: true,
        'developers, after a binding of bob': true,
        'developers or testers': true,
        'ann, by the second of two rules': true,
        'ann as a group': false,
        'no bindings': false,
      })
      const allowsAnn = (bindings: rbacModule.RoleBinding[]) => isAllowed(ann, getPod, bindings)
      expectRows(allowsAnn, [
        [[{ users: ['bob', 'ann'], rules }], true],
        [[{ users: ['bob'], groups: ['system:authenticated'], rules }], true],
      ])
      noteRule('One binding must both name the user and have a rule that allows the request, here to get a pod.')
      expectRows(allowsAnn, [
        [[{ users: ['ann'], rules: [secrets] }], false],
        [
          [
            { users: ['ann'], rules: [] },
            { users: ['bob'], rules },
          ],
          false,
        ],
        [
          [
            { users: ['ann'], rules: [] },
            { users: ['ann'], rules },
          ],
          true,
        ],
        [[{ rules }], false],
      ])
    },
  )

  labTest(
    'of a namespace apply only in this namespace',
    {
      scenario: 'A binding in shop: asked for a pod in shop, in office, in all namespaces, and for a path.',
      rule: 'Requests without a namespace are not in this namespace.',
      source: 'kubernetes plugin/pkg/auth/authorizer/rbac/rbac.go (VisitRulesFor)',
    },
    () => {
      const everything = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], nonResourceURLs: ['*'] }
      const inShop = [{ users: ['ann'], namespace: 'shop', rules: [everything] }]
      const mayInShop = (info: typeof getPod) => isAllowed(ann, info, inShop)
      expect({
        'in shop': mayInShop(getPod),
        'in office': mayInShop({ ...getPod, namespace: 'office' }),
        'in all namespaces': mayInShop({ ...getPod, namespace: '', name: '', verb: 'list' }),
        '/version': mayInShop(requestInfo({ isResourceRequest: false, path: '/version' })),
      }).toEqual({ 'in shop': true, 'in office': false, 'in all namespaces': false, '/version': false })
      noteRule('A binding without a namespace applies to every request.')
      const everywhere = [{ users: ['ann'], rules: [everything] }]
      expect(isAllowed(ann, requestInfo({ verb: 'list', resource: 'pods' }), everywhere), 'in all namespaces').toBe(
        true,
      )
      expect(isAllowed(ann, requestInfo({ isResourceRequest: false, path: '/version' }), everywhere), '/version').toBe(
        true,
      )
    },
  )

  labTest(
    'are not needed for system:masters',
    {
      scenario: 'An administrator, in a cluster without any binding.',
      rule: 'Administrators must be able to repair the bindings. Only the group counts, not a user with this name.',
      source: 'apiserver pkg/authentication/user (SystemPrivilegedGroup)',
    },
    () => {
      expect({
        'of the group': isAllowed({ name: 'root', groups: ['system:authenticated', 'system:masters'] }, getPod, []),
        'of that name': isAllowed({ name: 'system:masters', groups: [] }, getPod, []),
      }).toEqual({ 'of the group': true, 'of that name': false })
    },
  )
})

describe('the binding of a stored object', () => {
  const readPods = [{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }]
  const readSecrets = [{ verbs: ['get'], apiGroups: [''], resources: ['secrets'] }]
  const roles: RoleObject[] = [
    { metadata: { name: 'reader', namespace: 'office' }, rules: readSecrets },
    { metadata: { name: 'reader', namespace: 'shop' }, rules: readPods },
    { metadata: { name: 'viewer' }, rules: readPods },
    { metadata: { name: 'empty' }, rules: null },
    { metadata: { name: 'viewer', namespace: 'office' }, rules: readSecrets },
  ]
  const binding = (rest: Partial<BindingObject>, namespace?: string): BindingObject => ({
    metadata: { name: 'b', ...(namespace && { namespace }) },
    roleRef: { kind: 'ClusterRole', name: 'viewer' },
    subjects: [{ kind: 'User', name: 'ann' }],
    ...rest,
  })

  /** A missing list of users or groups is an empty one, and their order does not matter. */
  const resolve = (bindings: readonly BindingObject[]) =>
    resolveBindings(bindings, roles).map(({ users = [], groups = [], namespace, rules }) => ({
      users: inAnyOrder(users),
      groups: inAnyOrder(groups),
      namespace,
      rules,
    }))
  labTest(
    'has the rules of the role that it names',
    {
      scenario:
        'In shop, a binding to the Role reader (there is one in office, too), and one to the ClusterRole viewer.',
      rule: 'A Role must be in the namespace of the binding. The rules of a ClusterRole apply only in the namespace of the binding.',
      source: 'kubernetes pkg/registry/rbac/validation/rule.go (GetRoleReferenceRules)',
    },
    () => {
      const ofRole = binding({ roleRef: { kind: 'Role', name: 'reader' } }, 'shop')
      const inShop = { users: ['ann'], groups: [], namespace: 'shop', rules: readPods }
      expect(resolve([ofRole, binding({}, 'shop')])).toEqual([inShop, inShop])
      noteRule('roleRef.kind says which role is meant. In office, there is a Role viewer beside the ClusterRole.')
      const inOffice = (kind: string) => resolve([binding({ roleRef: { kind, name: 'viewer' } }, 'office')])[0]?.rules
      expectRows(inOffice, [
        ['ClusterRole', readPods],
        ['Role', readSecrets],
      ])
    },
  )

  labTest(
    'applies in all namespaces if it has none',
    {
      scenario: 'A ClusterRoleBinding to viewer; one to a role without rules.',
      rule: 'The result has no field namespace. If the rules of a role are null, the list is empty.',
      source: 'kubernetes plugin/pkg/auth/authorizer/rbac/rbac.go (VisitRulesFor)',
    },
    () => {
      const ofEmpty = binding({ roleRef: { kind: 'ClusterRole', name: 'empty' } })
      expectSameItems(resolve([binding({}), ofEmpty]), [
        { users: ['ann'], groups: [], namespace: undefined, rules: readPods },
        { users: ['ann'], groups: [], namespace: undefined, rules: [] },
      ])
    },
  )

  labTest(
    'is for users, groups and service accounts',
    {
      scenario:
        'Subjects: the user ann, the group developers, the accounts robot (of shop, by default) and robot of office.',
      rule: 'A service account is the user system:serviceaccount:NAMESPACE:NAME. Without a namespace, it is in the namespace of the binding.',
      source: 'kubernetes pkg/registry/rbac/validation/rule.go (appliesToUser)',
    },
    () => {
      const subjects = [
        { kind: 'User', name: 'ann' },
        { kind: 'Group', name: 'developers' },
        { kind: 'Group', name: 'testers' },
        { kind: 'ServiceAccount', name: 'robot' },
        { kind: 'ServiceAccount', name: 'robot', namespace: 'office' },
      ]
      expect(resolve([binding({ subjects }, 'shop')])).toMatchObject([
        {
          users: ['ann', 'system:serviceaccount:office:robot', 'system:serviceaccount:shop:robot'],
          groups: ['developers', 'testers'],
        },
      ])
      const nobody = { metadata: { name: 'b' }, roleRef: { kind: 'ClusterRole', name: 'viewer' } }
      expect(resolve([nobody]), 'without subjects').toMatchObject([{ users: [], groups: [] }])
    },
  )

  labTest(
    'has no rules if its role does not exist',
    {
      scenario:
        'Bindings to a role that does not exist, to a Role of another namespace, to a ClusterRole by kind Role.',
      rule: 'A binding refers to its role by kind and name. The role may be created later, or never.',
      source: 'kubernetes pkg/registry/rbac/validation/rule.go (GetRoleReferenceRules)',
    },
    () => {
      const dangling = [
        binding({ roleRef: { kind: 'ClusterRole', name: 'nosuch' } }),
        binding({ roleRef: { kind: 'Role', name: 'reader' } }, 'home'),
        binding({ roleRef: { kind: 'Role', name: 'viewer' } }, 'shop'),
        binding({ roleRef: { kind: 'ClusterRole', name: 'reader' } }, 'shop'),
      ]
      for (const one of dangling) {
        noteInput({ roleRef: one.roleRef, namespace: one.metadata?.namespace })
        expect(resolve([one])).toEqual([])
      }
      noteRule('A binding without a role is skipped. The bindings after it still count.')
      expect(resolve([...dangling, binding({})])).toHaveLength(1)
    },
  )
})

describe('a kubelet', () => {
  const pods: Pod[] = [
    {
      metadata: { name: 'cache', namespace: 'office' },
      spec: {
        nodeName: 'node-1',
        serviceAccountName: 'keeper',
        containers: [{ name: 'c', envFrom: [{ secretRef: { name: 'key' } }] }],
      },
    },
    {
      metadata: { name: 'web', namespace: 'shop' },
      spec: {
        nodeName: 'node-1',
        serviceAccountName: 'robot',
        containers: [
          {
            name: 'c',
            envFrom: [{ secretRef: { name: 'login' } }],
            env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'a' } } }],
          },
        ],
        volumes: [
          { name: 'v', secret: { secretName: 'tls' } },
          { name: 'd', persistentVolumeClaim: { claimName: 'disk' } },
        ],
      },
    },
    {
      metadata: { name: 'plain', namespace: 'shop' },
      spec: {
        nodeName: 'node-1',
        serviceAccountName: 'default',
        containers: [{ name: 'c', envFrom: [{ configMapRef: { name: 'motd' } }] }],
        imagePullSecrets: [{ name: '' }],
      },
    },
  ]
  const API_GROUPS: Record<string, string> = {
    leases: 'coordination.k8s.io',
    csinodes: 'storage.k8s.io',
    deployments: 'apps',
  }

  /** A request is "VERB RESOURCE[/SUBRESOURCE] [NAMESPACE/][NAME] [?FIELD_SELECTOR]", and comes from the kubelet of node-1. */
  function may(request: string): boolean {
    const [words = '', fieldSelector] = request.split(' ?')
    const [verb = '', what = '', where = ''] = words.split(' ')
    const [resource = '', subresource = ''] = what.split('/')
    const [name = '', namespace = ''] = where.split('/').reverse()
    const apiGroup = API_GROUPS[resource] ?? ''
    return nodeMay(
      'node-1',
      requestInfo({ verb, apiGroup, resource, subresource, namespace, name, fieldSelector }),
      pods,
    )
  }

  function expectAnswer(answer: 'allowed' | 'forbidden', requests: readonly string[]): void {
    expectRows(
      (request: string) => (may(request) ? 'allowed' : 'forbidden'),
      requests.map((request) => [request, answer] as const),
    )
  }

  labTest(
    'is a user with the right name and the right group',
    {
      scenario: 'system:node:node-1 with and without the group system:nodes; somebody else in the group; no node name.',
      rule: 'Both are required: the group says that it is a kubelet, and the name says of which node. No node has an empty name.',
      source: 'kubernetes pkg/auth/nodeidentifier/default.go',
    },
    () => {
      const groups = ['system:authenticated', 'system:nodes']
      expect({
        both: nodeNameOf({ name: 'system:node:node-1', groups }),
        'without the group': nodeNameOf({ name: 'system:node:node-1', groups: ['system:authenticated'] }),
        'without the prefix': nodeNameOf({ name: 'node-1', groups }),
        'with another prefix': nodeNameOf({ name: 'system:user:node-1', groups }),
        'with the prefix further back': nodeNameOf({ name: 'x:system:node:node-1', groups }),
        'nothing behind the prefix': nodeNameOf({ name: 'system:node:', groups }),
      }).toEqual({
        both: 'node-1',
        'without the group': undefined,
        'without the prefix': undefined,
        'with another prefix': undefined,
        'with the prefix further back': undefined,
        'nothing behind the prefix': undefined,
      })
    },
  )

  labTest(
    'may change only its own node',
    {
      scenario: 'The kubelet of node-1 registers, reads its node, updates its status, and tries node-2’s.',
      rule: 'A kubelet may create a Node. It may read and change only its own, including the status.',
      source: `${NODE}; plugin/pkg/admission/noderestriction`,
    },
    () => {
      expectAnswer('allowed', [
        'create nodes',
        'get nodes node-1',
        'watch nodes node-1',
        'update nodes node-1',
        'patch nodes/status node-1',
        'update nodes/status node-1',
      ])
      expectAnswer('forbidden', [
        'get nodes node-2',
        'update nodes node-2',
        'update nodes node-12',
        'patch nodes/status node-2',
        'list nodes',
        'watch nodes',
        'deletecollection nodes',
      ])
      noteRule(
        'Of the subresources of a node, only the status is allowed. With nodes/proxy, a kubelet could give orders to others.',
      )
      expectAnswer('forbidden', [
        'create nodes/proxy node-2',
        'create nodes/proxy node-1',
        'get nodes/proxy node-1',
        'update nodes/other node-1',
      ])
    },
  )

  labTest(
    'may update only pods on its node',
    {
      scenario: 'web of shop and cache of office are bound to node-1; web of office and db of shop are not.',
      rule: 'It may create pods. It may get, delete and evict those on its node, and patch or update their status.',
      source: `${NODE}; plugin/pkg/admission/noderestriction`,
    },
    () => {
      expectAnswer('allowed', [
        'create pods shop/',
        'get pods shop/web',
        'delete pods shop/web',
        'delete pods office/cache',
        'patch pods/status shop/web',
        'update pods/status shop/plain',
        'create pods/eviction shop/web',
      ])
      expectAnswer('forbidden', [
        'get pods shop/db',
        'delete pods shop/db',
        'update pods/status shop/db',
        'create pods/eviction shop/db',
      ])
      noteRule('Two pods with the same name in different namespaces are different pods.')
      expectAnswer('forbidden', [
        'get pods office/web',
        'delete pods shop/cache',
        'patch pods/status office/web',
        'create pods/eviction office/web',
      ])
      noteRule('All other verbs and subresources are forbidden, also for its own pods.')
      expectAnswer('forbidden', [
        'update pods shop/web',
        'patch pods shop/web',
        'deletecollection pods shop/',
        'create pods/binding shop/web',
        'create pods/exec shop/web',
        'get pods/exec shop/web',
        'create pods/attach shop/web',
        'delete pods/other shop/web',
        'delete pods/eviction shop/web',
        'create pods/status shop/web',
      ])
      noteRule('A list or watch of pods must select the node of the kubelet.')
      expectAnswer('allowed', [
        'list pods ?spec.nodeName=node-1',
        'watch pods ?spec.nodeName=node-1',
        'watch pods ?status.phase=Running,spec.nodeName=node-1',
      ])
      expectAnswer('forbidden', [
        'list pods',
        'watch pods',
        'watch pods ?spec.nodeName=node-12',
        'watch pods ?spec.nodeName!=node-1',
        'deletecollection pods shop/ ?spec.nodeName=node-1',
      ])
    },
  )

  labTest(
    'may read only secrets that its pods use',
    {
      scenario:
        'Its pods in shop use the secrets login and tls, the config maps settings and motd, and the claim disk. Its pod in office uses the secret key. One pod names a secret "", by mistake.',
      rule: 'A kubelet may get, list and watch, by name, what one of its pods in the same namespace uses. So a compromised node exposes nothing else.',
      source: `${NODE} (the graph of references)`,
    },
    () => {
      expectAnswer('allowed', [
        'get secrets shop/login',
        'watch secrets shop/tls',
        'list secrets shop/tls',
        'get secrets office/key',
        'get configmaps shop/settings',
        'get configmaps shop/motd',
        'get persistentvolumeclaims shop/disk',
      ])
      expectAnswer('forbidden', [
        'get secrets shop/other',
        'get secrets shop/settings',
        'get secrets office/login',
        'get configmaps shop/login',
        'get persistentvolumeclaims shop/other',
      ])
      noteRule('A request without a name is about all objects of the namespace, so it is forbidden.')
      expectAnswer('forbidden', ['list secrets shop/', 'watch secrets shop/', 'watch configmaps shop/'])
      noteRule('A kubelet may only read what its pods use.')
      expectAnswer('forbidden', [
        'update secrets shop/login',
        'patch configmaps shop/settings',
        'delete persistentvolumeclaims shop/disk',
        'create secrets shop/',
      ])
    },
  )

  labTest(
    'gets only tokens for the accounts of its pods',
    {
      scenario:
        'The pods of node-1 run as robot and default of shop, and as keeper of office. Its kubelet asks for tokens.',
      rule: 'With a token, a kubelet could act as the account. So it gets tokens only for accounts of pods on its node.',
      source: `${NODE} (the graph of references)`,
    },
    () => {
      expectAnswer('allowed', [
        'create serviceaccounts/token shop/robot',
        'create serviceaccounts/token shop/default',
        'create serviceaccounts/token office/keeper',
      ])
      expectAnswer('forbidden', [
        'create serviceaccounts/token shop/admin',
        'create serviceaccounts/token office/robot',
        'create serviceaccounts/token shop/',
      ])
      noteRule('With a service account, a kubelet may do nothing but create a token.')
      expectAnswer('forbidden', [
        'get serviceaccounts shop/robot',
        'create serviceaccounts shop/robot',
        'get serviceaccounts/token shop/robot',
        'create serviceaccounts/other shop/robot',
      ])
    },
  )

  labTest(
    'sends its heartbeat, writes events, and reads Services',
    {
      scenario: 'Leases of both nodes; events; services; deployments.',
      rule: 'It may create a Lease or a CSINode, because a creation has no name in the path. All else needs the name of its node.',
      source: NODE,
    },
    () => {
      expectAnswer('allowed', [
        'create leases kube-node-lease/',
        'get leases kube-node-lease/node-1',
        'update leases kube-node-lease/node-1',
        'create csinodes',
        'patch csinodes node-1',
        'delete csinodes node-1',
      ])
      expectAnswer('forbidden', [
        'update leases kube-node-lease/node-2',
        'get leases kube-node-lease/node-2',
        'list leases kube-node-lease/',
        'patch csinodes node-2',
        'get csinodes node-2',
      ])
      noteRule('A kubelet may use Leases only in kube-node-lease.')
      expectAnswer('forbidden', ['update leases kube-system/node-1', 'create leases kube-system/'])
      noteRule('Of the other resources, it may use those in ALWAYS, with the verbs that are listed there.')
      expectAnswer('allowed', ['create events shop/', 'patch events shop/e', 'watch services', 'create tokenreviews'])
      expectAnswer('forbidden', [
        'update services shop/web',
        'list events shop/',
        'get deployments shop/node-1',
        'create deployments shop/',
      ])
    },
  )
})
