/** Questions about a pod that several rules ask. */
import { isActive, isFinished, isReady } from '#controllers/given/pods.ts'
import type { Container, ContainerStatus, Pod, Stored } from '#kit/api/objects.ts'
import type { SimulatedCluster } from '../cluster.ts'
import { MAX_BACKOFF_MS } from './added-components.ts'

export { isActive, isFinished, isReady }

export const namesOf = (pods: readonly Stored<Pod>[]) => pods.map(({ metadata }) => metadata.name).join(', ') || 'none'

export const priorityOf = ({ spec }: Pod): number => spec?.priority ?? 0

export const isWaiting = (pod: Pod): boolean => !pod.spec?.nodeName && isActive(pod)

export const isSidecar = ({ restartPolicy }: Container) => restartPolicy === 'Always'

export function statusOf({ status }: Pod, { name }: Container): ContainerStatus | undefined {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  return statuses.find((one) => one.name === name)
}

/** The names of the pod's PersistentVolumeClaims, also of those that are made for its ephemeral volumes. */
export function claimsOf({ metadata, spec }: Pod): string[] {
  return (spec?.volumes ?? []).flatMap(({ name, ephemeral, persistentVolumeClaim }) =>
    ephemeral ? `${metadata?.name}-${name}` : (persistentVolumeClaim?.claimName ?? []),
  )
}

/** A number of pods, or a percentage of all. */
export function podsOf(limit: number | string, all: number, round: (pods: number) => number): number {
  return typeof limit === 'number' ? limit : round((Number.parseInt(limit, 10) * all) / 100)
}

export const REFUSED_PODS = 'Pods are missing for as long as the API server refuses them, for example for a quota.'

/**
 * Whether the controller still tries to create a pod or a claim for this owner, and was refused at its last attempt.
 */
export function isRefusedPods({ metadata }: Stored<object>, cluster: SimulatedCluster): boolean {
  return cluster.refusals.some(({ path, name = '', reason, atMs }) => {
    if (reason === 'AlreadyExists' || atMs < cluster.elapsedMs - MAX_BACKOFF_MS) return false
    const isInNamespace = (resource: string) => path.endsWith(`/namespaces/${metadata.namespace}/${resource}`)
    // A pod is named "web-" or "web-0" after its owner, and a claim "data-web-0".
    const stem = name.replace(/-(\d+-?)?$/, '')
    if (isInNamespace('pods')) return stem === metadata.name || name === `${metadata.name}-`
    return isInNamespace('persistentvolumeclaims') && stem.endsWith(`-${metadata.name}`)
  })
}
