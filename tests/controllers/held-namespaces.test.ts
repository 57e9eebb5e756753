/**
 * Namespaces whose deletion waits: for a pod, or for an API server or a webhook that is unavailable. Their status has
 * upstream's conditions.
 */
import { beforeEach, expect, it } from 'vitest'
import type { ControllerContext } from '#controllers/given/framework/controller.ts'
import { startNamespaceController } from '#controllers/given/namespaces/controller.ts'
import type { ApiObject, Namespace } from '#kit/api/objects.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { DEFINITIONS, widgetDefinition } from '../apiserver/testing/definitions.ts'
import { createPartialCluster, managerOf, read, send } from '../partial-cluster.ts'

const SHOP = '/api/v1/namespaces/shop'
const STALE = { metadata: { name: 'gadgets.example.com' }, versions: [{ version: 'v1', freshness: 'Stale' }] }

let cluster: SimulatedCluster
let away: 'extension API server' | 'conversion webhook' | undefined

function startWithFaults({ client, ...others }: ControllerContext) {
  const raw: ApiClient['raw'] = async (...request) => {
    const document = (await client.raw(...request)) as { items: object[] }
    return away === 'extension API server' ? { items: [...document.items, STALE] } : document
  }
  const list: ApiClient['list'] = (resource, options) =>
    away === 'conversion webhook' && resource.kind === 'Widget'
      ? Promise.reject(new Error('conversion webhook for example.com/v1, Kind=Widget failed'))
      : client.list(resource, options)
  return startNamespaceController({ ...others, client: { ...client, raw, list } })
}

const create = (path: string, body: object) => send(cluster, 'POST', path, body)
const pass = (seconds: number) => cluster.run(seconds * 1000)

beforeEach(async () => {
  away = undefined
  cluster = await createPartialCluster({ 'kube-controller-manager': managerOf({ namespace: startWithFaults }) })
  await create(`/apis/${DEFINITIONS}`, widgetDefinition())
  await create('/api/v1/namespaces', { metadata: { name: 'shop' } })
  await create(`${SHOP}/configmaps`, { metadata: { name: 'a' } })
  await pass(1)
})

it.each([
  [
    'extension API server',
    {
      type: 'NamespaceDeletionDiscoveryFailure',
      reason: 'DiscoveryFailed',
      message:
        'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: gadgets.example.com/v1: stale GroupVersion discovery: gadgets.example.com/v1',
    },
  ],
  [
    'conversion webhook',
    {
      type: 'NamespaceDeletionContentFailure',
      reason: 'ContentDeletionFailed',
      message:
        'Failed to delete all resource types, 1 remaining: conversion webhook for example.com/v1, Kind=Widget failed',
    },
  ],
] as const)('a namespace stays while its %s is away', async (missing, condition) => {
  away = missing
  await send(cluster, 'DELETE', SHOP)
  await pass(10)
  expect(await read(cluster, `${SHOP}/configmaps/a`)).toBeUndefined()
  const { status } = (await read(cluster, SHOP)) as Namespace
  expect(status?.conditions?.filter((one) => one.status === 'True')).toMatchObject([condition])
  away = undefined
  await pass(10)
  expect(await read(cluster, SHOP)).toBeUndefined()
})

it('a namespace keeps its policies and all other objects until its last pod is gone (KEP-5080)', async () => {
  const POLICIES = '/apis/networking.k8s.io/v1/namespaces/shop/networkpolicies'
  const WIDGETS = '/apis/example.com/v1/namespaces/shop/widgets'
  await create(POLICIES, { metadata: { name: 'deny' }, spec: { podSelector: {} } })
  await create(WIDGETS, { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'w' }, spec: { size: 1 } })
  const spec = { containers: [{ name: 'main', image: 'web:1' }] }
  await create(`${SHOP}/pods`, { metadata: { name: 'web', finalizers: ['example.com/slow'] }, spec })

  await send(cluster, 'DELETE', SHOP)
  await pass(10)
  expect(await read(cluster, `${SHOP}/pods/web`)).toHaveProperty('metadata.deletionTimestamp')
  for (const path of [`${POLICIES}/deny`, `${WIDGETS}/w`, `${SHOP}/configmaps/a`]) {
    expect(await read(cluster, path), path).toBeDefined()
  }
  const { status } = (await read(cluster, SHOP)) as Namespace
  expect(status?.conditions?.filter((one) => one.status === 'True')).toMatchObject([
    { message: 'Some resources are remaining: pods. has 1 resource instances' },
    { type: 'NamespaceFinalizersRemaining' },
  ])

  const pod = (await read(cluster, `${SHOP}/pods/web`)) as ApiObject
  const body = { ...pod, metadata: { ...pod.metadata, finalizers: [] } }
  await send(cluster, 'PUT', `${SHOP}/pods/web`, body)
  await pass(10)
  expect(await read(cluster, SHOP)).toBeUndefined()
  expect(await read(cluster, `${POLICIES}/deny`)).toBeUndefined()
})
