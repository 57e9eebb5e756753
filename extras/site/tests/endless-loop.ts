/**
 * The shop's page ends a Worker that is silent for some seconds, and an endless loop keeps a CPU busy for all of them.
 * Here, the loop says that it begins, and the seconds of its Worker then pass at once. Those of other Workers stay real.
 */
import type { SiteFiles } from '../build/site-files.ts'

/** As a learner's code. It needs a site from `withSkippedSilence`. */
export const ENDLESS_LOOP = "postMessage('loops'); while (true) {}"

/** The page counts a Worker's silent seconds with an interval, which it starts at that Worker's first message. */
const SKIP_SILENCE = `{
  const SKIPPED_SECONDS = 10
  const realSetInterval = setInterval
  window.setInterval = (tick, ms) => {
    if (window.event?.target instanceof Worker && ms === 1000) event.target.countSecond ??= tick
    return realSetInterval(tick, ms)
  }
  window.Worker = class extends Worker {
    constructor(address) {
      super(address)
      this.addEventListener('message', (message) => {
        if (message.data !== 'loops') return
        message.stopImmediatePropagation()
        for (let second = 0; second < SKIPPED_SECONDS; second++) this.countSecond?.()
      })
    }
  }
}`

export function withSkippedSilence(files: SiteFiles): SiteFiles {
  return new Map(files).set('site.js', `${files.get('site.js')}\n${SKIP_SILENCE}`)
}
