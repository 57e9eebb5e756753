/** Controllers whose copies lack a change: an owner's deletion, or the whole life of a pod. */
import { expect, it } from 'vitest'
import { claimPatches } from '#controllers/claims.ts'
import type { ControllerContext } from '#controllers/given/framework/controller.ts'
import { createExecutor } from '#controllers/given/framework/executor.ts'
import { startReplicaSetController } from '#controllers/given/replicaset/controller.ts'
import { resources } from '#kit/api/resources.ts'
import type { EventRecorder } from '#kit/client/event-recorder.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

const metadata = { name: 'web', namespace: 'default', uid: 'u', resourceVersion: '1', creationTimestamp: '' }
const spec = { replicas: 1, selector: {}, template: { spec: { containers: [] } } }
const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata, spec }

it.each([
  [{}, 1],
  [{ deletionTimestamp: '2026-01-01T00:00:00Z' }, 0],
  [{ uid: 'successor' }, 0],
])('an owner that the server has with %j adopts %i pods', async (change, adopted) => {
  let patches = 0
  const client = { get: async () => ({ metadata: { ...metadata, ...change } }), patch: async () => void patches++ }
  const executor = createExecutor(client as unknown as ApiClient, {} as EventRecorder, (name) => resources[name])
  await executor.perform(claimPatches('pods', owner, { adopt: [{ metadata }], release: [] })).catch(() => {})
  expect(patches).toBe(adopted)
})

it('a ReplicaSet whose new pod never shows up creates another one when the expectation has expired', async () => {
  const clock = new VirtualClock()
  let pods = 0
  const create = async (resource: unknown) => {
    if (resource === resources.pods) pods++
    return { metadata }
  }
  const informer = { synced: Promise.resolve(), get: () => owner, byIndex: () => [], subscribe() {} }
  const owners = { ...informer, subscribe: (listener: (delta: object) => void) => listener({ object: owner }) }
  const informers = { of: (name: string) => (name === 'pods' ? informer : owners) }
  const context = { client: { create, update: create, patch: create }, informers, clock, log: silentLog }
  const controller = startReplicaSetController(context as unknown as ControllerContext)
  await clock.advanceAsync(4 * 60_000)
  expect(pods).toBe(1)
  await clock.advanceAsync(3 * 60_000)
  expect(pods).toBe(2)
  await controller.stop()
})
