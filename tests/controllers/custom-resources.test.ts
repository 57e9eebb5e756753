/** Custom resources as owners and as dependents, and in their namespace. */
import { beforeEach, describe, expect, it } from 'vitest'
import { startGarbageCollector } from '#controllers/given/garbage/controller.ts'
import { startNamespaceController } from '#controllers/given/namespaces/controller.ts'
import { startQuotaController } from '#controllers/given/quota/controller.ts'
import type { Namespace } from '#kit/api/objects.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { DEFINITIONS, widgetDefinition } from '../apiserver/testing/definitions.ts'
import { createPartialCluster, managerOf, read, send } from '../partial-cluster.ts'

const WIDGETS = '/apis/example.com/v1/namespaces/shop/widgets'
const MAPS = '/api/v1/namespaces/shop/configmaps'

let cluster: SimulatedCluster
const create = (path: string, body: object) => send(cluster, 'POST', path, body)
const pass = (seconds: number) => cluster.run(seconds * 1000)

beforeEach(async () => {
  cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      garbagecollector: startGarbageCollector,
      namespace: startNamespaceController,
      resourcequota: startQuotaController,
    }),
  })
  await create(`/apis/${DEFINITIONS}`, widgetDefinition())
  await create('/api/v1/namespaces', { metadata: { name: 'shop' } })
  await pass(2)
})

it('deletes what a deleted custom resource owned', async () => {
  const { metadata } = await create(WIDGETS, { metadata: { name: 'a' } })
  const owner = { apiVersion: 'example.com/v1', kind: 'Widget', name: 'a', uid: metadata.uid }
  await create(MAPS, { metadata: { name: 'owned', ownerReferences: [owner] } })
  await pass(5)
  expect(await read(cluster, `${MAPS}/owned`)).toBeDefined()
  await send(cluster, 'DELETE', `${WIDGETS}/a`)
  await pass(5)
  expect(await read(cluster, `${MAPS}/owned`)).toBeUndefined()
})

describe('a custom resource that another one owns', () => {
  const remove = (propagationPolicy: string) => send(cluster, 'DELETE', `${WIDGETS}/owner`, { propagationPolicy })

  beforeEach(async () => {
    const { metadata } = await create(WIDGETS, { metadata: { name: 'owner' } })
    const owner = { apiVersion: 'example.com/v1', kind: 'Widget', name: 'owner', uid: metadata.uid }
    const ownerReferences = [{ ...owner, blockOwnerDeletion: true }]
    await create(WIDGETS, { metadata: { name: 'owned', ownerReferences } })
    await pass(5)
  })

  it.each(['Background', 'Foreground'])('is deleted with its owner: %s', async (policy) => {
    await remove(policy)
    await pass(10)
    expect(await read(cluster, `${WIDGETS}/owned`)).toBeUndefined()
    expect(await read(cluster, `${WIDGETS}/owner`)).toBeUndefined()
  })

  it('stays without its owner: Orphan', async () => {
    await remove('Orphan')
    await pass(10)
    expect(await read(cluster, `${WIDGETS}/owner`)).toBeUndefined()
    expect((await read(cluster, `${WIDGETS}/owned`))?.metadata).not.toHaveProperty('ownerReferences')
  })
})

it('deletes what the objects of a deleted definition owned', async () => {
  const { metadata } = await create(WIDGETS, { metadata: { name: 'a' } })
  const owner = { apiVersion: 'example.com/v1', kind: 'Widget', name: 'a', uid: metadata.uid }
  await create(MAPS, { metadata: { name: 'owned', ownerReferences: [owner] } })
  await pass(5)
  await send(cluster, 'DELETE', `/apis/${DEFINITIONS}/widgets.example.com`)
  await pass(5)
  expect(await read(cluster, `${MAPS}/owned`)).toBeUndefined()
})

it('follows a definition whose version changes', async () => {
  const { spec } = widgetDefinition()
  const change = async (versions: object[]) => {
    await send(cluster, 'PATCH', `/apis/${DEFINITIONS}/widgets.example.com`, { spec: { versions } })
    await pass(5)
  }
  const [v1] = spec.versions
  await change([
    { ...v1, storage: false },
    { ...v1, name: 'v2' },
  ])
  await change([
    { ...v1, served: false, storage: false },
    { ...v1, name: 'v2' },
  ])
  const widgets = WIDGETS.replace('v1', 'v2')
  const { metadata } = await create(widgets, { metadata: { name: 'a' } })
  const owner = { apiVersion: 'example.com/v2', kind: 'Widget', name: 'a', uid: metadata.uid }
  await create(widgets, { metadata: { name: 'owned', ownerReferences: [owner] } })
  await pass(5)
  await send(cluster, 'DELETE', `${widgets}/a`)
  await pass(5)
  expect(await read(cluster, `${widgets}/owned`)).toBeUndefined()
})

describe('a namespace that is being deleted', () => {
  const remove = () => send(cluster, 'DELETE', '/api/v1/namespaces/shop')

  it('takes its custom resources with it', async () => {
    await create(WIDGETS, { metadata: { name: 'a' } })
    await remove()
    await pass(20)
    expect(await read(cluster, '/api/v1/namespaces/shop')).toBeUndefined()
    expect(await read(cluster, `${WIDGETS}/a`)).toBeUndefined()
  })

  it('waits for the finalizers of its custom resources, and says so', async () => {
    await create(WIDGETS, { metadata: { name: 'held', finalizers: ['example.com/hold'] } })
    await create(WIDGETS, { metadata: { name: 'free' } })
    await create(MAPS, { metadata: { name: 'a' } })
    await remove()
    await pass(20)
    expect(await read(cluster, `${WIDGETS}/free`)).toBeUndefined()
    expect(await read(cluster, `${MAPS}/a`)).toBeUndefined()
    const { status } = (await read(cluster, '/api/v1/namespaces/shop')) as Namespace
    const [, , , ...remaining] = status?.conditions ?? []
    expect(remaining).toMatchObject([
      { status: 'True', message: 'Some resources are remaining: widgets.example.com has 1 resource instances' },
      {
        status: 'True',
        message: 'Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances',
      },
    ])
    const body = { metadata: { finalizers: null } }
    await send(cluster, 'PATCH', `${WIDGETS}/held`, body)
    await pass(5)
    expect(await read(cluster, '/api/v1/namespaces/shop')).toBeUndefined()
  })
})

it('counts custom resources for a quota', async () => {
  const hard = { 'count/widgets.example.com': '1' }
  await create('/api/v1/namespaces/shop/resourcequotas', { metadata: { name: 'q' }, spec: { hard } })
  await pass(5)
  await create(WIDGETS, { metadata: { name: 'a' } })
  await pass(600)
  await expect(cluster.client.raw('POST', WIDGETS, { metadata: { name: 'b' } })).rejects.toMatchObject({ code: 403 })
  await send(cluster, 'DELETE', `${WIDGETS}/a`)
  await pass(2)
  await create(WIDGETS, { metadata: { name: 'b' } })
})
