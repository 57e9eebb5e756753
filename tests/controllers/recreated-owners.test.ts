/** An owner is deleted and created again under the same name, while the cache of what it creates is behind. */
import { expect, it } from 'vitest'
import { startDaemonSetController } from '#controllers/given/daemon-set/controller.ts'
import { startEndpointSliceController } from '#controllers/given/endpoints/controllers.ts'
import type { ControllerContext } from '#controllers/given/framework/controller.ts'
import { startJobController } from '#controllers/given/job/controller.ts'
import { startReplicaSetController } from '#controllers/given/replicaset/controller.ts'
import { resources } from '#kit/api/resources.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

const metadata = { name: 'web', namespace: 'default', resourceVersion: '1', creationTimestamp: '' }
const OF_WORKLOAD = { replicas: 1, selector: {}, template: { spec: { containers: [] } } }
const OF_SERVICE = { selector: { app: 'web' }, clusterIP: '10.96.0.9', ipFamilies: ['IPv4'] }

/** An informer whose cache has at most one object. The test sends the deltas. */
function fakeInformer(cached?: object) {
  const listeners: ((delta: object) => void)[] = []
  return {
    synced: Promise.resolve(),
    get: () => cached,
    list: () => (cached ? [cached] : []),
    byIndex: () => [],
    subscribe: (listener: (delta: object) => void) => void listeners.push(listener),
    send(type: 'added' | 'deleted', object: object) {
      cached = type === 'added' ? object : undefined
      for (const listener of listeners) listener({ type, object })
    },
  }
}

it.each([
  ['ReplicaSet', 'pods', 'replicaSets', OF_WORKLOAD, startReplicaSetController],
  ['DaemonSet', 'pods', 'daemonSets', OF_WORKLOAD, startDaemonSetController],
  ['Job', 'pods', 'jobs', OF_WORKLOAD, startJobController],
  ['Service', 'endpointSlices', 'services', OF_SERVICE, startEndpointSliceController],
] as const)(
  'a %s neither waits for the %s of its predecessor, nor takes them for its own',
  async (kind, ownedResource, resource, spec, start) => {
    const clock = new VirtualClock()
    const created: object[] = []
    const write = async (written: unknown, object: object) => {
      if (written === resources[ownedResource]) created.push(object)
      return { metadata }
    }
    const owners = fakeInformer()
    const owned = fakeInformer()
    const nodes = fakeInformer({ metadata: { name: 'node-1' } })
    const of = (name: string) => ({ [resource]: owners, [ownedResource]: owned, nodes })[name] ?? fakeInformer()
    const informers = { of, all: (...names: string[]) => names.map(of) }
    const context = { client: { create: write, update: write, patch: write }, informers, clock, log: silentLog }
    const controller = start(context as unknown as ControllerContext)
    const ownerAt = (uid: string, resourceVersion: string) => ({
      kind,
      metadata: { ...metadata, uid, resourceVersion },
      spec,
    })

    owners.send('added', ownerAt('predecessor', '1'))
    await clock.advanceAsync(2_000)
    owners.send('deleted', ownerAt('predecessor', '2'))
    owners.send('added', ownerAt('successor', '3'))
    await clock.advanceAsync(2_000)
    expect(created).toHaveLength(2)

    // What the predecessor has created shows up. The successor still waits for its own.
    owned.send('added', created[0]!)
    owners.send('added', ownerAt('successor', '4'))
    await clock.advanceAsync(2_000)
    expect(created).toHaveLength(2)
    await controller.stop()
  },
)
