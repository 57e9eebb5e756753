/** What a kubelet must never do, in any scene. Each function judges one action, and says what is wrong with it. */

import { hasFields } from '#kit/api/has-fields.ts'
import type { Node, Pod } from '#kit/api/objects.ts'
import type { Change } from '#simulation/judge/fake-cluster.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import { whyReadyTooEarly } from './checks.ts'
import type { SceneContainer, SceneSandbox } from './runtime.ts'
import { type KubeletWorld, REACTION_MS } from './world.ts'

/** Upstream gives a container this long, even if its pod has a shorter grace period. */
const MINIMUM_GRACE_SECONDS = 2
/** A pause of this length is surely a back-off, and not only the time that a kubelet needs. */
const LONG_PAUSE_MS = 120_000
const FINAL_PHASES = ['Succeeded', 'Failed']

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
  const pod = world.podOf(podUid)
  if (!pod || !isFinished(pod, last)) return undefined
  const policy = pod.spec?.restartPolicy
  const message = `${again}. It has exited with the code ${last.exitCode}, and the restartPolicy is ${policy}.`
  return about(id, message, 'It had finished, and runs a second time.')
}

/** Whether the container has exited, and the pod's policy does not restart it. */
export function isFinished({ spec }: Pod, last: SceneContainer | undefined): boolean {
  const policy = spec?.restartPolicy
  return last?.state === 'exited' && (policy === 'Never' || (policy === 'OnFailure' && last.exitCode === 0))
}

/** Compares two pauses of a container that keeps crashing. A fault may lengthen one, and a new process forgets them. */
export function pauseProblem(
  world: KubeletWorld,
  { podUid, podName }: SceneSandbox,
  { id, name, image }: SceneContainer,
): Finding | undefined {
  const [older, last] = world.runsOf(podUid, name).slice(-2)
  if (image !== 'crashing' || !older || !last) return undefined
  const earlierMs = last.startedAtMs - older.finishedAtMs
  const pauseMs = world.clock.now() - last.finishedAtMs
  if (earlierMs < LONG_PAUSE_MS || pauseMs > earlierMs / 10) return undefined
  const sinceMs = world.elapsedMs - (world.clock.now() - older.finishedAtMs)
  const endedMs = sinceMs + earlierMs
  const wasHindered = world.judge.playedSteps.some(
    ({ type, atMs, lengthMs }) => type === 'fault' && atMs < endedMs && atMs + lengthMs > endedMs - REACTION_MS,
  )
  if (wasHindered || world.sight.startBefore(world.elapsedMs) > sinceMs) return undefined
  const pauses = `${Math.round(earlierMs / 1000)} seconds to ${Math.round(pauseMs / 1000)}`
  return about(
    id,
    `The container "${name}" of the pod ${podName} keeps crashing, but its pause has fallen from ${pauses}.`,
  )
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

/** A status may be late, but it never tells of something that has not happened to this pod. */
export function statusProblem(world: KubeletWorld, { before, after }: Change<Pod>): Finding | undefined {
  if (!before || !after || after.metadata.deletionTimestamp) return undefined
  const { name, uid } = after.metadata
  const earlier = before.status?.phase ?? ''
  const phase = after.status?.phase ?? ''
  if (FINAL_PHASES.includes(earlier) && phase !== earlier) {
    return about(uid, `You have changed the phase of the pod ${name} from ${earlier} to ${phase}. ${earlier} is final.`)
  }
  const unfinished = after.spec?.containers.find((each) => !isFinished(after, world.runsOf(uid, each.name).at(-1)))
  if (FINAL_PHASES.includes(phase) && unfinished && !world.cutShort.has(uid)) {
    return about(
      uid,
      `You have reported the pod ${name} as ${phase}, but its container "${unfinished.name}" has not finished.`,
    )
  }
  return whyReadyTooEarly(world, after)
}

export function nodeProblem({ before, after }: Change<Node>): Finding | undefined {
  if (!before) return undefined
  const isKept =
    after && hasFields(after.spec ?? {}, before.spec ?? {}) && hasFields(before.spec ?? {}, after.spec ?? {})
  return isKept ? undefined : about('Node', "You have changed the Node's spec, which belongs to the users.")
}
