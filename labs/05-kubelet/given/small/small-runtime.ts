/**
 * The seven calls of the small kubelet, on a runtime with the whole CRI. It fills in configurations, and chooses
 * addresses as a network plugin does.
 *
 * It also keeps what users will ask for: why a start has failed, and the run before a container's newest one, for
 * `kubectl logs --previous`. If the kubelet removes that run, it only disappears from the kubelet's lists.
 */
import { formatIp, parseCidr } from '#kit/api/ip-address.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Container, ImageService, PodSandbox, PodSandboxConfig, RuntimeService } from '#kit/contracts/cri.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { ContainerFacts } from './container-status.ts'
import { createImagePuller, StartError } from './image-pulls.ts'
import type { Runtime, RuntimeContainer } from './machine.ts'

const KILLED = 137

export interface SmallRuntime extends Runtime {
  /** For the given code around the kubelet. */
  factsOf(podUid: string, containerName: string): Promise<ContainerFacts>
  /** The containers of the pod that are being stopped now get only this much more time. It begins no new stop. */
  shortenStops(podUid: string, graceSeconds: number): Promise<void>
}

export function smallRuntime(cri: RuntimeService & ImageService, podCidr: string, clock: Clock): SmallRuntime {
  const ensureImage = createImagePuller(cri, clock)
  /** By the uid of the pod and the name of the container. */
  const failures = new Map<string, StartError>()
  /** The runs that the kubelet has removed, and that are kept for their logs. By id: the id of the sandbox. */
  const hidden = new Map<string, string>()
  /** The ids of the containers that have got SIGTERM, and have not exited yet. */
  const stopping = new Set<string>()
  let lastHost = 1n

  /** Goes round through the range, so that an address is not used again at once. */
  function freeAddress(sandboxes: readonly PodSandbox[]): string {
    const { family, first, last } = parseCidr(podCidr)!
    const used = new Set(sandboxes.map(({ ip }) => ip))
    for (let tried = 0n; tried < last - first; tried++) {
      lastHost = first + lastHost + 1n < last ? lastHost + 1n : 2n
      const ip = formatIp({ family, number: first + lastHost })
      if (!used.has(ip)) return ip
    }
    throw new Error(`no address is free in ${podCidr}`)
  }

  async function describe(container: Container, isInDeadSandbox: boolean): Promise<RuntimeContainer> {
    const { id, metadata, state, createdAtMs } = container
    const known = { id, name: metadata.name, restartCount: metadata.attempt, exitCode: 0, finishedAtMs: 0 }
    if (!isInDeadSandbox && state === 'CONTAINER_CREATED') return { ...known, state: 'created' }
    if (!isInDeadSandbox && state === 'CONTAINER_RUNNING') return { ...known, state: 'running' }
    // With Docker, a container can outlive its sandbox, without a network.
    if (state === 'CONTAINER_RUNNING') await cri.stopContainer(id, 0)
    const status = await cri.containerStatus(id)
    const hasRun = status?.state === 'CONTAINER_EXITED'
    const end = {
      exitCode: hasRun ? status.exitCode : KILLED,
      finishedAtMs: hasRun ? status.finishedAtMs : createdAtMs,
    }
    return { ...known, ...end, state: 'exited' }
  }

  /** The runs of one container of a pod, the newest first. */
  async function runsOf(podUid: string, name: string): Promise<Container[]> {
    const all = await cri.listContainers({ podUid })
    return oldestFirst(all.filter(({ metadata }) => metadata.name === name)).reverse()
  }

  function noteFailure(key: string, reason: StartError['reason'], error: unknown): never {
    const failure = error instanceof StartError ? error : new StartError(reason, `Error: ${describeError(error)}`)
    failures.set(key, failure)
    throw failure
  }

  return {
    async listSandboxes(podUid) {
      const fault = podUid ? undefined : (await cri.status()).find(({ status }) => !status)
      if (fault) throw new Error(`the container runtime is not ready: ${fault.message || fault.type}`)
      const filter = podUid ? { podUid } : {}
      const [sandboxes, containers] = await Promise.all([cri.listPodSandbox(filter), cri.listContainers(filter)])
      return Promise.all(
        oldestFirst(sandboxes).map(async ({ id, metadata, ip = '', state }) => {
          const isRunning = state === 'SANDBOX_READY'
          const own = oldestFirst(containers.filter((run) => run.podSandboxId === id && !hidden.has(run.id)))
          const described = await Promise.all(own.map((container) => describe(container, !isRunning)))
          return { id, podUid: metadata.uid, ip, isRunning, containers: described }
        }),
      )
    },
    async runSandbox({ metadata: { name, namespace = 'default', uid } }) {
      const all = await cri.listPodSandbox()
      const attempt = nextAttempt(all.filter(({ metadata }) => metadata.uid === uid))
      return cri.runPodSandbox(configOf({ metadata: { name, namespace, uid, attempt }, ip: freeAddress(all) }))
    },
    async removeSandbox(id) {
      const uid = (await cri.podSandboxStatus(id))?.metadata.uid
      await cri.stopPodSandbox(id)
      await cri.removePodSandbox(id)
      for (const key of failures.keys()) if (key.startsWith(`${uid}/`)) failures.delete(key)
      for (const [runId, sandboxId] of hidden) if (sandboxId === id) hidden.delete(runId)
    },
    async createContainer(sandboxId, spec) {
      const { name, image = '', command, args, workingDir, env = [] } = spec
      const found = await cri.podSandboxStatus(sandboxId)
      if (!found) throw new Error(`no such sandbox: ${sandboxId}`)
      const fail = (error: unknown) => noteFailure(`${found.metadata.uid}/${name}`, 'CreateContainerError', error)
      // Docker would create a container that can never start, and one more at each new try.
      if (found.state !== 'SANDBOX_READY') fail(new Error(`the sandbox ${sandboxId} is not running`))
      await ensureImage(spec).catch(fail)
      const sandbox = configOf(found)
      const attempt = nextAttempt(await runsOf(found.metadata.uid, name))
      const envs = env.map(({ name: key, value = '' }) => ({ key, value }))
      const labels = { ...sandbox.labels, [criLabels.containerName]: name }
      const unused = { mounts: [], annotations: {}, resources: {}, stdin: false, stdinOnce: false, tty: false }
      const config = { metadata: { name, attempt }, image, command, args, workingDir, envs, labels, ...unused }
      return cri.createContainer(sandboxId, config, sandbox).catch(fail)
    },
    async startContainer(id) {
      const run = await cri.containerStatus(id)
      if (!run) throw new Error(`no such container: ${id}`)
      const key = `${run.labels[criLabels.podUid]}/${run.metadata.name}`
      await cri.startContainer(id).catch((error: unknown) => noteFailure(key, 'RunContainerError', error))
      failures.delete(key)
    },
    stopContainer(id, graceSeconds) {
      stopping.add(id)
      // A kubelet may compute the time that is left. Docker refuses a fraction, and waits for ever below zero.
      const wholeSeconds = Math.max(0, Math.ceil(graceSeconds))
      return cri.stopContainer(id, wholeSeconds).finally(() => stopping.delete(id))
    },
    async shortenStops(podUid, graceSeconds) {
      if (stopping.size === 0) return
      const runs = (await cri.listContainers({ podUid })).filter(({ id }) => stopping.has(id))
      await Promise.all(runs.map(({ id }) => cri.stopContainer(id, graceSeconds)))
    },
    async removeContainer(id) {
      const run = await cri.containerStatus(id)
      if (!run || hidden.has(id)) return
      const runs = await runsOf(run.labels[criLabels.podUid] ?? '', run.metadata.name)
      if (runs[1]?.id === id && run.state === 'CONTAINER_EXITED') hidden.set(id, run.podSandboxId)
      else await cri.removeContainer(id)
      for (const older of runs.filter((each) => each.metadata.attempt < run.metadata.attempt && hidden.has(each.id))) {
        await cri.removeContainer(older.id)
        hidden.delete(older.id)
      }
    },
    async factsOf(podUid, name) {
      const started = (await runsOf(podUid, name)).filter(({ state }) => state !== 'CONTAINER_CREATED')
      const runs = await Promise.all(started.slice(0, 2).map(({ id }) => cri.containerStatus(id)))
      return { runs: runs.filter((run) => run !== undefined), failure: failures.get(`${podUid}/${name}`) }
    },
  }
}

function configOf({ metadata, ip }: Pick<PodSandbox, 'metadata' | 'ip'>): PodSandboxConfig {
  const { name, namespace, uid } = metadata
  const labels = { [criLabels.podName]: name, [criLabels.podNamespace]: namespace, [criLabels.podUid]: uid }
  return { metadata, hostname: name.slice(0, 63), ip, labels, annotations: {} }
}

type Attempt = { readonly metadata: { readonly attempt: number } }

function oldestFirst<T extends Attempt>(attempts: readonly T[]): T[] {
  return attempts.toSorted((a, b) => a.metadata.attempt - b.metadata.attempt)
}

function nextAttempt(attempts: readonly Attempt[]): number {
  return Math.max(-1, ...attempts.map(({ metadata }) => metadata.attempt)) + 1
}
