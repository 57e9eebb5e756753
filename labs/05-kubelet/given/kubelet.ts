/**
 * The kubelet: makes the pods that the API server assigns to this node run, and reports how they are.
 *
 *   API server ──watch──▶ pod workers ──CRI──▶ runtime ──relist──▶ PLEG ──▶ pod workers ──status──▶ API server
 *
 * It continues while the API server is not available: it runs the pods that it last knew, and reports later. After a restart,
 * it finds its containers by their labels and continues to manage them.
 *
 * Source: kubernetes `pkg/kubelet/kubelet.go` (syncLoop).
 */
import type { Pod, Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createEventRecorder } from '#kit/client/event-recorder.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import type { ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import { createLog, type Log } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { type EvictionOptions, startEviction } from './eviction/eviction-loop.ts'
import { createImageCollection, type ImageThresholds } from './eviction/image-collection.ts'
import { readSignals, type Thresholds } from './eviction/thresholds.ts'
import { allAddressesOf, type NodeNetwork } from './node/dual-stack.ts'
import { type Host, openHost } from './node/host.ts'
import { startNodeReporter } from './node/node-reporter.ts'
import { endAllPods, type ShutdownGrace } from './node/node-shutdown.ts'
import { createPlegLoop } from './runtime/pleg-loop.ts'
import { RuntimeInventory } from './runtime/runtime-inventory.ts'
import { untilStopped } from './runtime/until-stopped.ts'
import type { KubeletServer } from './server/kubelet-server.ts'
import { mirroredUid } from './static-pods/marks.ts'
import { asStaticPod, isOver } from './static-pods/mirror-pods.ts'
import { type StaticPodsOptions, startStaticPods } from './static-pods/static-pods.ts'
import { PodWorkers } from './sync/pod-workers.ts'
import { createSyncParts, type SyncParts } from './sync/sync-parts.ts'
import type { ClusterDns } from './volumes/network-files.ts'
import type { EngineFiles } from './volumes/node-files.ts'
import { type RunAsRoot, runHere } from './volumes/run-as-root.ts'

export interface KubeletOptions {
  readonly client: ApiClient
  readonly runtime: RuntimeService & ImageService
  readonly nodeName: string
  readonly nodeIp: string
  readonly podCidr: string
  /** The addresses of the other family, in a dual-stack cluster. */
  readonly secondNetwork?: NodeNetwork | undefined
  /** The directory for volumes. */
  readonly rootDir: string
  /** Runs the operations that only root may do there. Only a kubelet of an ordinary user with real containers needs it. */
  readonly asRoot?: RunAsRoot | undefined
  /** Only a kubelet that runs in a container needs it. */
  readonly engineFiles?: EngineFiles | undefined
  /** The directory with the manifests of static pods; absent: there are none. */
  readonly podManifestPath?: string | undefined
  /** Checks the manifests of static pods. */
  readonly checkStaticPod?: StaticPodsOptions['checkPod']
  /** The cluster's name server; without it, pods keep what the container runtime gives them. */
  readonly dns?: ClusterDns | undefined
  /** When to evict pods: "memory.available" → "100Mi". Absent: never. */
  readonly evictionHard?: Thresholds | undefined
  /** When to delete images that no pod uses. Absent: never. */
  readonly imageThresholds?: ImageThresholds | undefined
  /** The number of pods that the node has room for. */
  readonly maxPods?: number | undefined
  /** Tests set the free resources of the node. */
  readonly evictionSignals?: EvictionOptions['signals']
  /** Ends all pods when the kubelet stops. Absent: they keep running. */
  readonly shutdownGrace?: ShutdownGrace | undefined
  /** Serves logs, exec and figures to the API server. Absent: nothing is served. */
  readonly server?: KubeletServer
  /** The port that the Node object names, at the node's address. Default: the server's. */
  readonly advertisedPort?: number
  /** Default: the machine of this process, with files in `rootDir`. */
  readonly host?: Host
  readonly clock?: Clock
  readonly log?: Log
}

export interface RunningKubelet extends RunningComponent {
  /** The port that the server really listens on; 0 without a server. */
  readonly port: number
}

export async function startKubelet(options: KubeletOptions): Promise<RunningKubelet> {
  const { client, nodeName, rootDir, clock = systemClock, log = createLog('kubelet') } = options
  const asRoot = options.asRoot ?? (process.getuid?.() === 0 && !options.runtime.hasNoNetwork ? runHere : undefined)
  const host = options.host ?? openHost({ ...options, asRoot })

  // 1. The machine, and the node that stands for it.
  const { runtime, stop: stopCreating } = untilStopped(options.runtime)
  const { runtimeName, runtimeVersion } = await runtime.version()
  const machine = host.machine({
    name: nodeName,
    ip: options.nodeIp,
    podCidr: options.podCidr,
    kubeletPort: options.advertisedPort ?? options.server?.port ?? 0,
    containerRuntimeVersion: `${runtimeName}://${runtimeVersion}`,
  })
  const recorder = createEventRecorder({ client, clock, log, component: 'kubelet', host: nodeName })
  const { secondNetwork, maxPods } = options
  const reporter = startNodeReporter({ client, machine, secondNetwork, maxPods, clock, log, recorder })

  // 2. The workers, one for each pod: all that is done to pods is done by them.
  const services = startListWatch<Service>({ client, resource: resources.services, clock, log })
  const imageCollection = createImageCollection({
    images: runtime,
    rootDir,
    clock,
    log,
    thresholds: options.imageThresholds ?? { high: 100, low: 100 },
    pods: () => parts.statuses.pods(),
    disk: async () => (await readSignals(rootDir))['nodefs.available'],
  })
  const parts: SyncParts = createSyncParts({
    client,
    runtime,
    images: imageCollection.images,
    runtimeName,
    machine,
    allAddresses: allAddressesOf(options, secondNetwork),
    services,
    recorder,
    rootDir,
    host,
    asRoot,
    engineFiles: options.engineFiles,
    dns: options.dns,
    clock,
    log,
  })
  const workers = new PodWorkers(parts)

  // 3. The state of the runtime. It is listed once before the first pod comes, so that no running container is started
  // again.
  const inventory = new RuntimeInventory()
  const pleg = createPlegLoop({
    runtime,
    clock,
    log,
    changed(podUids) {
      for (const uid of podUids) workers.wake(uid)
    },
    listed(sandboxes, containers) {
      inventory.update(sandboxes, containers)
      workers.adoptOrphans(inventory.pods())
    },
    troubled: (trouble) => reporter.setNotReady(trouble ? [trouble] : []),
    machineSwitched(isOn) {
      log.warn(
        isOn ? 'the machine is on again' : 'the machine is off: it sends no heartbeats and changes no containers',
      )
      if (isOn) {
        reporter.resume()
        workers.resume()
      } else {
        reporter.pause()
        workers.pause()
      }
    },
  })
  await pleg.relist().catch((error: unknown) => log.error('first relist', error))
  for (const [podUid, ip] of inventory.addresses()) parts.addresses.adopt(podUid, ip)

  // 4. The pods of this node: first from files, then from the API server.
  let podsInApi: StaticPodsOptions['podsInApi'] = () => undefined
  const staticPods = await startStaticPods({
    directory: options.podManifestPath,
    checkPod: options.checkStaticPod,
    nodeName,
    client,
    workers,
    clock,
    log,
    isKnownToRuntime: (podUid) => inventory.mayHave(podUid),
    podsInApi: () => podsInApi(),
  })
  const update = (pod: Stored<Pod>) => {
    // If somebody deletes a mirror pod, the static pod that it shows keeps running.
    const isMirror = mirroredUid(pod) !== undefined
    const own = asStaticPod(pod)
    if (isMirror && (isOver(pod) || !workers.has(own.metadata.uid))) return
    workers.update(own, inventory.mayHave(own.metadata.uid))
  }
  const pods = startListWatch<Pod>({
    client,
    resource: resources.pods,
    fieldSelector: `spec.nodeName=${nodeName}`,
    clock,
    log,
    handlers: {
      added: update,
      updated: update,
      deleted: (pod) => workers.remove(pod),
    },
  })
  void pods.synced.then(() => {
    podsInApi = () => pods.list()
    workers.allPodsListed()
  })
  pleg.start()

  // 5. Less work for a node that has too much.
  const eviction = startEviction({
    runtime,
    rootDir,
    clock,
    log,
    signals: options.evictionSignals,
    thresholds: options.evictionHard ?? {},
    pods: () => parts.statuses.pods(),
    report: (pressure) => reporter.setPressure(pressure),
    end: (podUid, end) => workers.end(podUid, end),
  })

  imageCollection.start()

  // 6. Logs, exec and figures, for the API server.
  const listPods = () => pods.list().map(asStaticPod)
  const findPod = (namespace: string, name: string) => {
    const found = pods.get(`${namespace}/${name}`)
    return found && asStaticPod(found)
  }
  const server = await options.server?.start({ nodeName, runtime, findPod, pods: { list: listPods }, clock, log })

  return {
    port: server?.port ?? 0,
    async stop() {
      eviction.stop()
      imageCollection.stop()
      staticPods.stop()
      if (options.shutdownGrace) {
        reporter.setNotReady(['node is shutting down'])
        await endAllPods(parts.statuses.pods(), options.shutdownGrace, (podUid, end) => workers.end(podUid, end))
      }
      pods.stop()
      services.stop()
      pleg.stop()
      reporter.stop()
      parts.prober.stop()
      workers.stop()
      parts.statuses.stop()
      parts.podData.stop()
      parts.trustBundles.stop()
      parts.certificates.stop()
      await stopCreating()
      await server?.stop()
      client.close()
    },
  }
}
