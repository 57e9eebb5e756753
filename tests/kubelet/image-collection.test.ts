/** Image garbage collection: the images that a kubelet deletes when the disk is nearly full. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import type { ImageService } from '#kit/contracts/cri.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createImageCollection } from '#kubelet/given/eviction/image-collection.ts'

let rootDir: string
beforeEach(() => {
  rootDir = mkdtempSync(join(tmpdir(), 'images-'))
})
afterEach(() => rmSync(rootDir, { recursive: true, force: true }))

it('deletes unused images that it has pulled itself, the oldest first, until there is room', async () => {
  let nowMs = 1
  let usedBytes = 84
  const present = new Set(['somebody-elses:1'])
  const images: ImageService = {
    imageStatus: async (id) => (present.has(id) ? { id, repoTags: [id], sizeBytes: 5 } : undefined),
    listImages: async () => [],
    async pullImage(image) {
      present.add(image)
      return image
    },
    async removeImage(image) {
      present.delete(image)
    },
  }
  const pods: Pod[] = [{ spec: { containers: [{ name: 'main', image: 'used:1' }] } }]
  /** Each one is a kubelet that has just started. */
  const collection = () =>
    createImageCollection({
      images,
      rootDir,
      log: silentLog,
      clock: { ...systemClock, now: () => nowMs++ },
      thresholds: { high: 85, low: 80 },
      pods: () => pods,
      disk: async () => ({ availableBytes: 100 - usedBytes, capacityBytes: 100 }),
    })
  const first = collection()
  for (const image of ['used:1', 'old:1', 'newer:1', 'newest:1']) await first.images.pullImage(image)

  await first.collect()
  expect([...present]).toHaveLength(5)
  usedBytes = 90
  await collection().collect()
  expect([...present]).toEqual(['somebody-elses:1', 'used:1', 'newest:1'])
})
