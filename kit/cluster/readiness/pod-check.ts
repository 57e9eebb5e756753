/**
 * Tries whether pods can work on this Docker engine. A node can be Ready on an engine that hides containers, rewrites
 * paths or drops packets, and a learner would then blame their own code.
 *
 * The *test pod* is a single container that is named, labelled and connected like a sandbox. It must be found in the
 * engine's list, it must see a file in its kubelet's folder, and its packets must arrive at its node. It must also
 * reach the components' address, and be reached from there. The check runs where the kubelets run, so it has their
 * engine, routes and disk.
 *
 * Guarantees: no component takes part, so a learner's code cannot change the result. A slow machine cannot make the
 * check fail, because packets count as lost after a number of attempts by both sides, and not after a time.
 */
import { randomUUID } from 'node:crypto'
import { chmod, mkdir, rm, statfs, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { connectDocker, type DockerEngine, DockerError } from '#kubelet/given/docker/docker-engine.ts'
import type { PodCheck } from '../data/last-start.ts'
import { withinLimit } from '../images/time-limit.ts'
import { diversionOf } from '../network/host-routes.ts'
import { type GatewayProbe, openGatewayProbe } from './gateway-probe.ts'
import { countPackets, type PacketCounters } from './packet-counters.ts'
import { podProblems } from './pod-problems.ts'
import { NO_FILE_EXIT_CODE, planTestPod, type TestPod, type TestPodPlace, testPodIp } from './test-pod.ts'

export const POD_CHECK_TIMEOUT_MS = 60_000
const LOOK_EVERY_MS = 250
const KILLED_EXIT_CODES = [137, 143]
/** These take at least four seconds. A new link may lose its first ARP requests, which come once a second. */
const MIN_ROUNDS = 40
/** The check must have seen this often that the test pod has gone on, so that each side has had time to answer. */
const MIN_TURNS = 5
/** With less, etcd and the first pods soon fill the disk. */
const MIN_FREE_BYTES = 16 * 2 ** 20
const MIN_FREE_FILES = 500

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
    const message = await withinLimit(
      findProblem(docker, place, over.signal),
      timeoutMs,
      'The check did not end',
      advice,
    )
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

async function findProblem(docker: Dockerode, place: TestPodPlace, signal: AbortSignal): Promise<string | undefined> {
  // The routes come before the test pod, so that no packet of the check goes into a VPN.
  const problems = await Promise.all([checkDisks(docker, place), checkRoutes(place)])
  signal.throwIfAborted()
  return problems.filter(Boolean).join('\n') || tryPod(docker, place, signal)
}

async function checkDisks(
  docker: Dockerode,
  { kubeletFolder, inContainer }: TestPodPlace,
): Promise<string | undefined> {
  const data = dirname(kubeletFolder)
  // A container's own files are on the engine's disk, and so is the volume with the data.
  const ofEngine: string = inContainer ? '/' : (await docker.info()).DockerRootDir
  for (const folder of [data, ofEngine]) {
    const shortage = await shortageIn(folder)
    if (shortage) return podProblems.diskFull(shortage, inContainer ? undefined : folder)
  }
  return undefined
}

/** What is left on the folder's disk, if that is too little. A file system without a limit reports a total of 0. */
async function shortageIn(folder: string): Promise<string | undefined> {
  const disk = await statfs(folder).catch(() => undefined)
  if (!disk) return undefined
  const freeBytes = disk.bavail * disk.bsize
  if (disk.blocks > 0 && freeBytes < MIN_FREE_BYTES) return `${Math.floor(freeBytes / 1024)} KiB`
  return disk.files > 0 && disk.ffree < MIN_FREE_FILES ? `${disk.ffree} more files` : undefined
}

async function checkRoutes({ nodeIp, gateway, subnet }: TestPodPlace): Promise<string | undefined> {
  const target = await diversionOf(nodeIp, gateway)
  return target && podProblems.diverted(subnet, target)
}

/** Resolves with the problem, if there is one. */
async function tryPod(docker: Dockerode, place: TestPodPlace, signal: AbortSignal): Promise<string | undefined> {
  const engine = connectDocker(docker)
  const folder = join(place.kubeletFolder, 'test-pod')
  // An engine on another machine may have a folder with the same path, but not a file with this name.
  const file = randomUUID()
  const probe = await openGatewayProbe(place.gateway, testPodIp(place))
  const pod = planTestPod(place, folder, file, probe.ports)
  const counters = countPackets(docker, place.nodeContainer, pod)
  try {
    await mkdir(place.kubeletFolder, { recursive: true, mode: 0o700 })
    await mkdir(folder, { recursive: true })
    await chmod(folder, 0o755)
    await writeFile(join(folder, file), '')
    // A start that crashed may have left its test pod.
    await Promise.all([counters.begin(), engine.removeContainer(pod.name)])
    signal.throwIfAborted()
    const refusal = await startPod(engine, pod)
    if (refusal) return podProblems.refused(refusal)
    const isListed = (await engine.listContainers(pod.body.Labels!)).length > 0
    if (!isListed) return (await engine.inspectContainer(pod.name)) ? podProblems.hidden() : podProblems.stopped()
    return await watchPod(engine, pod, counters, probe, place, signal)
  } finally {
    probe.close()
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
  probe: GatewayProbe,
  place: TestPodPlace,
  signal: AbortSignal,
): Promise<string | undefined> {
  let rounds = 0
  let turns = 0
  for (;;) {
    probe.callPod()
    await sleep(LOOK_EVERY_MS, undefined, { signal })
    const atNode = await counters.missing()
    const atGateway = probe.missing()
    if (atNode.length === 0 && atGateway.length === 0) return undefined
    const state = (await engine.inspectContainer(pod.name))?.State
    if (!state || KILLED_EXIT_CODES.includes(state.ExitCode)) return podProblems.stopped()
    if (state.ExitCode === NO_FILE_EXIT_CODE) return podProblems.noFile()
    const output = await outputOf(engine, pod, signal)
    if (!state.Running) return podProblems.crashed(state.ExitCode, output)
    if (rounds >= MIN_ROUNDS && turns >= MIN_TURNS) return podProblems.packetsLost(atNode, atGateway, place)
    const latestRound = Number(output.split('\n').at(-1))
    if (latestRound > rounds) {
      rounds = latestRound
      turns++
    }
  }
}

async function outputOf(engine: DockerEngine, { name }: TestPod, signal: AbortSignal): Promise<string> {
  let output = ''
  for await (const { text } of engine.logs(name, { follow: false, tailLines: 5, tty: false }, signal)) output += text
  return output.trim()
}
