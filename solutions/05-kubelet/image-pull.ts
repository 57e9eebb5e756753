/**
 * Image pulls: before a container is created, its image must be on the node. The container's `imagePullPolicy` says whether
 * the kubelet may use the image that is there, or must ask the registry.
 *
 * Guarantee: an image that cannot be pulled is asked for less and less often, and at least every five minutes.
 *
 * Source: kubernetes `pkg/kubelet/images/image_manager.go` (EnsureImageExists, imagePullPrecheck).
 */
import { FIRST_BACKOFF_MS, MAX_BACKOFF_MS } from './backoff.ts'

/** The image that a container needs. */
export interface WantedImage {
  readonly name: string
  readonly policy: 'Always' | 'IfNotPresent' | 'Never'
  /** Whether the image is on this node. */
  readonly isPresent: boolean
}

/** The last failed pull of an image for one pod. A successful pull deletes it. */
export interface PullFailure {
  readonly atMs: number
  /** How long to wait until the next pull, from `atMs`. */
  readonly pauseMs: number
  /** What the registry said: `not found`. */
  readonly message: string
}

export type ImageDecision =
  /** The image that is on the node is good enough. */
  | { readonly action: 'use' }
  | { readonly action: 'pull' }
  | {
      readonly action: 'wait'
      /** The status of the container. */
      readonly reason: 'ErrImageNeverPull' | 'ImagePullBackOff'
      readonly message: string
      /** When to look again, in milliseconds from now. */
      readonly retryAfterMs: number
    }

/** An image that must not be pulled may still appear on the node, so the kubelet looks again after this time. */
export const LOOK_AGAIN_MS = 10_000

/**
 * What to do about a container's image now. The policy says where the image may come from: `Always` only from a new pull,
 * `Never` only from the node, and `IfNotPresent` from a pull only if the node lacks it.
 *
 * After a failed pull, the kubelet does not ask the registry again until the pause is over, but no container waits
 * unnecessarily. For a container that waits because of a pause, the kubelet checks again when the pause ends. If
 * `LOOK_AGAIN_MS` is shorter, you may choose that instead. The messages of containers that wait:
 *
 * - `Container image "web:1" is not present with pull policy of Never`
 * - `Back-off pulling image "web:1": ErrImagePull: not found`, with the message of the failure at the end
 *
 * @param failure undefined if no pull has failed since the last successful one
 * @lab 5.12 Decide whether to use, pull or wait
 */
export function decideImage(
  { name, policy, isPresent }: WantedImage,
  failure: PullFailure | undefined,
  nowMs: number,
): ImageDecision {
  // The cases without a pull come first. They do not ask the registry, so the pause after a failed pull does not apply.
  if (isPresent && policy !== 'Always') return { action: 'use' }
  if (policy === 'Never') {
    const message = `Container image "${name}" is not present with pull policy of Never`
    return { action: 'wait', reason: 'ErrImageNeverPull', message, retryAfterMs: LOOK_AGAIN_MS }
  }
  const retryAfterMs = failure ? failure.atMs + failure.pauseMs - nowMs : 0
  if (!failure || retryAfterMs <= 0) return { action: 'pull' }
  const message = `Back-off pulling image "${name}": ErrImagePull: ${failure.message}`
  return { action: 'wait', reason: 'ImagePullBackOff', message, retryAfterMs }
}

/**
 * What to remember when a pull has failed at `nowMs`. The pauses double as those of a crash loop (step 5.4), from
 * `FIRST_BACKOFF_MS` to `MAX_BACKOFF_MS` (both in `./backoff.ts`). Only a successful pull ends them.
 *
 * @written 5.12 Make the pause longer after each failure
 */
export function pullFailure(previous: PullFailure | undefined, message: string, nowMs: number): PullFailure {
  const pauseMs = previous ? Math.min(previous.pauseMs * 2, MAX_BACKOFF_MS) : FIRST_BACKOFF_MS
  return { atMs: nowMs, pauseMs, message }
}
