/**
 * Why the kubelet itself ends a pod: the node cannot run it, its deadline has passed, or it uses too much of the disk.
 *
 * Such a pod is `Failed`, with a reason, and does not start again. Its controller makes another one.
 *
 * Source: kubernetes `pkg/kubelet/active_deadline.go`, `pkg/kubelet/lifecycle/predicate.go`, `pkg/kubelet/sysctl/allowlist.go`.
 */

import { join } from 'node:path'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { addQuantities, compareQuantities, formatQuantity, parseQuantity, type Quantity } from '#kit/api/quantity.ts'
import { criLabels, type RuntimeService } from '#kit/contracts/cri.ts'
import { hasLimitedDirs, oversizedDir, usedBytes } from '../volumes/empty-dir.ts'
import { podDir, volumeDir } from '../volumes/volumes.ts'
import { longRunningContainers } from './pod-containers.ts'
import type { PodMemory, SyncParts } from './sync-parts.ts'

export interface PodEnd {
  readonly reason: string
  readonly message: string
  /** The pod has never been started here, and its status says no more than this. */
  readonly isRejection?: boolean
  /** The reason lies in the node, and not in the pod. */
  readonly isDisruption?: boolean
  /** Replaces the pod's own grace period. */
  readonly graceSeconds?: number
  readonly event: { readonly type: 'Normal' | 'Warning'; readonly message: string }
}

/** These sysctls affect only the pod that sets them. Any other one might affect the whole node. */
const SAFE_SYSCTLS = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.ip_local_reserved_ports',
  'net.ipv4.ip_unprivileged_port_start',
  'net.ipv4.ping_group_range',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_notsent_lowat',
  'net.ipv4.tcp_rmem',
  'net.ipv4.tcp_slow_start_after_idle',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.tcp_wmem',
]

/** Returns the reason if the node refuses to start the pod, however much room it has. */
export function rejectionOf({ spec }: Pod): PodEnd | undefined {
  const forbidden = spec?.securityContext?.sysctls?.find(({ name }) => !SAFE_SYSCTLS.includes(name))
  return forbidden && rejection('SysctlForbidden', `forbidden sysctl: "${forbidden.name}" not allowlisted`)
}

const REJECTED = 'Pod was rejected: '

export function rejection(reason: string, message: string): PodEnd {
  return { reason, message: `${REJECTED}${message}`, isRejection: true, event: { type: 'Warning', message } }
}

export function wasRejected({ status }: Pod): boolean {
  return status?.phase === 'Failed' && (status.message?.startsWith(REJECTED) ?? false)
}

const DEADLINE_MESSAGE = 'Pod was active on the node longer than the specified deadline'

/** The remaining time of the pod; undefined without `activeDeadlineSeconds`, which may change while it runs. */
export function deadlineAfterMs({ spec, status }: Pod, nowMs: number): number | undefined {
  if (spec?.activeDeadlineSeconds === undefined || !status?.startTime) return undefined
  return Math.max(Date.parse(status.startTime) + spec.activeDeadlineSeconds * 1000 - nowMs, 0)
}

const MEASURE_MS = 10_000

/** Returns the reason if the pod must end now. Otherwise, returns when to check again, if that is needed. */
export async function endOf(
  { clock, host, runtime }: Pick<SyncParts, 'clock' | 'host' | 'runtime'>,
  pod: Stored<Pod>,
  memory: PodMemory,
): Promise<{ readonly end?: PodEnd; readonly askAfterMs?: number }> {
  const nowMs = clock.now()
  const deadlineMs = deadlineAfterMs(pod, nowMs)
  if (deadlineMs === 0) {
    const event = { type: 'Normal', message: DEADLINE_MESSAGE } as const
    return { end: { reason: 'DeadlineExceeded', message: DEADLINE_MESSAGE, event } }
  }
  const delays = deadlineMs === undefined ? [] : [deadlineMs]
  if (hasStorageLimits(pod)) {
    const dueMs = (memory.measuredMs ?? Number.NEGATIVE_INFINITY) + MEASURE_MS - nowMs
    if (dueMs <= 0) {
      memory.measuredMs = nowMs
      const message = await host.exceededStorage(pod, runtime)
      if (message) return { end: { reason: 'Evicted', message, event: { type: 'Warning', message } } }
    }
    delays.push(dueMs <= 0 ? MEASURE_MS : dueMs)
  }
  return delays.length > 0 ? { askAfterMs: Math.min(...delays) } : {}
}

/** Whether the pod has a limit on disk space, so that its usage must be measured from time to time. */
export function hasStorageLimits(pod: Pod): boolean {
  return hasLimitedDirs(pod) || containerLimits(pod).length > 0
}

/**
 * Returns the message for an eviction if the pod exceeds the limit of an `emptyDir` volume, or its containers' limits
 * for `ephemeral-storage`. Files outside of volumes count only if the runtime reports their size.
 *
 * Source: kubernetes `pkg/kubelet/eviction/eviction_manager.go` (localStorageEviction).
 */
export async function exceededStorage(
  pod: Stored<Pod>,
  runtime: Pick<RuntimeService, 'usage'>,
  rootDir: string,
): Promise<string | undefined> {
  const { uid } = pod.metadata
  const oversized = await oversizedDir(pod, (name) => volumeDir(rootDir, uid, name))
  const limits = containerLimits(pod)
  if (oversized || limits.length === 0) return oversized

  const written = await writtenBytes(runtime, uid)
  const inVolumes = await usedBytes(join(podDir(rootDir, uid), 'volumes'))
  const total = [...written.values()].reduce((sum, bytes) => sum + bytes, inVolumes)
  const allowed = limits.map(({ limit }) => limit).reduce(addQuantities)
  if (isMore(total, allowed)) {
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${formatQuantity(allowed)}. `
  }
  const first = limits.find(({ name, limit }) => isMore(written.get(name) ?? 0, limit))
  return (
    first && `Container ${first.name} exceeded its local ephemeral storage limit "${formatQuantity(first.limit)}". `
  )
}

function containerLimits(pod: Pod): { name: string; limit: Quantity }[] {
  return longRunningContainers(pod).flatMap(({ name, resources }) => {
    const limit = resources?.limits?.['ephemeral-storage']
    return limit === undefined ? [] : [{ name, limit: parseQuantity(limit) }]
  })
}

/** Bytes that the pod's containers have written outside of their volumes, by container name. */
async function writtenBytes(runtime: Pick<RuntimeService, 'usage'>, podUid: string): Promise<Map<string, number>> {
  const { containers } = await runtime.usage()
  const own = containers.filter(({ labels }) => labels[criLabels.podUid] === podUid)
  const sizes = own.map(async ({ labels, writtenBytes }) => {
    return [labels[criLabels.containerName] ?? '', (await writtenBytes?.()) ?? 0] as const
  })
  return new Map(await Promise.all(sizes))
}

const isMore = (bytes: number, limit: Quantity) => compareQuantities(parseQuantity(bytes), limit) > 0
