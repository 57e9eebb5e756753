/** The parts that the syncs of all pods share, and the data of each pod that is kept between two syncs. */
import type { Pod, Service } from '#kit/api/objects.ts'
import type { EventRecorder } from '#kit/client/event-recorder.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { ImageService, LinuxContainerResources, RuntimeService } from '#kit/contracts/cri.ts'
import type { ListWatch } from '#kit/contracts/list-watch.ts'
import type { Log } from '#kit/contracts/log.ts'
import { Backoff } from '#kubelet/backoff.ts'
import type { Machine } from '#kubelet/node-status.ts'
import type { WaitingReason } from '#kubelet/status/container-statuses.ts'
import { PodAdmission } from '../admission/pod-admission.ts'
import { createImagePuller } from '../containers/images.ts'
import type { AllAddresses } from '../node/dual-stack.ts'
import type { Host } from '../node/host.ts'
import { nodeResources } from '../node/node-resources.ts'
import { createProber } from '../probes/prober.ts'
import { withStaticPods } from '../static-pods/mirror-pods.ts'
import { createStatusWriter } from '../status/status-writer.ts'
import type { ClusterDns } from '../volumes/network-files.ts'
import type { EngineFiles } from '../volumes/node-files.ts'
import { createPodCertificates } from '../volumes/pod-certificates.ts'
import { createPodData } from '../volumes/pod-data.ts'
import { createPodTokens } from '../volumes/pod-tokens.ts'
import type { RunAsRoot } from '../volumes/run-as-root.ts'
import { createTrustBundles } from '../volumes/trust-bundles.ts'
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
  const tokens = createPodTokens({ client, clock, log })
  const podData = createPodData({ client, clock, log, ensureFolder: given.host.ensureFolder })
  const trustBundles = createTrustBundles({ client, clock, log })
  const { createKey } = given.host
  const certificates = createPodCertificates({ client, clock, log, recorder, nodeName: machine.name, createKey })
  const { allocatable = {} } = nodeResources(machine)
  const node = { hostIp: machine.ip, nodeName: machine.name }
  const admission = new PodAdmission({
    client,
    clock,
    log,
    nodeName: machine.name,
    allocatable,
    cachedPods: statuses.pods,
  })
  const admittedPods = () => statuses.pods().filter((pod) => admission.isAdmitted(pod))
  return {
    ...given,
    ...node,
    admission,
    statuses,
    tokens,
    podData,
    trustBundles,
    certificates,
    memoryCapacityBytes: machine.memoryBytes,
    addresses: createPodAddresses(machine.podCidr),
    images: createImagePuller(images, clock, log),
    backoff: new Backoff(),
    prober: createProber({
      runtime,
      clock,
      log,
      warn: (pod, container, reason, message) =>
        recorder.record(eventSubject(pod, container), 'Warning', reason, message),
    }),
    /** The data from the API server for environments and volumes. */
    volumeSources: (podUid: string, podIp: string): VolumeSources => ({
      ...node,
      podIp,
      allAddresses,
      allocatable,
      ...podData.sourcesOf(podUid),
      services: () => services.list(),
      serviceAccountToken: (pod, projection) => tokens.tokenFor(pod, projection),
      trustAnchors: trustBundles.anchorsFor,
      podCertificate: certificates.credentialsFor,
    }),
    /** Why this node has no room for the pod's new size. Undefined if it has. */
    judgeResize: (pod: Pod) => judgeResize(pod, admittedPods, allocatable),
  }
}

/** When the volumes were made, and from which labels and annotations, because some volumes show these as files. */
export interface MadeVolumes {
  readonly atMs: number
  readonly metadata: string
  /** The folder of each volume, by its name. */
  readonly paths: Record<string, string>
}

/** State of a pod between two syncs. It may be lost in a restart: then some operations take longer. */
export interface PodMemory {
  /** This kubelet has never synced the pod, and the runtime does not know it. So nothing of it can be running. */
  isNew: boolean
  /** Why containers could not be started, by name. */
  waiting: Record<string, WaitingReason>
  volumes?: MadeVolumes
  /** A token or a certificate has arrived, and is not in its volume yet. */
  hasNewCredentials?: boolean
  /** `readAhead` has read all that a restart of its containers needs. */
  hasReadAhead?: boolean
  mountFailures: number
  /** What the pod's control group was last set to. */
  groupResources?: LinuxContainerResources | undefined
  /** Why the last attempt to resize the pod has failed. */
  resizeError?: string | undefined
  /** By the reason of each Event about a resize: the generation for which it was last recorded. */
  resizeEvents?: Readonly<Record<string, number>>
  /** When its empty directories were last measured. */
  measuredMs?: number
  /** Why the pod has to end because of its node. */
  order?: { readonly end: PodEnd; done(): void }
  /** Why the kubelet has ended the pod, which its status may not say yet. */
  end?: PodEnd
}
