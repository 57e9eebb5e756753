/** A draft of step 4.17 releases every volume. Its files are in no copy of etcd, so given code must keep them. */
import { expect, it, vi } from 'vitest'
import { startVolumeBinder } from '#controllers/given/volumes/controller.ts'
import type { CoreEvent, PersistentVolume } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createPartialCluster, managerOf } from '../partial-cluster.ts'

vi.mock('#controllers/volumes/binding.ts', async (original) => ({
  ...(await original<object>()),
  afterRelease: () => 'Delete',
}))

it('a volume whose claim exists is never released, and an Event says why', async () => {
  const cluster = await createPartialCluster({ 'kube-controller-manager': managerOf({ binder: startVolumeBinder }) })
  const shared = { accessModes: ['ReadWriteOnce'], storageClassName: '' }
  await cluster.client.create(resources.persistentVolumes, {
    metadata: { name: 'disk' },
    spec: { ...shared, capacity: { storage: '1Gi' }, hostPath: { path: '/data' } },
  })
  await cluster.client.create(resources.persistentVolumeClaims, {
    metadata: { namespace: 'default', name: 'notes' },
    spec: { ...shared, resources: { requests: { storage: '1Gi' } } },
  })
  await cluster.run(5_000)
  expect(cluster.list<PersistentVolume>(resources.persistentVolumes)[0]?.status?.phase).toBe('Bound')
  expect(cluster.list<CoreEvent>(resources.events).map(({ reason }) => reason)).toContain('VolumeFailedDelete')
})
