/**
 * A container runtime that uses Docker: each CRI call becomes one or more calls to the Docker engine.
 *
 * Guarantee: every call is idempotent. Creating a container that exists returns it, and stopping a stopped one
 * succeeds. So a kubelet that was killed at any point can simply do everything again, and nothing starts twice.
 *
 * Source: kubernetes 1.23 `pkg/kubelet/dockershim` (docker_sandbox.go, docker_container.go).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import {
  type ContainerConfig,
  criLabels,
  type ImageService,
  type PodSandboxConfig,
  type RuntimeService,
} from '#kit/contracts/cri.ts'
import { runtimeConditions } from '#kubelet/given/docker/docker-conditions.ts'
import type { ContainerCreateBody, ContainerInspection, DockerEngine } from '#kubelet/given/docker/docker-engine.ts'
import { isolationOptions } from '#kubelet/given/docker/docker-isolation.ts'
import { ROTATED_LOG } from '#kubelet/given/docker/docker-logs.ts'
import { portForward } from '#kubelet/given/docker/docker-port-forward.ts'
import { dockerResources, resourcesOf } from '#kubelet/given/docker/docker-resources.ts'
import { mountsInMemory, withSharedParts } from '#kubelet/given/docker/docker-sandbox.ts'
import { readUsage } from '#kubelet/given/docker/docker-usage.ts'
import { execSync } from '#kubelet/given/docker/exec-sync.ts'
import {
  containerName,
  containerOptions,
  type DockerPlace,
  dockerLabels,
  sandboxName,
  sandboxOptions,
} from './docker-options.ts'
import { containerFromSummary, containerStatus, sandboxFromSummary } from './docker-status.ts'

/** The sandbox only sleeps, so it has nothing to finish. */
const SANDBOX_GRACE_SECONDS = 2

export function createDockerRuntime(docker: DockerEngine, place: DockerPlace): RuntimeService & ImageService {
  const ours = { [dockerLabels.cluster]: place.clusterName, [dockerLabels.node]: place.nodeName }

  /** All sandboxes or all containers, of one pod or of all pods. */
  function list(type: 'podsandbox' | 'container', podUid: string | undefined) {
    return docker.listContainers({
      ...ours,
      [dockerLabels.type]: type,
      ...(podUid !== undefined && { [criLabels.podUid]: podUid }),
    })
  }

  return {
    async version() {
      return { runtimeName: 'docker', runtimeVersion: await docker.version() }
    },

    status: () => runtimeConditions(docker, place.nodeContainer),

    async runPodSandbox(config) {
      const id = await createOnce(docker, sandboxName(config), withSharedParts(sandboxOptions(config, place), config))
      await docker.startContainer(id)
      return id
    },

    async stopPodSandbox(id) {
      const inside = await docker.listContainers({ ...ours, [dockerLabels.sandboxId]: id })
      const running = inside.filter(({ State }) => State === 'running')
      await Promise.all(running.map(({ Id }) => docker.stopContainer(Id, 0)))
      await docker.stopContainer(id, SANDBOX_GRACE_SECONDS)
    },

    async removePodSandbox(id) {
      const inside = await docker.listContainers({ ...ours, [dockerLabels.sandboxId]: id })
      await Promise.all(inside.map(({ Id }) => docker.removeContainer(Id)))
      await docker.removeContainer(id)
    },

    async podSandboxStatus(id) {
      const found = await docker.inspectContainer(id)
      if (!found) return undefined
      const summary = { Id: found.Id, Created: 0, State: found.State.Status, Labels: found.Config.Labels }
      return { ...sandboxFromSummary(summary), createdAtMs: Date.parse(found.Created) }
    },

    listPodSandbox: async (filter) => (await list('podsandbox', filter?.podUid)).map(sandboxFromSummary),

    async createContainer(sandboxId: string, original: ContainerConfig, sandbox: PodSandboxConfig) {
      const config = { ...original, mounts: await mountsInMemory(docker, sandboxId, original.mounts, sandbox) }
      const body = containerOptions(config, sandbox, sandboxId, place)
      const HostConfig = { ...body.HostConfig, ...isolationOptions(config, sandboxId, place), LogConfig: ROTATED_LOG }
      return createOnce(docker, containerName(config, sandbox), { ...body, HostConfig })
    },
    startContainer: (id) => docker.startContainer(id),
    stopContainer: (id, timeoutSeconds) => docker.stopContainer(id, timeoutSeconds),
    removeContainer: (id) => docker.removeContainer(id),
    updateContainerResources: (id, resources) => docker.updateContainer(id, dockerResources(resources)),
    usage: () => readUsage(docker, ours, place.nodeContainer),
    listContainers: async (filter) => (await list('container', filter?.podUid)).map(containerFromSummary),

    async containerStatus(id) {
      const found = await inspectSettled(docker, id)
      return found && { ...containerStatus(found), resources: resourcesOf(found) }
    },

    execSync: (id, command, timeoutSeconds) => execSync(docker, id, command, timeoutSeconds),
    exec: (id, command, options) => docker.exec(id, command, options),
    attach: (id, options) => docker.attach(id, options),
    async portForward(sandboxId, port) {
      const sandbox = await docker.inspectContainer(sandboxId)
      return portForward(docker, sandboxId, sandbox?.Config.Labels[dockerLabels.ip] || undefined, port)
    },

    async *containerLogs(id, request, signal) {
      const found = await docker.inspectContainer(id)
      if (!found) return
      yield* docker.logs(id, { ...request, tty: found.Config.Tty ?? false }, signal)
    },

    async *containerEvents(signal) {
      for await (const { labels } of docker.events(ours, signal)) {
        // The node's own container has the same labels, but belongs to no pod.
        yield { podUid: labels[criLabels.podUid] ?? '' }
      }
    },

    imageStatus: (image) => docker.inspectImage(image),
    listImages: () => docker.listImages(),
    async pullImage(image, credentials) {
      await docker.pullImage(image, credentials)
      const pulled = await docker.inspectImage(image)
      if (!pulled) throw new Error(`${image}: not found after the pull`)
      return pulled.id
    },
  }
}

/**
 * Creates a container and returns its id. A kubelet can be killed at any moment, and the next one then makes the same
 * call again. It must end up with the same single container.
 *
 * `name` contains the pod's uid and the attempt. Docker refuses a name that is taken, with a `DockerError` of status
 * code 409. If there is no container in the end, the caller must get Docker's error: it appears in the pod's status.
 *
 * @lab 5.3 Create a container only once
 */
export async function createOnce(docker: DockerEngine, name: string, body: ContainerCreateBody): Promise<string> {
  throw new NotImplemented('5.3', 'createOnce', 'Create a container only once', 'labs/05-kubelet/src/docker-runtime.ts')
}

const KILLED = 137
const OOM_NEWS_MS = 500
const OOM_PAUSE_MS = 100

/**
 * The engine learns that a container was killed and that it was out of memory in two separate messages, and the second
 * may be late. So a container that was killed a moment ago is inspected twice. Otherwise, the incomplete first answer
 * would stay in the pod's status.
 */
async function inspectSettled(docker: DockerEngine, id: string): Promise<ContainerInspection | undefined> {
  const found = await docker.inspectContainer(id)
  const { ExitCode, OOMKilled, FinishedAt } = found?.State ?? { ExitCode: 0, OOMKilled: false, FinishedAt: '' }
  const isFresh = ExitCode === KILLED && !OOMKilled && Date.now() - Date.parse(FinishedAt) < OOM_NEWS_MS
  if (!isFresh) return found
  await new Promise((resolve) => setTimeout(resolve, OOM_PAUSE_MS))
  return docker.inspectContainer(id)
}
