/** Learners may rely on the order that `RuntimePodStatus` promises. */
import { expect, it } from 'vitest'
import type { RuntimeService } from '#kit/contracts/cri.ts'
import { readPodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'

function created(name: string, attempt: number, createdAtMs: number) {
  return { id: `${name}-${attempt}`, metadata: { name, attempt }, createdAtMs }
}

async function orderOf(...containers: ReturnType<typeof created>[]): Promise<string[]> {
  const runtime = {
    listPodSandbox: async () => [],
    listContainers: async () => containers,
    containerStatus: async (id: string) => containers.find((container) => container.id === id),
  }
  const status = await readPodStatus(runtime as unknown as RuntimeService, 'uid-1')
  return status.containers.map(({ id }) => id)
}

it('lists the newest container first, even if an older one has more attempts', async () => {
  expect(await orderOf(created('a', 0, 10), created('a', 1, 20), created('b', 0, 30))).toEqual(['b-0', 'a-1', 'a-0'])
})

it('lists the last attempt of a container first, even if the clock was set back', async () => {
  expect(await orderOf(created('a', 0, 20), created('a', 1, 10))).toEqual(['a-1', 'a-0'])
})
