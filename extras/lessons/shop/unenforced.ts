/** The small cluster ignores limits and affinity. Pods that they would stop on real Kubernetes must not count as ready. */
import type { Deployment } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'

/** Docker starts no container with a lower limit. */
const LOWEST_MEMORY_LIMIT_BYTES = 6 * 2 ** 20

/** Returns a sentence about why real Kubernetes would not run all pods, or undefined. */
export function obstacleOnKubernetes(deployment: Deployment, nodeCount: number): string | undefined {
  return hasTinyLimit(deployment) ?? needsMoreNodes(deployment, nodeCount)
}

function hasTinyLimit({ spec }: Deployment): string | undefined {
  const limits = (spec?.template.spec?.containers ?? []).map(({ resources }) => resources?.limits?.memory ?? 0)
  // A limit of 0 is no limit.
  const tiny = limits.find((limit) => memoryBytes(limit) > 0 && memoryBytes(limit) < LOWEST_MEMORY_LIMIT_BYTES)
  if (tiny === undefined) return undefined
  return `On real Kubernetes, no container starts with a memory limit of ${tiny}. Write it in mebibytes, such as 128Mi.`
}

function needsMoreNodes({ spec }: Deployment, nodeCount: number): string | undefined {
  const { replicas = 1, template } = spec ?? {}
  const terms = template?.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  const allowsOnePerNode = terms.some(
    ({ topologyKey, labelSelector }) =>
      topologyKey === 'kubernetes.io/hostname' && matchesLabelSelector(labelSelector, template?.metadata?.labels),
  )
  if (!allowsOnePerNode || replicas <= nodeCount) return undefined
  return (
    `The podAntiAffinity allows one pod on each node, so real Kubernetes would run only ${nodeCount} of the ` +
    `${replicas} pods. Make it preferred instead of required, or leave it out.`
  )
}
