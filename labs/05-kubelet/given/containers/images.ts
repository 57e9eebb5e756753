/**
 * Makes sure that a container's image is on this machine before the container is created.
 *
 * Images of the kit itself (`brain-and-muscle/…`) are made here and in no registry: for them, being present is enough even
 * when the policy is `Always`.
 *
 * Source: kubernetes `pkg/kubelet/images/image_manager.go` (EnsureImageExists).
 */
import type { Container } from '#kit/api/objects.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { AuthConfig, ImageService } from '#kit/contracts/cri.ts'
import { describeError, type Log, logIfBug, silentLog } from '#kit/contracts/log.ts'
import { decideImage, LOOK_AGAIN_MS, type PullFailure, pullFailure, type WantedImage } from '#kubelet/image-pull.ts'
import type { WaitingReason } from '#kubelet/status/container-statuses.ts'
import { ContainerConfigError } from './config-error.ts'

const LOCAL_PREFIX = 'brain-and-muscle/'

export interface ImageNews {
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  readonly message: string
}

export type ImageResult =
  { readonly ready: true } | { readonly ready: false; readonly waiting: WaitingReason; readonly retryAfterMs: number }

/** After a failed pull, the next look does not pull, but changes the reason to ImagePullBackOff. */
const SHOW_BACKOFF_MS = 2000

export function createImagePuller(images: ImageService, clock: Clock, log: Log = silentLog) {
  /** By pod and image. */
  const failures = new Map<string, PullFailure>()

  async function pull(
    key: string,
    image: string,
    tell: (news: ImageNews) => void,
    credentials: () => Promise<readonly AuthConfig[]>,
  ): Promise<ImageResult> {
    tell({ type: 'Normal', reason: 'Pulling', message: `Pulling image "${image}"` })
    const startedMs = clock.now()
    try {
      await images.pullImage(image, await credentials())
    } catch (error) {
      logIfBug(log, `pulling ${image}`, error)
      const message = describeError(error)
      const failure = pullFailure(failures.get(key), message, clock.now())
      failures.set(key, failure)
      tell({ type: 'Warning', reason: 'Failed', message: `Failed to pull image "${image}": ${message}` })
      return refuse('ErrImagePull', message, SHOW_BACKOFF_MS, tell)
    }
    failures.delete(key)
    const tookMs = clock.now() - startedMs
    tell({ type: 'Normal', reason: 'Pulled', message: `Successfully pulled image "${image}" in ${tookMs}ms` })
    return { ready: true }
  }

  return {
    /**
     * @param tell gets the events to record
     * @param credentials is asked only for a pull
     */
    async ensure(
      podUid: string,
      { image = '', imagePullPolicy }: Container,
      tell: (news: ImageNews) => void,
      credentials: () => Promise<readonly AuthConfig[]> = async () => [],
    ): Promise<ImageResult> {
      let isPresent: boolean
      try {
        isPresent = (await images.imageStatus(image)) !== undefined
      } catch (error) {
        logIfBug(log, `inspecting ${image}`, error)
        return refuseUninspected(image, describeError(error), tell)
      }
      const key = `${podUid}/${image}`
      const isMadeHere = isPresent && image.startsWith(LOCAL_PREFIX)
      const ownPolicy = (imagePullPolicy as WantedImage['policy'] | undefined) ?? defaultPolicy(image)
      const wanted: WantedImage = { name: image, policy: isMadeHere ? 'IfNotPresent' : ownPolicy, isPresent }
      const decision = decideImage(wanted, failures.get(key), clock.now())
      if (decision.action === 'pull') return pull(key, image, tell, credentials)
      if (decision.action === 'use') {
        const message = `Container image "${image}" already present on machine and can be accessed by the pod`
        tell({ type: 'Normal', reason: 'Pulled', message })
        return { ready: true }
      }
      const { reason, message, retryAfterMs } = decision
      if (reason === 'ErrImageNeverPull') tell({ type: 'Warning', reason, message })
      else tell({ type: 'Normal', reason: 'BackOff', message: `Back-off pulling image "${image}"` })
      return refuse(reason, message, retryAfterMs, tell)
    },
    /** Copies the files of an image that is present into the folder of a volume. */
    async unpack(image: string, folder: string): Promise<void> {
      if (!images.unpackImage) throw new ContainerConfigError('this container runtime cannot mount image volumes')
      await images.unpackImage(image, folder)
    },
    /** The user that runs the image's program. */
    userOf: async (image: string) => (await images.imageStatus(image))?.user,
    forget(podUid: string) {
      for (const key of [...failures.keys()]) if (key.startsWith(`${podUid}/`)) failures.delete(key)
    },
  }
}

/** A name that no engine can read does not get better by asking a registry. */
function refuseUninspected(image: string, problem: string, tell: (news: ImageNews) => void): ImageResult {
  const message = `Failed to inspect image "${image}": ${problem}`
  tell({ type: 'Warning', reason: 'InspectFailed', message })
  const reason = problem.includes('invalid reference format') ? 'InvalidImageName' : 'ImageInspectError'
  return refuse(reason, message, LOOK_AGAIN_MS, tell)
}

function refuse(reason: string, message: string, retryAfterMs: number, tell: (news: ImageNews) => void): ImageResult {
  tell({ type: 'Warning', reason: 'Failed', message: `Error: ${reason}` })
  return { ready: false, waiting: { reason, message }, retryAfterMs }
}

/** A tag that may change is pulled each time. */
function defaultPolicy(image: string): 'Always' | 'IfNotPresent' {
  const [, tag = 'latest'] = /:([^/:]+)$/.exec(image) ?? []
  return tag === 'latest' ? 'Always' : 'IfNotPresent'
}
