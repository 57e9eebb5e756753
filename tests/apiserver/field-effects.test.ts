/**
 * Whatever is accepted is acted on, or says that it is not. This goes through all fields of the kinds that
 * docs/compatibility.md lists as working. Each field gets a warning, or only describes its object, or is named in the
 * code that is responsible for its type. The last check finds forgotten fields. That the code does the right thing with
 * a field is up to the tests of its component.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isDisabled } from '#apiserver/given/encoding/disabled-fields.ts'
import { schemaNamed, schemaNameOf, shortNameOf } from '#apiserver/given/schemas/schemas.ts'
import { fieldsWithoutEffect, WITHOUT_EFFECT } from '#apiserver/given/validation/without-effect.ts'
import type { Pod } from '#kit/api/objects.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { kindRows } from './testing/all-kinds.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const apiServer = (...folders: string[]) => folders.map((folder) => `02-apiserver/${folder}`)
const controllers = (...folders: string[]) => folders.map((folder) => `04-controllers/${folder}`)
const SCHEDULER = '03-scheduler'
const KUBELET = '05-kubelet'
const PROXY = '06-kube-proxy'

/**
 * The first match decides. Paths are below `labs/…/given`, `solutions` and `kit/core`; a path also stands for all that
 * begin with it.
 */
const RESPONSIBLE: readonly (readonly [types: RegExp, paths: readonly string[]])[] = [
  [/LabelSelector/, ['api/selectors']],
  [/Deployment/, controllers('deployment')],
  [/ReplicaSet|ReplicationController/, controllers('replicaset')],
  [/DaemonSet/, controllers('daemon-set', 'revisions')],
  [/StatefulSet/, controllers('stateful-set', 'revisions')],
  [/CronJob|JobTemplate/, controllers('cron-job', 'workloads')],
  [/^batch/, [...controllers('job', 'workloads'), ...apiServer('kinds/job')]],
  [/^autoscaling/, controllers('autoscaler')],
  [/^policy/, [...controllers('disruption'), ...apiServer('subresources/eviction', 'counting')]],
  [/^rbac/, [...apiServer('auth'), ...controllers('cluster-roles')]],
  [/ClusterTrustBundleSpec|PodCertificateRequest/, [`${KUBELET}/volumes`]],
  [/^certificates/, controllers('certificates')],
  [/^coordination/, controllers('leader-election')],
  [/^admissionregistration/, apiServer('extensions/dynamic-admission', 'admission/webhooks')],
  [/apiextensions/, apiServer('extensions/custom-resources', 'extensions/dynamic-admission/webhooks/client')],
  [/apiregistration/, apiServer('extensions/aggregation')],
  [/^(node|scheduling)\.|LimitRange|ServiceAccount$/, apiServer('admission')],
  [/ResourceQuota|Scope/, [...apiServer('admission', 'counting'), 'counting']],
  [
    /^storage|PersistentVolume(Claim)?Spec|VolumeNodeAffinity|VolumeResource/,
    [
      ...controllers('volumes'),
      ...apiServer('admission/plugins/storage'),
      `${SCHEDULER}/volumes`,
      `${KUBELET}/volumes`,
    ],
  ],
  [
    /^networking|^discovery|Endpoint|Service(Spec|Port)|ClientIP|SessionAffinity/,
    [PROXY, ...controllers('endpoints', 'cloud'), ...apiServer('services')],
  ],
  [/PodAffinityTerm/, [SCHEDULER, ...apiServer('kinds/pod.ts')]],
  [
    /Affinity|NodeSelector|SchedulingTerm|TopologySpread|Toleration|Taint|NodeSpec/,
    [SCHEDULER, ...controllers('nodes')],
  ],
  [/Namespace/, controllers('namespaces')],
  [/\.(Secret|ConfigMap)$/, [KUBELET, ...apiServer('kinds/config')]],
  [
    /PodSpec/,
    [KUBELET, SCHEDULER, ...apiServer('admission/plugins', 'admission/service-account', 'kinds/pod-defaults')],
  ],
  [/EphemeralVolume/, controllers('volumes')],
  [/^core/, [KUBELET]],
]

/** For people and for other programs. Kubernetes does not act on them either. */
const DESCRIPTIVE = [
  'core.v1.Event',
  'core.v1.ObjectReference',
  'core.v1.PodTemplate',
  'core.v1.PodSchedulingGate.name',
  'core.v1.NodeSpec.externalID',
  'core.v1.NodeSpec.providerID',
  'core.v1.ServiceAccount.secrets',
  'discovery.v1.Endpoint.deprecatedTopology',
  'scheduling.v1.PriorityClass.description',
  'core.v1.VolumeResourceRequirements.limits',
]

/** Their names are put together in the code: `${kind}Probe`. */
const COMPOSED = /\.(liveness|readiness)Probe$/

const sources = ['labs', 'solutions', 'kit/core'].flatMap((root) =>
  listFolder(join(repositoryRoot, root), { recursive: true })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /(?<!\.test)\.ts$/.test(path) && (root !== 'labs' || path.includes('/given/')))
    .map((path) => ({ name: path.replace('/given/', '/'), file: join(repositoryRoot, root, path) })),
)

/** Comments do not count. */
function wordsIn(paths: readonly string[]): Set<string> {
  const files = sources.filter(({ name }) => paths.some((path) => name.startsWith(path)))
  const code = files.map(({ file }) => readFileSync(file, 'utf8').replace(/^\s*(\/\*|\*|\/\/).*/gm, ''))
  return new Set(code.join('\n').match(/\w+/g))
}

function workingKinds(): string[] {
  const page = readFileSync(join(repositoryRoot, 'docs/compatibility.md'), 'utf8')
  const [, table = ''] = /^## Kinds that work$([\s\S]*?)^## /m.exec(page) ?? []
  const names = new Set(table.split('\n').flatMap((row) => row.split('|')[1]?.match(/\w+/g) ?? []))
  names.add('ValidatingAdmissionPolicyBinding').add('MutatingAdmissionPolicyBinding')
  // Other versions of a kind are converted to the stored one.
  const rows = kindRows.filter(({ resource, conversion }) => names.has(resource.kind) && !conversion)
  return rows.map(({ resource }) => schemaNameOf(resource))
}

/** The fields that get no warning and are not descriptive, with all fields inside them. */
function fieldsToRead(): { readonly type: string; readonly field: string }[] {
  const found = []
  const types = new Set(workingKinds())
  for (const name of types) {
    const type = shortNameOf(name)
    for (const [field, schema] of Object.entries(schemaNamed(name)?.fields ?? {})) {
      const isOfAllKinds = ['apiVersion', 'kind', 'metadata', 'status'].includes(field)
      const isDescriptive = DESCRIPTIVE.includes(type) || DESCRIPTIVE.includes(`${type}.${field}`)
      if (isOfAllKinds || isDescriptive || isDisabled(name, field) || WITHOUT_EFFECT[type]?.[field]) continue
      if (field !== 'spec') found.push({ type, field })
      // The keywords of a schema have tests of their own, in custom-resources/.
      if (field !== 'openAPIV3Schema') types.add(schema.type.replace(/^(\[\]|map )/, ''))
    }
  }
  return found
}

it('each field is read by its component, or gets a warning, or only describes', () => {
  const readers = RESPONSIBLE.map(([types, paths]) => ({ types, words: wordsIn(paths) }))
  const fields = fieldsToRead()
  const unread = fields
    .filter(({ type, field }) => !readers.find(({ types }) => types.test(type))?.words.has(field))
    .map(({ type, field }) => `${type}.${field}`)
  expect(fields.length).toBeGreaterThan(500)
  expect(unread.filter((name) => !COMPOSED.test(name))).toEqual([])
})

it('the table of warnings has only fields that exist', () => {
  for (const [type, fields] of Object.entries(WITHOUT_EFFECT)) {
    const schema = schemaNamed(type) ?? schemaNamed(`io.k8s.api.${type}`)
    expect(Object.keys(schema?.fields ?? {}), type).toEqual(expect.arrayContaining(Object.keys(fields)))
  }
})

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterAll(() => handler.stop())

const labels = { app: 'web' }
const pod = (fields: object) => ({ containers: [{ name: 'c', image: 'demo:1' }], ...fields })
const claim = (fields: object) => ({
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Mi' } },
  ...fields,
})
const statefulSet = (fields: object) => ({
  selector: { matchLabels: labels },
  template: { metadata: { labels }, spec: pod({}) },
  ...fields,
})
const collectionOf = (plural: string) => `${plural === 'statefulsets' ? 'apps/' : ''}v1/namespaces/default/${plural}`

it.each<[string, string, object]>([
  [
    'statefulsets',
    'spec.volumeClaimTemplates[0].spec.volumeMode',
    statefulSet({ volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim({ volumeMode: 'Block' }) }] }),
  ],
  [
    'persistentvolumeclaims',
    'spec.dataSourceRef',
    claim({ dataSourceRef: { apiGroup: 'example.com', kind: 'Seed', name: 's' } }),
  ],
  ['persistentvolumeclaims', 'spec.volumeAttributesClassName', claim({ volumeAttributesClassName: 'gold' })],
  [
    'pods',
    'spec.securityContext.fsGroup for PersistentVolumes',
    pod({ securityContext: { fsGroup: 1 }, volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] }),
  ],
  [
    'statefulsets',
    'spec.template.spec.securityContext.fsGroup for PersistentVolumes',
    statefulSet({
      template: { metadata: { labels }, spec: pod({ securityContext: { fsGroup: 1 } }) },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim({}) }],
    }),
  ],
])('%s: %s is accepted with a warning', async (plural, field, spec) => {
  const { code, warnings } = await handler.send('POST', `${collectionOf(plural)}?dryRun=All`, {
    metadata: { name: 'x' },
    spec,
  })
  expect(code).toBe(201)
  expect(warnings).toContain(`this cluster does not implement ${field}: see docs/compatibility.md`)
})

it('values that ask for what the cluster does anyway get no warning', () => {
  const volumeMounts = [{ name: 'v', mountPath: '/v', mountPropagation: 'None', recursiveReadOnly: 'Disabled' }]
  const spec = { hostUsers: true, os: { name: 'linux' }, containers: [{ name: 'c', volumeMounts }] }
  expect(fieldsWithoutEffect({ apiVersion: 'v1', kind: 'Pod', spec })).toEqual([])
})

it.each([
  ['File', ['spec.hostPath.type']],
  ['Directory', []],
  ['DirectoryOrCreate', []],
  ['', []],
])('the hostPath type "%s" of a PersistentVolume gets the warnings %j', (type, fields) => {
  const spec = { hostPath: { path: '/data', type } }
  expect(fieldsWithoutEffect({ apiVersion: 'v1', kind: 'PersistentVolume', spec })).toEqual(fields)
})

it('the label keys of pod affinity become requirements of its selector (KEP-3633)', async () => {
  const term = { topologyKey: 'zone', labelSelector: {}, matchLabelKeys: ['app', 'unset'], mismatchLabelKeys: ['team'] }
  const spec = pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } })
  const metadata = { name: 'x', labels: { app: 'web', team: 'a' } }
  const { object } = await handler.send('POST', `${collectionOf('pods')}?dryRun=All`, { metadata, spec })
  const [stored] = (object as Pod).spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  expect(stored?.labelSelector?.matchExpressions).toEqual([
    { key: 'app', operator: 'In', values: ['web'] },
    { key: 'team', operator: 'NotIn', values: ['a'] },
  ])
})
