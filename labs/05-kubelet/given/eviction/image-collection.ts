/**
 * Image garbage collection: when the disk is nearly full, the kubelet deletes images that no pod of the node uses, and that it has
 * pulled itself. All others may belong to somebody who works on this machine.
 *
 * Source: kubernetes `pkg/kubelet/images/image_gc_manager.go`.
 */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Pod } from '#kit/api/objects.ts'
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import type { ImageService } from '#kit/contracts/cri.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { Signal } from '#kubelet/eviction.ts'

/** In percent of the disk. */
export interface ImageThresholds {
  /** With more in use, images are deleted. 100: never. */
  readonly high: number
  /** Until no more than this is in use. */
  readonly low: number
}

export interface ImageCollectionOptions {
  readonly images: ImageService
  readonly thresholds: ImageThresholds
  readonly rootDir: string
  readonly clock: Clock
  readonly log: Log
  pods(): readonly Pod[]
  disk(): Promise<Signal>
}

const PERIOD_MS = 300_000

export function createImageCollection(options: ImageCollectionOptions) {
  const { images, thresholds, rootDir, clock, log } = options
  const file = join(rootDir, 'pulled-images.json')
  let timer: Timer | undefined

  /** By name, with the time at which a pod was last seen to use the image. */
  async function readPulled(): Promise<Record<string, number>> {
    return readFile(file, 'utf8').then(JSON.parse, () => ({}))
  }

  async function collect(): Promise<void> {
    const pulled = await readPulled()
    const used = new Set(options.pods().flatMap(imagesOf))
    for (const name of Object.keys(pulled)) if (used.has(name)) pulled[name] = clock.now()
    const { availableBytes, capacityBytes } = await options.disk()
    const usedBytes = capacityBytes - availableBytes
    let excessBytes = usedBytes - (capacityBytes * thresholds.low) / 100
    if (usedBytes >= (capacityBytes * thresholds.high) / 100) {
      const unused = Object.keys(pulled).filter((name) => !used.has(name))
      for (const name of unused.sort((a, b) => pulled[a]! - pulled[b]!)) {
        if (excessBytes <= 0) break
        const sizeBytes = (await images.imageStatus(name))?.sizeBytes ?? 0
        await images.removeImage?.(name)
        delete pulled[name]
        excessBytes -= sizeBytes
        log.info(`the disk is nearly full: deleted the unused image ${name}`)
      }
    }
    await writeFile(file, JSON.stringify(pulled))
  }

  const isOn = thresholds.high < 100 && images.removeImage !== undefined
  const again = async () => {
    await collect().catch((error: unknown) => log.error('image garbage collection', error))
    if (timer) timer = clock.setTimer(PERIOD_MS, () => void again())
  }
  return {
    /** The same images; those that are pulled through it can be deleted later. */
    images: Object.assign(Object.create(images) as ImageService, {
      async pullImage(...request: Parameters<ImageService['pullImage']>) {
        const id = await images.pullImage(...request)
        if (isOn) await writeFile(file, JSON.stringify({ ...(await readPulled()), [request[0]]: clock.now() }))
        return id
      },
    }),
    collect,
    start() {
      if (isOn) timer = clock.setTimer(PERIOD_MS, () => void again())
    },
    stop() {
      timer?.cancel()
      timer = undefined
    },
  }
}

function imagesOf({ spec }: Pod): string[] {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
  const ofVolumes = (spec?.volumes ?? []).flatMap(({ image }) => image?.reference ?? [])
  return [...containers.flatMap(({ image }) => image ?? []), ...ofVolumes]
}
