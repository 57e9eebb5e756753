/**
 * The shells around `reconcileEndpointSlices` and `reconcileEndpoints`: both look when a Service or one of its pods
 * changes.
 */

import type { Delta } from '#controllers/informer-store.ts'
import { Expectations } from '#controllers/replicaset/expectations.ts'
import {
  controllerOf,
  type EndpointSlice,
  type Node,
  objectKey,
  type Pod,
  type Service,
  type Stored,
  splitKey,
} from '#kit/api/objects.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { observeExpectedWrites, requeueWhileExpecting } from '../framework/expected-writes.ts'
import { MANAGED_BY, OUR_NAME, reconcileEndpointSlices, reconcileEndpoints, SERVICE_NAME } from './reconcile.ts'
import { TriggerTimes } from './trigger-times.ts'

/** On Endpoints that old components use as a lock for leader election. */
export const LEADER_ANNOTATION = 'control-plane.alpha.kubernetes.io/leader'

export function startEndpointSliceController(context: ControllerContext): Controller {
  const [services, pods, slices, nodes] = context.informers.all('services', 'pods', 'endpointSlices', 'nodes')
  // Slices have names of the server's making, so creating one twice would not be noticed: wait until the cache shows it.
  const expectations = new Expectations()
  const triggers = new TriggerTimes()
  const needs = [services, pods, slices, nodes]

  const controller = createController(context, 'endpointslice-controller', needs, async (key, executor) => {
    const service = services.get(key)
    if (!service) {
      triggers.forget(key)
      return undefined
    }
    if (!expectations.met(key, context.clock.now()))
      return { actions: [], requeueAfterMs: requeueWhileExpecting(false) }
    const namespace = service.metadata.namespace ?? ''
    const nearby = pods.byIndex('byNamespace', namespace)
    const selected = nearby.filter((pod) => selects(service, pod))
    const { actions } = reconcileEndpointSlices({
      service,
      pods: nearby,
      zones: zonesOf(nodes.list()),
      triggerTime: triggers.next(key, service, selected),
      slices: slices.byIndex('byOwner', service.metadata.uid).filter(isOurs),
      orphans: slices
        .byIndex('byNamespace', namespace)
        .filter((slice) => isOurs(slice) && slice.metadata.labels?.[SERVICE_NAME] === service.metadata.name)
        .filter((slice) => !controllerOf(slice)),
    })
    let creations = actions.filter((action) => action.do === 'create').length
    if (creations > 0) expectations.expect(key, { creations, deletions: [] }, context.clock.now())
    try {
      await executor.perform(actions, (write, outcome) => {
        if (write.do === 'create' && !('error' in outcome)) creations -= 1
      })
    } catch (error) {
      triggers.takeBack(key)
      throw error
    } finally {
      for (; creations > 0; creations--) expectations.creationSeen(key)
    }
    return { actions: [], requeueAfterMs: requeueWhileExpecting(expectations.met(key, context.clock.now())) }
  })

  observeExpectedWrites(expectations, 'Service', services, slices)
  followServices(context, controller.loop.enqueue)
  slices.subscribe(({ object }) => {
    const service = object.metadata.labels?.[SERVICE_NAME]
    if (!service || object.metadata.labels?.[MANAGED_BY] !== OUR_NAME) return
    controller.loop.enqueue(`${object.metadata.namespace}/${service}`)
  })
  nodes.subscribe((delta) => {
    const before = delta.type === 'updated' ? zoneOf(delta.previous) : undefined
    if (zoneOf(delta.object) === before) return
    for (const service of services.list()) controller.loop.enqueue(objectKey(service))
  })
  return controller
}

const isOurs = ({ metadata }: Stored<EndpointSlice>) => metadata.labels?.[MANAGED_BY] === OUR_NAME
const zoneOf = ({ metadata }: Stored<Node>) => metadata.labels?.['topology.kubernetes.io/zone']

function zonesOf(nodes: readonly Stored<Node>[]): ReadonlyMap<string, string> {
  return new Map(
    nodes.flatMap((node) => {
      const zone = zoneOf(node)
      return zone ? [[node.metadata.name, zone]] : []
    }),
  )
}

/**
 * Endpoints have no owner reference, so the garbage collector does not know that they belong to a Service: this controller
 * deletes them with it. Endpoints that a user wrote without a Service stay, until the next start, as upstream.
 *
 * Source: kubernetes `pkg/controller/endpoint/endpoints_controller.go`.
 */
export function startEndpointsController(context: ControllerContext): Controller {
  const [services, pods, all] = context.informers.all('services', 'pods', 'endpoints')
  const triggers = new TriggerTimes()

  const controller = createController(context, 'endpoint-controller', [services, pods, all], async (key, executor) => {
    const service = services.get(key)
    const { namespace, name } = splitKey(key)
    if (!service) {
      triggers.forget(key)
      // Without a look at the cache: it may not show yet what this controller has just created.
      return [{ do: 'delete', resource: 'endpoints', namespace, name }]
    }
    const nearby = pods.byIndex('byNamespace', namespace ?? '')
    const selected = nearby.filter((pod) => selects(service, pod))
    const triggerTime = triggers.next(key, service, selected)
    const { actions } = reconcileEndpoints({ service, pods: nearby, endpoints: all.get(key), triggerTime })
    await executor.perform(actions).catch((error: unknown) => {
      triggers.takeBack(key)
      throw error
    })
    return undefined
  })

  followServices(context, controller.loop.enqueue)
  all.subscribe(({ type, object }) => {
    if (type === 'deleted') controller.loop.enqueue(objectKey(object))
  })
  void Promise.all([services.synced, all.synced]).then(() => {
    // Their Services may have been deleted while no controller manager was running.
    for (const endpoints of all.list()) {
      if (!endpoints.metadata.annotations?.[LEADER_ANNOTATION]) controller.loop.enqueue(objectKey(endpoints))
    }
  })
  return controller
}

/** Enqueues a Service when it changes, and those that select or selected a pod when that changes. */
function followServices({ informers }: ControllerContext, enqueue: (key: string) => void): void {
  const services = informers.of('services')
  services.subscribe(({ object }) => enqueue(objectKey(object)))
  informers.of('pods').subscribe((delta: Delta<Pod>) => {
    const versions = delta.type === 'updated' ? [delta.object, delta.previous] : [delta.object]
    for (const service of services.byIndex('byNamespace', delta.object.metadata.namespace ?? '')) {
      if (versions.some((pod) => selects(service, pod))) enqueue(objectKey(service))
    }
  })
}

function selects({ spec }: Stored<Service>, pod: Stored<Pod>): boolean {
  return Object.keys(spec?.selector ?? {}).length > 0 && matchesLabels(spec?.selector ?? {}, pod.metadata.labels)
}
