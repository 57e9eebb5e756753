/**
 * All that the kubelet asks of the machine it runs on, apart from containers: facts about it, and the files of pods. A
 * simulated cluster has a host without a disk.
 */
import { chmodSync, mkdirSync } from 'node:fs'
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import type { Mount, RuntimeService } from '#kit/contracts/cri.ts'
import type { Machine } from '#kubelet/node-status.ts'
import { containerSecurity, type Security } from '../containers/container-security.ts'
import { readEnvFile } from '../containers/env-files.ts'
import { terminationMount, withTerminationMessages } from '../containers/termination-message.ts'
import type { RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { exceededStorage } from '../sync/pod-end.ts'
import { removeFilledVolumes } from '../volumes/filled-volumes.ts'
import { fillOnce } from '../volumes/image-volumes.ts'
import { type NetworkFacts, prepareNetworkFiles } from '../volumes/network-files.ts'
import { type EngineFiles, localFiles } from '../volumes/node-files.ts'
import type { PodKey } from '../volumes/pod-keys.ts'
import type { RunAsRoot } from '../volumes/run-as-root.ts'
import type { VolumeSources } from '../volumes/volume-files.ts'
import { podDir, prepareVolumes, removeVolumes } from '../volumes/volumes.ts'
import { readMachine } from './machine.ts'

export interface Host {
  machine(given: Parameters<typeof readMachine>[0]): Machine
  /** Makes or renews the pod's volumes. Returns their paths, by name. */
  prepareVolumes(pod: Stored<Pod>, sources: VolumeSources): Promise<Record<string, string>>
  /** Removes the volumes that the kubelet has filled, such as those with Secrets and tokens. */
  removeFilledVolumes(podUid: string): Promise<void>
  removeVolumes(podUid: string): Promise<void>
  /** Calls `fill`, unless an earlier call has filled this folder completely. */
  fillOnce(folder: string, fill: () => Promise<void>): Promise<void>
  readEnvFile(volumeFolder: string, path: string): Promise<string>
  /** A new private key, and the request for its certificate. */
  createKey(keyType: string): Promise<PodKey>
  /** Whether the folder of a PersistentVolume exists, after creating it if that is allowed. */
  ensureFolder(path: string, mayCreate: boolean): Promise<boolean>
  /** `/etc/hosts` and `/etc/resolv.conf`. */
  prepareNetworkFiles(pod: Stored<Pod>, facts: NetworkFacts): Promise<Mount[]>
  terminationMounts(pod: Stored<Pod>, container: Container, attempt: number): Promise<Mount[]>
  withTerminationMessages(
    runtime: RuntimeService,
    pod: Stored<Pod>,
    status: RuntimePodStatus,
  ): Promise<RuntimePodStatus>
  containerSecurity(pod: Pod, container: Container, memoryCapacityBytes: number): Promise<Security>
  /** The message for a pod that has written more than its limits allow. */
  exceededStorage(pod: Stored<Pod>, runtime: Pick<RuntimeService, 'usage'>): Promise<string | undefined>
}

export interface HostOptions {
  readonly rootDir: string
  readonly podManifestPath?: string | undefined
  readonly asRoot?: RunAsRoot | undefined
  readonly engineFiles?: EngineFiles | undefined
}

/** The machine of this process. Creates the kubelet's folders. */
export function openHost({ rootDir, podManifestPath, asRoot, engineFiles }: HostOptions): Host {
  mkdirSync(rootDir, { recursive: true })
  // Pods' Secrets lie there. Upstream's folder is open to a group; but some systems put all users into one.
  chmodSync(rootDir, 0o700)
  if (podManifestPath) mkdirSync(podManifestPath, { recursive: true })
  const folderOf = (pod: Stored<Pod>) => podDir(rootDir, pod.metadata.uid)
  const files = engineFiles ?? localFiles
  return {
    machine: (given) => readMachine(given, rootDir),
    prepareVolumes: (pod, sources) => prepareVolumes(pod, rootDir, sources, asRoot, files),
    removeFilledVolumes: (podUid) => removeFilledVolumes(podDir(rootDir, podUid)),
    removeVolumes: (podUid) => removeVolumes(podUid, rootDir, asRoot),
    fillOnce,
    readEnvFile,
    // Its library is large, and most pods need no certificate.
    createKey: async (keyType) => (await import('../volumes/pod-keys.ts')).createKey(keyType),
    async ensureFolder(path, mayCreate) {
      if ((await files.modeOf(path)) !== undefined) return true
      if (mayCreate) await files.makeFolder(path, 0o777)
      return mayCreate
    },
    prepareNetworkFiles: (pod, facts) => prepareNetworkFiles(pod, folderOf(pod), facts),
    terminationMounts: async (pod, container, attempt) => [await terminationMount(folderOf(pod), container, attempt)],
    withTerminationMessages: (runtime, pod, status) => withTerminationMessages(runtime, pod, folderOf(pod), status),
    containerSecurity: (pod, container, memoryCapacityBytes) =>
      containerSecurity(pod, container, { rootDir, memoryCapacityBytes }),
    exceededStorage: (pod, runtime) => exceededStorage(pod, runtime, rootDir),
  }
}
