/**
 * A small cluster in simulated time: the simulated API server, the controllers, and simulated kubelets. A kubelet makes each pod of its
 * node Running and Ready at once, with an address, and removes it as soon as it is deleted.
 */
import { startCloudControllerManager } from '#controllers/given/cloud-controller-manager.ts'
import { type ControllerManagerOptions, startControllerManager } from '#controllers/given/controller-manager.ts'
import type { Lease, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { inSimulatedTime, type TestWorld } from '#simulation/judge/test-world.ts'

const HEARTBEAT_MS = 1_000

export interface ControllerStage {
  readonly server: MemoryApiServer
  readonly client: ApiClient
  /** Starts kube-controller-manager. */
  manage(options?: Partial<ControllerManagerOptions>): Promise<RunningComponent>
  manageCloud(): Promise<RunningComponent>
  /** Creates a node that sends heartbeats until `die`. */
  addNode(name: string, address?: string): Promise<{ die(): void }>
  /** Binds pods without a node to these nodes in turn, and runs them. */
  runPods(...nodes: string[]): { stop(): void }
}

/** Runs a test in a small cluster of its own. */
export function onStage(play: (stage: ControllerStage) => Promise<void>): Promise<void> {
  return inSimulatedTime((world) => {
    const server = new MemoryApiServer(world)
    const client = server.client()
    const { clock, log } = world
    return play({
      server,
      client,
      manage: (options) => startControllerManager({ client, clock, log, ...options }),
      manageCloud: () => startCloudControllerManager({ client, clock, log }),
      addNode: (name, address = '10.0.0.1') => startHeartbeats(world, client, name, address),
      runPods: (...nodes) => startKubelets(world, client, nodes),
    })
  })
}

async function startHeartbeats(
  world: TestWorld,
  client: ApiClient,
  name: string,
  address: string,
): Promise<{ die(): void }> {
  const lease = { namespace: 'kube-node-lease', name }
  const conditions = ['MemoryPressure', 'DiskPressure', 'PIDPressure'].map((type) => ({ type, status: 'False' }))
  const addresses = [{ type: 'InternalIP', address }]
  const created = await client.create(resources.nodes, { metadata: { name }, spec: {} })
  const status = { conditions: [...conditions, { type: 'Ready', status: 'True' }], addresses }
  await client.update(resources.nodes, { ...created, status }, 'status')
  await client.create<Lease>(resources.leases, { metadata: lease, spec: { holderIdentity: name } })
  const beat = () => {
    const patch = { spec: { renewTime: new Date(world.clock.now()).toISOString() } }
    client.patch(resources.leases, lease, 'application/merge-patch+json', patch).catch(() => {})
    timer = world.clock.setTimer(HEARTBEAT_MS, beat)
  }
  let timer = world.clock.setTimer(0, beat)
  return { die: () => timer.cancel() }
}

function startKubelets({ clock }: TestWorld, client: ApiClient, nodes: readonly string[]): { stop(): void } {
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
      const ready = { type: 'Ready', status: 'True', lastTransitionTime: new Date(clock.now()).toISOString() }
      const status = { phase: 'Running', podIP: `10.244.1.${count}`, conditions: [ready] }
      const type = 'application/strategic-merge-patch+json'
      await client.patch(resources.pods, { ...ref, subresource: 'status' }, type, { status })
    }
  }
  /** A request that is refused means that somebody was faster. */
  const handle = (pod: Stored<Pod>) => void act(pod).catch(() => {})
  return startListWatch<Pod>({ client, clock, resource: resources.pods, handlers: { added: handle, updated: handle } })
}
