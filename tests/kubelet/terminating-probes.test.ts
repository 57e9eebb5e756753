/** Only readiness probes continue while a pod terminates. Source: kubernetes `kubelet.go` (SyncTerminatingPod). */
import { expect, it } from 'vitest'
import type { EndpointSlice, Event, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster } from '#simulation/cluster.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { MERGE, waitFor } from '../partial-cluster.ts'

const WEB = { namespace: 'default', name: 'web' }
const PROBE = { httpGet: { port: 80 }, periodSeconds: 1 }
const CONTAINER = {
  name: 'web',
  image: 'server:1',
  startupProbe: PROBE,
  livenessProbe: PROBE,
  readinessProbe: PROBE,
  lifecycle: { preStop: { sleep: { seconds: 20 } } },
}

async function runServer({ readinessThreshold = 3 } = {}) {
  const reply = { status: 200, body: '' }
  const server: PretendImage = ({ listen }) => listen(80, () => reply)
  const cluster = await createCluster({
    nodes: 1,
    leaderElection: false,
    images: { 'server:1': server },
  })
  const labels = { app: 'web' }
  await cluster.client.create(resources.services, { metadata: WEB, spec: { selector: labels, ports: [{ port: 80 }] } })
  const container = { ...CONTAINER, readinessProbe: { ...PROBE, failureThreshold: readinessThreshold } }
  await cluster.client.create<Pod>(resources.pods, { metadata: { ...WEB, labels }, spec: { containers: [container] } })
  const endpoint = () =>
    cluster.list<EndpointSlice>(resources.endpointSlices).find(({ metadata }) => metadata.name.startsWith('web'))
      ?.endpoints?.[0]?.conditions
  async function failures() {
    const { items } = await cluster.client.list<Event>(resources.events)
    return new Set(items.map(({ note }) => note).filter((note) => note?.includes('503')))
  }
  await waitFor(cluster, () => endpoint()?.ready, 30_000)
  return { cluster, reply, endpoint, failures }
}

it('a deleted pod is serving for as long as its readiness probe passes', async () => {
  const { cluster, reply, endpoint, failures } = await runServer()
  await cluster.client.delete(resources.pods, WEB)
  for (const status of [200, 503, 200]) {
    reply.status = status
    await cluster.run(5_000)
    expect(endpoint()).toEqual({ ready: false, terminating: true, serving: status === 200 })
  }
  expect(await failures()).toEqual(new Set(['Readiness probe failed: HTTP probe failed with statuscode: 503']))
  await waitFor(cluster, () => !cluster.get(resources.pods, 'web'), 10_000)
})

it('a pod that the kubelet itself ends becomes unready before it fails', async () => {
  const { cluster, reply, endpoint } = await runServer()
  const status = () => cluster.get<Pod>(resources.pods, 'web')?.status
  await cluster.client.patch(resources.pods, WEB, MERGE, { spec: { activeDeadlineSeconds: 1 } })
  reply.status = 503
  await cluster.run(5_000)
  expect(endpoint()?.serving).toBe(false)
  expect(status()?.phase).toBe('Running')
  await cluster.run(20_000)
  expect(status()).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' })
})

it.each([3, 6])('a container that is slow to restart is unready after %i failures', async (readinessThreshold) => {
  const { cluster, reply, endpoint } = await runServer({ readinessThreshold })
  const restarts = () => cluster.get<Pod>(resources.pods, 'web')?.status?.containerStatuses?.[0]?.restartCount
  reply.status = 503
  await cluster.run(10_000)
  expect([endpoint()?.ready, restarts()]).toEqual([false, 0])
  reply.status = 200
  await cluster.run(20_000)
  expect([endpoint()?.ready, restarts()]).toEqual([true, 1])
})
