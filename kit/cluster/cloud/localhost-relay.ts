/**
 * Brings the load balancers to the user's browser. It runs in the process of `npm start`, because only that is on the
 * user's machine with every engine. A port that the engine publishes would be on the engine's machine.
 *
 * Guarantee: a connection goes only to the container that the provider has made for the Service. Users can write the
 * status and the annotations of a Service, so neither decides on an address or a port.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { planListeners } from '#controllers/given/cloud/balancer-spec.ts'
import { addressOf, URL_ANNOTATION } from '#controllers/given/cloud/finalizer.ts'
import type { Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { pause, systemClock } from '#kit/contracts/clock.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { listBalancers } from './balancer-containers.ts'
import type { LocalhostListeners, Route } from './localhost-listeners.ts'

export interface RelayOptions {
  readonly client: ApiClient
  readonly docker: Dockerode
  /** The name that the engine knows the cluster by. */
  readonly clusterName: string
  readonly listeners: LocalhostListeners
  /** Gets each problem once, until it has gone away. */
  readonly onProblem: (message: string) => void
}

/** A container can disappear without any change of its Service. */
const LOOK_EVERY_MS = 1_000
const MIN_PAUSE_MS = 50

export function startLocalhostRelay(options: RelayOptions): RunningComponent {
  const { client, docker, clusterName, listeners, onProblem } = options
  let changed = new AbortController()
  let isStopped = false
  const wake = () => changed.abort()
  const handlers = { added: wake, updated: wake, deleted: wake }
  const services = startListWatch<Service>({ client, resource: resources.services, handlers })
  void services.synced.then(keepFollowing)

  async function keepFollowing(): Promise<void> {
    let lastProblem: string | undefined
    while (!isStopped) {
      changed = new AbortController()
      const problem = await follow().then(() => undefined, describeError)
      if (isStopped) return listeners.stop()
      if (problem && problem !== lastProblem) onProblem(problem)
      lastProblem = problem
      await sleep(MIN_PAUSE_MS)
      await pause(systemClock, LOOK_EVERY_MS, changed.signal)
    }
  }

  async function follow(): Promise<void> {
    const all = services.list()
    const balancers = all.some(addressOf) ? await listBalancers(docker, clusterName) : []
    const addresses = new Map(balancers.map(({ uid, address }) => [uid, address]))
    const routes = new Map(all.map((service) => [service, routesOf(service, addresses.get(service.metadata.uid))]))
    await listeners.update([...routes.values()].flat())
    // One Service that cannot be written must not hold up the others.
    const writes = await Promise.allSettled([...routes].map(([service, own]) => showUrls(service, own)))
    for (const write of writes) if (write.status === 'rejected') throw write.reason
  }

  async function showUrls({ metadata }: Stored<Service>, routes: readonly Route[]): Promise<void> {
    const urls = routes.flatMap(({ key, port }) => {
      const localPort = listeners.portOf(key)
      return localPort === undefined ? [] : `${port === 443 ? 'https' : 'http'}://localhost:${localPort}`
    })
    const text = urls.join(' ') || undefined
    if (metadata.annotations?.[URL_ANNOTATION] === text) return
    const patch = { metadata: { uid: metadata.uid, annotations: { [URL_ANNOTATION]: text ?? null } } }
    const { namespace, name } = metadata
    await unlessMissing(client.patch(resources.services, { namespace, name }, 'application/merge-patch+json', patch))
  }

  return {
    async stop() {
      isStopped = true
      wake()
      services.stop()
      listeners.stop()
    },
  }
}

/** @param container the address of the Service's container. It counts when the controller has announced it. */
function routesOf(service: Stored<Service>, container: string | undefined): Route[] {
  if (service.spec?.type !== 'LoadBalancer') return []
  const address = addressOf(service) === container ? container : undefined
  const { listeners } = planListeners(service)
  return listeners.map(({ port }) => ({ key: `${service.metadata.uid}:${port}`, port, address }))
}
