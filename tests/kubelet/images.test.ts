import { expect, it } from 'vitest'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import type { ImageService } from '#kit/contracts/cri.ts'
import { createImagePuller, type ImageNews } from '#kubelet/given/containers/images.ts'

function engine(problem: string): ImageService {
  const refuse = async () => {
    throw new Error(problem)
  }
  return { imageStatus: refuse, pullImage: refuse, listImages: async () => [] }
}

it.each([
  ['invalid reference format: repository name must be lowercase', 'InvalidImageName'],
  ['the disk is on fire', 'ImageInspectError'],
])('a pod whose image cannot be looked at says so: %s', async (problem, reason) => {
  const news: ImageNews[] = []
  const puller = createImagePuller(engine(problem), systemClock)
  const message = `Failed to inspect image "UPPER/x": ${problem}`
  const result = await puller.ensure('uid', { name: 'main', image: 'UPPER/x' }, (one) => news.push(one))
  expect(result).toMatchObject({ ready: false, waiting: { reason, message } })
  expect(news).toContainEqual({ type: 'Warning', reason: 'InspectFailed', message })
})

it('a pod whose image could not be pulled waits before the next attempt, and says so', async () => {
  let nowMs = 0
  const clock: Clock = { ...systemClock, now: () => nowMs }
  const images = { ...engine('not found'), imageStatus: async () => undefined }
  const puller = createImagePuller(images, clock)
  const reasons: string[] = []
  for (let look = 0; look < 4; look++) {
    const result = await puller.ensure('uid', { name: 'main', image: 'nosuch:1' }, () => {})
    if (result.ready) throw new Error('there is no such image')
    reasons.push(result.waiting.reason)
    nowMs += result.retryAfterMs
  }
  expect(reasons).toEqual(['ErrImagePull', 'ImagePullBackOff', 'ErrImagePull', 'ImagePullBackOff'])
})
