/**
 * The restart policy: whether the kubelet starts a container again after it has ended. The policy is a field of the pod
 * and applies to all of its containers. For an init container, `Always` means "until it succeeds".
 *
 * Source: kubernetes `pkg/kubelet/container/helpers.go` (ShouldContainerBeRestarted).
 */
import type { Container, Pod } from '#kit/api/objects.ts'
import { criAnnotations } from '#kit/contracts/cri.ts'
import { latestContainer, type RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'

/**
 * Whether to start this app container now. The runtime may have several attempts of it, or none.
 *
 * The pod's `restartPolicy` says whether a container that has exited runs again: `Always` (the default), `OnFailure`
 * (after an exit code other than 0), or `Never`. Under each policy, a container gets its first start, and never runs
 * twice at the same time. For a pod that is being deleted (it has a `deletionTimestamp`), the answer is always no.
 *
 * Creating an attempt and starting it are two calls, and the kubelet may have been killed between them. For an attempt
 * in the state `CONTAINER_UNKNOWN`, the answer is your choice.
 *
 * @lab 5.2 Apply the restart policy
 */
export function shouldRestart(pod: Pod, containerName: string, status: RuntimePodStatus): boolean {
  if (pod.metadata?.deletionTimestamp) return false
  const latest = latestContainer(status, containerName)
  if (!latest) return true
  if (latest.state === 'CONTAINER_RUNNING') return false
  // The policy is about restarts, and this attempt is not known to have run.
  if (latest.state === 'CONTAINER_CREATED' || latest.state === 'CONTAINER_UNKNOWN') return true
  switch (pod.spec?.restartPolicy) {
    case 'Never':
      return false
    case 'OnFailure':
      return latest.exitCode !== 0
    default:
      return true
  }
}

/** A hash of the fields that may change while the pod runs: the API server refuses changes of the others. */
export function containerHash(container: Container): string {
  let hash = 0x811c9dc5
  for (const byte of Buffer.from(JSON.stringify([container.name, container.image]))) {
    hash = Math.imul(hash ^ byte, 0x01000193) >>> 0
  }
  return hash.toString(16)
}

/** Whether the container's spec has changed since the running container was created. Its annotations hold the old hash. */
export function definitionChanged(container: Container, annotations: Readonly<Record<string, string>>): boolean {
  const made = annotations[criAnnotations.containerHash]
  return made !== undefined && made !== containerHash(container)
}
