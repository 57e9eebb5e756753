/** The programs that run in the shop's simulated cluster: the releases of the shop, and one that is no shop. */
import type { PretendContainer, PretendImage } from '#simulation/images/pretend-image.ts'
import { linesOf, SHOP_PORT, SHOP_RELEASES, type ShopRelease, shopImage } from '../examples/shop/releases.ts'

/** Each good answer of the shop begins with these words. */
export const SHOP_NAME = 'Socks & Co.'
/** It answers with the name of its pod. */
export const OTHER_IMAGE = 'brain-and-muscle/demo:1'
/** What one pod can serve. */
export const CUSTOMERS_PER_SECOND = 10
/** So many customers can queue at one pod. More are turned away. */
const QUEUE_LENGTH = 40

export const SHOP_IMAGES: Readonly<Record<string, PretendImage>> = {
  ...Object.fromEntries(SHOP_RELEASES.map((release) => [shopImage(release.version), shopProgram(release)])),
  [OTHER_IMAGE]: ({ pod, listen }) => listen(SHOP_PORT, () => ({ status: 200, body: pod.metadata.name })),
}

function shopProgram(release: ShopRelease): PretendImage {
  const { startMs, needsVariable } = release
  const lines = linesOf(release)
  return (container) => {
    const { env, log, clock, exit } = container
    log(lines.starting)
    if (needsVariable && !env[needsVariable]) {
      log(lines.missingVariable)
      clock.setTimer(0, () => exit(1))
      return
    }
    if (startMs > 0) log(lines.loading)
    clock.setTimer(startMs, () => serve(container, release))
  }
}

function serve({ pod, log, listen, clock }: PretendContainer, release: ShopRelease): void {
  const lines = linesOf(release)
  let queued = 0
  let lastMs = clock.now()
  log(lines.listening)
  listen(SHOP_PORT, ({ count }) => {
    if (count > 0) {
      queued = Math.max(0, queued - ((clock.now() - lastMs) * CUSTOMERS_PER_SECOND) / 1000)
      lastMs = clock.now()
      if (queued + count > QUEUE_LENGTH) return { status: 503, body: 'too many customers' }
      queued += count
    }
    return { status: 200, body: `${lines.servedBy} ${pod.metadata.name}\n` }
  })
}
