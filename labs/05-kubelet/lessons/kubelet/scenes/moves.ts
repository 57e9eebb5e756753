/** What several scenes of the lessons do, or look up. */
import type { Pod, PodStatus, Stored } from '#kit/api/objects.ts'
import { whyNotStarted } from '../../../tests/small/checks.ts'
import { EARLY_RESTART_MS, type KubeletWorld, REACTION_MS } from '../../../tests/small/world.ts'

export type ContainerStatus = NonNullable<PodStatus['containerStatuses']>[number]

/** Waits until the pod's containers run, whatever its status says. */
export function started(world: KubeletWorld, pod: Stored<Pod>, withinMs = REACTION_MS): Promise<void> {
  return world.judge.eventually(() => whyNotStarted(world, pod), withinMs)
}

/** Starts the kubelet, and waits until the pod's containers run. */
export function startWith(world: KubeletWorld, pod: Stored<Pod>): Promise<void> {
  world.start()
  return started(world, pod)
}

/** Lets a container of the pod crash, and waits until a new one runs. */
export async function crashOnce(world: KubeletWorld, pod: Stored<Pod>, name = 'main'): Promise<void> {
  await world.judge.run(3_000)
  world.exit(pod, 1, name)
  await started(world, pod, EARLY_RESTART_MS)
}

/** What the pod's status says about one of its containers. */
export function entryOf(world: KubeletWorld, { metadata }: Stored<Pod>, name = 'main'): ContainerStatus | undefined {
  return world.podOf(metadata.uid)?.status?.containerStatuses?.find((entry) => entry.name === name)
}
