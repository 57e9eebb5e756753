import { expect, it, vi } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { ConnectionError } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { inSimulatedTime } from '#simulation/judge/test-world.ts'
import { hostWithoutDisk } from '#simulation/machine.ts'
import { podWithScript } from '../../labs/05-kubelet/tests/fixtures.ts'

const NODE = { nodeName: 'node-1', nodeIp: '10.244.0.11', podCidr: '10.244.1.0/24', rootDir: '/kubelet' }

it('a stopped kubelet does not retry the status that it could not write', () =>
  inSimulatedTime(async (world) => {
    const { clock, entropy } = world
    const client = new MemoryApiServer(world).client()
    const update = vi.spyOn(client, 'update')
    const runtime = createFakeRuntime({ clock, entropy, images: ['brain-and-muscle/demo:1'] })
    const host = hostWithoutDisk({ cpus: 4, memoryBytes: 2 ** 33 })
    const kubelet = await startKubelet({ ...NODE, client, runtime, clock, log: silentLog, host })

    update.mockRejectedValue(new ConnectionError('connection refused'))
    await client.create(resources.pods, podWithScript('web', 'sleep 1000'))
    const statusWrites = () => update.mock.calls.filter(([resource]) => resource === resources.pods)
    await world.until('a retry of the status', () => statusWrites().length > 1)

    await kubelet.stop()
    update.mockClear()
    await world.pass(60_000)
    expect(update).toHaveBeenCalledTimes(0)
  }))

it('a container without a hook gets two seconds after SIGTERM, although its grace period is one', () =>
  inSimulatedTime(async (world) => {
    const { clock, entropy } = world
    const client = new MemoryApiServer(world).client()
    const runtime = createFakeRuntime({ clock, entropy, images: ['brain-and-muscle/demo:1'] })
    const stopContainer = vi.spyOn(runtime, 'stopContainer')
    const host = hostWithoutDisk({ cpus: 4, memoryBytes: 2 ** 33 })
    const kubelet = await startKubelet({ ...NODE, client, runtime, clock, log: silentLog, host })

    const { metadata } = await client.create(resources.pods, podWithScript('web', 'sleep 1000'))
    await world.pass(5_000)
    await client.delete(resources.pods, metadata)
    await world.until('a stop', () => stopContainer.mock.calls.length > 0)
    expect(stopContainer).toHaveBeenCalledWith(expect.any(String), 2)
    await kubelet.stop()
  }))
