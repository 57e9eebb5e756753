/** The small cluster ignores limits. Pods that a limit would stop on real Kubernetes must not count as ready. */
import type { Deployment } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'

/** Docker starts no container with a lower limit. */
const LOWEST_MEMORY_LIMIT_BYTES = 6 * 2 ** 20

/** Returns a sentence about why real Kubernetes would not run all pods, or undefined. */
export function obstacleOnKubernetes({ spec }: Deployment): string | undefined {
  const limits = (spec?.template.spec?.containers ?? []).map(({ resources }) => resources?.limits?.memory ?? 0)
  // A limit of 0 is no limit.
  const tiny = limits.find((limit) => memoryBytes(limit) > 0 && memoryBytes(limit) < LOWEST_MEMORY_LIMIT_BYTES)
  if (tiny === undefined) return undefined
  return `On real Kubernetes, no container starts with a memory limit of ${tiny}. Write it in mebibytes, such as 128Mi.`
}
