/**
 * Probes ask a container whether it has started (startup), whether it still works (liveness), and whether it can take
 * requests (readiness).
 *
 * A probe's result changes only after several equal answers in a row. Otherwise a single slow answer would kill a
 * healthy server.
 *
 * Source: kubernetes `pkg/kubelet/prober/worker.go`, `prober_manager.go`.
 */
import type { Probe } from '#kit/api/objects.ts'

export type ProbeKind = 'startup' | 'liveness' | 'readiness'
export type ProbeResult = 'success' | 'failure' | 'unknown'

export interface ProbeState {
  /** What the kubelet acts on. The last answer may be different. */
  readonly result: ProbeResult
  readonly lastAnswer: Exclude<ProbeResult, 'unknown'> | undefined
  /** How many times in a row the last answer has come. */
  readonly inARow: number
}

/**
 * The state before the first answer. Until a container has answered, the kubelet must not kill it, and must not send it any
 * requests. Whether it has started is `unknown`.
 *
 * @lab 5.9 Choose the state before the first answer
 */
export function initialProbeState(kind: ProbeKind): ProbeState {
  const result = { liveness: 'success', readiness: 'failure', startup: 'unknown' } as const
  return { result: result[kind], lastAnswer: undefined, inARow: 0 }
}

/**
 * The state after one more answer. One slow answer must not kill a healthy server: the result changes to `success` after
 * `successThreshold` equal answers in a row (default 1), and to `failure` after `failureThreshold` (default 3).
 *
 * @lab 5.9 Count an answer
 */
export function observeAnswer(
  state: ProbeState,
  answer: Exclude<ProbeResult, 'unknown'>,
  { successThreshold = 1, failureThreshold = 3 }: Probe,
): ProbeState {
  const inARow = state.lastAnswer === answer ? state.inARow + 1 : 1
  const threshold = answer === 'success' ? successThreshold : failureThreshold
  return { result: inARow >= threshold ? answer : state.result, lastAnswer: answer, inARow }
}

/**
 * Whether the probe runs now. `initialDelaySeconds` (default 0) count from the start of the container. The startup
 * probe protects a container that is still starting: until it has succeeded, no other probe runs, and afterwards the
 * startup probe no longer runs.
 *
 * @lab 5.9 Decide whether a probe runs
 */
export function isProbeDue(
  kind: ProbeKind,
  { initialDelaySeconds = 0 }: Probe,
  container: { readonly startedAtMs: number; readonly hasStarted: boolean },
  nowMs: number,
): boolean {
  if (nowMs < container.startedAtMs + initialDelaySeconds * 1000) return false
  return kind === 'startup' ? !container.hasStarted : container.hasStarted
}

/** Whether the status code of an HTTP answer counts as a success. */
export function isHttpSuccess(statusCode: number): boolean {
  return statusCode >= 200 && statusCode < 400
}
