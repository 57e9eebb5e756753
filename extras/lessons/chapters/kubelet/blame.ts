/** Says in a sentence what one sees at the place in the kubelet's picture that a verdict is about. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { About } from '#simulation/judge/finding.ts'
import { readyOf } from '../../../../labs/05-kubelet/tests/small/checks.ts'
import type { SceneSandbox } from '../../../../labs/05-kubelet/tests/small/runtime.ts'
import type { KubeletWorld } from '../../../../labs/05-kubelet/tests/small/world.ts'

/** With more runs than this, a container is in a crash loop. */
const MANY_RUNS = 5

/**
 * The box to mark: a pod by its uid, a sandbox, "Node" or "Lease". A verdict about a container marks its sandbox. In a
 * scene with one pod, a verdict is about that pod unless it names something else.
 */
export function blameOf(world: KubeletWorld): About | undefined {
  const { problem } = world.judge
  if (!problem) return undefined
  const pods = world.list<Pod>(resources.pods)
  const about = problem.about ?? (pods.length === 1 ? { id: pods[0]!.metadata.uid } : undefined)
  if (!about) return undefined
  const { id, caption } = about
  for (const sandbox of world.runtime.sandboxes) {
    if (sandbox.id === id) return { id, caption: caption ?? captionOfSandbox(world, sandbox) }
    if (sandbox.containers.some((container) => container.id === id)) return { id: sandbox.id, caption }
  }
  const pod = world.podOf(id)
  return { id, caption: caption ?? (pod && captionOfPod(world, pod)) }
}

function captionOfSandbox(world: KubeletWorld, { podUid, isRunning, containers }: SceneSandbox): string | undefined {
  const pod = world.podOf(podUid)
  if (!pod) return 'Its pod is gone, and it is still here.'
  if (pod.metadata.deletionTimestamp) return captionOfDeletion(world, pod.metadata.deletionTimestamp)
  if (!isRunning) return 'It has stopped, and the pod has no other.'
  const runCount = world.runsOf(podUid).length
  const seconds = Math.round(world.elapsedMs / 1000)
  if (runCount > MANY_RUNS) return `Started ${runCount} times in ${seconds} s, and it crashes each time.`
  const created = containers.find(({ state }) => state === 'created')
  if (created) return `"${created.name}" was created, and never started.`
  const isDown = containers.length > 0 && containers.every(({ state }) => state === 'exited')
  return isDown ? 'It has exited, and is not restarted.' : undefined
}

function captionOfPod(world: KubeletWorld, pod: Stored<Pod>): string | undefined {
  const { uid, creationTimestamp, deletionTimestamp } = pod.metadata
  if (deletionTimestamp) return captionOfDeletion(world, deletionTimestamp)
  if (world.runtime.sandboxes.some(({ podUid }) => podUid === uid)) return captionOfStatus(world, pod)
  const seconds = Math.floor((world.clock.now() - Date.parse(String(creationTimestamp))) / 1000)
  return `After ${seconds} s, the runtime has nothing of it.`
}

function captionOfDeletion({ clock }: KubeletWorld, deletionTimestamp: string): string | undefined {
  return Date.parse(deletionTimestamp) < clock.now() ? 'The grace period is over, and it is still here.' : undefined
}

function captionOfStatus(world: KubeletWorld, pod: Stored<Pod>): string | undefined {
  const { metadata, spec, status } = pod
  const runs = spec!.containers.map(({ name }) => world.runsOf(metadata.uid, name))
  const areAllRunning = runs.every((each) => each.at(-1)?.state === 'running')
  if (areAllRunning && readyOf(pod) !== 'True') return 'Its containers run, but its status does not say so.'
  if (!areAllRunning && readyOf(pod) === 'True') return 'It counts as ready, but a container does not run.'
  if (status?.containerStatuses?.length) return undefined
  if (runs.some((each) => each.length === 0)) return 'It cannot start, and its status says nothing about that.'
  return runs.some((each) => each.length > 1) ? 'Its status says nothing about the crashes.' : undefined
}
