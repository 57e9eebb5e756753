/** A whole kubelet in simulated time, between an API server in memory and a fake container runtime. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createFakeRuntime, type FakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { inSimulatedTime, type TestWorld } from '#simulation/judge/test-world.ts'
import { hostWithoutDisk } from '#simulation/machine.ts'
import { podWithScript } from './fixtures.ts'

export interface SimulatedKubelet {
  readonly world: TestWorld
  readonly api: MemoryApiServer
  readonly runtime: FakeRuntime
  /** Stops the kubelet as a crash would. */
  stopKubelet(): Promise<void>
  startKubelet(): Promise<void>
  create(name: string, script: string, spec?: Partial<NonNullable<Pod['spec']>>): Promise<Stored<Pod>>
  delete(name: string, gracePeriodSeconds?: number): Promise<void>
  /** Resolves when the pod satisfies the condition. */
  until(name: string, satisfies: (pod: Pod) => boolean): Promise<Pod>
  untilGone(name: string): Promise<unknown>
}

const NODE = { nodeName: 'node-1', nodeIp: '10.244.0.11', podCidr: '10.244.1.0/24', rootDir: '/kubelet' }
const SIZE = { cpus: 4, memoryBytes: 2 ** 33 }

export function withKubelet(test: (rig: SimulatedKubelet) => Promise<void>): Promise<void> {
  return inSimulatedTime(async (world) => {
    const { clock, entropy, log } = world
    const api = new MemoryApiServer(world)
    const client = api.client()
    const runtime = createFakeRuntime({ clock, entropy, images: ['brain-and-muscle/demo:1'] })
    const start = () => startKubelet({ ...NODE, client, runtime, clock, log, host: hostWithoutDisk(SIZE) })
    let kubelet = await start()
    await test({
      world,
      api,
      runtime,
      stopKubelet: () => kubelet.stop(),
      async startKubelet() {
        kubelet = await start()
      },
      create: (name, script, spec) => client.create(resources.pods, podWithScript(name, script, spec)),
      delete: (name, gracePeriodSeconds) =>
        client.delete(
          resources.pods,
          { namespace: 'default', name },
          gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds },
        ),
      until: (name, satisfies) => api.until<Pod>(resources.pods, `default/${name}`, satisfies),
      untilGone: (name) =>
        api.untilList<Pod>(resources.pods, (pods) => pods.every(({ metadata }) => metadata?.name !== name)),
    })
  })
}
