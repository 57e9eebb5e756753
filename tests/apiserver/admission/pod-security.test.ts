/** Pod Security: the checks of each level, and the labels of a namespace. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { findingsIn, type Level } from '#apiserver/given/admission/pod-security/pod-security.ts'
import type { PodSpec } from '#kit/api/objects.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

type Container = PodSpec['containers'][number]
const hardened = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  runAsNonRoot: true,
  seccompProfile: { type: 'RuntimeDefault' },
}

function pod(
  securityContext: Container['securityContext'],
  more: Partial<PodSpec> = {},
  container: object = {},
): PodSpec {
  return { containers: [{ name: 'web', image: 'web', securityContext, ...container } as Container], ...more }
}

function findings(level: Level, spec: PodSpec, version = 'latest', annotations = {}): string[] {
  return findingsIn({ metadata: { annotations }, spec }, { level, version }).map(
    ({ reason, detail }) => `${reason} (${detail})`,
  )
}

it('accepts a hardened pod at every level, and an ordinary one at baseline', () => {
  expect(findings('restricted', pod(hardened))).toEqual([])
  expect(findings('baseline', pod(undefined))).toEqual([])
  expect(findings('restricted', pod(undefined))).toEqual([
    'allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false)',
    'unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"])',
    'runAsNonRoot != true (pod or container "web" must set securityContext.runAsNonRoot=true)',
    'seccompProfile (pod or container "web" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
  ])
})

it('forbids another host in probes and hooks, from the standard of 1.34 on', () => {
  const probing = pod(undefined, {}, { livenessProbe: { tcpSocket: { host: 'db', port: 1 } } })
  expect(findings('baseline', probing)).toEqual([
    'probe or lifecycle host (container "web" uses probe or lifecycle host "db")',
  ])
  expect(findings('baseline', probing, 'v1.33')).toEqual([])
})

it('lets a pod in a user namespace run as root, and only at baseline unmask /proc', () => {
  const root = { ...hardened, runAsNonRoot: false, runAsUser: 0 }
  expect(findings('restricted', pod(root, { hostUsers: false }))).toEqual([])
  expect(findings('restricted', pod(root, { hostUsers: false }), 'v1.34')).toHaveLength(2)
  const unmasked = pod({ ...hardened, procMount: 'Unmasked' }, { hostUsers: false })
  expect(findings('baseline', unmasked)).toEqual([])
  expect(findings('restricted', unmasked)).toEqual([expect.stringMatching(/^procMount/)])
})

it('allows image volumes at restricted', () => {
  expect(findings('restricted', pod(hardened, { volumes: [{ name: 'a', image: { reference: 'b' } }] }))).toEqual([])
})

it.each<[PodSpec, string]>([
  [
    pod({ appArmorProfile: { type: 'Unconfined' } }),
    'forbidden AppArmor profile (container "web" must not set AppArmor profile type to "Unconfined")',
  ],
  [
    pod({ capabilities: { add: ['SYS_ADMIN', 'CHOWN', 'NET_ADMIN'] } }),
    'non-default capabilities (container "web" must not include "NET_ADMIN", "SYS_ADMIN" in securityContext.capabilities.add)',
  ],
  [pod({}, { hostNetwork: true, hostPID: true }), 'host namespaces (hostNetwork=true, hostPID=true)'],
  [pod({}, { volumes: [{ name: 'root', hostPath: { path: '/' } }] }), 'hostPath volumes (volume "root")'],
  [pod({}, {}, { ports: [{ containerPort: 80, hostPort: 80 }] }), 'hostPort (container "web" uses hostPort 80)'],
  [pod({ privileged: true }), 'privileged (container "web" must not set securityContext.privileged=true)'],
  [pod({ procMount: 'Unmasked' }), 'procMount (container "web" must not set securityContext.procMount to "Unmasked")'],
  [
    pod({ seLinuxOptions: { type: 'spc_t', user: 'me' } }),
    'seLinuxOptions (container "web" set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set)',
  ],
  [
    pod({}, { securityContext: { seccompProfile: { type: 'Unconfined' } } }),
    'seccompProfile (pod must not set securityContext.seccompProfile.type to "Unconfined")',
  ],
  [
    pod({}, { securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '1' }] } }),
    'forbidden sysctls (kernel.msgmax)',
  ],
  [
    pod({}, { securityContext: { windowsOptions: { hostProcess: true } } }),
    'hostProcess (pod must not set securityContext.windowsOptions.hostProcess=true)',
  ],
])('baseline refuses %j', (spec, finding) => {
  expect(findings('baseline', spec)).toEqual([finding])
  expect(findings('privileged', spec)).toEqual([])
})

it.each<[PodSpec, string]>([
  [
    pod(hardened, { volumes: [{ name: 'a', hostPath: { path: '/' } }] }),
    'restricted volume types (volume "a" uses restricted volume type "hostPath")',
  ],
  [
    pod({ ...hardened, capabilities: { drop: ['ALL'], add: ['CHOWN'] } }),
    'unrestricted capabilities (container "web" must not include "CHOWN" in securityContext.capabilities.add)',
  ],
  [pod({ ...hardened, runAsUser: 0 }), 'runAsUser=0 (container "web" must not set runAsUser=0)'],
  [
    pod({ ...hardened, runAsNonRoot: false }),
    'runAsNonRoot != true (container "web" must not set securityContext.runAsNonRoot=false)',
  ],
])('restricted refuses %j', (spec, finding) => {
  expect(findings('restricted', spec)).toEqual([finding])
})

it('checks as the named version did', () => {
  const sysctls = pod({}, { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_fin_timeout', value: '1' }] } })
  expect(findings('baseline', sysctls, 'v1.28')).toHaveLength(1)
  expect(findings('baseline', sysctls, 'v1.29')).toEqual([])
  const windows = pod({ runAsNonRoot: true }, { os: { name: 'windows' } })
  expect(findings('restricted', windows, 'v1.24')).toHaveLength(3)
  expect(findings('restricted', windows, 'v1.25')).toEqual([])
})

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
})
afterAll(() => handler.stop())

const LABEL = 'pod-security.kubernetes.io'
const privileged = { privileged: true }
const message = 'privileged (container "web" must not set securityContext.privileged=true)'
const createPod = (namespace: string, name: string, context?: object) =>
  handler.send('POST', `v1/namespaces/${namespace}/pods`, { metadata: { name }, spec: pod(context) })

it('enforces the level of the namespace, and warns about templates', async () => {
  const labels = {
    [`${LABEL}/enforce`]: 'baseline',
    [`${LABEL}/enforce-version`]: 'v1.32',
    [`${LABEL}/warn`]: 'baseline',
  }
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'shop', labels } })
  expect((await createPod('shop', 'web')).code).toBe(201)
  expect(await createPod('shop', 'root', privileged)).toMatchObject({
    code: 403,
    object: { message: `pods "root" is forbidden: violates PodSecurity "baseline:v1.32": ${message}` },
  })
  const template = { metadata: { labels: { a: 'b' } }, spec: pod(privileged) }
  const spec = { selector: { matchLabels: { a: 'b' } }, template }
  const created = await handler.send('POST', 'apps/v1/namespaces/shop/deployments', { metadata: { name: 'web' }, spec })
  expect(created).toMatchObject({ code: 201, warnings: [`would violate PodSecurity "baseline:latest": ${message}`] })
})

it('names the pods that violate a new level', async () => {
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'old' } })
  for (const name of ['a', 'b']) {
    await createPod('old', name, privileged)
    await handler.seen(`v1/namespaces/old/pods/${name}`, () => true)
  }
  const label = (level: string) =>
    handler.send('PATCH', 'v1/namespaces/old', { metadata: { labels: { [`${LABEL}/enforce`]: level } } })
  expect(await label('baseline')).toMatchObject({
    code: 200,
    warnings: [
      'existing pods in namespace "old" violate the new PodSecurity enforce level "baseline:latest"',
      'a (and 1 other pod): privileged',
    ],
  })
  expect((await label('safe')).object.message).toBe(
    `Namespace "old" is invalid: metadata.labels[${LABEL}/enforce]: Invalid value: "safe": must be one of privileged, baseline, restricted`,
  )
})
