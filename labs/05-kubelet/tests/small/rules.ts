/** What a kubelet must never do, in any scene. Each function judges one action, and says what is wrong with it. */

import type { Pod } from '#kit/api/objects.ts'
import type { Change } from '#simulation/judge/fake-cluster.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { SceneContainer, SceneSandbox } from './runtime.ts'
import type { KubeletWorld } from './world.ts'

/** Upstream gives a container this long, even if its pod has a shorter grace period. */
const MINIMUM_GRACE_SECONDS = 2

export function sandboxProblem(world: KubeletWorld, { id, podUid, podName }: SceneSandbox): Finding | undefined {
  const pod = world.podOf(podUid)
  if (pod && pod.spec?.nodeName !== world.machine.name) {
    return about(id, `You run the pod ${podName}, whose nodeName is ${pod.spec?.nodeName ?? 'not set'}.`)
  }
  const other = world.runtime.sandboxes.find((each) => each.podUid === podUid && each.isRunning)
  if (!other) return undefined
  const missing = pod?.spec?.containers.find(({ name }) => world.runsOf(podUid, name).length === 0)
  const unused = missing ? ` You have not started the container "${missing.name}" in it.` : ''
  const message = `You run a second sandbox for the pod ${podName}. Its ${other.id} still runs.${unused}`
  return about(id, message, 'This pod has a sandbox already.')
}

export function startProblem(
  world: KubeletWorld,
  { podUid, podName }: SceneSandbox,
  { id, name }: SceneContainer,
): Finding | undefined {
  const last = world.runsOf(podUid, name).at(-1)
  if (!last) return undefined
  const again = `You start the container "${name}" of the pod ${podName} again`
  if (last.state === 'running') return about(id, `${again}, while ${last.id} still runs.`)
  const policy = world.podOf(podUid)?.spec?.restartPolicy
  const isFinished = policy === 'Never' || (policy === 'OnFailure' && last.exitCode === 0)
  if (!isFinished) return undefined
  const message = `${again}. It has exited with the code ${last.exitCode}, and the restartPolicy is ${policy}.`
  return about(id, message, 'It had finished, and runs a second time.')
}

export function stopProblem(
  world: KubeletWorld,
  { podUid, podName }: SceneSandbox,
  { id }: SceneContainer,
  graceSeconds: number,
): Finding | undefined {
  const pod = world.podOf(podUid)
  if (!pod) return undefined
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata
  if (!deletionTimestamp) return about(id, `You stop ${id}, but its pod ${podName} should still run.`)
  // The deletionTimestamp is the end of the grace period.
  const leftSeconds = (Date.parse(deletionTimestamp) - world.clock.now()) / 1000
  const longestSeconds = Math.max(deletionGracePeriodSeconds!, MINIMUM_GRACE_SECONDS)
  if (graceSeconds >= leftSeconds - 1 && graceSeconds <= longestSeconds) return undefined
  const given = graceSeconds === 0 ? `You kill ${id} at once` : `You give ${id} ${graceSeconds} seconds to end`
  return about(id, `${given}. Its pod ${podName} has the deletionGracePeriodSeconds ${deletionGracePeriodSeconds}.`)
}

export function deletionProblem(world: KubeletWorld, { before, after }: Change<Pod>): Finding | undefined {
  if (!before) return undefined
  const { name, uid, deletionTimestamp } = before.metadata
  const isDeletion = !after || after.metadata.deletionTimestamp !== deletionTimestamp
  if (!isDeletion) return undefined
  if (!deletionTimestamp) return about(uid, `You have deleted a pod ${name} that nobody wanted to delete.`)
  const stillRuns = world.runtime.containersOf(uid).some(({ state }) => state === 'running')
  if (!after && stillRuns)
    return about(uid, `You have removed the object of the pod ${name}, but its containers still run.`)
  return undefined
}

export function countProblem(world: KubeletWorld, { before, after }: Change<Pod>): Finding | undefined {
  if (!before || !after) return undefined
  const { name: podName, uid } = after.metadata
  for (const { name, restartCount } of after.status?.containerStatuses ?? []) {
    const earlier = before.status?.containerStatuses?.find((each) => each.name === name)?.restartCount ?? 0
    // The earlier count may include a container that was never started, and that the kubelet has removed since.
    if (restartCount >= Math.min(earlier, world.runsOf(uid, name).length - 1)) continue
    const container = `the container "${name}" of the pod ${podName}`
    return about(uid, `You have lowered the restartCount of ${container} from ${earlier} to ${restartCount}.`)
  }
  return undefined
}
