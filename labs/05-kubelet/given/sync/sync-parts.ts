/** The parts that the syncs of all pods share, and the data of each pod that is kept between two syncs. */
import type { ConfigMap, Pod, Secret, Service } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { StatusError, unlessMissing } from '#kit/api/status-error.ts'
import type { EventRecorder } from '#kit/client/event-recorder.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import type { ListWatch } from '#kit/contracts/list-watch.ts'
import type { Log } from '#kit/contracts/log.ts'
import { Backoff } from '#kubelet/backoff.ts'
import type { Machine } from '#kubelet/node-status.ts'
import type { WaitingReason } from '#kubelet/status/container-statuses.ts'
import { createImagePuller } from '../containers/images.ts'
import type { AllAddresses } from '../node/dual-stack.ts'
import type { Host } from '../node/host.ts'
import { allocatableOf, nodeResources } from '../node/node-resources.ts'
import { createProber } from '../probes/prober.ts'
import { withStaticPods } from '../static-pods/mirror-pods.ts'
import { createStatusWriter } from '../status/status-writer.ts'
import type { ClusterDns } from '../volumes/network-files.ts'
import type { EngineFiles } from '../volumes/node-files.ts'
import { persistentVolumes } from '../volumes/persistent-volumes.ts'
import { createPodTokens } from '../volumes/pod-tokens.ts'
import type { RunAsRoot } from '../volumes/run-as-root.ts'
import type { VolumeSources } from '../volumes/volume-files.ts'
import { createPodAddresses } from './pod-addresses.ts'
import { eventSubject } from './pod-containers.ts'
import type { PodEnd } from './pod-end.ts'
import { judgeResize } from './resize-verdict.ts'

interface Surroundings {
  readonly client: ApiClient
  readonly runtime: RuntimeService
  readonly images: ImageService
  readonly runtimeName: string
  readonly machine: Machine
  readonly allAddresses: AllAddresses
  readonly services: ListWatch<Service>
  readonly recorder: EventRecorder
  readonly rootDir: string
  readonly host: Host
  readonly asRoot?: RunAsRoot | undefined
  readonly engineFiles?: EngineFiles | undefined
  readonly dns?: ClusterDns | undefined
  readonly clock: Clock
  readonly log: Log
}

/** Everything that a sync needs, the same for all pods. */
export type SyncParts = ReturnType<typeof createSyncParts>

export function createSyncParts({ images, machine, services, ...given }: Surroundings) {
  const { client, runtime, recorder, allAddresses, clock, log } = given
  const statuses = createStatusWriter({ client: withStaticPods(client), clock, log })
  const tokens = createPodTokens({ client, clock })
  const { allocatable } = nodeResources(machine)
  const forPods = allocatableOf(machine)
  const node = { hostIp: machine.ip, nodeName: machine.name }
  return {
    ...given,
    ...node,
    statuses,
    tokens,
    memoryCapacityBytes: machine.memoryBytes,
    addresses: createPodAddresses(machine.podCidr),
    images: createImagePuller(images, clock),
    backoff: new Backoff(),
    prober: createProber({
      runtime,
      clock,
      log,
      warn: (pod, container, reason, message) =>
        recorder.record(eventSubject(pod, container), 'Warning', reason, message),
    }),
    /** The data from the API server for environments and volumes. */
    volumeSources: (podIp: string, memory: PodMemory): VolumeSources => ({
      ...node,
      podIp,
      allAddresses,
      allocatable,
      configMap: (namespace, name) => readForPod<ConfigMap>(client, memory, resources.configMaps, { namespace, name }),
      secret: (namespace, name) => readForPod<Secret>(client, memory, resources.secrets, { namespace, name }),
      services: () => services.list(),
      serviceAccountToken: (pod, projection) => tokens.tokenFor(pod, projection),
      persistentVolume: persistentVolumes(client, given.host.ensureFolder),
    }),
    /** Whether this node has room for a pod as it should be now. */
    judgeResize: (pod: Pod) => judgeResize(pod, statuses.pods(), forPods),
  }
}

/**
 * An immutable object is read only once. So a pod keeps its data, even if another object takes the name.
 * While the API server cannot answer, the pod gets what was read last, so that a crashed container can still restart.
 *
 * Source: kubernetes `pkg/kubelet/util/manager/watch_based_manager.go`.
 */
async function readForPod<T extends ConfigMap | Secret>(
  client: ApiClient,
  memory: PodMemory,
  resource: Resource,
  place: { readonly namespace: string; readonly name: string },
): Promise<T | undefined> {
  const key = `${resource.plural}/${place.name}`
  memory.lastRead ??= new Map()
  const known = memory.lastRead.get(key) as T | undefined
  if (known?.immutable) return known
  try {
    const found = (await unlessMissing(client.get<T>(resource, place))) as T | undefined
    memory.lastRead.set(key, found)
    return found
  } catch (error) {
    const isRefusal = error instanceof StatusError && error.code < 500
    if (isRefusal || !memory.lastRead.has(key)) throw error
    return known
  }
}

/** When the volumes were made, and from which labels and annotations, because some volumes show these as files. */
export interface MadeVolumes {
  readonly atMs: number
  readonly metadata: string
}

/** State of a pod between two syncs. It may be lost in a restart: then some operations take longer. */
export interface PodMemory {
  /** This kubelet has never synced the pod, and the runtime does not know it. So nothing of it can be running. */
  isNew: boolean
  /** Why containers could not be started, by name. */
  waiting: Record<string, WaitingReason>
  volumes?: MadeVolumes
  /** The ConfigMaps and Secrets that the pod uses, by resource and name. Undefined stands for one that was missing. */
  lastRead?: Map<string, ConfigMap | Secret | undefined>
  mountFailures: number
  /** When its empty directories were last measured. */
  measuredMs?: number
  /** Why the pod has to end because of its node. */
  order?: { readonly end: PodEnd; done(): void }
  /** Why the kubelet has ended the pod, which its status may not say yet. */
  end?: PodEnd
}
