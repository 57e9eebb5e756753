/**
 * Tries whether pods can work on this Docker engine. A node can be Ready on an engine that hides containers, rewrites
 * paths or drops packets, and a learner would then blame their own code.
 *
 * The *test pod* is a single container that is named, labelled and connected like a sandbox. It must be found in the
 * engine's list, it must see a file in its kubelet's folder, and its packets must arrive at its node. The check runs
 * where the kubelets run, so it talks to the engine in the same way.
 *
 * Guarantees: no component takes part, so a learner's code cannot change the result. A slow machine cannot make the
 * check fail, because packets count as lost only when the test pod has ended after sending all of them.
 */
import { randomUUID } from 'node:crypto'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { connectDocker, type DockerEngine, DockerError } from '#kubelet/given/docker/docker-engine.ts'
import type { PodCheck } from '../data/last-start.ts'
import { withinLimit } from '../images/time-limit.ts'
import { countPackets, type PacketCounters } from './packet-counters.ts'
import { podProblems } from './pod-problems.ts'
import { NO_FILE_EXIT_CODE, planTestPod, type TestPod, type TestPodPlace } from './test-pod.ts'

export const POD_CHECK_TIMEOUT_MS = 60_000
const LOOK_EVERY_MS = 250
const KILLED_EXIT_CODES = [137, 143]

/** Never rejects. After the time limit or the signal, the test pod is removed as soon as the engine answers again. */
export async function checkPods(
  docker: Dockerode,
  place: TestPodPlace,
  { signal, timeoutMs = POD_CHECK_TIMEOUT_MS }: { signal?: AbortSignal; timeoutMs?: number } = {},
): Promise<PodCheck> {
  const over = new AbortController()
  signal?.addEventListener('abort', () => over.abort(), { once: true })
  try {
    const advice = 'The machine may be busy.'
    const message = await withinLimit(tryPod(docker, place, over.signal), timeoutMs, 'The check did not end', advice)
    return message === undefined ? { result: 'passed' } : { result: 'failed', message }
  } catch (error) {
    return notChecked(error)
  } finally {
    over.abort()
  }
}

export function notChecked(error: unknown): PodCheck {
  const lines = [
    'Not checked: whether pods work on this Docker engine. The next start tries again.',
    describeError(error),
  ]
  return { result: 'not checked', message: lines.join('\n') }
}

/** Resolves with the problem, if there is one. */
async function tryPod(docker: Dockerode, place: TestPodPlace, signal: AbortSignal): Promise<string | undefined> {
  const engine = connectDocker(docker)
  const folder = join(place.kubeletFolder, 'test-pod')
  // An engine on another machine may have a folder with the same path, but not a file with this name.
  const file = randomUUID()
  const pod = planTestPod(place, folder, file)
  const counters = countPackets(docker, place.nodeContainer, pod)
  try {
    await mkdir(place.kubeletFolder, { recursive: true, mode: 0o700 })
    await mkdir(folder, { recursive: true })
    await writeFile(join(folder, file), '')
    // A start that crashed may have left its test pod.
    await Promise.all([counters.begin(), engine.removeContainer(pod.name)])
    signal.throwIfAborted()
    const refusal = await startPod(engine, pod)
    if (refusal) return podProblems.refused(refusal)
    const isListed = (await engine.listContainers(pod.body.Labels!)).length > 0
    if (!isListed) return (await engine.inspectContainer(pod.name)) ? podProblems.hidden() : podProblems.stopped()
    return await watchPod(engine, pod, counters, place, signal)
  } finally {
    await Promise.allSettled([engine.removeContainer(pod.name), counters.end()])
    await rm(folder, { recursive: true, force: true })
  }
}

/** Resolves with the engine's words if it refuses. */
async function startPod(engine: DockerEngine, { name, body }: TestPod): Promise<string | undefined> {
  try {
    await engine.startContainer(await engine.createContainer(name, body))
    return undefined
  } catch (error) {
    // An engine under load, or the proxy in front of it, may give up on a request. That says nothing about pods.
    const isRefusal = error instanceof DockerError && !/time(d )?out|deadline exceeded/i.test(error.message)
    if (isRefusal) return error.message.trim()
    throw error
  }
}

async function watchPod(
  engine: DockerEngine,
  pod: TestPod,
  counters: PacketCounters,
  { subnet }: TestPodPlace,
  signal: AbortSignal,
): Promise<string | undefined> {
  for (;;) {
    await sleep(LOOK_EVERY_MS, undefined, { signal })
    // In this order, the counters of a pod that has ended are final.
    const state = (await engine.inspectContainer(pod.name))?.State
    const missing = await counters.missing()
    if (missing.length === 0) return undefined
    if (state?.Running) continue
    if (!state || KILLED_EXIT_CODES.includes(state.ExitCode)) return podProblems.stopped()
    if (state.ExitCode === NO_FILE_EXIT_CODE) return podProblems.noFile()
    if (state.ExitCode !== 0) return podProblems.crashed(state.ExitCode, await outputOf(engine, pod, signal))
    const reachesContainers = missing.every(({ isService }) => isService)
    return reachesContainers ? podProblems.servicesTaken(missing) : podProblems.packetsDropped(subnet)
  }
}

async function outputOf(engine: DockerEngine, { name }: TestPod, signal: AbortSignal): Promise<string> {
  let output = ''
  for await (const { text } of engine.logs(name, { follow: false, tailLines: 5, tty: false }, signal)) output += text
  return output.trim()
}
