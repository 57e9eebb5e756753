/**
 * When a failed probe ends a container, and when the next one starts. Source: kubernetes `prober/worker.go` (run),
 * `kuberuntime` (setTerminationGracePeriod, doBackOff), and the recording `probe-liveness-exec-failing` of kubelet 1.32.
 */

import { expect, it } from 'vitest'
import type { Container, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import { backoffStartMs } from '#kubelet/given/sync/start-containers.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { inSimulatedTime } from '#simulation/judge/test-world.ts'
import { hostWithoutDisk } from '#simulation/machine.ts'
import { withKubelet } from '../../labs/05-kubelet/tests/simulated-kubelet.ts'

const NODE = { nodeName: 'node-1', nodeIp: '10.244.0.11', podCidr: '10.244.1.0/24', rootDir: '/kubelet' }
const IGNORES_SIGTERM = { name: 'main', image: 'web:1', command: ['sh', '-c', 'trap "" TERM; sleep 100000'] }
const FAILS = { exec: { command: ['false'] }, failureThreshold: 1 }
const HANGS = { exec: { command: ['sleep', '100'] }, timeoutSeconds: 2, failureThreshold: 3 }

/** The seconds from each start of the container to the next. The pod's grace period is 9 seconds. */
async function secondsBetweenStarts(probes: Partial<Container>, count: number): Promise<number[]> {
  const startsMs: number[] = []
  await inSimulatedTime(async (world) => {
    const { clock, entropy, log } = world
    const api = new MemoryApiServer(world)
    const client = api.client()
    const runtime = createFakeRuntime({ clock, entropy, images: [IGNORES_SIGTERM.image] })
    const host = hostWithoutDisk({ cpus: 4, memoryBytes: 2 ** 33 })
    await startKubelet({ ...NODE, client, runtime, clock, log, host })
    await client.create<Pod>(resources.pods, {
      metadata: { namespace: 'default', name: 'web' },
      spec: {
        nodeName: NODE.nodeName,
        terminationGracePeriodSeconds: 9,
        containers: [{ ...IGNORES_SIGTERM, ...probes }],
      },
    })
    while (startsMs.length <= count) {
      await api.until<Pod>(resources.pods, 'default/web', ({ status }) =>
        (status?.containerStatuses ?? []).some(
          ({ state, restartCount }) => state?.running && restartCount === startsMs.length,
        ),
      )
      startsMs.push(clock.now())
    }
  })
  return startsMs.slice(1).map((startMs, index) => Math.round((startMs - startsMs[index]!) / 1000))
}

it.each([
  {
    what: 'a liveness probe has its own grace period',
    probes: { livenessProbe: { ...FAILS, terminationGracePeriodSeconds: 2 } },
    upstream: [2],
  },
  {
    what: 'the grace period is that of the probe that has failed',
    probes: {
      startupProbe: { ...FAILS, terminationGracePeriodSeconds: 4 },
      livenessProbe: { ...FAILS, terminationGracePeriodSeconds: 2 },
    },
    upstream: [4],
  },
  {
    what: 'the first two restarts are immediate',
    probes: { livenessProbe: FAILS },
    upstream: [9, 9, 9 + 10],
  },
  {
    what: 'a restart waits only if the last end was less than its delay ago',
    probes: { livenessProbe: { ...FAILS, initialDelaySeconds: 6 } },
    upstream: [15, 15, 15, 15 + 20],
  },
  {
    what: 'a timeout is part of the period',
    probes: { livenessProbe: { ...HANGS, periodSeconds: 2 } },
    upstream: [6 + 9],
  },
])('$what', async ({ probes, upstream }) => {
  expect(await secondsBetweenStarts(probes, upstream.length)).toEqual(upstream)
})

it('a container that is killed after an hour is judged by that run, which resets its delay', () => {
  const attempt = (startedAtMs: number, finishedAtMs: number) =>
    ({
      metadata: { name: 'main' },
      state: 'CONTAINER_EXITED',
      annotations: {},
      startedAtMs,
      finishedAtMs,
    }) as ContainerStatus
  const containers = [attempt(2_000, 3_600_000), attempt(1_000, 2_000)]
  expect(backoffStartMs(IGNORES_SIGTERM, { sandboxes: [], containers }, true)).toBe(3_600_000)
})

it('a pod stays ready while a kubelet that has restarted waits for its readiness probe', () =>
  withKubelet(async ({ create, until, world, stopKubelet, startKubelet }) => {
    const readinessProbe = { exec: { command: ['sleep', '3'] }, timeoutSeconds: 5 }
    const containers = [{ name: 'main', image: 'brain-and-muscle/demo:1', command: ['sleep', '1000'], readinessProbe }]
    await create('web', '', { containers })
    const ready = await until('web', ({ status }) => status?.containerStatuses?.[0]?.ready === true)
    await stopKubelet()
    await world.pass(1_000)
    await startKubelet()
    await world.pass(10_000)
    expect((await until('web', () => true)).metadata?.resourceVersion).toBe(ready.metadata?.resourceVersion)
  }))
