/** PersistentVolumes, their claims and pods, in a simulated cluster with a scheduler. The volumes are real folders. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { startStatefulSetController } from '#controllers/given/stateful-set/controller.ts'
import { PROVISIONER } from '#controllers/given/volumes/claims.ts'
import { startVolumeBinder } from '#controllers/given/volumes/controller.ts'
import { startEphemeralVolumeController } from '#controllers/given/volumes/ephemeral.ts'
import { startClaimProtection, startVolumeProtection } from '#controllers/given/volumes/protection.ts'
import { LOCAL_FOLDER, startLocalFolderProvisioner } from '#controllers/given/volumes/provisioner.ts'
import type { ApiObject, CoreEvent, PersistentVolume, PersistentVolumeClaim, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ResourceName } from '#kit/contracts/controllers.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { CLIENT_PROGRAMS } from '#simulation/programs.ts'
import { addNode, createPartialCluster, MERGE, managerOf } from '../partial-cluster.ts'
import { standInNodes } from './testing/stand-in-nodes.ts'

let cluster: SimulatedCluster
let folder: string
const namespace = 'default'
const create = (resource: ResourceName, object: ApiObject) =>
  cluster.client.create(resources[resource], object, { namespace })
const remove = (resource: ResourceName, name: string) => cluster.client.delete(resources[resource], { namespace, name })
const pass = (seconds: number) => cluster.run(seconds * 1000)
const get = <T>(resource: ResourceName, name: string) => cluster.get<T>(resources[resource], name)!
const list = <T>(resource: ResourceName) => cluster.list<T>(resources[resource])

const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
const podWith = (name: string, claimName: string): ApiObject => ({
  metadata: { name },
  spec: {
    containers: [{ name: 'c', image: 'i:1' }],
    volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }],
  },
})

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'volumes-'))
  cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      statefulset: startStatefulSetController,
      volumebinder: startVolumeBinder,
      ephemeral: startEphemeralVolumeController,
      claimprotection: startClaimProtection,
      volumeprotection: startVolumeProtection,
      provisioner: (context) => startLocalFolderProvisioner(context, folder),
    }),
    'kube-scheduler': CLIENT_PROGRAMS['kube-scheduler'],
    nodes: standInNodes({ bindsPods: false }),
  })
  for (const name of ['n1', 'n2']) {
    const allocatable = { cpu: '4', memory: '8Gi', pods: '10' }
    const node = { metadata: { name, labels: { 'kubernetes.io/hostname': name } }, status: { allocatable } }
    await addNode(cluster, node)
  }
  await pass(2)
})
afterEach(() => rmSync(folder, { recursive: true }))

it('a StatefulSet finds its data again after a restart of the cluster', async () => {
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'c', image: 'i:1' }] } }
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec }]
  const selector = { matchLabels: { app: 'a' } }
  await create('statefulSets', {
    metadata: { name: 'db' },
    spec: { replicas: 2, serviceName: 'db', selector, template, volumeClaimTemplates },
  })
  await pass(10)
  const places = () => {
    const claims = list<PersistentVolumeClaim>('persistentVolumeClaims')
    return claims.map(({ metadata, spec, status }) => [metadata?.name, spec?.volumeName, status?.phase])
  }
  const nodes = () =>
    list<Pod>('pods').map(({ metadata, spec, status }) => [metadata?.name, spec?.nodeName, status?.phase])
  const before = [places(), nodes()]
  expect(before[0]).toEqual([
    ['data-db-0', expect.stringMatching(/^pvc-/), 'Bound'],
    ['data-db-1', expect.stringMatching(/^pvc-/), 'Bound'],
  ])

  for (const component of ['kube-controller-manager', 'kube-scheduler'])
    await cluster.play({ type: 'crash', component, downMs: 0 })
  for (const name of ['db-0', 'db-1']) await remove('pods', name)
  await pass(20)
  expect([places(), nodes()]).toEqual(before)
})

it.each([
  ['dataSource', { dataSource: { kind: 'PersistentVolumeClaim', name: 'original' } }],
  ['volumeMode Block', { volumeMode: 'Block' }],
])('a claim with %s waits with an Event, and gets no empty folder', async (field, fields) => {
  await create('persistentVolumeClaims', { metadata: { name: 'c' }, spec: { ...spec, ...fields } })
  await create('pods', podWith('p', 'c'))
  await pass(5)
  expect(list('persistentVolumes')).toEqual([])
  expect(list<CoreEvent>('events').map(({ message }) => message)).toContainEqual(
    expect.stringContaining(`${field} is not supported`),
  )
})

it('a claim stays while a pod uses it, and then its volume goes with the data', async () => {
  await create('persistentVolumeClaims', { metadata: { name: 'c' }, spec })
  await pass(2)
  expect(get('persistentVolumeClaims', 'c')).toMatchObject({
    metadata: { finalizers: ['kubernetes.io/pvc-protection'] },
    spec: { storageClassName: 'standard' },
    status: { phase: 'Pending' },
  })
  await create('pods', podWith('p', 'c'))
  await pass(5)
  const [volume] = list<PersistentVolume>('persistentVolumes')
  const path = volume?.spec?.hostPath?.path ?? ''
  expect(path).toBe(join(folder, volume?.metadata?.name ?? ''))
  mkdirSync(path)
  writeFileSync(join(path, 'file'), 'data')

  await remove('persistentVolumeClaims', 'c')
  await pass(5)
  expect(get('persistentVolumeClaims', 'c')).toMatchObject({ status: { phase: 'Bound' } })
  expect(existsSync(join(path, 'file'))).toBe(true)
  await remove('pods', 'p')
  // Deleting a folder takes real time, not that of the clock in the test.
  const left = async () => {
    await pass(1)
    return [...readdirSync(folder), ...list('persistentVolumes')]
  }
  await expect.poll(left).toEqual([])
  expect(list('persistentVolumeClaims')).toEqual([])
})

it('a bound claim says since when no pod uses it', async () => {
  const unused = () => get<PersistentVolumeClaim>('persistentVolumeClaims', 'data').status?.conditions?.[0]
  await create('persistentVolumeClaims', { metadata: { name: 'data' }, spec })
  await create('pods', podWith('user', 'data'))
  await pass(10)
  const whileUsed = unused()
  expect(whileUsed).toMatchObject({ type: 'Unused', status: 'False', reason: 'PodUsingPVC' })

  await remove('pods', 'user')
  await pass(10)
  expect(unused()).toMatchObject({ status: 'True', reason: 'NoPodsUsingPVC' })
  expect(Date.parse(unused()!.lastTransitionTime!)).toBeGreaterThan(Date.parse(whileUsed!.lastTransitionTime!))

  await create('pods', podWith('next', 'data'))
  await pass(2)
  expect(unused()).toMatchObject({ status: 'False' })
})

it('a claim grows if its storage class allows it, and never shrinks', async () => {
  const name = 'elastic'
  const provisioner = 'brain-and-muscle/local-folder'
  await create('storageClasses', { metadata: { name }, provisioner, allowVolumeExpansion: true })
  for (const storageClassName of ['standard', name]) {
    await create('persistentVolumeClaims', {
      metadata: { name: storageClassName },
      spec: { ...spec, storageClassName },
    })
    await create('pods', podWith(`with-${storageClassName}`, storageClassName))
  }
  await pass(10)
  const resize = async (claim: string, storage: string) => {
    const body = { spec: { resources: { requests: { storage } } } }
    await cluster.client
      .patch(resources.persistentVolumeClaims, { namespace, name: claim }, MERGE, body)
      .finally(() => pass(5))
  }
  const capacity = (claim: string) =>
    get<PersistentVolumeClaim>('persistentVolumeClaims', claim).status?.capacity?.storage
  await expect(resize('standard', '5Gi')).rejects.toThrow(
    'the storageclass that provisions the pvc must support resize',
  )
  await resize(name, '5Gi')
  expect([capacity('standard'), capacity(name)]).toEqual(['1Gi', '5Gi'])
  await expect(resize(name, '2Gi')).rejects.toThrow('field can not be less than status.capacity')
})

it('a pod goes where its volume is, and waits if there is none', async () => {
  const provisioner = 'kubernetes.io/no-provisioner'
  await create('storageClasses', {
    metadata: { name: 'disks' },
    provisioner,
    volumeBindingMode: 'WaitForFirstConsumer',
  })
  const onNode = { key: 'kubernetes.io/hostname', operator: 'In', values: ['n2'] }
  const volume = (name: string) => ({
    metadata: { name },
    spec: {
      capacity: { storage: '5Gi' },
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'disks',
      local: { path: '/disk' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onNode] }] } },
    },
  })
  for (const name of ['one', 'two']) {
    await create('persistentVolumeClaims', { metadata: { name }, spec: { ...spec, storageClassName: 'disks' } })
    await create('pods', podWith(name, name))
  }
  await create('persistentVolumes', volume('disk-1'))
  await pass(20)
  const nodes = () =>
    list<Pod>('pods')
      .map((pod) => pod.spec?.nodeName)
      .sort()
  expect(nodes()).toEqual(['n2', undefined])
  const waiting = list<Pod>('pods').find((pod) => !pod.spec?.nodeName)
  expect(waiting?.status?.conditions?.[0]?.message).toContain(
    "2 node(s) didn't find available persistent volumes to bind",
  )
  await create('persistentVolumes', volume('disk-2'))
  await pass(20)
  expect(nodes()).toEqual(['n2', 'n2'])
})

it('a pod gets no node if its claim is deleted while the scheduler waits for a volume', async () => {
  const slow = { provisioner: 'example.com/slow', volumeBindingMode: 'WaitForFirstConsumer' }
  await create('storageClasses', { metadata: { name: 'slow' }, ...slow })
  await create('persistentVolumeClaims', { metadata: { name: 'data' }, spec: { ...spec, storageClassName: 'slow' } })
  await create('pods', podWith('web', 'data'))
  await pass(5)
  await remove('persistentVolumeClaims', 'data')
  await pass(20)
  expect(get<Pod>('pods', 'web').spec?.nodeName).toBeUndefined()
  expect(get<Pod>('pods', 'web').status?.conditions?.[0]?.message).toContain('"data" not found')
})

it('a claim gets the free volume that it names only if that fits, whatever its selector says', async () => {
  const asked = {
    fits: { selector: { matchLabels: { no: 'volume' } } },
    size: { resources: { requests: { storage: '100Gi' } } },
    class: { storageClassName: 'fast' },
    access: { accessModes: ['ReadWriteMany'] },
    block: { volumeMode: 'Block' },
  }
  const slow = { storageClassName: 'slow', accessModes: spec.accessModes }
  for (const [name, changes] of Object.entries(asked)) {
    const offered = { ...slow, capacity: { storage: '1Gi' }, hostPath: { path: '/data' } }
    await cluster.client.create(resources.persistentVolumes, { metadata: { name }, spec: offered })
    await create('persistentVolumeClaims', {
      metadata: { name },
      spec: { ...spec, ...slow, volumeName: name, ...changes },
    })
  }
  await pass(2)
  const phaseOf = (name: string) => get<PersistentVolumeClaim>('persistentVolumeClaims', name).status?.phase
  expect(Object.keys(asked).map(phaseOf)).toEqual(['Bound', 'Pending', 'Pending', 'Pending', 'Pending'])
  const events = cluster.list<CoreEvent>(resources.coreEvents).filter(({ reason }) => reason === 'VolumeMismatch')
  expect(new Set(events.map(({ message }) => message))).toEqual(
    new Set([
      'Cannot bind to requested volume "size": requested PV is too small',
      'Cannot bind to requested volume "class": storageClassName does not match',
      'Cannot bind to requested volume "access": incompatible accessMode',
      'Cannot bind to requested volume "block": incompatible volumeMode',
    ]),
  )

  await cluster.client.patch(resources.persistentVolumes, { name: 'size' }, MERGE, {
    spec: { capacity: { storage: '100Gi' } },
  })
  await pass(2)
  expect(phaseOf('size')).toBe('Bound')
})

it('a volume is released if its claim is deleted before the claim has named the volume', async () => {
  const slow = { storageClassName: 'slow', accessModes: spec.accessModes }
  // The claim asks for another volume, so it never names this one.
  const claim = await create('persistentVolumeClaims', {
    metadata: { name: 'c' },
    spec: { ...spec, ...slow, volumeName: 'other' },
  })
  const claimRef = { namespace, name: 'c', uid: claim.metadata.uid }
  await cluster.client.create(resources.persistentVolumes, {
    metadata: { name: 'disk' },
    spec: { ...slow, capacity: { storage: '1Gi' }, hostPath: { path: '/data' }, claimRef },
  })
  await pass(2)
  const phase = () => get<PersistentVolume>('persistentVolumes', 'disk').status?.phase
  expect(phase()).not.toBe('Released')

  await remove('persistentVolumeClaims', 'c')
  await pass(2)
  expect(phase()).toBe('Released')
})

it("a pod gets the claim for its ephemeral volume as soon as its predecessor's claim is gone", async () => {
  await create('persistentVolumeClaims', { metadata: { name: 'web-data' }, spec })
  const volumes = [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec } } }]
  const containers = [{ name: 'c', image: 'i:1' }]
  // It gets no node, so it does not keep the claim.
  const pod = await create('pods', { metadata: { name: 'web' }, spec: { containers, volumes, schedulerName: 'none' } })
  await pass(2)
  await remove('persistentVolumeClaims', 'web-data')
  await pass(2)
  const { metadata } = get<PersistentVolumeClaim>('persistentVolumeClaims', 'web-data')
  expect(metadata.ownerReferences).toMatchObject([{ uid: pod.metadata.uid }])
})

it('a claim that waits for the provisioner gets its volume when its storage class is back', async () => {
  const provisioner = LOCAL_FOLDER
  const annotations = { [PROVISIONER]: provisioner }
  await create('persistentVolumeClaims', {
    metadata: { name: 'c', annotations },
    spec: { ...spec, storageClassName: 'own' },
  })
  await pass(2)
  await cluster.client.create(resources.storageClasses, { metadata: { name: 'own' }, provisioner })
  await pass(2)
  expect(get<PersistentVolumeClaim>('persistentVolumeClaims', 'c').status?.phase).toBe('Bound')
})
