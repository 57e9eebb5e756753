import { TokenBucket } from '#controllers/rate-limiter.ts'
import { Workqueue } from '#controllers/workqueue.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'

const KEY = 'default/shop'
const OTHER_KEY = 'default/search'
const FIRST = 'worker 1'
const QUEUE = 'queue'
const SECOND = 'worker 2'
const LATER_MS = 100

export const demo: FigureDemo = {
  about: 'The shop asks for 3 pods. While a worker is busy with that, you scale the shop to 5.',
  lanes: [FIRST, QUEUE, SECOND],
  tests: ['never gives out a key that is being processed', 'no key is lost', 'gives out the keys in order'],
  play: (show) => scaleDuringReconcile(show, 'so the informer calls add', (queue) => queue.add(KEY)),
}

export const dueRetry: FigureDemo = {
  about: "A worker is busy with the shop's 3 pods when the delay of a retry for the same key ends.",
  lanes: [FIRST, QUEUE, SECOND],
  tests: ['never gives out a key that is being processed', 'adds the key after the delay', 'no key is lost'],
  play: (show) => scaleDuringReconcile(show, 'and the retry becomes due', (queue) => queue.addAfter(KEY, 0, LATER_MS)),
}

export const postponedRetry: FigureDemo = {
  about: "The shop's key is due in a second, to replace a lost pod. Then it is also added for a check in ten minutes.",
  lanes: [QUEUE, FIRST],
  tests: ['keeps the earliest time of a key', 'adds the key after the delay'],
  play(show) {
    const queue = new Workqueue()
    for (const seconds of [1, 600]) {
      queue.addAfter(KEY, 0, seconds * 1000)
      show({ who: FIRST, to: QUEUE, text: `add after ${seconds} s` })
    }
    const key = queue.take(1000)
    show({ who: QUEUE, to: FIRST, text: `1 s later: ${key ?? 'nothing to take'}`, harm: !key })
    return `The shop's lost pod is ${key ? 'replaced' : 'not replaced'} on time.`
  },
}

export const comesToRest: FigureDemo = {
  about: 'You scale the shop once while a worker is busy with it. After that, nothing changes any more.',
  lanes: [QUEUE, FIRST],
  tests: ['never gives out a key that is being processed'],
  play(show) {
    const queue = new Workqueue()
    const needed = 2
    let reconciles = 0
    queue.add(KEY)
    while (reconciles < 2 * needed && queue.take(0) !== undefined) {
      reconciles++
      show({ who: QUEUE, to: FIRST, text: KEY, harm: reconciles > needed })
      if (reconciles === 1) {
        queue.add(KEY)
        show({ text: 'You scale the shop, so its key is added again.' })
      }
      queue.done(KEY)
      show({ who: FIRST, to: QUEUE, text: 'done' })
    }
    return `The shop needed ${needed} reconciles, and has had ${reconciles} so far.`
  },
}

export const manyEvents: FigureDemo = {
  about: 'Events about the shop come three at a time: first before a reconcile, and later during one.',
  lanes: [QUEUE, FIRST],
  tests: ['gives out the keys in order', 'no key is lost', 'never gives out a key that is being processed'],
  play(show) {
    const { queue, add, take, done, outcome } = watchQueue(show)
    const addThreeTimes = () => {
      for (let count = 0; count < 3; count++) queue.add(KEY)
      show({ text: `The informer adds ${KEY} three times.` })
    }
    addThreeTimes()
    take(FIRST, KEY)
    done(FIRST)
    take(FIRST, undefined)
    done(FIRST)
    add(KEY)
    take(FIRST, KEY)
    addThreeTimes()
    done(FIRST)
    take(FIRST, KEY)
    done(FIRST)
    take(FIRST, undefined)
    return outcome()
  },
}

export const twoObjects: FigureDemo = {
  about: 'The shop has a slow reconcile, and changes during it. Meanwhile, the search needs a worker, too.',
  lanes: [FIRST, QUEUE, SECOND],
  tests: ['never gives out a key that is being processed', 'no key is lost', 'gives out the keys in order'],
  play(show) {
    const { add, take, done, outcome } = watchQueue(show)
    add(KEY)
    take(FIRST, KEY)
    add(KEY)
    add(OTHER_KEY)
    take(SECOND, OTHER_KEY)
    done(SECOND)
    add(KEY)
    take(SECOND, undefined)
    done(FIRST)
    take(FIRST, KEY)
    return outcome()
  },
}

export const bothChange: FigureDemo = {
  ...twoObjects,
  about: 'Both the shop and the search change while workers are busy with them.',
  play(show) {
    const { add, take, done, outcome } = watchQueue(show)
    add(KEY)
    take(FIRST, KEY)
    add(OTHER_KEY)
    take(SECOND, OTHER_KEY)
    add(KEY)
    add(OTHER_KEY)
    done(FIRST)
    take(FIRST, KEY)
    done(SECOND)
    take(SECOND, OTHER_KEY)
    return outcome()
  },
}

const HOUR_MS = 3_600_000
const FAILURES = 130
const RETRIES_PER_SECOND = 10
const BURST = 100

export const manyRetries: FigureDemo = {
  about: `The API server is overloaded, and ${FAILURES} reconciles fail at the same moment.`,
  lanes: ['time', 'retries so far', 'the limit'],
  tests: ['allows 100 retries at once, and then 10 per second'],
  play(show) {
    const bucket = new TokenBucket()
    // The last failure was an hour ago.
    bucket.reserveMs(0)
    const delaysMs = Array.from({ length: FAILURES }, () => Math.round(bucket.reserveMs(HOUR_MS)))
    const retriesAfter = (seconds: number) => delaysMs.filter((delayMs) => delayMs <= seconds * 1000).length
    for (const seconds of [0, 1, 2, 3]) {
      const retries = retriesAfter(seconds)
      const allowed = BURST + seconds * RETRIES_PER_SECOND
      show({ cells: [`${seconds} s`, String(retries), String(allowed)], harm: retries > allowed })
    }
    return `The API server gets ${retriesAfter(1)} of the ${FAILURES} retries within a second.`
  },
}

/** A queue whose calls are shown. It is harm if a worker gets anything but the key that is `due`. */
function watchQueue(show: Show) {
  const queue = new Workqueue()
  const keyOf = new Map<string, string>()
  let firstFault: string | undefined

  function add(key: string): void {
    queue.add(key)
    show({ text: `The informer adds ${key}.` })
  }

  function take(worker: string, due: string | undefined): void {
    const key = queue.take(0)
    show({ who: QUEUE, to: worker, text: key ?? 'nothing to take', harm: key !== due })
    if (key !== due) firstFault ??= describeFault(key, due)
    if (key !== undefined) keyOf.set(worker, key)
  }

  function describeFault(key: string | undefined, due: string | undefined): string {
    if (key === undefined) return `A worker is idle, although ${due} has changed.`
    if ([...keyOf.values()].includes(key)) return `Two workers reconcile ${key} at the same time.`
    return `A worker reconciles ${key} again, although nothing has changed since its last reconcile began.`
  }

  function done(worker: string): void {
    const key = keyOf.get(worker)
    if (key === undefined) return
    keyOf.delete(worker)
    queue.done(key)
    show({ who: worker, to: QUEUE, text: 'done' })
  }

  return { queue, add, take, done, outcome: () => firstFault ?? 'No change is lost, and no reconcile is wasted.' }
}

function scaleDuringReconcile(show: Show, cause: string, addAgain: (queue: Workqueue) => void): string {
  const queue = new Workqueue()
  let wanted = 3
  let pods = 0

  /** A reconcile reads at its beginning, and writes at its end. Returns the function that ends it. */
  function begin(worker: string, nowMs: number): (() => void) | undefined {
    if (queue.take(nowMs) === undefined) {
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
  const endFirst = begin(FIRST, 0)
  wanted = 5
  addAgain(queue)
  show({ text: `You scale the shop to ${wanted}, ${cause}.` })
  const endEarly = begin(SECOND, LATER_MS)
  endFirst?.()
  const endSecond = endEarly ?? begin(SECOND, LATER_MS)
  endSecond?.()
  if (pods < wanted) show({ text: 'Pods are missing, and both workers are idle.', harm: true })
  return `The shop asked for ${wanted} pods, and has ${pods}.`
}
