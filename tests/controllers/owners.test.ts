/** Missing or unreadable owners. The garbage collector must not delete an object that may still have an owner. */
import { beforeEach, describe, expect, it } from 'vitest'
import type { ControllerContext } from '#controllers/given/framework/controller.ts'
import { createInformers } from '#controllers/given/framework/informers.ts'
import { startGarbageCollector } from '#controllers/given/garbage/controller.ts'
import type { ApiObject, CoreEvent } from '#kit/api/objects.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { DEFINITIONS, widgetDefinition } from '../apiserver/testing/definitions.ts'
import { createPartialCluster, managerOf, read, send } from '../partial-cluster.ts'

const MAPS = '/api/v1/namespaces/shop/configmaps'
const WIDGETS = '/apis/example.com/v1/namespaces/shop/widgets'
const ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles'
const GONE = { apiVersion: 'v1', kind: 'ConfigMap', name: 'gone', uid: '11111111-1111-1111-1111-111111111111' }

let cluster: SimulatedCluster
/** Widgets cannot be listed if their conversion webhook is away, for example. */
let canListWidgets: boolean

function startWithFaults({ client, clock, log }: ControllerContext) {
  const list: ApiClient['list'] = (resource, options) =>
    canListWidgets || resource.kind !== 'Widget' ? client.list(resource, options) : Promise.reject(new Error('away'))
  const informers = createInformers({ client: { ...client, list }, clock, log })
  const controller = startGarbageCollector({ client, informers, clock, log })
  const stop = () => {
    informers.stop()
    return controller.stop()
  }
  return { ...controller, stop }
}

const create = async (path: string, body: object) => {
  const { apiVersion, kind, metadata } = await send(cluster, 'POST', path, body)
  return { apiVersion, kind, name: metadata.name, uid: metadata.uid }
}
const define = (name: string, kind: string) => {
  const definition = widgetDefinition(undefined, {}, { names: { plural: name, kind } })
  return create(`/apis/${DEFINITIONS}`, { ...definition, metadata: { name: `${name}.example.com` } })
}
const pass = (seconds: number) => cluster.run(seconds * 1000)
/** Undefined if the object is gone. */
const ownersOf = async (path: string) => {
  const { metadata } = ((await read(cluster, path)) ?? {}) as ApiObject
  return metadata && (metadata.ownerReferences ?? [])
}

beforeEach(async () => {
  canListWidgets = true
  cluster = await createPartialCluster({ 'kube-controller-manager': managerOf({ garbagecollector: startWithFaults }) })
  await create('/api/v1/namespaces', { metadata: { name: 'shop' } })
})

describe('an object stays', () => {
  it('until the kind of its owner is defined', async () => {
    const gadget = { ...GONE, apiVersion: 'example.com/v1', kind: 'Gadget' }
    await create(MAPS, { metadata: { name: 'a', ownerReferences: [gadget, GONE] } })
    await pass(120)
    expect(await ownersOf(`${MAPS}/a`)).toEqual([gadget, GONE])
    await define('gadgets', 'Gadget')
    await pass(40)
    expect(await ownersOf(`${MAPS}/a`)).toBeUndefined()
  })

  it.each([
    ['its owner is named in a version that is not served', MAPS, { ...GONE, apiVersion: 'v9' }],
    ['it is in no namespace, but its owner is in one', ROLES, GONE],
  ])('if %s', async (_, path, owner) => {
    await create(path, { metadata: { name: 'a', ownerReferences: [owner] } })
    await pass(120)
    expect(await ownersOf(`${path}/a`)).toEqual([owner])
  })

  it('if the version that names its owner has just been withdrawn', async () => {
    canListWidgets = false
    await define('gadgets', 'Gadget')
    await define('widgets', 'Widget')
    await pass(5)
    const [v1] = widgetDefinition().spec.versions
    const versions = [
      { ...v1, served: false, storage: false },
      { ...v1, name: 'v2' },
    ]
    await send(cluster, 'PATCH', `/apis/${DEFINITIONS}/widgets.example.com`, { spec: { versions } })
    const owner = {
      ...(await create(WIDGETS.replace('v1', 'v2'), { metadata: { name: 'owner' } })),
      apiVersion: 'example.com/v1',
    }
    await create(MAPS, { metadata: { name: 'a', ownerReferences: [owner] } })
    await pass(120)
    expect(await ownersOf(`${MAPS}/a`)).toEqual([owner])
  })

  it('if it could not be read when its owner was deleted with Orphan', async () => {
    canListWidgets = false
    await define('widgets', 'Widget')
    await pass(5)
    const owner = await create(MAPS, { metadata: { name: 'owner' } })
    await create(WIDGETS, { metadata: { name: 'a', ownerReferences: [owner] } })
    const body = { propagationPolicy: 'Orphan' }
    await send(cluster, 'DELETE', `${MAPS}/owner`, body)
    await pass(60)
    expect(await ownersOf(`${MAPS}/owner`), 'the owner waits').toEqual([])
    canListWidgets = true
    await pass(300)
    expect(await ownersOf(`${MAPS}/owner`)).toBeUndefined()
    expect(await ownersOf(`${WIDGETS}/a`)).toEqual([])
  })
})

it('deletes an object whose owner is in another namespace, and says why', async () => {
  await create('/api/v1/namespaces', { metadata: { name: 'other' } })
  const owner = await create('/api/v1/namespaces/other/configmaps', { metadata: { name: 'a' } })
  await pass(2)
  await create(MAPS, { metadata: { name: 'owned', ownerReferences: [owner] } })
  await pass(5)
  expect(await ownersOf(`${MAPS}/owned`)).toBeUndefined()
  const { items } = (await read(cluster, '/api/v1/namespaces/shop/events')) as unknown as { items: CoreEvent[] }
  expect(items).toMatchObject([
    {
      reason: 'OwnerRefInvalidNamespace',
      message: `ownerRef [v1/ConfigMap, namespace: shop, name: a, uid: ${owner.uid}] does not exist in namespace "shop"`,
      source: { component: 'garbage-collector-controller' },
    },
  ])
})
