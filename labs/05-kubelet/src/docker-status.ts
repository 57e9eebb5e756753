/**
 * From Docker back to CRI: what `docker inspect` and `docker ps` say about a sandbox or a container.
 *
 * Everything the kubelet must remember about a container is stored in the container's labels. So there is no file that
 * can get lost, and a kubelet that has just started knows as much as one that has run for days.
 *
 * Source: kubernetes 1.23 `pkg/kubelet/dockershim` (convert.go, docker_container.go).
 */
import {
  type Container,
  type ContainerState,
  type ContainerStatus,
  criLabels,
  type PodSandbox,
} from '#kit/contracts/cri.ts'
import type { ContainerInspection, ContainerSummary } from '#kubelet/given/docker/docker-engine.ts'
import { ANNOTATION_PREFIX, dockerLabels } from './docker-options.ts'

/** Docker's state ("created", "running", "paused", "restarting", "exited", "dead") as CRI's state. */
export function containerState(docker: string): ContainerState {
  switch (docker) {
    case 'created':
      return 'CONTAINER_CREATED'
    // A paused container has not ended, so no other attempt may start.
    case 'running':
    case 'paused':
      return 'CONTAINER_RUNNING'
    case 'exited':
    case 'dead':
      return 'CONTAINER_EXITED'
    default:
      return 'CONTAINER_UNKNOWN'
  }
}

/** A container in Docker's list. */
export function containerFromSummary({ Id, Created, State, Labels }: ContainerSummary): Container {
  return {
    id: Id,
    podSandboxId: Labels[dockerLabels.sandboxId] ?? '',
    metadata: { name: Labels[criLabels.containerName] ?? '', attempt: Number(Labels[dockerLabels.attempt] ?? 0) },
    state: containerState(State),
    createdAtMs: Created * 1000,
    ...splitLabels(Labels),
  }
}

/** A sandbox in Docker's list. */
export function sandboxFromSummary({ Id, Created, State, Labels }: ContainerSummary): PodSandbox {
  return {
    id: Id,
    metadata: {
      name: Labels[criLabels.podName] ?? '',
      namespace: Labels[criLabels.podNamespace] ?? '',
      uid: Labels[criLabels.podUid] ?? '',
      attempt: Number(Labels[dockerLabels.attempt] ?? 0),
    },
    state: containerState(State) === 'CONTAINER_RUNNING' ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
    createdAtMs: Created * 1000,
    ip: Labels[dockerLabels.ip] || undefined,
    labels: splitLabels(Labels).labels,
  }
}

/**
 * The CRI status of a container, from the answer of `docker inspect`. `ContainerStatus` in `#kit/contracts/cri.ts` says which
 * reasons there are. Only a container that has exited has one, and `OOMKilled` counts with any exit code.
 *
 * Docker and CRI disagree about a container whose command does not exist. For Docker it stays "created", with a text in
 * `State.Error`. For CRI it never started, and counts as having exited at the time of its creation, with the code 128,
 * the reason `StartError`, and that text as its `message`.
 *
 * @written 5.3 Read a container's status from Docker
 */
export function containerStatus(inspection: ContainerInspection): ContainerStatus {
  const { State, Config } = inspection
  const createdAtMs = parseTime(inspection.Created)
  const container = containerFromSummary({
    Id: inspection.Id,
    Created: 0,
    State: State.Status,
    Labels: Config.Labels,
  })
  const known = { ...container, createdAtMs, image: Config.Image, imageRef: inspection.Image }
  if (container.state === 'CONTAINER_CREATED' && State.Error) {
    const state = 'CONTAINER_EXITED' as const
    const times = { startedAtMs: 0, finishedAtMs: createdAtMs }
    return { ...known, ...times, state, exitCode: 128, reason: 'StartError', message: State.Error }
  }
  const exited = container.state === 'CONTAINER_EXITED'
  return {
    ...known,
    startedAtMs: parseTime(State.StartedAt),
    finishedAtMs: exited ? parseTime(State.FinishedAt) : 0,
    exitCode: exited ? State.ExitCode : 0,
    reason: exited ? exitReason(State) : '',
    message: State.Error,
  }
}

function exitReason({ OOMKilled, ExitCode }: ContainerInspection['State']): string {
  if (OOMKilled) return 'OOMKilled'
  return ExitCode === 0 ? 'Completed' : 'Error'
}

/** Milliseconds since the epoch; 0 for Docker's zero time. */
export function parseTime(time: string): number {
  return time.startsWith('0001-') ? 0 : Date.parse(time)
}

function splitLabels(docker: Readonly<Record<string, string>>): {
  labels: Record<string, string>
  annotations: Record<string, string>
} {
  const labels: Record<string, string> = {}
  const annotations: Record<string, string> = {}
  for (const [key, value] of Object.entries(docker)) {
    if (key.startsWith(ANNOTATION_PREFIX)) annotations[key.slice(ANNOTATION_PREFIX.length)] = value
    else labels[key] = value
  }
  return { labels, annotations }
}
