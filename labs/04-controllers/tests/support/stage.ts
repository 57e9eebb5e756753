/**
 * A small cluster for wire tests: the simulated API server, the controllers, and simulated kubelets. A kubelet makes each pod of its
 * node Running and Ready at once, with an address, and removes it as soon as it is deleted.
 */
import { TestRunner } from 'vitest'
import { startCloudControllerManager } from '#controllers/given/cloud-controller-manager.ts'
import { type ControllerManagerOptions, startControllerManager } from '#controllers/given/controller-manager.ts'
import type { Lease, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import { type ApiClient, ConnectionError } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { type Log, silentLog } from '#kit/contracts/log.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { type SimApiServer, startSimApiServer } from '#testing/simulators/api-server.ts'

export interface ControllerStage {
  readonly server: SimApiServer
  readonly client: ApiClient
  /** Starts kube-controller-manager. It is stopped after the test, or earlier by the test itself. */
  manage(options?: Partial<ControllerManagerOptions>): Promise<RunningComponent>
  manageCloud(): Promise<RunningComponent>
  /** Creates a node that sends heartbeats until `die`. */
  addNode(name: string, address?: string): Promise<{ die(): void }>
  /** Binds pods without a node to these nodes in turn, and runs them. */
  runPods(...nodes: string[]): { stop(): void }
  /** Resolves when nothing has been written to the server for this long. */
  quiet(ms?: number): Promise<void>
}

/**
 * Runs a test in a small cluster of its own, and stops everything afterwards. If a part of this step or of an earlier one is not
 * written yet, the test ends at once; parts of later steps may be missing. If the test waits in vain, the error says what it has
 * seen and what it waits for.
 *
 * @param step "4.5"
 */
export async function onStage(step: string, play: (stage: ControllerStage) => Promise<void>): Promise<void> {
  let missing = (_part: Error) => {}
  const waitingInVain = new Promise<never>((_, reject) => {
    missing = reject
  })
  const log: Log = {
    ...silentLog,
    error(_what, cause) {
      if (isNotImplemented(cause) && ordinal(cause.step) <= ordinal(step)) missing(cause)
    },
  }
  const waits = watchWaits(await startSimApiServer())
  const { server } = waits
  const client = server.client()
  const { clock, stopClock } = startPatientClock()
  const running: { stop(): unknown }[] = [{ stop: stopClock }]
  const stage: ControllerStage = {
    server,
    client,
    async manage(options = {}) {
      const manager = await startControllerManager({ client: server.client(), clock, log, ...options })
      running.push(manager)
      return manager
    },
    async manageCloud() {
      const manager = await startCloudControllerManager({ client: server.client(), log })
      running.push(manager)
      return manager
    },
    async addNode(name, address = '10.0.0.1') {
      const kubelet = await startHeartbeats(client, name, address)
      running.push({ stop: kubelet.die })
      return kubelet
    },
    runPods(...nodes) {
      const kubelets = startKubelets(client, nodes)
      running.push(kubelets)
      return kubelets
    },
    async quiet(ms = 150) {
      // In ten parts: on a busy machine, one long wait may be over before the requests that have arrived are read.
      let before = server.writes.length
      for (let part = 0; part < 10; part++) {
        await new Promise((resolve) => setTimeout(resolve, ms / 10))
        if (server.writes.length !== before) part = -1
        before = server.writes.length
      }
    },
  }
  try {
    await Promise.race([play(stage), waitingInVain, waits.inVain])
  } finally {
    waits.end()
    await Promise.all(running.map((one) => one.stop()))
    await server.stop()
  }
}

/** Names what a test waited for, a second before Vitest would end it without saying so. */
function watchWaits(sim: SimApiServer): { server: SimApiServer; inVain: Promise<never>; end(): void } {
  const seen: string[] = []
  let waitingFor = 'the first change'
  function noted<T>(what: string, wait: Promise<T>): Promise<T> {
    waitingFor = what
    return wait.then((found) => {
      seen.push(what)
      waitingFor = `what comes after ${what}`
      return found
    })
  }
  const server: SimApiServer = {
    ...sim,
    until: (resource, key, satisfies) => noted(`${resource.kind} ${key}`, sim.until(resource, key, satisfies)),
    untilList: (resource, satisfies) => noted(`the list of ${resource.plural}`, sim.untilList(resource, satisfies)),
  }
  let timer: NodeJS.Timeout | undefined
  const inVain = new Promise<never>((_, reject) => {
    timer = setTimeout(
      () => {
        const there = ['deployments.apps', 'replicasets.apps', 'pods', 'nodes'].map((kind) => {
          return `${sim.store.list(kind).length} ${kind.split('.')[0]}`
        })
        const before = seen.length === 0 ? 'nothing before it' : `after ${seen.join(', ')}`
        reject(new Error(`waited in vain for ${waitingFor} (${before}). The server has ${there.join(', ')}.`))
      },
      (TestRunner.getCurrentTest()?.timeout ?? 10_000) - 1_000,
    )
  })
  inVain.catch(() => {})
  return { server, inVain, end: () => clearTimeout(timer) }
}

const ordinal = (step: string) => Number(step.split('.')[1])

/**
 * A clock that nearly stands still while the processor works for others. The heartbeats stop then, too, and a node that was healthy must not
 * seem dead afterwards.
 */
function startPatientClock(): { clock: Clock; stopClock(): void } {
  const stepMs = 20
  let nowMs = Date.now()
  const timer = setInterval(() => {
    nowMs += stepMs
  }, stepMs)
  return { clock: { ...systemClock, now: () => nowMs }, stopClock: () => clearInterval(timer) }
}

async function startHeartbeats(client: ApiClient, name: string, address: string): Promise<{ die(): void }> {
  const lease = { namespace: 'kube-node-lease', name }
  const conditions = ['MemoryPressure', 'DiskPressure', 'PIDPressure'].map((type) => ({ type, status: 'False' }))
  const addresses = [{ type: 'InternalIP', address }]
  const created = await client.create(resources.nodes, { metadata: { name }, spec: {} })
  const status = { conditions: [...conditions, { type: 'Ready', status: 'True' }], addresses }
  await client.update(resources.nodes, { ...created, status }, 'status')
  await client.create<Lease>(resources.leases, { metadata: lease, spec: { holderIdentity: name } })
  let beat = 0
  const timer = setInterval(() => {
    const patch = { spec: { renewTime: new Date(Date.now() + beat++).toISOString() } }
    client.patch(resources.leases, lease, 'application/merge-patch+json', patch).catch(() => {})
  }, 20)
  return { die: () => clearInterval(timer) }
}

function startKubelets(client: ApiClient, nodes: readonly string[]): { stop(): void } {
  let count = 0
  async function act(pod: Stored<Pod>): Promise<void> {
    const ref = { namespace: pod.metadata.namespace, name: pod.metadata.name }
    const node = pod.spec?.nodeName
    if (!node && !pod.metadata.deletionTimestamp) {
      const target = { kind: 'Node', name: nodes[count % nodes.length] }
      await client.create(
        resources.pods,
        { apiVersion: 'v1', kind: 'Binding', target },
        { ...ref, subresource: 'binding' },
      )
    } else if (!nodes.includes(node ?? '')) return
    else if (pod.metadata.deletionTimestamp) await client.delete(resources.pods, ref, { gracePeriodSeconds: 0 })
    else if (!pod.status?.podIP) {
      count += 1
      const ready = { type: 'Ready', status: 'True', lastTransitionTime: new Date().toISOString() }
      const status = { phase: 'Running', podIP: `10.244.1.${count}`, conditions: [ready] }
      const type = 'application/strategic-merge-patch+json'
      await client.patch(resources.pods, { ...ref, subresource: 'status' }, type, { status })
    }
  }
  /** A request that was lost with its connection is sent again; a refused one means that somebody was faster. */
  const handle = (pod: Stored<Pod>): void => {
    act(pod).catch((error: unknown) => {
      if (error instanceof ConnectionError) setTimeout(() => handle(pod), 20)
    })
  }
  return startListWatch<Pod>({ client, resource: resources.pods, handlers: { added: handle, updated: handle } })
}
