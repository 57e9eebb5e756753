/** Pulls the image of a container as its `imagePullPolicy` says, and does not ask a registry again at once. */
import type { Container } from '#kit/api/objects.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { ImageService } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'

/** Why a container could not be started. Its status and an Event tell the user. */
export class StartError extends Error {
  override readonly name = 'StartError'
  readonly reason: (typeof START_REASONS)[number]

  constructor(reason: StartError['reason'], message: string) {
    super(message)
    this.reason = reason
  }
}

export const START_REASONS = [
  'ErrImagePull',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'CreateContainerError',
  'RunContainerError',
] as const

/** A registry is not asked again so soon for an image that it has refused. */
const PULL_PAUSE_MS = 30_000
/** For this long, the reason is the error. After that, it is the pause. */
const ERROR_SHOWN_MS = 10_000

/** The function resolves when the image is there, or throws a `StartError`. */
export function createImagePuller(images: ImageService, clock: Clock): (spec: Container) => Promise<void> {
  const refusals = new Map<string, { readonly atMs: number; readonly message: string }>()

  return async ({ image = '', imagePullPolicy }) => {
    if (imagePullPolicy !== 'Always' && (await images.imageStatus(image))) return
    if (imagePullPolicy === 'Never') {
      throw new StartError('ErrImageNeverPull', `Container image "${image}" is not present with pull policy of Never`)
    }
    if (!refusals.has(image)) {
      await images.pullImage(image).catch((error: unknown) => {
        refusals.set(image, { atMs: clock.now(), message: describeError(error) })
        clock.setTimer(PULL_PAUSE_MS, () => refusals.delete(image))
      })
    }
    const refusal = refusals.get(image)
    if (!refusal) return
    const failure = `Failed to pull image "${image}": ${refusal.message}`
    if (clock.now() < refusal.atMs + ERROR_SHOWN_MS) throw new StartError('ErrImagePull', failure)
    throw new StartError('ImagePullBackOff', `Back-off pulling image "${image}": ErrImagePull: ${refusal.message}`)
  }
}
