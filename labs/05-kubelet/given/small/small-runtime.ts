/**
 * The seven calls of the small kubelet, on a runtime with the whole CRI. It fills in configurations, and chooses
 * addresses as a network plugin does.
 */
import { formatIp, parseCidr } from '#kit/api/ip-address.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Container, ImageService, PodSandbox, PodSandboxConfig, RuntimeService } from '#kit/contracts/cri.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import type { Runtime, RuntimeContainer } from './machine.ts'

/** A registry is not asked again so soon for an image that it has refused. */
const PULL_PAUSE_MS = 30_000
const KILLED = 137

export function smallRuntime(cri: RuntimeService & ImageService, podCidr: string, clock: Clock): Runtime {
  const refused = new Map<string, unknown>()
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

  async function ensureImage(image: string): Promise<void> {
    if (await cri.imageStatus(image)) return
    if (refused.has(image)) throw refused.get(image)
    await cri.pullImage(image).catch((error: unknown) => {
      refused.set(image, error)
      clock.setTimer(PULL_PAUSE_MS, () => refused.delete(image))
      throw error
    })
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
          const own = oldestFirst(containers.filter(({ podSandboxId }) => podSandboxId === id))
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
      await cri.stopPodSandbox(id)
      await cri.removePodSandbox(id)
    },
    async createContainer(sandboxId, { name, image = '', command, args, workingDir, env = [] }) {
      const found = await cri.podSandboxStatus(sandboxId)
      if (!found) throw new Error(`no such sandbox: ${sandboxId}`)
      await ensureImage(image)
      const sandbox = configOf(found)
      const others = await cri.listContainers({ podUid: found.metadata.uid })
      const attempt = nextAttempt(others.filter(({ metadata }) => metadata.name === name))
      const envs = env.map(({ name: key, value = '' }) => ({ key, value }))
      const labels = { ...sandbox.labels, [criLabels.containerName]: name }
      const unused = { mounts: [], annotations: {}, resources: {}, stdin: false, stdinOnce: false, tty: false }
      const config = { metadata: { name, attempt }, image, command, args, workingDir, envs, labels, ...unused }
      return cri.createContainer(sandboxId, config, sandbox)
    },
    startContainer: (id) => cri.startContainer(id),
    stopContainer: (id, graceSeconds) => cri.stopContainer(id, graceSeconds),
    removeContainer: (id) => cri.removeContainer(id),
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
