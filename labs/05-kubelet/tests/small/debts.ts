/** What a kubelet has yet to do in the random stage, each with its deadline. */
import type { Lease, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Debt } from '#simulation/judge/random-stage.ts'
import { whyNotGone, whyNotRegistered, whyNotRunning, whyNotUnready, whyWrongContainerStatuses } from './checks.ts'
import { isFinished } from './rules.ts'
import { DEFAULT_GRACE_MS, EARLY_RESTART_MS, type KubeletWorld, MAX_PAUSE_MS, REACTION_MS } from './world.ts'

export function* debtsOf(world: KubeletWorld): Iterable<Debt> {
  yield* debtsOfNode(world)
  const pods = world.list<Pod>(resources.pods).filter(({ spec }) => spec?.nodeName === world.machine.name)
  for (const pod of pods) {
    const { uid, deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata
    if (deletionTimestamp) {
      const withinMs = deletionGracePeriodSeconds * 1000 + REACTION_MS
      yield { key: `deletion of ${uid}`, finding: whyNotGone(world, pod)!, withinMs }
    } else if (!world.cutShort.has(uid)) {
      yield* debtsOfContainers(world, pod)
      yield* debtsOfStatus(world, pod)
    }
  }
  for (const { id, podUid, podName } of world.runtime.sandboxes) {
    if (pods.some(({ metadata }) => metadata.uid === podUid)) continue
    const finding = about(id, `The pod ${podName} is gone, but the runtime still has its ${id}.`)
    yield { key: `removal of ${id}`, finding, withinMs: DEFAULT_GRACE_MS + REACTION_MS }
  }
}

/** A kubelet needs no API server to run the containers of a pod that it knows. */
export function* debtsWithoutApiServer(world: KubeletWorld): Iterable<Debt> {
  for (const known of world.told.list<Pod>(resources.pods)) {
    const pod = world.podOf(known.metadata.uid)
    const hasRun = world.runsOf(known.metadata.uid).length > 0
    if (!pod || !hasRun || pod.metadata.deletionTimestamp || world.cutShort.has(pod.metadata.uid)) continue
    yield* debtsOfContainers(world, pod)
  }
}

function* debtsOfNode(world: KubeletWorld): Iterable<Debt> {
  const problem = whyNotRegistered(world)
  if (problem) yield { key: 'Node', finding: about('Node', problem), withinMs: REACTION_MS }
  const key = `kube-node-lease/${world.machine.name}`
  const renewTime = world.get<Lease>(resources.leases, key)?.spec?.renewTime
  const finding = about('Lease', `The Lease ${key} has not got a new spec.renewTime.`)
  yield { key: `heartbeat after ${renewTime}`, finding, withinMs: REACTION_MS }
}

function* debtsOfContainers(world: KubeletWorld, pod: Stored<Pod>): Iterable<Debt> {
  const { uid, name: podName } = pod.metadata
  for (const { name, image } of pod.spec!.containers) {
    const last = world.runsOf(uid, name).at(-1)
    if (image === 'missing' || last?.state === 'running' || isFinished(pod, last)) continue
    const newest = world.runtime.containersOf(uid, name).at(-1)
    const restarts = Math.max(newest?.restartCount ?? 0, world.runsOf(uid, name).length - 1)
    const pauseMs = !last && !newest ? 0 : restarts < 2 ? EARLY_RESTART_MS : MAX_PAUSE_MS
    const finding = world.aboutSandboxOf(pod, `The container "${name}" of the pod ${podName} does not run.`)
    yield { key: `start of ${uid}/${name} after ${last?.id}`, finding, withinMs: pauseMs + REACTION_MS }
  }
}

function* debtsOfStatus(world: KubeletWorld, pod: Stored<Pod>): Iterable<Debt> {
  const { uid } = pod.metadata
  const runs = pod.spec!.containers.map(({ name }) => world.runsOf(uid, name).at(-1))
  if (!runs.every((run) => run !== undefined)) return
  let finding: Finding | undefined
  if (runs.every(({ state }) => state === 'running')) finding = whyNotRunning(world, pod)
  else {
    const finalPhase = runs.every(({ exitCode }) => exitCode === 0) ? 'Succeeded' : 'Failed'
    const phase = runs.every((run) => isFinished(pod, run)) ? finalPhase : 'Running'
    finding = whyNotUnready(world, pod, phase) ?? whyWrongContainerStatuses(world, pod)
  }
  const key = `status of ${runs.map(({ id, state }) => `${id} ${state}`)}`
  if (finding) yield { key, finding, withinMs: REACTION_MS }
}
