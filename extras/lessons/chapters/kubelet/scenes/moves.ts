/** What several scenes of the lessons do, or look up. */
import type { Pod, PodStatus, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { whyNotStarted } from '../../../../../labs/05-kubelet/tests/small/checks.ts'
import { EARLY_RESTART_MS, type KubeletWorld, REACTION_MS } from '../../../../../labs/05-kubelet/tests/small/world.ts'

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

/** Kills the kubelet directly after it has created its next container, so that it cannot start it. */
export function crashAfterCreation(world: KubeletWorld, { metadata }: Stored<Pod>): void {
  world.runtime.onChange = () => {
    if (!world.runtime.containersOf(metadata.uid).some(({ state }) => state === 'created')) return
    world.runtime.onChange = () => {}
    world.crash()
  }
}

/** As `docker rm --force`. The sandboxes stay. */
export function removeContainers(world: KubeletWorld, name: string): void {
  world.judge.note(`somebody removes the container "${name}" from the runtime`)
  for (const sandbox of world.runtime.sandboxes) {
    for (const container of sandbox.containers) if (container.name === name) world.runtime.exit(container, 137)
    sandbox.containers = sandbox.containers.filter((container) => container.name !== name)
  }
}

/** Gives all containers of the pod this image. Those that run are not affected. */
export function setImage(world: KubeletWorld, { metadata }: Stored<Pod>, image: string): void {
  world.change<Pod>(resources.pods, metadata.name, ({ spec }) => {
    for (const container of spec!.containers) container.image = image
  })
}

/** What the pod's status says about one of its containers. */
export function entryOf(world: KubeletWorld, { metadata }: Stored<Pod>, name = 'main'): ContainerStatus | undefined {
  return world.podOf(metadata.uid)?.status?.containerStatuses?.find((entry) => entry.name === name)
}

export function whyNotCompleted(world: KubeletWorld, pod: Stored<Pod>): string | undefined {
  const state = entryOf(world, pod)?.state
  if (state?.terminated?.exitCode === 0 && state.terminated.reason === 'Completed') return undefined
  return (
    `The container has exited with the code 0, but its state in the status is ${JSON.stringify(state)}. ` +
    "It should be terminated, with that exitCode and the reason 'Completed'."
  )
}
