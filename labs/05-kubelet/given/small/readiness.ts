/**
 * The `readinessProbe.tcpSocket` of a container: it is ready when its port takes connections.
 *
 * A container that is not ready is probed each second, and a ready one each `periodSeconds`. Kubernetes also probes more
 * often until a container is ready. Source: kubernetes `pkg/kubelet/prober/worker.go`.
 */
import type { Container } from '#kit/api/objects.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'

/** Resolves with undefined if the port takes a connection, and otherwise with the error. */
export type Dial = (containerId: string, podIp: string, port: number) => Promise<string | undefined>

const NOT_READY_PERIOD_MS = 1_000

/** Of one run of a container. */
export class Readiness {
  #isReady = false
  /** How many probes in a row have contradicted `isReady`. */
  #streak = 0
  #nextProbeMs: number
  #nextComplaintMs = 0
  readonly #spec: Container
  readonly #clock: Clock

  constructor(spec: Container, { startedAtMs }: ContainerStatus, clock: Clock) {
    this.#spec = spec
    this.#clock = clock
    this.#nextProbeMs = startedAtMs + (spec.readinessProbe?.initialDelaySeconds ?? 0) * 1000
  }

  get isReady(): boolean {
    return this.#isReady
  }

  /** Probes, if that is due. Resolves with the error of a failed probe, but only once in a period. */
  async probe(dial: (port: number) => Promise<string | undefined>): Promise<string | undefined> {
    const nowMs = this.#clock.now()
    if (nowMs < this.#nextProbeMs) return undefined
    const { readinessProbe = {}, ports = [] } = this.#spec
    const { tcpSocket, periodSeconds = 10, successThreshold = 1, failureThreshold = 3 } = readinessProbe
    this.#nextProbeMs = nowMs + (this.#isReady ? periodSeconds * 1000 : NOT_READY_PERIOD_MS)

    const wanted = tcpSocket?.port
    const port = typeof wanted === 'number' ? wanted : ports.find(({ name }) => name === wanted)?.containerPort
    const error = port ? await dial(port) : `the container has no port with the name "${wanted}"`
    const hasPassed = error === undefined
    this.#streak = hasPassed === this.#isReady ? 0 : this.#streak + 1
    if (this.#streak >= (hasPassed ? successThreshold : failureThreshold)) {
      this.#isReady = hasPassed
      this.#streak = 0
    }

    if (hasPassed || nowMs < this.#nextComplaintMs) return undefined
    this.#nextComplaintMs = nowMs + periodSeconds * 1000
    return error
  }
}
