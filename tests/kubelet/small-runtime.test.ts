/** The small kubelet's runtime in a cluster takes what the runtime of its step's tests takes. */
import { expect, it, vi } from 'vitest'
import type { PodSandbox } from '#kit/contracts/cri.ts'
import { smallRuntime } from '#kubelet/given/small/small-runtime.ts'
import { createCluster } from '#simulation/cluster.ts'

it.each([
  [11.25, 12],
  [-0.5, 0],
  [-3, 0],
])('hands a grace period of %d seconds on as %d, because Docker needs a whole number', async (given, handedOn) => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false })
  const { runtime: cri, podCidr } = cluster.nodes[0]!
  const stopContainer = vi.fn(async () => {})
  await smallRuntime({ ...cri, stopContainer }, podCidr, cluster.clock).stopContainer('web', given)
  expect(stopContainer).toHaveBeenCalledWith('web', handedOn)
})

it('creates no container in a sandbox that has stopped', async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false })
  const { runtime: cri, podCidr } = cluster.nodes[0]!
  const metadata = { name: 'web', namespace: 'default', uid: 'web', attempt: 0 }
  const podSandboxStatus = async () => ({ id: 'old', metadata, state: 'SANDBOX_NOTREADY' }) as PodSandbox
  const createContainer = vi.fn(async () => 'new')
  const runtime = smallRuntime({ ...cri, podSandboxStatus, createContainer }, podCidr, cluster.clock)
  await expect(runtime.createContainer('old', { name: 'web' })).rejects.toThrow('the sandbox old is not running')
  expect(createContainer).not.toHaveBeenCalled()
})
