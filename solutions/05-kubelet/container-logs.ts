/**
 * `kubectl logs`: which attempt's output to send, which part of it, and in which format.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (validateContainerLogStatus), `pkg/kubelet/server/server.go`
 * (getContainerLogs), `pkg/kubelet/kuberuntime/logs/logs.go`.
 */
import type { ContainerStatus, LogEntry } from '#kit/contracts/cri.ts'

export interface LogOptions {
  readonly follow: boolean
  readonly previous: boolean
  readonly timestamps: boolean
  readonly tailLines?: number
  /** Milliseconds since the Unix epoch. */
  readonly sinceMs?: number
  readonly limitBytes?: number
}

export type Parsed<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly message: string }

/**
 * Reads the query parameters of a request such as `/containerLogs/…?follow=true&tailLines=10&sinceSeconds=60`.
 *
 * `follow`, `previous` and `timestamps` are true for "true" and "1", else false. Other options that are missing are
 * left out. `sinceSeconds=60` becomes `sinceMs`, the time 60 seconds before `nowMs`. Invalid options are refused with
 * these messages:
 *
 * | invalid | message |
 * |---|---|
 * | `tailLines` is no whole number of at least 0 | `tailLines: must be greater than or equal to 0` |
 * | `limitBytes` is less than 1 | `limitBytes: must be greater than 0` |
 * | `sinceSeconds` and `sinceTime` are both there | `at most one of sinceTime or sinceSeconds may be specified` |
 * | `sinceSeconds` is less than 1 | `sinceSeconds: must be greater than 0` |
 * | `sinceTime` is no time | `sinceTime: must be RFC 3339` |
 *
 * @written 5.8 Read the log options
 */
export function parseLogOptions(query: Readonly<Record<string, string>>, nowMs: number): Parsed<LogOptions> {
  const { tailLines, limitBytes, sinceSeconds, sinceTime } = query
  const isTrue = (value: string | undefined) => value === 'true' || value === '1'
  const isWholeNumber = (value: string, least: number) => /^\d+$/.test(value) && Number(value) >= least
  const numberIn = (value: string | undefined) => (value === undefined ? undefined : Number(value))
  const timeIn = (value: string | undefined) => (value === undefined ? undefined : Date.parse(value))
  const refuse = (message: string) => ({ ok: false as const, message })

  if (tailLines !== undefined && !isWholeNumber(tailLines, 0)) {
    return refuse('tailLines: must be greater than or equal to 0')
  }
  if (limitBytes !== undefined && !isWholeNumber(limitBytes, 1)) return refuse('limitBytes: must be greater than 0')
  if (sinceSeconds !== undefined && sinceTime !== undefined) {
    return refuse('at most one of sinceTime or sinceSeconds may be specified')
  }
  if (sinceSeconds !== undefined && !isWholeNumber(sinceSeconds, 1))
    return refuse('sinceSeconds: must be greater than 0')
  if (sinceTime !== undefined && Number.isNaN(Date.parse(sinceTime))) return refuse('sinceTime: must be RFC 3339')
  return {
    ok: true,
    value: {
      follow: isTrue(query.follow),
      previous: isTrue(query.previous),
      timestamps: isTrue(query.timestamps),
      tailLines: numberIn(tailLines),
      limitBytes: numberIn(limitBytes),
      sinceMs: sinceSeconds === undefined ? timeIn(sinceTime) : nowMs - Number(sinceSeconds) * 1000,
    },
  }
}

export const REASONS_IN_WORDS: Readonly<Record<string, string>> = {
  ErrImagePull: "image can't be pulled",
  ImagePullBackOff: 'trying and failing to pull image',
}

/**
 * The attempt whose output to send. An attempt that never started has none.
 *
 * - Without `previous`, the user wants the latest output that there is. If there is none, the message is
 *   `container "main" in pod "web" is waiting to start: ContainerCreating`, or ends with the `waitingReason` if there
 * is
 *   one. For two reasons, Kubernetes prints the words in `REASONS_IN_WORDS` instead.
 * - With `previous`, the user wants to know why the container was last restarted, or why it is about to be. If no run
 *   has led to a restart, the message is `previous terminated container "main" in pod "web" not found`.
 *
 * @param attempts all attempts of the container, newest first
 * @param waitingReason why the container had to wait when the kubelet last tried to start it. The reason may be
 *   outdated, because the container may be running by now. A container that has ended for good has no such reason.
 * @lab 5.8 Find the attempt whose logs to send
 */
export function attemptForLogs(
  names: { readonly pod: string; readonly container: string },
  attempts: readonly ContainerStatus[],
  previous: boolean,
  waitingReason: string | undefined,
): Parsed<ContainerStatus> {
  const started = attempts.filter(({ state }) => state !== 'CONTAINER_CREATED')
  const [newest, beforeThat] = started
  const subject = `container "${names.container}" in pod "${names.pod}"`
  if (!previous) {
    if (newest) return { ok: true, value: newest }
    const reason = waitingReason ?? 'ContainerCreating'
    return { ok: false, message: `${subject} is waiting to start: ${REASONS_IN_WORDS[reason] ?? reason}` }
  }
  // While a container waits for its restart, "previous" means the attempt that has just ended, which is the newest.
  const ended = newest?.state === 'CONTAINER_EXITED' && waitingReason !== undefined ? newest : beforeThat
  if (ended) return { ok: true, value: ended }
  return { ok: false, message: `previous terminated ${subject} not found` }
}

/**
 * One log entry as text. With `timestamps`, it begins with the entry's time and a space. The entry's text stays as it
 * is.
 *
 * @written 5.8 Format a log entry
 */
export function formatLogEntry({ time, text }: LogEntry, timestamps: boolean): string {
  return timestamps ? `${time} ${text}` : text
}

/**
 * The first `limitBytes` bytes of a text in UTF-8. The cut may be in the middle of a line, or even of a character.
 * Undefined: no limit.
 *
 * @written 5.8 Apply the byte limit
 */
export function cutToLimit(text: string, limitBytes: number | undefined): Uint8Array {
  const bytes = Buffer.from(text, 'utf8')
  return limitBytes === undefined ? bytes : bytes.subarray(0, limitBytes)
}
