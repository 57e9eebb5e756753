/**
 * Changes the cpu and memory of running containers, after the pod was resized (`kubectl patch --subresource resize`).
 *
 * The actual amounts come from the runtime, and are compared with those in the pod. So nothing needs to be remembered, and a
 * kubelet that was down in the meantime finds the same difference.
 *
 * Source: KEP-1287; kubernetes `pkg/kubelet/kuberuntime/kuberuntime_manager.go` (computePodResizeAction,
 * doPodResizeAction).
 */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import { formatQuantity } from '#kit/api/quantity.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import { type ContainerUsage, criLabels, type LinuxContainerResources } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { ContainerToKill, PodActions } from '#kubelet/pod-actions.ts'
import { linuxResources, sandboxResources } from '../containers/container-config.ts'
import { latestContainer, type RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { containersInStartOrder } from './pod-containers.ts'
import { resourcesInPod } from './pod-resources.ts'
import type { PodMemory, SyncParts } from './sync-parts.ts'

export interface Resize {
  readonly container: Container
  readonly id: string
  readonly wanted: LinuxContainerResources
  readonly restart: boolean
  readonly lowersMemory: boolean
}

/** The containers that run with other resources than the pod says. */
export function pendingResizes(pod: Pod, status: RuntimePodStatus): Resize[] {
  return containersInStartOrder(pod).flatMap((container) => {
    const running = latestContainer(status, container.name)
    if (running?.state !== 'CONTAINER_RUNNING' || !running.resources) return []
    const wanted = linuxResources(resourcesInPod(pod, container))
    const changed = changedResources(running.resources, wanted)
    if (changed.length === 0) return []
    const policies = container.resizePolicy ?? []
    const restart = policies.some(
      ({ resourceName, restartPolicy }) => restartPolicy === 'RestartContainer' && changed.includes(resourceName),
    )
    const lowersMemory = (wanted.memoryLimitBytes ?? Infinity) < (running.resources.memoryLimitBytes ?? Infinity)
    return [{ container, id: running.id, wanted, restart, lowersMemory }]
  })
}

function changedResources(has: LinuxContainerResources, wanted: LinuxContainerResources): string[] {
  const isCpuChanged = has.cpuShares !== wanted.cpuShares || has.cpuQuotaUs !== wanted.cpuQuotaUs
  return [...(isCpuChanged ? ['cpu'] : []), ...(has.memoryLimitBytes !== wanted.memoryLimitBytes ? ['memory'] : [])]
}

/** With the containers that have to be restarted to get their new resources. */
export function withRestartsToResize(actions: PodActions, resizes: readonly Resize[]): PodActions {
  if (actions.killPod || actions.createSandbox) return actions
  const due = resizes.filter(({ id, restart }) => restart && !actions.containersToKill.some((one) => one.id === id))
  const kill = due.map(({ id, container: { name } }): ContainerToKill => {
    return { id, name, message: `Container ${name} resize requires restart` }
  })
  return {
    ...actions,
    containersToKill: [...actions.containersToKill, ...kill],
    containersToStart: [...actions.containersToStart, ...due.map(({ container }) => container.name)],
  }
}

/** Whether the control group of the pod has other resources than the pod says, as far as the kubelet knows. */
export function isGroupOutdated(pod: Pod, { groupResources }: Pick<PodMemory, 'groupResources'>): boolean {
  return groupResources !== undefined && !isSameJson(groupResources, sandboxResources(pod))
}

/** Tells the runtime. Returns the errors, such as that of a limit below the memory in use. */
export async function applyResizes(
  { runtime }: Pick<SyncParts, 'runtime'>,
  pod: Stored<Pod>,
  memory: PodMemory,
  sandboxId: string | undefined,
  resizes: readonly Resize[],
): Promise<string[]> {
  const errors: string[] = []
  const resizeGroup = async () => {
    const wanted = sandboxResources(pod)
    if (!wanted || !sandboxId || isSameJson(memory.groupResources, wanted)) return
    if (!runtime.updatePodSandboxResources) throw new Error('the runtime cannot limit several containers together')
    await checkMemoryInUse(runtime, wanted, ({ labels }) => labels[criLabels.podUid] === pod.metadata.uid)
    await runtime.updatePodSandboxResources(sandboxId, wanted)
    memory.groupResources = wanted
  }
  // A group must grow before its containers, but can only shrink after them. So it gets two attempts.
  if (resizes.length > 0) await resizeGroup().catch(() => {})
  for (const { container, id, wanted, restart, lowersMemory } of resizes) {
    if (restart) continue
    try {
      if (lowersMemory) await checkMemoryInUse(runtime, wanted, (one) => one.id === id)
      await runtime.updateContainerResources(id, wanted)
    } catch (error) {
      errors.push(`failed to resize container ${container.name}: ${describeError(error)}`)
    }
  }
  await resizeGroup().catch((error: unknown) => errors.push(`failed to resize the pod: ${describeError(error)}`))
  return errors
}

/**
 * Under cgroup v1, the kernel refuses a limit below the memory in use. Under v2, it accepts the limit and kills the
 * container.
 */
async function checkMemoryInUse(
  runtime: SyncParts['runtime'],
  { memoryLimitBytes }: LinuxContainerResources,
  isLimited: (container: ContainerUsage) => boolean,
): Promise<void> {
  if (memoryLimitBytes === undefined) return
  const { containers } = await runtime.usage()
  const usedBytes = containers.filter(isLimited).reduce((sum, one) => sum + one.workingSetBytes, 0)
  if (usedBytes >= memoryLimitBytes)
    throw new Error(`it uses more memory than its new limit of ${memoryText(memoryLimitBytes)}`)
}

/** "128Mi" */
export function memoryText(bytes: number): string {
  return formatQuantity({ nanos: BigInt(bytes) * 1_000_000_000n, format: 'BinarySI' })
}
