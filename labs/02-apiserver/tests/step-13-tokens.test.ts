/** Step 2.13: tokens that end by themselves. */
import { describe, expect } from 'vitest'
import * as serviceAccountModule from '#apiserver/admission/service-account.ts'
import { TOKEN_MOUNT_PATH } from '#apiserver/admission/service-account.ts'
import type { TokenBinding, TokenClaims } from '#apiserver/auth/token-claims.ts'
import * as tokenClaimsModule from '#apiserver/auth/token-claims.ts'
import type { Container, PodSpec } from '#kit/api/objects.ts'
import { inAnyOrder, withoutEmpty } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { expectRows } from './fixtures.ts'

const { tokenVolume, withTokenVolume } = withFrozenInputs(serviceAccountModule)
const { acceptedAudiences, bindingHolds, claimsFor, userOfClaims } = withFrozenInputs(tokenClaimsModule)

const CLAIMS = 'kubernetes pkg/serviceaccount/claims.go'
const NOW = 1_767_225_600
const API = 'https://kubernetes.default.svc'
const binding: TokenBinding = {
  namespace: 'shop',
  serviceaccount: { name: 'robot', uid: 'account-1' },
  pod: { name: 'web', uid: 'pod-1' },
  node: { name: 'node-1', uid: 'node-uid' },
}
const claims: TokenClaims = {
  aud: [API],
  exp: NOW + 3600,
  iat: NOW,
  iss: API,
  jti: 'token-1',
  'kubernetes.io': binding,
  nbf: NOW,
  sub: 'system:serviceaccount:shop:robot',
}

describe('a token', () => {
  labTest(
    'contains its subject, issuer, audiences and lifetime',
    {
      scenario: 'A token for the account robot of shop and its pod web, for ten minutes, for the audience vault.',
      rule: 'The claims iss, sub, aud, iat, nbf, exp and jti are those of RFC 7519, with times in seconds. The claim kubernetes.io contains the objects to which the token is bound.',
      source: `${CLAIMS} (Claims)`,
    },
    () => {
      const terms = { issuer: API, audiences: ['vault'], expirationSeconds: 600, nowSeconds: NOW, id: 'token-2' }
      expect(claimsFor(binding, terms)).toEqual({ ...claims, aud: ['vault'], exp: NOW + 600, jti: 'token-2' })
    },
  )

  labTest(
    'is valid during its lifetime, with a tolerance of one minute',
    {
      scenario: 'A token that is good from 0 to 3600 s, looked at from two minutes before to two minutes after.',
      rule: 'The token is valid from nbf to exp. Clocks may differ, so 60 seconds are added on both sides.',
      source: `${CLAIMS} (Validate); go-jose jwt.DefaultLeeway`,
    },
    () => {
      const believed = [-120, -61, -60, 0, 3600, 3659, 3661, 3720].filter(
        (seconds) => acceptedAudiences(claims, { issuer: API, audiences: [API], nowSeconds: NOW + seconds }).length > 0,
      )
      expect(believed, 'seconds at which it is accepted').toEqual([-60, 0, 3600, 3659])
      const later = { ...claims, nbf: NOW + 1800 }
      const early = acceptedAudiences(later, { issuer: API, audiences: [API], nowSeconds: NOW + 60 })
      expect(early, 'made at 0 s, good from 1800 s, shown at 60 s').toEqual([])
    },
  )

  labTest(
    'is valid only for its audiences',
    {
      scenario: 'A token for the API and vault, shown to vault, to the API and bank, and to bank alone.',
      rule: 'A receiver could use the token itself. So the token names its audiences, and all others must refuse it.',
      source: 'RFC 7519 §4.1.3; apiserver pkg/authentication/authenticator/audiences.go (Intersect)',
    },
    () => {
      const forBoth = { ...claims, aud: [API, 'vault'] }
      const accepted = (...audiences: string[]) =>
        acceptedAudiences(forBoth, { issuer: API, audiences, nowSeconds: NOW })
      expect({ vault: accepted('vault'), 'bank and the API': accepted('bank', API), bank: accepted('bank') }).toEqual({
        vault: ['vault'],
        'bank and the API': [API],
        bank: [],
      })
      noteRule('The result has all expected audiences that the token names, in the order in which they are expected.')
      expect(accepted('vault', API), 'in the order of who asks').toEqual(['vault', API])
    },
  )

  labTest(
    'of another issuer is not valid',
    {
      scenario: 'The same claims, by https://elsewhere.example.',
      rule: 'The same key may sign tokens for several issuers, so the issuer must be checked, too.',
      source: 'kubernetes pkg/serviceaccount/jwt.go (hasCorrectIssuer)',
    },
    () => {
      const elsewhere = { ...claims, iss: 'https://elsewhere.example' }
      expect(acceptedAudiences(elsewhere, { issuer: API, audiences: [API], nowSeconds: NOW })).toEqual([])
    },
  )
})

describe('what a token is bound to', () => {
  const there = { serviceaccount: { uid: 'account-1' }, pod: { uid: 'pod-1' } }

  labTest(
    'must still exist, with the same uid',
    {
      scenario: 'Account and pod are there; the pod is gone; the account is gone; either was deleted and made again.',
      rule: 'A deleted object may be created again with the same name, but with another uid. The token is not valid for the new one.',
      source: `${CLAIMS} (Validate)`,
    },
    () => {
      expect({
        'both there': bindingHolds(binding, there, NOW),
        'pod gone': bindingHolds(binding, { serviceaccount: there.serviceaccount }, NOW),
        'account gone': bindingHolds(binding, { pod: there.pod }, NOW),
        'another pod': bindingHolds(binding, { ...there, pod: { uid: 'pod-2' } }, NOW),
        'another account': bindingHolds(binding, { ...there, serviceaccount: { uid: 'account-2' } }, NOW),
      }).toEqual({
        'both there': true,
        'pod gone': false,
        'account gone': false,
        'another pod': false,
        'another account': false,
      })
    },
  )

  labTest(
    'counts until one minute after its deletionTimestamp',
    {
      scenario: 'A pod, then its account, with a deletionTimestamp 30 s ahead, 30 s ago, 60 s ago, 61 s ago.',
      rule: 'A terminating pod still needs its token. When the object is gone, the token is not valid any more.',
      source: `${CLAIMS} (Validate)`,
    },
    () => {
      const holdsAt = (seconds: number, kind: 'pod' | 'serviceaccount') => {
        const deletionTimestamp = new Date((NOW + seconds) * 1000).toISOString()
        return bindingHolds(binding, { ...there, [kind]: { ...there[kind], deletionTimestamp } }, NOW)
      }
      for (const kind of ['pod', 'serviceaccount'] as const) {
        const good = [30, -30, -60, -61].filter((seconds) => holdsAt(seconds, kind))
        expect(good, `seconds from now at which the ${kind} may be marked`).toEqual([30, -30, -60])
      }
    },
  )

  labTest(
    'is the account alone, or a secret, or a node',
    {
      scenario: 'Tokens bound to the account only, to a secret, to a node; and the node of a pod, which is gone.',
      rule: 'The object in the token must exist. In the token of a pod, the node is only information, and is not checked.',
      source: `${CLAIMS} (Validate)`,
    },
    () => {
      const { namespace, serviceaccount, node } = binding
      const account = { serviceaccount: there.serviceaccount }
      const secret = { name: 's', uid: 'secret-1' }
      expect({
        'account only': bindingHolds({ namespace, serviceaccount }, account, NOW),
        'secret there': bindingHolds(
          { namespace, serviceaccount, secret },
          { ...account, secret: { uid: 'secret-1' } },
          NOW,
        ),
        'secret gone': bindingHolds({ namespace, serviceaccount, secret }, account, NOW),
        'another secret': bindingHolds(
          { namespace, serviceaccount, secret },
          { ...account, secret: { uid: 'secret-2' } },
          NOW,
        ),
        'node gone': bindingHolds({ namespace, serviceaccount, ...(node && { node }) }, account, NOW),
        'another node': bindingHolds(
          { namespace, serviceaccount, ...(node && { node }) },
          { ...account, node: { uid: 'node-2' } },
          NOW,
        ),
        'the pod’s node gone': bindingHolds(binding, there, NOW),
      }).toEqual({
        'account only': true,
        'secret there': true,
        'secret gone': false,
        'another secret': false,
        'node gone': false,
        'another node': false,
        'the pod’s node gone': true,
      })
      const holdsWith = (found: tokenClaimsModule.FoundObjects) =>
        bindingHolds({ namespace, serviceaccount, node }, { ...account, ...found }, NOW)
      expectRows(holdsWith, [[{ node: { uid: 'node-uid' } }, true]])
      expect(bindingHolds(binding, { ...there, node: { uid: 'node-2' } }, NOW), 'the pod’s node, created again').toBe(
        true,
      )
      noteRule('A secret or a node that was deleted more than a minute ago ends the token, too.')
      const deletionTimestamp = new Date((NOW - 61) * 1000).toISOString()
      expectRows(holdsWith, [[{ node: { uid: 'node-uid', deletionTimestamp } }, false]])
      const deleted = { ...account, secret: { uid: 'secret-1', deletionTimestamp } }
      expect(bindingHolds({ namespace, serviceaccount, secret }, deleted, NOW), 'with a secret deleted 61 s ago').toBe(
        false,
      )
    },
  )
})

describe('the holder of a token', () => {
  labTest(
    'is the account, as a user',
    {
      scenario: 'The token of the pod web on node-1; and one bound to a secret, of which nothing is told.',
      rule: 'The user name is the subject. The groups are those for all service accounts and for those of the namespace. Other data is in extra.',
      source: 'apiserver pkg/authentication/serviceaccount/util.go (ServiceAccountInfo.UserInfo)',
    },
    () => {
      const user = userOfClaims(claims)
      expect({ ...user, groups: inAnyOrder(user.groups) }).toEqual({
        name: 'system:serviceaccount:shop:robot',
        uid: 'account-1',
        groups: ['system:serviceaccounts', 'system:serviceaccounts:shop'],
        extra: {
          'authentication.kubernetes.io/credential-id': ['JTI=token-1'],
          'authentication.kubernetes.io/pod-name': ['web'],
          'authentication.kubernetes.io/pod-uid': ['pod-1'],
          'authentication.kubernetes.io/node-name': ['node-1'],
          'authentication.kubernetes.io/node-uid': ['node-uid'],
        },
      })
      noteRule('extra names the pod and the node, each only if the token does. It does not name a secret.')
      const { namespace, serviceaccount } = binding
      const secret = { name: 's', uid: 'secret-1' }
      const plain = userOfClaims({ ...claims, 'kubernetes.io': { namespace, serviceaccount, secret } })
      expect(plain.extra).toEqual({ 'authentication.kubernetes.io/credential-id': ['JTI=token-1'] })
      const ofNode = userOfClaims({ ...claims, 'kubernetes.io': { namespace, serviceaccount, node: binding.node } })
      expect(ofNode.extra, 'for a token that is bound to a node').toEqual({
        ...plain.extra,
        'authentication.kubernetes.io/node-name': ['node-1'],
        'authentication.kubernetes.io/node-uid': ['node-uid'],
      })
    },
  )
})

describe('a pod’s token', () => {
  const ACCOUNT = 'kubernetes plugin/pkg/admission/serviceaccount/admission.go'
  const mount = { name: 'kube-api-access-1', readOnly: true, mountPath: TOKEN_MOUNT_PATH }
  const volume = tokenVolume('kube-api-access-1')
  /** An empty list means the same as none. */
  const withToken = (spec: Partial<PodSpec>, account = {}) =>
    withoutEmpty(withTokenVolume({ containers: [{ name: 'main' }], ...spec }, account, 'kube-api-access-1')) as PodSpec

  labTest(
    'is mounted into each of its containers',
    {
      scenario: 'A pod with two containers, of which one mounts a disk, and two init containers.',
      rule: 'There is one volume, mounted read-only at the path that client libraries use. It comes after the user’s own volumes.',
      source: `${ACCOUNT} (mountServiceAccountToken)`,
    },
    () => {
      const disk = { name: 'disk', mountPath: '/data' }
      const containers: Container[] = [{ name: 'main', volumeMounts: [disk] }, { name: 'side' }]
      const sent = { initContainers: [{ name: 'init' }, { name: 'load' }], containers, volumes: [{ name: 'disk' }] }
      expect(withToken(sent)).toEqual({
        initContainers: [
          { name: 'init', volumeMounts: [mount] },
          { name: 'load', volumeMounts: [mount] },
        ],
        containers: [
          { name: 'main', volumeMounts: [disk, mount] },
          { name: 'side', volumeMounts: [mount] },
        ],
        volumes: [{ name: 'disk' }, volume],
      })
      expect(withToken({}), 'for a pod without init containers').toEqual({
        containers: [{ name: 'main', volumeMounts: [mount] }],
        volumes: [volume],
      })
    },
  )

  labTest(
    'changes nothing else in a container',
    {
      scenario: 'A container has a command, a variable and a security context.',
      rule: 'The container gets one more mount. All its other fields stay, and so do those of the spec.',
      source: 'kubernetes plugin/pkg/admission/serviceaccount/admission.go (mountServiceAccountToken)',
    },
    () => {
      const container = {
        name: 'main',
        image: 'web:1',
        command: ['serve'],
        env: [{ name: 'A', value: 'b' }],
        securityContext: { runAsNonRoot: true },
      }
      const spec = { nodeName: 'node-1', initContainers: [{ ...container, name: 'init' }], containers: [container] }
      expect(withTokenVolume(spec, {}, 'kube-api-access-abcde')).toMatchObject(spec)
    },
  )

  labTest(
    'does not replace a user’s own mount',
    {
      scenario: 'Containers that mount their own volume at the path; a volume kube-api-access-… that is there already.',
      rule: 'A container that mounts something else at this path stays as it is. A volume that no container needs is not added.',
      source: `${ACCOUNT} (mountServiceAccountToken)`,
    },
    () => {
      const own = {
        name: 'main',
        volumeMounts: [
          { name: 'disk', mountPath: '/data' },
          { name: 'mine', mountPath: TOKEN_MOUNT_PATH },
        ],
      }
      expectRows(withToken, [
        [{ containers: [own] }, { containers: [own] }],
        [
          { initContainers: [own], containers: [own] },
          { initContainers: [own], containers: [own] },
        ],
      ])
      noteRule('Every other container and init container still gets the mount, and then the pod needs the volume.')
      const side = { name: 'side', volumeMounts: [mount] }
      expectRows(withToken, [
        [{ containers: [own, { name: 'side' }] }, { containers: [own, side], volumes: [volume] }],
        [{ containers: [{ name: 'side' }, own] }, { containers: [side, own], volumes: [volume] }],
        [
          { initContainers: [{ name: 'side' }], containers: [own] },
          { initContainers: [side], containers: [own], volumes: [volume] },
        ],
      ])
      noteRule('Only a mount at exactly this path counts.')
      const elsewhere = { name: 'main', volumeMounts: [{ name: 'mine', mountPath: '/var/run/secrets' }] }
      expectRows((spec: PodSpec) => withToken(spec).volumes, [[{ containers: [elsewhere] }, [volume]]])
      noteRule('If the pod has a token volume already, its containers mount that one. It gets no second one.')
      const volumes = [{ name: 'disk' }, { name: 'kube-api-access-0' }]
      const mounted = { name: 'main', volumeMounts: [{ ...mount, name: 'kube-api-access-0' }] }
      expectRows(withToken, [[{ volumes }, { volumes, containers: [mounted] }]])
    },
  )

  labTest(
    'is not mounted if that is disabled',
    {
      scenario: 'automountServiceAccountToken at the pod and at its account: yes, no, nothing.',
      rule: 'The field of the pod counts first, and then that of the account. Without both, the token is mounted.',
      source: `${ACCOUNT} (shouldAutomount)`,
    },
    () => {
      const isMounted = (pod?: boolean, account?: boolean) => {
        const say = (word: boolean | undefined) => word !== undefined && { automountServiceAccountToken: word }
        return withToken({ ...say(pod) }, { ...say(account) }).volumes !== undefined
      }
      expect({
        'nobody says anything': isMounted(),
        'the account says no': isMounted(undefined, false),
        'the pod says yes, the account no': isMounted(true, false),
        'the pod says no, the account yes': isMounted(false, true),
      }).toEqual({
        'nobody says anything': true,
        'the account says no': false,
        'the pod says yes, the account no': true,
        'the pod says no, the account yes': false,
      })
      noteRule('A pod that says no gets neither the volume nor a mount.')
      const refusing = { automountServiceAccountToken: false, containers: [{ name: 'main' }] }
      expectRows(withToken, [[refusing, refusing]])
    },
  )
})
