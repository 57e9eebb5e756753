/**
 * Renews the volumes of running pods about once a minute, because ConfigMaps, Secrets and labels change, and tokens expire.
 *
 * For a container that starts, start-containers.ts makes the volumes. If a volume of a running pod cannot be renewed, it stays as
 * it is, and the pod keeps running.
 *
 * Source: kubernetes `pkg/kubelet/volumemanager` (MarkRemountRequired), `pkg/kubelet/util/manager`.
 */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { describeError, logIfBug } from '#kit/contracts/log.ts'
import { isMadeOfFiles } from '../volumes/volume-files.ts'
import { eventSubject } from './pod-containers.ts'
import type { PodMemory, SyncParts } from './sync-parts.ts'

const REFRESH_MS = 60_000
const FIRST_RETRY_MS = 500
const LAST_RETRY_MS = 122_000

/** The delay before volumes are tried again, by the number of failures. */
export function mountRetryMs(failures: number): number {
  return Math.min(FIRST_RETRY_MS * 2 ** failures, LAST_RETRY_MS)
}

/** Makes the pod's volumes and remembers when; without success it throws, and remembers that. */
export async function makeVolumes(
  parts: SyncParts,
  pod: Stored<Pod>,
  memory: PodMemory,
  podIp: string,
): Promise<Record<string, string>> {
  memory.hasNewCredentials = false
  try {
    const volumes = await parts.host.prepareVolumes(pod, parts.volumeSources(pod.metadata.uid, podIp))
    memory.volumes = { atMs: parts.clock.now(), metadata: metadataOf(pod), paths: volumes }
    memory.mountFailures = 0
    return volumes
  } catch (error) {
    memory.mountFailures++
    logIfBug(parts.log, `volumes of pod ${pod.metadata.name}`, error)
    parts.recorder.record(eventSubject(pod), 'Warning', 'FailedMount', describeError(error))
    throw error
  }
}

/** Renews the volumes of a running pod if it is time. Returns when to look again, if ever. */
export async function refreshVolumes(
  parts: SyncParts,
  pod: Stored<Pod>,
  memory: PodMemory,
  podIp: string,
): Promise<number | undefined> {
  if (!pod.spec?.volumes?.some(isMadeOfFiles)) return undefined
  const { atMs = Number.NEGATIVE_INFINITY, metadata } = memory.volumes ?? {}
  const dueMs = atMs + REFRESH_MS - parts.clock.now()
  if (dueMs > 0 && metadata === metadataOf(pod) && !memory.hasNewCredentials) return dueMs
  return makeVolumes(parts, pod, memory, podIp).then(
    () => REFRESH_MS,
    () => mountRetryMs(memory.mountFailures - 1),
  )
}

function metadataOf({ metadata: { labels, annotations } }: Stored<Pod>): string {
  return JSON.stringify([labels, annotations])
}
