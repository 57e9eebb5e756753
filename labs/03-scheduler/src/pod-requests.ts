/**
 * How much of a node's resources a pod reserves: its *requests*. That is neither what it uses nor its limits.
 *
 * Source: kubernetes `staging/src/k8s.io/component-helpers/resource/helpers.go` (PodRequests), KEP-753 (sidecar containers),
 * KEP-2837 (pod-level resources).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Container, Pod } from '#kit/api/objects.ts'
import type { ResourceAmounts } from '#kit/contracts/scheduling.ts'

/**
 * What scores assume for a container without requests: 100 millicores and 200 MiB. Otherwise such pods would look free, and
 * a thousand of them would be placed on one node.
 */
export const SCORING_DEFAULTS: ResourceAmounts = { cpu: 100, memory: 200 * 1024 * 1024 }

/**
 * For each resource, the least amount that is enough at every moment of the pod's life. A container needs its
 * `resources.requests` while it runs, and the pod itself needs `spec.overhead` all the time.
 *
 * The `initContainers` start in their order, and each one ends before the next one starts. Only a *sidecar*
 * (`isSidecar`) does not end: it runs as long as the pod. After the last init container, all `containers` start
 * together.
 *
 * Example: an init container with 2 CPUs, then a sidecar with 1, and an app container with 500m. The pod needs 2 CPUs.
 * With the sidecar first, it needs 3.
 *
 * Optional, and not tested: a pod can also have requests of its own, in `spec.resources.requests`. For each resource
 * that they name, they replace what the containers need.
 *
 * @param defaults the amount that a container gets for each resource for which it has no request. A request of 0 does
 *   not get the default.
 *
 * @lab 3.2 Calculate the requests of a pod
 */
export function podRequests(pod: Pod, defaults: ResourceAmounts = {}): ResourceAmounts {
  throw new NotImplemented(
    '3.2',
    'podRequests',
    'Calculate the requests of a pod',
    'labs/03-scheduler/src/pod-requests.ts',
  )
}

/** An init container that keeps running beside the app containers. */
function isSidecar(container: Container): boolean {
  return (container as { restartPolicy?: string }).restartPolicy === 'Always'
}
