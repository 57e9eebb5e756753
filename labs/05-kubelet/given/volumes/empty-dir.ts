/**
 * Empty directories in memory, and those with a limit for their size.
 *
 * Source: kubernetes `pkg/volume/emptydir/empty_dir.go`; `pkg/kubelet/eviction/eviction_manager.go` (emptyDirLimitEviction).
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Pod } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import type { MemoryVolume } from '#kit/contracts/cri.ts'

/** Those with `medium: Memory`. The kernel enforces their limits. */
export function memoryVolumesOf(pod: Pod, paths: Readonly<Record<string, string>>): MemoryVolume[] {
  return (pod.spec?.volumes ?? []).flatMap(({ name, emptyDir }) => {
    const hostPath = paths[name]
    if (emptyDir?.medium !== 'Memory' || hostPath === undefined) return []
    const { sizeLimit } = emptyDir
    const sizeBytes = sizeLimit === undefined ? undefined : memoryBytes(sizeLimit)
    const gid = pod.spec?.securityContext?.fsGroup
    return [{ hostPath, sizeBytes: sizeBytes || undefined, gid, hasSubPaths: hasSubPaths(pod, name) }]
  })
}

/** Whether the kubelet must open a part of the volume, because a container mounts only that part or reads variables from it. */
function hasSubPaths({ spec }: Pod, volume: string): boolean {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].some(
    ({ volumeMounts = [], env = [] }) =>
      volumeMounts.some(({ name, subPath, subPathExpr }) => name === volume && Boolean(subPath || subPathExpr)) ||
      env.some(({ valueFrom }) => valueFrom?.fileKeyRef?.volumeName === volume),
  )
}

/** Whether the pod has directories on the disk that must be measured from time to time. */
export function hasLimitedDirs(pod: Pod): boolean {
  return limitedDirs(pod).length > 0
}

/** The message about the first directory that exceeds its size limit. */
export async function oversizedDir(pod: Pod, directoryOf: (volume: string) => string): Promise<string | undefined> {
  for (const { name, limit } of limitedDirs(pod)) {
    if ((await usedBytes(directoryOf(name))) > memoryBytes(limit)) {
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${limit}". `
    }
  }
  return undefined
}

function limitedDirs(pod: Pod): { name: string; limit: string }[] {
  return (pod.spec?.volumes ?? []).flatMap(({ name, emptyDir }) => {
    const isLimitedByKernel = emptyDir?.medium === 'Memory' && !hasSubPaths(pod, name)
    const limit = isLimitedByKernel ? undefined : emptyDir?.sizeLimit
    return limit === undefined || memoryBytes(limit) === 0 ? [] : [{ name, limit: String(limit) }]
  })
}

/** Files that disappear meanwhile, or that may not be read, do not count. `du` follows no link, also if a folder becomes one at this moment. */
export async function usedBytes(path: string): Promise<number> {
  const { stdout } = await promisify(execFile)('du', ['-skx', path]).catch((failed: { stdout?: string }) => failed)
  return 1024 * Number.parseInt(stdout || '0', 10)
}
