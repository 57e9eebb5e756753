/** Limits for what containers write on the node's disk, with the messages of upstream's kubelet. */
import { expect, it } from 'vitest'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { criLabels, type RuntimeUsage } from '#kit/contracts/cri.ts'
import { exceededStorage, hasStorageLimits } from '#kubelet/given/sync/pod-end.ts'

const MI = 1024 * 1024
const limited = (limits: Record<string, string | undefined>) =>
  ({
    metadata: { name: 'web', uid: 'u' },
    spec: {
      containers: Object.entries(limits).map(([name, limit]) => ({
        name,
        resources: limit === undefined ? {} : { limits: { 'ephemeral-storage': limit } },
      })),
    },
  }) as unknown as Stored<Pod>

/** @param written in MiB, by the container's name */
function verdict(limits: Record<string, string | undefined>, written: Record<string, number>) {
  const containers = Object.entries(written).map(([name, size]) => ({
    id: name,
    startedAtMs: 0,
    atMs: 0,
    cpuNanoseconds: 0,
    workingSetBytes: 0,
    labels: { [criLabels.podUid]: 'u', [criLabels.containerName]: name },
    writtenBytes: async () => size * MI,
  }))
  const usage = async (): Promise<RuntimeUsage> => ({ containers, sandboxes: [] })
  return exceededStorage(limited(limits), { usage }, '/does-not-exist')
}

it('only pods with limits are measured', () => {
  expect([limited({ a: '1Mi' }), limited({ a: undefined })].map(hasStorageLimits)).toEqual([true, false])
})

it('the pod may use as much as its containers together, and each container as much as its own limit', async () => {
  expect(await verdict({ a: '1Mi', b: '2Mi' }, { a: 1, b: 2 })).toBeUndefined()
  expect(await verdict({ a: '1Mi', b: '2Mi' }, { a: 1, b: 3 })).toBe(
    'Pod ephemeral local storage usage exceeds the total limit of containers 3Mi. ',
  )
  expect(await verdict({ a: '1Mi', b: '2Mi' }, { a: 2, b: 0 })).toBe(
    'Container a exceeded its local ephemeral storage limit "1Mi". ',
  )
  expect(await verdict({ a: '1Mi', b: undefined }, { a: 0, b: 2 })).toContain('total limit of containers 1Mi')
})

it("a sidecar's limit counts, as its files do", () => {
  const { spec, ...rest } = limited({ proxy: '1Mi' })
  const initContainers = [{ ...spec!.containers[0]!, restartPolicy: 'Always' }]
  expect(hasStorageLimits({ ...rest, spec: { containers: [], initContainers } })).toBe(true)
})
