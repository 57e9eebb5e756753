/** The shop of the ticket, and its program. The real image behaves alike, but has no payment provider to ask. */
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { linesOf, PRODUCTION_RELEASE, SHOP_PORT, shopImage } from '../../../kit/examples/shop/releases.ts'

export interface Shop {
  /** The currency with which it opens, and the one that the second half of the ticket asks for. */
  readonly firstCurrency: string
  readonly secondCurrency: string
  readonly password: string
  /** What the newest container of each pod has read, by the pod's uid. */
  readonly currencyByPod: Map<string, string>
  /** While the check sets this, a container that starts never finishes loading. */
  isReleaseFaulty?: boolean
}

export const IMAGE = shopImage(PRODUCTION_RELEASE.version)
export const START_SECONDS = PRODUCTION_RELEASE.startMs / 1000

export function shopProgram(shop: Shop): PretendImage {
  const { password, currencyByPod } = shop
  const lines = linesOf(PRODUCTION_RELEASE)
  return ({ pod, env, files, clock, log, listen, use, exit }) => {
    const read = (name: string) => env[name] || files.get(env[`${name}_FILE`] ?? '')?.trimEnd()
    const fail = (line: string) => {
      log(line)
      clock.setTimer(200, () => exit(1))
    }
    log(lines.starting)
    const missing = PRODUCTION_RELEASE.settings.find((name) => !read(name))
    if (missing) return fail(lines.missingSetting.replaceAll('NAME', missing))
    if (read('PAYMENT_PASSWORD') !== password) {
      const reason = read('PAYMENT_PASSWORD') === `${password}\n` ? ', which ends with a line break' : ''
      return fail(`Error: the payment provider refuses the password${reason}.`)
    }

    const currency = read('CURRENCY')!
    currencyByPod.set(pod.metadata.uid, currency)
    log(lines.loading)
    listen(SHOP_PORT, () => ({ status: 503, body: lines.loading }))
    use({ cpuMillicores: 20, memoryBytes: 40 * 2 ** 20 })
    if (shop.isReleaseFaulty) return
    clock.setTimer(PRODUCTION_RELEASE.startMs, () => {
      log(`${lines.open} ${currency}.`)
      listen(SHOP_PORT, () => ({ status: 200, body: `${lines.servedBy} ${pod.metadata.name}, prices in ${currency}` }))
    })
  }
}
