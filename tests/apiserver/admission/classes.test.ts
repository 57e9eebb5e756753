/** Names of the admission plugins, and the plugins for StorageClasses and IngressClasses. The texts are those of kube-apiserver 1.32. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { PLUGIN_NAMES } from '#apiserver/given/admission/chain.ts'
import { dynamicAdmission } from '#apiserver/given/extensions/dynamic-admission/extension.ts'
import { MUTATING_POLICIES } from '#apiserver/given/extensions/dynamic-admission/policies/mutating-admission-policy.ts'
import { MUTATING_WEBHOOKS } from '#apiserver/given/extensions/dynamic-admission/webhooks/mutating.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const CLAIMS = 'v1/namespaces/default/persistentvolumeclaims'
const INGRESSES = 'networking.k8s.io/v1/namespaces/default/ingresses'

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  for (const [name, allowVolumeExpansion] of Object.entries({ fixed: undefined, elastic: true })) {
    const body = { metadata: { name }, provisioner: 'x.org/p', allowVolumeExpansion }
    await handler.send('POST', 'storage.k8s.io/v1/storageclasses', body)
    const resources = { requests: { storage: '2Gi' } }
    const spec = { accessModes: ['ReadWriteOnce'], storageClassName: name, volumeName: 'v', resources }
    await handler.send('POST', CLAIMS, { metadata: { name }, spec })
    const status = { phase: 'Bound', capacity: { storage: '2Gi' } }
    await handler.send('PATCH', `${CLAIMS}/${name}/status`, { status })
    await handler.send('POST', CLAIMS, { metadata: { name: `${name}-pending` }, spec })
  }
})
afterAll(() => handler.stop())

const NOT_SUPPORTED =
  'persistentvolumeclaims "fixed" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
const SHRUNK = 'spec.resources.requests.storage: Forbidden: field can not be less than status.capacity'
const IMMUTABLE =
  'spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

it.each([
  ['elastic', { requests: { storage: '5Gi' } }, 200, ''],
  ['elastic', { requests: { storage: '3Gi' } }, 200, ''],
  ['elastic', { requests: { storage: '1Gi' } }, 422, SHRUNK],
  ['fixed', { requests: { storage: '5Gi' } }, 403, NOT_SUPPORTED],
  ['fixed', { requests: { storage: '1Gi' } }, 422, SHRUNK],
  ['fixed', { limits: { storage: '9Gi' } }, 422, IMMUTABLE],
  ['elastic-pending', { requests: { storage: '5Gi' } }, 422, IMMUTABLE],
])('the claim "%s" is resized to %j: %i', async (name, resources, code, message) => {
  const { code: answered, object } = await handler.send('PATCH', `${CLAIMS}/${name}`, { spec: { resources } })
  expect([answered, object.message ?? '']).toEqual([code, expect.stringContaining(message)])
})

it('an Ingress without a class gets the default one', async () => {
  const create = async (name: string, annotations?: object, ingressClassName?: string) => {
    const spec = { ingressClassName, defaultBackend: { service: { name: 's', port: { number: 80 } } } }
    const { object } = await handler.send('POST', INGRESSES, { metadata: { name, annotations }, spec })
    return (object.spec as typeof spec).ingressClassName
  }
  expect(await create('before')).toBeUndefined()
  const annotations = { 'ingressclass.kubernetes.io/is-default-class': 'true' }
  const main = { metadata: { name: 'main', annotations }, spec: { controller: 'x.org/c' } }
  await handler.send('POST', 'networking.k8s.io/v1/ingressclasses', main)
  await handler.seen('networking.k8s.io/v1/ingressclasses/main', () => true)
  expect(await create('after')).toBe('main')
  expect(await create('other', undefined, 'other')).toBe('other')
  expect(await create('old', { 'kubernetes.io/ingress.class': 'nginx' })).toBeUndefined()
})

/** `kube-apiserver --help` lists two more: for pod groups, which are off, and for features that nodes declare. */
const ON_BY_DEFAULT = [
  'NamespaceLifecycle',
  'LimitRanger',
  'ServiceAccount',
  'TaintNodesByCondition',
  'PodSecurity',
  'Priority',
  'DefaultTolerationSeconds',
  'DefaultStorageClass',
  'StorageObjectInUseProtection',
  'PersistentVolumeClaimResize',
  'PodTopologyLabels',
  'RuntimeClass',
  'CertificateApproval',
  'CertificateSigning',
  'ClusterTrustBundleAttest',
  'CertificateSubjectRestriction',
  'DefaultIngressClass',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionWebhook',
  'PodResizeValidator',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionWebhook',
  'ResourceQuota',
]

it('all plugins exist that are on by default in kube-apiserver', () => {
  const { validating } = dynamicAdmission.admission!
  const names = [...PLUGIN_NAMES, MUTATING_POLICIES, MUTATING_WEBHOOKS, ...validating.map(({ name }) => name)]
  expect(names.sort()).toEqual([...ON_BY_DEFAULT, 'NodeRestriction'].sort())
})
