/**
 * The heart of `syncPod`: compares a pod's spec with what the runtime has, and returns what must be done.
 *
 * It is level-triggered: it looks at how things are, and never at the events before. The same input gives the same
 * actions, and when all is as it should be, there are none. So a kubelet that was restarted, or that missed ten events,
 * still does the right thing.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/kuberuntime_manager.go` (computePodActions), `util/util.go`
 * (PodSandboxChanged).
 */
import type { Container, Pod } from '#kit/api/objects.ts'
import { latestContainer, type RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
import { definitionChanged, shouldRestart } from './restart-policy.ts'

export interface ContainerToKill {
  readonly id: string
  readonly name: string
  /**
   * For the pod's events:
   *
   * - `Container main definition changed, will be restarted`
   * - `Container main failed liveness probe, will be restarted`, or the same with `startup`. Under the policy `Never`,
   *   the message ends with `probe`, because the container will not be restarted.
   */
  readonly message: string
}

export interface PodActions {
  /**
   * Stop all containers and sandboxes of the pod, before anything else. Without `createSandbox`, this also tells the
   * caller that the pod has ended, even if nothing is left to stop.
   */
  readonly killPod: boolean
  readonly createSandbox: boolean
  /** The attempt of the sandbox to create. */
  readonly attempt: number
  /** The sandbox to put containers into, unless one is created. */
  readonly sandboxId: string | undefined
  readonly containersToKill: readonly ContainerToKill[]
  /** Names of containers. An init container is started alone. */
  readonly containersToStart: readonly string[]
}

/** Ids of the running containers whose probe has reached its failure threshold. */
export interface FailedProbes {
  readonly liveness: readonly string[]
  readonly startup: readonly string[]
}

export const noFailedProbes: FailedProbes = { liveness: [], startup: [] }

/**
 * Whether the pod needs a new sandbox. All its containers must share one network that works. So the pod keeps its
 * newest sandbox only if that is ready, and if no other sandbox of the pod is ready.
 *
 * If the pod keeps its sandbox, `sandboxId` is the id. Otherwise, `attempt` is the number of the new one. A pod counts
 * its sandboxes from 0, and the runtime may have removed the older ones.
 *
 * @lab 5.2 Decide whether the pod needs a new sandbox
 */
export function sandboxToCreate(status: RuntimePodStatus): { create: boolean; attempt: number; sandboxId?: string } {
  const [newest] = status.sandboxes
  if (!newest) return { create: true, attempt: 0 }
  const ready = status.sandboxes.filter(({ state }) => state === 'SANDBOX_READY')
  const usable = newest.state === 'SANDBOX_READY' && ready.length === 1
  if (usable) return { create: false, attempt: newest.metadata.attempt, sandboxId: newest.id }
  return { create: true, attempt: newest.metadata.attempt + 1, sandboxId: newest.id }
}

export type InitProgress =
  | { readonly kind: 'done' }
  | { readonly kind: 'start'; readonly name: string }
  /** An init container runs. */
  | { readonly kind: 'wait' }
  /** An init container failed, and the restart policy is Never: the pod has failed. */
  | { readonly kind: 'failed' }

/**
 * What to do about the pod's init containers. They prepare the newest sandbox for the app containers. They run there
 * one after the other, in the order of the spec, each until it has succeeded (exit code 0), and then never again. A
 * failed one runs again, unless the restart policy is `Never`. An attempt whose `reason` is `OOMKilled` has failed even
 * with the exit code 0, because the kernel has killed a part of its work.
 *
 * You remember nothing from the last call, and `status` is not a complete history:
 *
 * - It may still have attempts from an earlier sandbox of the pod (`podSandboxId`).
 * - An init container that has succeeded may be removed from it, as soon as any later container is there.
 * - An attempt may have been created, but never started.
 *
 * Example: the init containers are i1, i2 and i3. The runtime has only i2, which runs. It would be wrong to start i1.
 *
 * @lab 5.2 Find the next init container
 */
export function initProgress(pod: Pod, status: RuntimePodStatus): InitProgress {
  const sandboxId = status.sandboxes[0]?.id
  const here = { ...status, containers: status.containers.filter(({ podSandboxId }) => podSandboxId === sandboxId) }
  // A container is created only when all before it have succeeded. So the last one that exists proves that all earlier
  // ones have succeeded.
  if (pod.spec?.containers.some(({ name }) => latestContainer(here, name))) return { kind: 'done' }

  const names = (pod.spec?.initContainers ?? []).map(({ name }) => name)
  const reached = names.findLast((name) => latestContainer(here, name))
  const latest = reached === undefined ? undefined : latestContainer(here, reached)
  if (latest?.state === 'CONTAINER_RUNNING') return { kind: 'wait' }
  const succeeded = latest?.state === 'CONTAINER_EXITED' && latest.exitCode === 0 && latest.reason !== 'OOMKilled'
  const failed = latest?.state === 'CONTAINER_EXITED' && !succeeded
  if (failed && pod.spec?.restartPolicy === 'Never') return { kind: 'failed' }
  const next = succeeded ? names[names.indexOf(latest.metadata.name) + 1] : (reached ?? names[0])
  return next === undefined ? { kind: 'done' } : { kind: 'start', name: next }
}

/**
 * What to do for this pod now. The caller first kills, then creates the sandbox, then starts containers. It calls you
 * again after each change.
 *
 * - A pod that cannot keep its sandbox is killed as a whole, and a container that is killed in this way has failed. The
 *   same actions create the new sandbox, and start what comes first in it.
 * - The restart policy holds across sandboxes. One rule is stricter: under `Never`, a pod that has any container in the
 *   runtime gets no new sandbox.
 * - No app container starts before the init containers are done in its sandbox.
 * - A running app container is killed if its probe has failed, and then counts as failed. If `definitionChanged` (in
 *   `./restart-policy.ts`), it is killed and started again under every policy, whatever its probes say. In both cases,
 *   it is in `containersToKill`, and its new start is part of the same actions.
 * - A sandbox holds an address. A pod in which no app container will run any more has ended: it keeps no sandbox, and
 *   gets no new one.
 *
 * For a pod's first sandbox, `killPod` may be true or false, because there is nothing to stop.
 *
 * A pod that is being deleted needs no rule of its own here: as soon as the caller notices the deletion, it stops the
 * pod and no longer calls you. Until then, `shouldRestart` says no for its containers, and the rules above still hold.
 *
 * Example: under `OnFailure`, the sandbox has stopped. Container a has exited with 0, and b still runs. `shouldRestart`
 * says no to both, but this pod has not ended.
 *
 * @lab 5.2 Compute the actions for a pod
 */
export function computePodActions(
  pod: Pod,
  status: RuntimePodStatus,
  failedProbes: FailedProbes = noFailedProbes,
): PodActions {
  // From the outside in: the sandbox, then the init containers, then each app container on its own.
  const { create, attempt, sandboxId } = sandboxToCreate(status)
  const nothing = { killPod: false, createSandbox: false, attempt, sandboxId, containersToKill: [] }
  if (create) {
    const containersToStart = containersForNewSandbox(pod, status, attempt)
    return { ...nothing, killPod: true, createSandbox: containersToStart.length > 0, containersToStart }
  }

  const init = initProgress(pod, status)
  if (init.kind === 'wait') return { ...nothing, containersToStart: [] }
  if (init.kind === 'start') return { ...nothing, containersToStart: [init.name] }
  if (init.kind === 'failed') return { ...nothing, killPod: true, containersToStart: [] }

  const containersToKill: ContainerToKill[] = []
  const containersToStart: string[] = []
  let kept = 0
  for (const container of pod.spec?.containers ?? []) {
    const { name } = container
    const latest = latestContainer(status, name)
    if (latest?.state !== 'CONTAINER_RUNNING') {
      if (shouldRestart(pod, name, status)) containersToStart.push(name)
      continue
    }
    const fault = reasonToKill(pod, container, latest, failedProbes)
    if (!fault) {
      kept++
      continue
    }
    containersToKill.push({ id: latest.id, name, message: fault.message })
    if (fault.restart) containersToStart.push(name)
  }
  return { ...nothing, killPod: kept === 0 && containersToStart.length === 0, containersToKill, containersToStart }
}

/**
 * The containers to start in a new sandbox. Empty: there is nothing left to run.
 *
 * @solution-only
 */
function containersForNewSandbox(pod: Pod, status: RuntimePodStatus, attempt: number): string[] {
  const policy = pod.spec?.restartPolicy
  if (policy === 'Never' && attempt > 0 && status.containers.length > 0) return []
  // `shouldRestart` does not fit here: a container that still runs is about to be killed, and must start again.
  const succeeded = (name: string) => {
    const latest = latestContainer(status, name)
    return latest?.state === 'CONTAINER_EXITED' && latest.exitCode === 0
  }
  const names = (pod.spec?.containers ?? []).map(({ name }) => name)
  const unfinished = policy === 'OnFailure' ? names.filter((name) => !succeeded(name)) : names
  const [firstInit] = pod.spec?.initContainers ?? []
  return firstInit && unfinished.length > 0 ? [firstInit.name] : unfinished
}

/** @solution-only */
function reasonToKill(
  pod: Pod,
  container: Container,
  running: { id: string; annotations: Readonly<Record<string, string>> },
  { liveness, startup }: FailedProbes,
): { message: string; restart: boolean } | undefined {
  const { name } = container
  if (definitionChanged(container, running.annotations)) {
    return { message: `Container ${name} definition changed, will be restarted`, restart: true }
  }
  const probe = liveness.includes(running.id) ? 'liveness' : startup.includes(running.id) ? 'startup' : undefined
  if (!probe) return undefined
  const restart = pod.spec?.restartPolicy !== 'Never'
  return { message: `Container ${name} failed ${probe} probe${restart ? ', will be restarted' : ''}`, restart }
}
