/**
 * Runs all probes, each with its own period, and notifies the pod worker when a result changes.
 *
 * The kubelet runs on the host and reaches pods directly, so it asks over the network itself; only `exec` probes go
 * through the runtime.
 *
 * Source: kubernetes `pkg/kubelet/prober/prober.go`, `pkg/probe`.
 */
import type { Container, Pod, Probe, Stored } from '#kit/api/objects.ts'
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import type { ContainerStatus, RuntimeService } from '#kit/contracts/cri.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { FailedProbes } from '#kubelet/pod-actions.ts'
import { initialProbeState, isProbeDue, observeAnswer, type ProbeKind, type ProbeState } from '#kubelet/probes.ts'
import type { ProbeVerdict } from '#kubelet/status/container-statuses.ts'
import { sidecarsOf } from '../sync/pod-containers.ts'
import { askOnce, ProbeError } from './probe-questions.ts'

export interface ProberParts {
  readonly runtime: RuntimeService
  readonly clock: Clock
  readonly log: Log
  /** Records an event of the type Warning. */
  warn(pod: Stored<Pod>, container: Container, reason: 'Unhealthy' | 'ProbeWarning', message: string): void
}

interface Worker {
  readonly podUid: string
  readonly containerId: string
  readonly kind: ProbeKind
  readonly probe: Probe
  state: ProbeState
  timer?: Timer
  isStopped?: boolean
  /** While containers of the pod are being stopped, this is called instead of the prober's listener. */
  onChange?: (() => void) | undefined
}

export function createProber({ runtime, clock, log, warn }: ProberParts) {
  const workers = new Map<string, Worker>()
  const createdMs = clock.now()
  let changed: (podUid: string) => void = () => {}
  const stopAsking = (worker: Worker) => {
    worker.isStopped = true
    worker.timer?.cancel()
  }
  const stop = (key: string, worker: Worker) => {
    stopAsking(worker)
    workers.delete(key)
  }
  const workerOf = (containerId: string, kind: ProbeKind) => workers.get(`${containerId}/${kind}`)
  const hasStarted = (containerId: string) => {
    const startup = workerOf(containerId, 'startup')
    return !startup || startup.state.result === 'success'
  }

  function start(
    pod: Stored<Pod>,
    container: Container,
    status: ContainerStatus,
    kind: ProbeKind,
    podIp: string,
  ): void {
    const probe = container[`${kind}Probe`]
    const key = `${status.id}/${kind}`
    if (!probe || workers.has(key)) return
    const isAdopted = status.startedAtMs < createdMs && hadPassed(pod, status, kind)
    const state: ProbeState = { ...initialProbeState(kind), ...(isAdopted && { result: 'success' }) }
    const worker: Worker = { podUid: pod.metadata.uid, containerId: status.id, kind, probe, state }
    workers.set(key, worker)
    const ask = async () => {
      if (
        isProbeDue(kind, probe, { startedAtMs: status.startedAtMs, hasStarted: hasStarted(status.id) }, clock.now())
      ) {
        const failure = await askOnce(runtime, probe, container, status.id, podIp, (message) =>
          warn(pod, container, 'ProbeWarning', `${titles[kind]} probe warning: ${message}`),
        )
        if (worker.isStopped) return
        if (failure !== undefined) warn(pod, container, 'Unhealthy', `${titles[kind]} probe failed: ${failure}`)
        const before = worker.state.result
        worker.state = observeAnswer(worker.state, failure === undefined ? 'success' : 'failure', probe)
        const notify = worker.onChange ?? changed
        if (worker.state.result !== before) notify(worker.podUid)
      }
    }
    // A probe that cannot be run has no result, so the container's state stays as it is.
    const reportError = (error: unknown) => {
      if (!(error instanceof ProbeError)) log.error(`${kind} probe of ${pod.metadata.name}/${container.name}`, error)
      else if (!worker.isStopped) warn(pod, container, 'Unhealthy', `${titles[kind]} probe errored: ${error.message}`)
    }
    const periodMs = (probe.periodSeconds ?? 10) * 1000
    const again = () => {
      const askedMs = clock.now()
      ask()
        .catch(reportError)
        .finally(() => {
          // The wait for the answer is part of the period, so a container that hangs is asked as often as any other.
          const waitedMs = Math.max(0, clock.now() - askedMs)
          if (!worker.isStopped) worker.timer = clock.setTimer(Math.max(0, periodMs - waitedMs), again)
        })
    }
    const firstMs = status.startedAtMs + (probe.initialDelaySeconds ?? 0) * 1000 - clock.now()
    worker.timer = clock.setTimer(Math.max(0, firstMs), again)
  }

  return {
    /** Called when a probe result of a pod has changed. */
    onChange(listener: typeof changed) {
      changed = listener
    },
    /** Starts the probes of running containers, and stops the others. */
    follow(pod: Stored<Pod>, running: readonly ContainerStatus[], podIp: string) {
      for (const [key, worker] of workers) {
        const isOurs = worker.podUid === pod.metadata.uid
        if (isOurs && !running.some(({ id }) => id === worker.containerId)) stop(key, worker)
      }
      const probed = [...sidecarsOf(pod), ...(pod.spec?.containers ?? [])]
      for (const status of running) {
        const container = probed.find(({ name }) => name === status.metadata.name)
        if (container) for (const kind of KINDS) start(pod, container, status, kind, podIp)
      }
    },
    /** Stops the liveness and startup probes of a terminating pod, and keeps their last results. */
    followOnlyReadiness(podUid: string, onChange: () => void) {
      for (const worker of workers.values()) {
        if (worker.podUid !== podUid) continue
        if (worker.kind === 'readiness') worker.onChange = onChange
        else stopAsking(worker)
      }
    },
    /** Until the work has ended, a change of the pod's readiness goes to `onChange`. */
    async followReadinessDuring(work: Promise<unknown>, podUid: string, onChange: () => void): Promise<void> {
      const followed = [...workers.values()].filter((one) => one.podUid === podUid && one.kind === 'readiness')
      for (const worker of followed) worker.onChange = onChange
      try {
        await work
      } finally {
        for (const worker of followed) worker.onChange = undefined
      }
    },
    forget(podUid: string) {
      for (const [key, worker] of workers) if (worker.podUid === podUid) stop(key, worker)
    },
    /** By container id. */
    verdicts(podUid: string) {
      const verdicts: Record<string, ProbeVerdict> = {}
      for (const { podUid: owner, containerId, kind, state } of workers.values()) {
        if (owner !== podUid || kind === 'liveness') continue
        const isYes = state.result === 'success'
        verdicts[containerId] = {
          ...verdicts[containerId],
          ...(kind === 'startup' ? { started: isYes } : { ready: isYes }),
        }
      }
      return verdicts
    },
    failed(podUid: string): FailedProbes {
      const failed = [...workers.values()].filter((one) => one.podUid === podUid && one.state.result === 'failure')
      const ids = (kind: ProbeKind) => failed.filter((one) => one.kind === kind).map(({ containerId }) => containerId)
      return { liveness: ids('liveness'), startup: ids('startup') }
    },
    stop() {
      for (const [key, worker] of workers) stop(key, worker)
    },
  }
}

/** Whether an earlier kubelet has reported this probe's success. So its restart takes no pod out of a Service. */
function hadPassed({ status }: Pod, { id }: ContainerStatus, kind: ProbeKind): boolean {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  const reported = statuses.find(({ containerID }) => containerID?.endsWith(`://${id}`))
  return Boolean(kind === 'readiness' ? reported?.ready : kind === 'startup' && reported?.started)
}

const KINDS: readonly ProbeKind[] = ['startup', 'liveness', 'readiness']
const titles: Record<ProbeKind, string> = { startup: 'Startup', liveness: 'Liveness', readiness: 'Readiness' }
