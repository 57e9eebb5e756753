/** A probe that cannot be run is an error, and no failure. Source: kubernetes `pkg/kubelet/prober/worker.go`. */
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Event, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { CommandTimedOut, type ContainerStatus } from '#kit/contracts/cri.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { createProber } from '#kubelet/given/probes/prober.ts'
import { createCluster } from '#simulation/cluster.ts'

it('probes of an unknown port name neither restart the container nor make it ready', async () => {
  const images = { 'server:1': () => {} }
  const cluster = await createCluster({ nodes: 1, leaderElection: false, images })
  const livenessProbe = { httpGet: { port: 'health' }, periodSeconds: 1 }
  const readinessProbe = { tcpSocket: { port: 'ready' }, periodSeconds: 1 }
  await cluster.client.create<Pod>(resources.pods, {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      terminationGracePeriodSeconds: 1,
      containers: [{ name: 'c', image: 'server:1', livenessProbe, readinessProbe }],
    },
  })
  await cluster.run(20_000)

  const [status] = cluster.get<Pod>(resources.pods, 'web')?.status?.containerStatuses ?? []
  expect(status).toMatchObject({ restartCount: 0, ready: false, state: { running: {} } })
  const { items } = await cluster.client.list<Event>(resources.events)
  expect(new Set(items.filter(({ reason }) => reason === 'Unhealthy').map(({ note }) => note))).toEqual(
    new Set([
      'Liveness probe errored: strconv.Atoi: parsing "health": invalid syntax',
      'Readiness probe errored: strconv.Atoi: parsing "ready": invalid syntax',
    ]),
  )
})

it.each([
  ['cannot start', new Error('no such file'), 'Liveness probe errored: no such file', []],
  ['times out', new CommandTimedOut(['check']), 'Liveness probe failed: command "check" timed out', ['id']],
])('an exec probe that %s', async (_what, error, event, toRestart) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const events: string[] = []
  const prober = createProber({
    runtime: { ...createFakeRuntime(), execSync: () => Promise.reject(error) },
    clock: systemClock,
    log: silentLog,
    warn: (_pod, _container, _reason, message) => events.push(message),
  })
  const containers = [{ name: 'c', livenessProbe: { exec: { command: ['check'] }, periodSeconds: 1 } }]
  const pod = { metadata: { name: 'web', uid: 'uid' }, spec: { containers } } as Stored<Pod>
  const status = { id: 'id', metadata: { name: 'c' }, startedAtMs: systemClock.now() } as ContainerStatus
  prober.follow(pod, [status], '10.244.1.2')
  await vi.advanceTimersByTimeAsync(10_000)

  expect(new Set(events)).toEqual(new Set([event]))
  expect(prober.failed('uid').liveness).toEqual(toRestart)
  prober.stop()
})
