/** A probe that cannot be run is an error, and no failure. Source: kubernetes `pkg/kubelet/prober/worker.go`. */
import { expect, it } from 'vitest'
import type { Event, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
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
