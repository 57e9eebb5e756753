/**
 * The probes of one run of a container. The startup probe comes first. When it has passed, the readiness probe says
 * whether the container gets requests, and the liveness probe whether it may go on running.
 *
 * A probe runs each `periodSeconds`, but the readiness probe of a container that is not ready runs each second.
 * Kubernetes also probes more often until a container is ready. Source: kubernetes `pkg/kubelet/prober/worker.go`.
 */
import type { Container, Probe } from '#kit/api/objects.ts'
import type { Clock } from '#kit/contracts/clock.ts'

export const PROBE_FIELDS = ['startupProbe', 'readinessProbe', 'livenessProbe'] as const

type ProbeField = (typeof PROBE_FIELDS)[number]

export interface ProbeActions {
  /** Resolves with undefined if the probe succeeds, and otherwise with the error. */
  ask(probe: Probe): Promise<string | undefined>
  /** It is called at most once in a period of the probe. */
  complain(message: string): void
  stopContainer(reason: string): void
}

interface ProbeState {
  /** Undefined until enough answers in a row agree. */
  hasPassed: boolean | undefined
  successes: number
  failures: number
  nextProbeMs: number
  nextComplaintMs: number
}

const NOT_READY_PERIOD_MS = 1_000
const TITLES = { startupProbe: 'Startup', readinessProbe: 'Readiness', livenessProbe: 'Liveness' }

export class ContainerProbes {
  readonly #spec: Container
  readonly #clock: Clock
  readonly #states = new Map<ProbeField, ProbeState>()
  #isStopped = false

  constructor(spec: Container, startedAtMs: number, clock: Clock) {
    this.#spec = spec
    this.#clock = clock
    for (const field of PROBE_FIELDS.filter((each) => spec[each])) {
      const nextProbeMs = startedAtMs + (spec[field]!.initialDelaySeconds ?? 0) * 1000
      this.#states.set(field, { hasPassed: undefined, successes: 0, failures: 0, nextProbeMs, nextComplaintMs: 0 })
    }
  }

  get isReady(): boolean {
    return this.#passes('startupProbe') && this.#passes('readinessProbe')
  }

  /** Runs the probes that are due. */
  async run(actions: ProbeActions): Promise<void> {
    for (const [field, state] of this.#states) {
      const isItsTurn = this.#passes('startupProbe') ? field !== 'startupProbe' : field === 'startupProbe'
      if (this.#isStopped || !isItsTurn || this.#clock.now() < state.nextProbeMs) continue
      await this.#probe(field, state, actions)
      if (state.hasPassed !== false || field === 'readinessProbe') continue
      this.#isStopped = true
      actions.stopContainer(
        `Container ${this.#spec.name} failed ${TITLES[field].toLowerCase()} probe, will be restarted`,
      )
    }
  }

  /** A probe that the container does not have counts as passed. */
  #passes(field: ProbeField): boolean {
    return !this.#states.has(field) || this.#states.get(field)!.hasPassed === true
  }

  async #probe(field: ProbeField, state: ProbeState, { ask, complain }: ProbeActions): Promise<void> {
    const nowMs = this.#clock.now()
    const probe = this.#spec[field]!
    const { periodSeconds = 10, successThreshold = 1, failureThreshold = 3 } = probe
    const isUrgent = field === 'readinessProbe' && !state.hasPassed
    state.nextProbeMs = nowMs + (isUrgent ? NOT_READY_PERIOD_MS : periodSeconds * 1000)

    const error = await ask(probe)
    state.successes = error === undefined ? state.successes + 1 : 0
    state.failures = error === undefined ? 0 : state.failures + 1
    if (state.successes >= successThreshold) state.hasPassed = true
    if (state.failures >= failureThreshold) state.hasPassed = false

    if (error === undefined || nowMs < state.nextComplaintMs) return
    state.nextComplaintMs = nowMs + periodSeconds * 1000
    complain(`${TITLES[field]} probe failed: ${error}`)
  }
}
