import { TokenBucket } from '#controllers/rate-limiter.ts'
import { Workqueue } from '#controllers/workqueue.ts'
import type { FigureDemo } from '#testing/demo.ts'

const KEY = 'default/shop'
const FIRST = 'worker 1'
const QUEUE = 'queue'
const SECOND = 'worker 2'

export const demo: FigureDemo = {
  about: 'The shop asks for 3 pods. While a worker is busy with that, you scale the shop to 5.',
  lanes: [FIRST, QUEUE, SECOND],
  tests: ['never gives out a key that is being processed', 'no key is lost', 'gives out the keys in order'],
  play(show) {
    const queue = new Workqueue()
    let wanted = 3
    let pods = 0

    /** A reconcile reads at its beginning, and writes at its end. Returns the function that ends it. */
    function begin(worker: string): (() => void) | undefined {
      if (queue.take(0) === undefined) {
        show({ who: QUEUE, to: worker, text: 'nothing to take' })
        return undefined
      }
      const missing = wanted - pods
      show({ who: QUEUE, to: worker, text: KEY })
      show({ who: worker, text: `sees ${pods} of ${wanted} pods` })
      return () => {
        pods += missing
        show({ who: worker, to: QUEUE, text: `created ${missing}, done`, harm: pods > wanted })
        queue.done(KEY)
      }
    }

    queue.add(KEY)
    const endFirst = begin(FIRST)
    wanted = 5
    queue.add(KEY)
    show({ text: `You scale the shop to ${wanted}, so its key is added again.` })
    const endEarly = begin(SECOND)
    endFirst?.()
    const endSecond = endEarly ?? begin(SECOND)
    endSecond?.()
    if (pods < wanted) show({ text: 'Pods are missing, and both workers are idle.', harm: true })
    return `The shop asked for ${wanted} pods, and has ${pods}.`
  },
}

const FAILURES = 130
const RETRIES_PER_SECOND = 10
const BURST = 100

export const manyRetries: FigureDemo = {
  about: `The API server is overloaded, and ${FAILURES} reconciles fail at the same moment.`,
  lanes: ['time', 'retries so far', 'allowed so far'],
  tests: ['allows 100 retries at once, and then 10 per second'],
  play(show) {
    const bucket = new TokenBucket()
    const delaysMs = Array.from({ length: FAILURES }, () => Math.round(bucket.reserveMs(0)))
    const retriesAfter = (seconds: number) => delaysMs.filter((delayMs) => delayMs <= seconds * 1000).length
    for (const seconds of [0, 1, 2, 3]) {
      const retries = retriesAfter(seconds)
      const allowed = BURST + seconds * RETRIES_PER_SECOND
      show({ cells: [`${seconds} s`, String(retries), String(allowed)], harm: retries > allowed })
    }
    return `The API server gets ${retriesAfter(1)} of the ${FAILURES} retries within a second.`
  },
}
