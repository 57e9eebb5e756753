/** An owner is deleted and created again under the same name, while the cache of pods is behind. */
import { expect, it } from 'vitest'
import { startDaemonSetController } from '#controllers/given/daemon-set/controller.ts'
import type { ControllerContext } from '#controllers/given/framework/controller.ts'
import { startJobController } from '#controllers/given/job/controller.ts'
import { startReplicaSetController } from '#controllers/given/replicaset/controller.ts'
import { resources } from '#kit/api/resources.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

const metadata = { name: 'web', namespace: 'default', resourceVersion: '1', creationTimestamp: '' }
const spec = { replicas: 1, selector: {}, template: { spec: { containers: [] } } }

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
  ['ReplicaSet', 'replicaSets', startReplicaSetController],
  ['DaemonSet', 'daemonSets', startDaemonSetController],
  ['Job', 'jobs', startJobController],
])('a %s neither waits for a pod of its predecessor, nor takes it for its own', async (kind, resource, start) => {
  const clock = new VirtualClock()
  const created: object[] = []
  const write = async (written: unknown, object: object) => {
    if (written === resources.pods) created.push(object)
    return { metadata }
  }
  const owners = fakeInformer()
  const pods = fakeInformer()
  const nodes = fakeInformer({ metadata: { name: 'node-1' } })
  const of = (name: string) => ({ [resource]: owners, pods, nodes })[name] ?? fakeInformer()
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

  // The pod of the predecessor shows up. The successor still waits for its own.
  pods.send('added', created[0]!)
  owners.send('added', ownerAt('successor', '4'))
  await clock.advanceAsync(2_000)
  expect(created).toHaveLength(2)
  await controller.stop()
})
