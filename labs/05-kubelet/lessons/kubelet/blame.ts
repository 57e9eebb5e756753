/** Finds the place in the kubelet's picture that a verdict is about, and says in a sentence what one sees there. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { readyOf } from '../../tests/small/checks.ts'
import type { SceneSandbox } from '../../tests/small/runtime.ts'
import type { KubeletWorld } from '../../tests/small/world.ts'

export interface Blame {
  /** The uid of a pod, the id of a sandbox, "Node" or "Lease". */
  readonly id: string
  readonly caption?: string
}

/** With more runs than this, a container is in a crash loop. */
const MANY_RUNS = 5

/** Undefined as long as the scene goes well. */
export function blameOf(world: KubeletWorld): Blame | undefined {
  const message = world.judge.problem?.message
  if (!message) return undefined
  if (message.includes('Lease')) return { id: 'Lease' }
  if (message.includes('Node')) return { id: 'Node' }
  const { sandboxes } = world.runtime
  const isWrong = ({ id }: { id: string }) => id === world.wrongId
  const wrong = sandboxes.find((sandbox) => isWrong(sandbox) || sandbox.containers.some(isWrong))
  if (wrong) return { id: wrong.id, caption: captionOfWrongCall(message) }
  const orphan = sandboxes.find(({ podUid, id }) => !world.podOf(podUid) && message.includes(id))
  if (orphan) return { id: orphan.id, caption: 'Its pod is gone, and it is still here.' }
  const pods = world.list<Pod>(resources.pods)
  const words = message.split(/[\s.,]+/)
  const suspects = pods.length === 1 ? pods : pods.filter(({ metadata }) => words.includes(metadata.name))
  const blames = suspects.map((pod) => blamePod(world, pod))
  return blames.find(({ caption }) => caption) ?? blames[0]
}

function captionOfWrongCall(message: string): string | undefined {
  if (message.includes('second sandbox')) return 'This pod has a sandbox already.'
  return message.includes('restartPolicy') ? 'It had finished, and runs a second time.' : undefined
}

function blamePod(world: KubeletWorld, pod: Stored<Pod>): Blame {
  const { uid, creationTimestamp, deletionTimestamp } = pod.metadata
  const sandbox = world.runtime.sandboxes.findLast(({ podUid }) => podUid === uid)
  if (deletionTimestamp) {
    const isOverdue = Date.parse(deletionTimestamp) < world.clock.now()
    return isOverdue
      ? { id: sandbox?.id ?? uid, caption: 'The grace period is over, and it is still here.' }
      : { id: uid }
  }
  if (!sandbox) {
    const seconds = Math.floor((world.clock.now() - Date.parse(String(creationTimestamp))) / 1000)
    return { id: uid, caption: `After ${seconds} s, the runtime has nothing of it.` }
  }
  const inRuntime = captionOfSandbox(world, sandbox)
  return inRuntime ? { id: sandbox.id, caption: inRuntime } : { id: uid, caption: captionOfStatus(world, pod) }
}

function captionOfSandbox(world: KubeletWorld, { podUid, isRunning, containers }: SceneSandbox): string | undefined {
  if (!isRunning) return 'It has stopped, and the pod has no other.'
  const runCount = world.runsOf(podUid).length
  const seconds = Math.round(world.elapsedMs / 1000)
  if (runCount > MANY_RUNS) return `Started ${runCount} times in ${seconds} s, and it crashes each time.`
  const created = containers.find(({ state }) => state === 'created')
  if (created) return `"${created.name}" was created, and never started.`
  const isDown = containers.length > 0 && containers.every(({ state }) => state === 'exited')
  return isDown && /does not run/.test(world.judge.problem!.message)
    ? 'It has exited, and is not restarted.'
    : undefined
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
