/**
 * Answers of kube-apiserver 1.32 to one change of an object. The objects are those of `npm run compat -- --server URL`, which compares many
 * more changes. The differences that it found, and that are fixed, are tested here.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ApiObject } from '#kit/api/objects.ts'
import { type Change, otherValuesOf, withChange } from '../recordings/requests/changes.ts'
import { allCases, caseOf } from '../recordings/requests/scenarios.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterAll(() => handler?.stop())

const FIXED = 'field is immutable'
const NO_NAME =
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character"

/** Each error of the answer, or "". */
function errorsIn({ code, object }: { code: number; object: ApiObject }): string {
  const { details, message } = object as {
    details?: { causes?: { field: string; message: string }[] }
    message?: string
  }
  if (code < 400) return ''
  return details?.causes?.map((cause) => `${cause.field}: ${cause.message}`).join('\n') ?? message ?? ''
}

describe('a new object', () => {
  it.each<[kind: string, change: Change, errors: string]>([
    [
      'v1 Pod',
      { 'spec.containers.0.envFrom.0': null },
      'spec.containers[0].envFrom: Invalid value: "": must specify one of',
    ],
    ['v1 Pod', { 'spec.initContainers.0.restartPolicy': 'Often' }, 'restartPolicy: Unsupported value: "Often"'],
    ['v1 Pod', { 'spec.containers.0.env.2.valueFrom.configMapKeyRef.name': null }, `Invalid value: "": ${NO_NAME}`],
    [
      'v1 Pod',
      { 'spec.containers.0.securityContext.privileged': true },
      'cannot set `allowPrivilegeEscalation` to false',
    ],
    [
      'v1 Pod',
      { 'spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.0.podAffinityTerm': null },
      'podAffinityTerm.topologyKey: Required value: can not be empty',
    ],
    [
      'v1 PodTemplate',
      { 'template.spec.containers.0.image': null },
      'template.spec.containers[0].image: Required value',
    ],
    ['v1 Node', { 'spec.taints.0.key': 'Not_Valid!' }, 'metadata.taints[0].key: Invalid value: "Not_Valid!"'],
    [
      'v1 PersistentVolume',
      { 'spec.capacity.storage': '0' },
      'spec.capacity[storage]: Invalid value: "0": must be greater',
    ],
    [
      'v1 PersistentVolumeClaim',
      { 'spec.resources.requests.storage': '0' },
      'spec.resources[storage]: Invalid value: "0"',
    ],
    [
      'v1 Service',
      { 'spec.type': 'ClusterIP' },
      "spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'",
    ],
    [
      'apps/v1 DaemonSet',
      { 'spec.updateStrategy.rollingUpdate.maxSurge': 1 },
      'may not be set when maxUnavailable is non-zero',
    ],
    ['apps/v1 StatefulSet', { 'spec.template.spec.containers.0.image': null }, 'containers[0].image: Required value'],
    ['apps/v1 StatefulSet', { 'metadata.name': 'a.b' }, 'metadata.name: Invalid value: "a.b": must not contain dots'],
    [
      'batch/v1 Job',
      { 'spec.podFailurePolicy.rules.0.onExitCodes.containerName': 'b' },
      'must be one of the container',
    ],
    [
      'batch/v1 CronJob',
      { 'spec.jobTemplate.spec.completions': null },
      'spec.jobTemplate.spec.completions: Required value: when',
    ],
    [
      'autoscaling/v2 HorizontalPodAutoscaler',
      { 'spec.metrics.0.resource.target': null },
      'must specify a metric target type',
    ],
    [
      'networking.k8s.io/v1 Ingress',
      { 'spec.rules.0.http.paths.0.backend': null },
      'resource or service backend is required',
    ],
    ['discovery.k8s.io/v1 EndpointSlice', { 'endpoints.0.addresses.0': '::1' }, 'must be an IPv4 address'],
    ['storage.k8s.io/v1 VolumeAttachment', { 'spec.source': null }, 'must specify exactly one of inlineVolumeSpec'],
    [
      'certificates.k8s.io/v1 CertificateSigningRequest',
      { 'spec.signerName': 'me' },
      'must be a fully qualified domain and path',
    ],
    ['apiregistration.k8s.io/v1 APIService', { 'spec.versionPriority': 0 }, 'must be positive and less than 1000'],
    ['v1 Pod', { 'spec.volumes.6.projected.sources.1.configMap.items.0.path': 'a' }, 'conflicting duplicate paths'],
    ['v1 Pod', { 'spec.containers.0.resources.limits.memory': '1K' }, "unable to parse quantity's suffix"],
    ['v1 Pod', { 'spec.containers.0.resources.limits.memory': '1GB' }, 'quantities must match the regular expression'],
    ['v1 ConfigMap', { 'metadata.finalizers': ['mine'] }, 'name is neither a standard finalizer name nor'],
  ])('%s %j', async (kind, change, errors) => {
    const { collection, object } = caseOf(kind)
    const answer = errorsIn(await handler.send('POST', `${collection}?dryRun=All`, withChange(object, change)))
    expect(answer).toContain(errors)
    if (errors === '') expect(answer).toBe('')
  })
})

describe('an update', () => {
  it.each<[kind: string, change: Change, errors: string]>([
    [
      'v1 ConfigMap',
      { 'metadata.name': null },
      'the name of the object (x based on URL) was undeterminable: name must be provided',
    ],
    ['v1 ConfigMap', { 'metadata.name': 'y' }, 'the name of the object (y) does not match the name on the URL (x)'],
    ['v1 Pod', { 'spec.activeDeadlineSeconds': 200 }, 'must be less than or equal to previous value'],
    ['v1 Pod', { 'spec.activeDeadlineSeconds': null }, 'must not update from a positive integer to nil value'],
    [
      'v1 Pod',
      { 'spec.tolerations.0.key': 'other' },
      'spec.tolerations: Forbidden: existing toleration can not be modified',
    ],
    ['v1 Pod', { 'spec.tolerations.0.tolerationSeconds': null }, ''],
    [
      'v1 Pod',
      { 'spec.initContainers': null },
      'spec.initContainers: Forbidden: pod updates may not add or remove containers',
    ],
    ['v1 Pod', { 'spec.priority': null }, ''],
    ['v1 Node', { 'spec.providerID': null }, 'spec.providerID: Invalid value: null: field cannot be cleared'],
    [
      'v1 PersistentVolume',
      { 'spec.hostPath.path': '/other' },
      'spec.persistentvolumesource is immutable after creation',
    ],
    ['apps/v1 StatefulSet', { 'spec.serviceName': 'other' }, `spec.serviceName: Invalid value: "other": ${FIXED}`],
    ['apps/v1 ControllerRevision', { 'data.a': 'c' }, FIXED],
    ['batch/v1 Job', { 'spec.completions': 4 }, 'can only be modified in tandem with spec.parallelism'],
    ['batch/v1 Job', { 'spec.completions': 4, 'spec.parallelism': 4 }, ''],
    [
      'networking.k8s.io/v1 IngressClass',
      { 'spec.controller': 'example.org/other' },
      `spec.controller: Invalid value: "example.org/other": ${FIXED}`,
    ],
    ['node.k8s.io/v1 RuntimeClass', { handler: 'other' }, `handler: Invalid value: null: ${FIXED}`],
    [
      'policy/v1 PodDisruptionBudget',
      { 'metadata.resourceVersion': null },
      'metadata.resourceVersion: Invalid value: 0: must be specified',
    ],
    ['storage.k8s.io/v1 CSIStorageCapacity', { storageClassName: 'other' }, FIXED],
    ['rbac.authorization.k8s.io/v1 RoleBinding', { roleRef: null }, `roleRef: Invalid value: null: ${FIXED}`],
    ['v1 PersistentVolume', { 'spec.nodeAffinity': null }, `nodeAffinity: Invalid value: null: ${FIXED}`],
    ['v1 PersistentVolumeClaim', { 'spec.volumeName': null }, 'spec: Forbidden: spec is immutable after creation'],
    [
      'v1 Service',
      { 'spec.loadBalancerClass': 'example.org/b' },
      'spec.loadBalancerClass: Invalid value: "example.org/b"',
    ],
  ])('of %s with %j', async (kind, change, errors) => {
    const { collection, object } = caseOf(kind)
    await handler.send('POST', collection, object)
    const path = `${collection}/${object.metadata?.name}`
    const { object: stored } = await handler.send('GET', path)
    const answer = errorsIn(await handler.send('PUT', `${path}?dryRun=All`, withChange(stored, change)))
    expect(answer).toContain(errors)
    if (errors === '') expect(answer).toBe('')
  })
})

const maps = 'v1/namespaces/default/configmaps'

it.each([
  ['POST', `${maps}?dryRun=all`, 'dryRun: Unsupported value: ["all"]: supported values: "All"'],
  ['POST', `${maps}?fieldValidation=strict`, 'fieldValidation: Unsupported value: "strict": supported values: ""'],
  ['POST', `${maps}/x`, 'the server does not allow this method on the requested resource'],
  ['PUT', maps, 'the server does not allow this method on the requested resource'],
  [
    'GET',
    `${maps}?labelSelector=app%3D_`,
    'values[0][app]: Invalid value: "_": a valid label must be an empty string or',
  ],
  ['GET', `${maps}?labelSelector=-a`, 'Invalid value: "-a": name part must consist of alphanumeric characters'],
])('%s %s is refused', async (method, path, error) => {
  expect(
    errorsIn(await handler.send(method, path, method === 'GET' ? undefined : { metadata: { name: 'y' } })),
  ).toContain(error)
})

it('a dry run shows the addresses that a Service would get, and allocates none', async () => {
  const service = { metadata: { name: 'dry' }, spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30_500 }] } }
  for (const path of ['v1/namespaces/default/services?dryRun=All', 'v1/namespaces/default/services?dryRun=All']) {
    const { code, object } = await handler.send('POST', path, service)
    expect([code, object.spec]).toMatchObject([201, { clusterIP: expect.stringMatching(/^10\.96\./) }])
  }
})

it('an update that changes only the order of fields is none', async () => {
  const path = `${maps}/order`
  await handler.send('POST', maps, { metadata: { name: 'order' }, data: { a: '1', b: '2' }, immutable: false })
  const { object } = await handler.send('GET', path)
  const reversed = Object.fromEntries(Object.entries(object).reverse())
  expect((await handler.send('PUT', path, reversed)).object).toEqual(object)
})

it('a claim that wants no storage class can be given a volume', async () => {
  const claims = 'v1/namespaces/default/persistentvolumeclaims'
  const spec = { storageClassName: '', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  await handler.send('POST', claims, { metadata: { name: 'manual' }, spec })
  const { code, object } = await handler.send('PATCH', `${claims}/manual`, { spec: { volumeName: 'pv-1' } })
  expect([code, object.spec]).toMatchObject([200, { storageClassName: '', volumeName: 'pv-1' }])
  const other = await handler.send('PATCH', `${claims}/manual`, { spec: { storageClassName: 'fast' } })
  expect(errorsIn(other)).toContain('spec: Forbidden: spec is immutable after creation')
})

it('an update that removes the last finalizer of a deleted object answers with what is left', async () => {
  const path = `${maps}/held`
  await handler.send('POST', maps, { metadata: { name: 'held', finalizers: ['example.org/a'] } })
  await handler.send('DELETE', path)
  const { code, object } = await handler.send('PATCH', path, { metadata: { finalizers: null } })
  expect([code, object.metadata?.finalizers]).toEqual([200, undefined])
  expect((await handler.send('GET', path)).code).toBe(404)
})

it('whoever deletes a Job and not its pods is warned', async () => {
  const { collection, object } = caseOf('batch/v1 Job')
  const path = `${collection}/kept`
  await handler.send('POST', collection, { ...object, metadata: { name: 'kept' } })
  const warnings = async (body?: object) => (await handler.send('DELETE', `${path}?dryRun=All`, body)).warnings
  expect(await warnings()).toEqual([expect.stringContaining('child pods are preserved by default')])
  expect(await warnings({ propagationPolicy: 'Background' })).toEqual([])
})

describe('a pod that is probably wrong gets a warning:', () => {
  it.each<[change: Change, warning: string]>([
    [{ 'spec.containers.0.resources.requests.memory': '100m' }, 'fractional byte value "100m" is invalid'],
    [{ 'spec.containers.0.env.1.name': 'A' }, 'spec.containers[0].env[1]: hides previous definition of "A"'],
    [{ 'spec.topologySpreadConstraints.0.labelSelector': null }, 'a null labelSelector results in matching no pod'],
    [{ 'spec.imagePullSecrets': [{ name: 'a' }, { name: 'a' }] }, 'spec.imagePullSecrets[1].name: duplicate name "a"'],
  ])('%j', async (change, warning) => {
    const { collection, object } = caseOf('v1 Pod')
    const send = (sent: ApiObject) => handler.send('POST', `${collection}?dryRun=All`, sent)
    const before = (await send(object)).warnings.length
    const { warnings } = await send(withChange(object, change))
    expect(warnings).toHaveLength(before + 1)
    expect(warnings.join()).toContain(warning)
  })
})

it.each([
  [{}, {}, 'duplicate'],
  [{ hostPort: 80 }, {}, 'overlapping'],
  [{ hostPort: 80 }, { hostPort: 80, hostIP: '10.0.0.1' }, 'dangerously ambiguous'],
  [{ hostPort: 80 }, { hostPort: 81 }, undefined],
])('a container port with both %j and %j gets the warning: %s', async (one, other, clash) => {
  const ports = [one, other].map((host) => ({ containerPort: 80, ...host }))
  const pod = { metadata: { name: 'ports' }, spec: { containers: [{ name: 'c', image: 'demo:1', ports }] } }
  const warning = `spec.containers[0].ports[1]: ${clash} port definition with spec.containers[0].ports[0]`
  const answer = await handler.send('POST', `${caseOf('v1 Pod').collection}?dryRun=All`, pod)
  expect(answer).toMatchObject({ code: 201, warnings: clash ? [warning] : [] })
})

it('server-side apply names the variable whose value is not a string', async () => {
  const containers = [{ name: 'c', image: 'demo:1', env: [{ name: 'PORT', value: 8080 }] }]
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'typed' }, spec: { containers } }
  const { object } = await handler.send('APPLY', `${caseOf('v1 Pod').collection}/typed?fieldManager=helm`, pod)
  expect(object).toMatchObject({
    message: expect.stringContaining('.spec.containers[name="c"].env[name="PORT"].value: expected string, got 8080'),
  })
})

it('no object that lacks a field is an internal error', async () => {
  const failures: string[] = []
  for (const { object, collection } of allCases()) {
    const path = `${collection}/${object.metadata?.name}`
    await handler.send('POST', collection, object)
    const { object: stored } = await handler.send('GET', path)
    for (const change of otherValuesOf(object)) {
      // Deeper ones are for `npm run compat`.
      const [[field, value] = ['', '']] = Object.entries(change)
      if (value !== null || field.split('.').length > 2) continue
      const { code, object: answer } = await handler.send('PUT', `${path}?dryRun=All`, withChange(stored, change))
      if (code >= 500) failures.push(`${object.kind} ${JSON.stringify(change)}: ${answer.message}`)
    }
  }
  expect(failures).toEqual([])
})
