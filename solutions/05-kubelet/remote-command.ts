/**
 * `kubectl exec` and `kubectl attach` send several streams over one WebSocket connection. Each binary message is a
 * frame: its first byte is the number of the channel, and the rest is the content.
 *
 * Source: kubernetes `pkg/kubelet/cri/streaming/remotecommand/websocket.go`, apimachinery
 * `pkg/util/remotecommand/constants.go`; KEP-4006 (v5: half-close).
 */

/** Versions of the protocol, the preferred one first. In v5, the client can close its stdin. */
export const PROTOCOLS = ['v5.channel.k8s.io', 'v4.channel.k8s.io'] as const

export const channels = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4 } as const

/** A frame with this first byte closes the channel whose number is the second byte. Only in v5. */
export const CLOSE_CHANNEL = 255

export type ClientFrame =
  | { readonly kind: 'stdin'; readonly bytes: Uint8Array }
  | { readonly kind: 'resize'; readonly width: number; readonly height: number }
  /** No more input. */
  | { readonly kind: 'end-of-stdin' }
  | { readonly kind: 'unknown' }

/**
 * A frame: the number of the channel as one byte, then the content.
 *
 * @written 5.8 Encode a frame
 */
export function encodeFrame(channel: number, bytes: Uint8Array): Uint8Array {
  const frame = new Uint8Array(bytes.length + 1)
  frame[0] = channel
  frame.set(bytes, 1)
  return frame
}

/**
 * What a frame from the client means.
 *
 * | frame | result |
 * |---|---|
 * | channel `stdin`, then bytes | `stdin`, with the bytes |
 * | channel `resize`, then `{"Width":80,"Height":24}`, both greater than 0 | `resize`, with width and height |
 * | `CLOSE_CHANNEL`, then the number of `stdin` | `end-of-stdin` |
 * | anything else, also an empty frame or invalid JSON | `unknown` |
 *
 * This function never throws, because no client may crash the kubelet.
 *
 * @written 5.8 Decode a frame
 */
export function decodeFrame(frame: Uint8Array): ClientFrame {
  const [channel] = frame
  if (channel === channels.stdin) return { kind: 'stdin', bytes: frame.subarray(1) }
  if (channel === CLOSE_CHANNEL && frame[1] === channels.stdin) return { kind: 'end-of-stdin' }
  if (channel !== channels.resize) return { kind: 'unknown' }
  try {
    const { Width, Height } = JSON.parse(Buffer.from(frame.subarray(1)).toString('utf8'))
    return Width > 0 && Height > 0 ? { kind: 'resize', width: Width, height: Height } : { kind: 'unknown' }
  } catch {
    return { kind: 'unknown' }
  }
}

/** The last message on the error channel. */
export interface ExecStatus {
  readonly metadata: Record<string, never>
  readonly status: 'Success' | 'Failure'
  readonly message?: string
  readonly reason?: string
  readonly details?: { readonly causes: readonly { readonly reason: string; readonly message: string }[] }
  readonly code?: number
}

/**
 * The exit code of the command as a Status object.
 *
 * - 0: `{ metadata: {}, status: 'Success' }`.
 * - Any other, such as 7: `Failure`, with the reason `NonZeroExitCode`, the message
 *   `command terminated with non-zero exit code: exit code 7`, and one cause in `details.causes`. The cause has the
 *   reason `ExitCode` and the message `7`: kubectl reads the exit code there.
 *
 * @written 5.8 Report the exit code
 */
export function exitStatus(exitCode: number): ExecStatus {
  if (exitCode === 0) return { metadata: {}, status: 'Success' }
  return {
    metadata: {},
    status: 'Failure',
    message: `command terminated with non-zero exit code: exit code ${exitCode}`,
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
  }
}

/** The command could not be started. */
export function failureStatus(message: string): ExecStatus {
  return { metadata: {}, status: 'Failure', message, reason: 'InternalError', code: 500 }
}
