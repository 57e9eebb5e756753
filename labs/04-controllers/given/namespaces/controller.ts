/**
 * The shell around `reconcileNamespace`. It lists from the server, not from the caches: nothing may be overlooked.
 *
 * Guarantee: nothing else is deleted while the namespace has a pod. So no pod runs without its NetworkPolicies.
 *
 * Source: kubernetes `pkg/controller/namespace/deletion/namespaced_resources_deleter.go`; KEP-5080, CVE-2024-7598.
 */
import type { GarbageItem } from '#controllers/garbage/collect.ts'
import { type NamespaceWorld, reconcileNamespace } from '#controllers/namespaces/reconcile.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Action, AnyObject, Decision, ResourceName } from '#kit/contracts/controllers.ts'
import { describeError } from '#kit/contracts/log.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { customResources } from '../framework/custom-kinds.ts'
import { discoverKinds } from '../framework/discovery.ts'
import { oneByOne, writeStatus } from '../writes.ts'
import { type Problems, remainingStatus } from './status.ts'

/** All kinds that live in namespaces. Both groups of Events are the same objects, so one is enough. */
const NAMESPACED = (Object.keys(resources) as ResourceName[]).filter(
  (name) => resources[name].namespaced && name !== 'events',
)

const LOOK_AGAIN_MS = 1_000

export function startNamespaceController(context: ControllerContext): Controller {
  const { client, informers, clock } = context
  const namespaces = informers.of('namespaces')

  async function contentsOf(namespace: string, kinds: readonly ResourceName[]): Promise<GarbageItem[]> {
    const lists = await Promise.all(
      kinds.map(async (resource) => {
        const { items } = await client.list<AnyObject>(resources[resource], { namespace })
        return items.map(({ metadata }) => ({ resource, metadata }))
      }),
    )
    return lists.flat()
  }

  const controller = createController(context, 'namespace-controller', [namespaces], async (key) => {
    const namespace = namespaces.get(key)
    if (!namespace?.metadata.deletionTimestamp) return undefined
    const pods = await contentsOf(key, ['pods'])
    if (pods.length > 0) return reconcileNamespace({ namespace, contents: pods, nowMs: clock.now() })
    const custom = await deleteCustomObjects(client, key)
    const world = { namespace, contents: await contentsOf(key, NAMESPACED), nowMs: clock.now() }
    const decision = reconcileNamespace(world)
    if (isEmpty(custom)) return decision
    return { actions: waitFor(custom, world, decision), requeueAfterMs: LOOK_AGAIN_MS }
  })
  namespaces.subscribe(({ object }) => {
    if (object.metadata.deletionTimestamp) controller.loop.enqueue(object.metadata.name)
  })
  return controller
}

const isEmpty = ({ left, problems }: CustomContents) =>
  left.length + problems.unavailable.length + problems.errors.length === 0

/** The other objects are deleted all the same, but the namespace stays, and its status says why. */
function waitFor(
  { left, problems }: CustomContents,
  { namespace, contents, nowMs }: NamespaceWorld,
  { actions }: Decision,
): Action[] {
  // The decision may group its deletions, so we take the groups apart first.
  const deletions = oneByOne(actions).filter((action) => action.do === 'delete')
  const status = remainingStatus(namespace, [...contents, ...left], nowMs, problems)
  return [...deletions, ...writeStatus('namespaces', namespace, status)]
}

interface CustomContents {
  /** Those that are still there, because they have finalizers. */
  readonly left: readonly GarbageItem[]
  readonly problems: Problems
}

async function deleteCustomObjects(client: ApiClient, namespace: string): Promise<CustomContents> {
  const { kinds, unavailable } = await discoverKinds(client)
  const left: GarbageItem[] = []
  const errors: string[] = []
  for (const [name, resource] of customResources(kinds, ['list', 'delete'])) {
    if (!resource.namespaced) continue
    try {
      const items = await deleteAll(client, resource, namespace)
      left.push(...items.map(({ metadata }) => ({ resource: name, metadata })))
    } catch (error) {
      errors.push(describeError(error))
    }
  }
  return { left, problems: { unavailable, errors } }
}

/** @returns the objects that are left */
async function deleteAll(client: ApiClient, resource: Resource, namespace: string) {
  const { items } = await client.list(resource, { namespace })
  const standing = items.filter(({ metadata }) => !metadata.deletionTimestamp)
  for (const { metadata } of standing) {
    const ref = { namespace, name: metadata.name }
    await unlessMissing(client.delete(resource, ref, { propagationPolicy: 'Background' }))
  }
  return standing.length === 0 ? items : (await client.list(resource, { namespace })).items
}
